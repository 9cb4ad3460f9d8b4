/** Internet addresses and networks of them, as the configuration names them. */
@NullMarked
package io.seatkeeper.server.network;

import org.jspecify.annotations.NullMarked;
