/** Which feature version a feature or a command needs. */
@NullMarked
package io.seatkeeper.core.version;

import org.jspecify.annotations.NullMarked;
