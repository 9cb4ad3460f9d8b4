/** The demo, load test and simulation commands, and their terminal output. */
@NullMarked
package io.seatkeeper.testbed.cli;

import org.jspecify.annotations.NullMarked;
