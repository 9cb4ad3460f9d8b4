/**
 * The implementation of the {@code try} script: compiles incrementally and runs the named tests.
 */
@NullMarked
package io.seatkeeper.testsupport.incremental;

import org.jspecify.annotations.NullMarked;
