/** Coverage-guided fuzzing of everything that reads bytes from outside. */
@NullMarked
package io.seatkeeper.server.fuzz;

import org.jspecify.annotations.NullMarked;
