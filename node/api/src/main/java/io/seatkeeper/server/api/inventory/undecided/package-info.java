/** The changes of events after a restore point that still await a decision. */
@NullMarked
package io.seatkeeper.server.api.inventory.undecided;

import org.jspecify.annotations.NullMarked;
