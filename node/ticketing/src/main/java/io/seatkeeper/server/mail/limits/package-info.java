/** Limits on the emails that callers without a secret key can cause. */
@NullMarked
package io.seatkeeper.server.mail.limits;

import org.jspecify.annotations.NullMarked;
