/** Drives many clients of any protocol from one thread, and measures them. */
@NullMarked
package io.seatkeeper.testbed.driver;

import org.jspecify.annotations.NullMarked;
