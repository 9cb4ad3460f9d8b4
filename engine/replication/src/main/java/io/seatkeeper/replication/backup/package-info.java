/** The backup that follows the logs: how a node writes it, and how a cluster begins with it. */
@NullMarked
package io.seatkeeper.replication.backup;

import org.jspecify.annotations.NullMarked;
