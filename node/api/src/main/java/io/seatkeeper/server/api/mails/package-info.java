/** Emails to buyers. */
@NullMarked
package io.seatkeeper.server.api.mails;

import org.jspecify.annotations.NullMarked;
