/** IP address ranges and upload limits. */
@NullMarked
package io.seatkeeper.server.network;

import org.jspecify.annotations.NullMarked;
