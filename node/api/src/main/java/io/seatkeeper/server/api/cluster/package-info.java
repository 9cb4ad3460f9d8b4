/** What an operator sees of the cluster, and does to it, over HTTP. */
@NullMarked
package io.seatkeeper.server.api.cluster;

import org.jspecify.annotations.NullMarked;
