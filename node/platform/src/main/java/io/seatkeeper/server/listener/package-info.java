/** HTTP and HTTPS listeners of nodes and gateways, with their per-connection limits. */
@NullMarked
package io.seatkeeper.server.listener;

import org.jspecify.annotations.NullMarked;
