/** Substitutes for the JDK types that Bouncy Castle refers to and TeaVM lacks. */
@NullMarked
package io.seatkeeper.reader.jdk;

import org.jspecify.annotations.NullMarked;
