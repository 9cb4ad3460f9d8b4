/** An event's public resources in one response. */
@NullMarked
package io.seatkeeper.server.api.admin.overview;

import org.jspecify.annotations.NullMarked;
