/** The stateless gateway, which accepts requests at the edge and forwards them to data nodes. */
@NullMarked
package io.seatkeeper.server.gateway;

import org.jspecify.annotations.NullMarked;
