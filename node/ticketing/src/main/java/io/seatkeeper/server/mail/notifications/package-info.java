/** Decides which emails buyers get about their orders, and composes them. */
@NullMarked
package io.seatkeeper.server.mail.notifications;

import org.jspecify.annotations.NullMarked;
