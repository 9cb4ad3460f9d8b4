/** The script {@code try}: compiles what has changed, and runs the tests that it is told. */
@NullMarked
package io.seatkeeper.testsupport.incremental;

import org.jspecify.annotations.NullMarked;
