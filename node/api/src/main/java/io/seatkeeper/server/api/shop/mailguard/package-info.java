/** Limits on the emails that callers without a secret key can cause. */
@NullMarked
package io.seatkeeper.server.api.shop.mailguard;

import org.jspecify.annotations.NullMarked;
