package io.seatkeeper.server.mail.notifications;

import io.seatkeeper.server.mail.smtp.EmailBody;
import io.seatkeeper.server.personaldata.store.NotifiedState;
import io.vertx.core.buffer.Buffer;
import org.jspecify.annotations.Nullable;

/**
 * The text of an email being composed.
 *
 * @param attachment a PDF that goes with them; null for none
 * @param notifiedState what they say of the order; null for nothing new
 */
record EmailDraft(
    String subject,
    EmailBody text,
    @Nullable Buffer attachment,
    @Nullable NotifiedState notifiedState) {}
