/** The results of commands: outcomes, numbered rejections, and the changes made. */
@NullMarked
package io.seatkeeper.core.outcome;

import org.jspecify.annotations.NullMarked;
