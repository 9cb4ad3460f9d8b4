/**
 * What can be done to the machine under a node, for real: its network is cut, its wall clock set,
 * its disk filled, its process paused, what it was writing torn.
 *
 * <p>Each lab says so where this machine or this user cannot have it, and takes down what it made.
 */
@NullMarked
package io.seatkeeper.testbed.faults;

import org.jspecify.annotations.NullMarked;
