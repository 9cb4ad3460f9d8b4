/** What the tests of several modules share. */
@NullMarked
package io.seatkeeper.testsupport;

import org.jspecify.annotations.NullMarked;
