/**
 * The endpoints of API v1, which turn requests into commands and reads, and outcomes into
 * responses.
 */
@NullMarked
package io.seatkeeper.server.api;

import org.jspecify.annotations.NullMarked;
