/** Text as people read it, whatever the characters are. */
@NullMarked
package io.seatkeeper.server.text;

import org.jspecify.annotations.NullMarked;
