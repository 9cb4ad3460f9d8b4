/** The {@code seatkeeper} program: its commands and its entry point. */
@NullMarked
package io.seatkeeper.server;

import org.jspecify.annotations.NullMarked;
