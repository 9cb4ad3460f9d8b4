/** Erases buyers' personal data when its retention period ends. */
@NullMarked
package io.seatkeeper.server.personaldata.retention;

import org.jspecify.annotations.NullMarked;
