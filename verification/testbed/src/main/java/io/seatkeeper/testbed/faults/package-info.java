/**
 * Real fault injection on a node's machine: network partitions, clock skew, full disks, paused
 * processes and torn writes.
 *
 * <p>Each injector reports when this machine or user cannot run it, and cleans up what it created.
 */
@NullMarked
package io.seatkeeper.testbed.faults;

import org.jspecify.annotations.NullMarked;
