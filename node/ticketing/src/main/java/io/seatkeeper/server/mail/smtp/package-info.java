/** Encodes emails, and sends them to the organiser's mail server. */
@NullMarked
package io.seatkeeper.server.mail.smtp;

import org.jspecify.annotations.NullMarked;
