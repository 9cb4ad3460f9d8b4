/**
 * The history checker. It verifies, object by object, that one order of events explains all
 * responses (linearizability), and that every client saw its own changes and never an older state
 * than before.
 *
 * <p>It knows only what {@code docs/internals/testing.md} says about the server: the format of the
 * history, and the meaning of holding, booking and releasing.
 */
@NullMarked
package io.seatkeeper.testbed.history;

import org.jspecify.annotations.NullMarked;
