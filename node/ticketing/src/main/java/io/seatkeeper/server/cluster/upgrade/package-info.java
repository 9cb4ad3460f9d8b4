/** Guards a node's start and its switch of feature version during an upgrade. */
@NullMarked
package io.seatkeeper.server.cluster.upgrade;

import org.jspecify.annotations.NullMarked;
