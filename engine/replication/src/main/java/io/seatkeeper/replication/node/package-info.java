/** A node as a whole: how it opens, how it runs, and why it stopped last time. */
@NullMarked
package io.seatkeeper.replication.node;

import org.jspecify.annotations.NullMarked;
