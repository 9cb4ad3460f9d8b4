/** IP address ranges, upload limits and compression. */
@NullMarked
package io.seatkeeper.server.network;

import org.jspecify.annotations.NullMarked;
