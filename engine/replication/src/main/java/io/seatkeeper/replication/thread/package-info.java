/** Waits for threads to end. */
@NullMarked
package io.seatkeeper.replication.thread;

import org.jspecify.annotations.NullMarked;
