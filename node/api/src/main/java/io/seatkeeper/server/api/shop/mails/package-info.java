/** Emails to buyers. */
@NullMarked
package io.seatkeeper.server.api.shop.mails;

import org.jspecify.annotations.NullMarked;
