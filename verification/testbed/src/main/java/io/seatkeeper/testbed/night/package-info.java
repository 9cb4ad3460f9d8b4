/**
 * An in-memory simulation of a big on-sale, with millions of people in a waiting room, on the real
 * engine.
 */
@NullMarked
package io.seatkeeper.testbed.night;

import org.jspecify.annotations.NullMarked;
