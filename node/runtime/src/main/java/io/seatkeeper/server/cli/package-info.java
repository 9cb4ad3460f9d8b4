/** The commands of {@code ./seatkeeper}, their configuration file and their output. */
@NullMarked
package io.seatkeeper.server.cli;

import org.jspecify.annotations.NullMarked;
