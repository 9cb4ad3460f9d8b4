/**
 * The checker of histories: whether what clients were told can be explained by one order of events,
 * object by object, and whether every client saw its own changes and nothing older than it had
 * seen.
 *
 * <p>It knows nothing of the server but what {@code docs/internals/testing.md} says: the lines that
 * clients write, and what holding, booking and giving back mean.
 */
@NullMarked
package io.seatkeeper.testbed.history;

import org.jspecify.annotations.NullMarked;
