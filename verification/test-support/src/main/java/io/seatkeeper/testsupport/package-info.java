/** Test utilities shared by several modules. */
@NullMarked
package io.seatkeeper.testsupport;

import org.jspecify.annotations.NullMarked;
