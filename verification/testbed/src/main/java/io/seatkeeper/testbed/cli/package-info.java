/** The commands that show, sell out and simulate, and what they draw on the screen. */
@NullMarked
package io.seatkeeper.testbed.cli;

import org.jspecify.annotations.NullMarked;
