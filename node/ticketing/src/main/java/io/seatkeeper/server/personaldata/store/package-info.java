/** Stores names, addresses and queued emails in the personal data log, where they can be erased. */
@NullMarked
package io.seatkeeper.server.personaldata.store;

import org.jspecify.annotations.NullMarked;
