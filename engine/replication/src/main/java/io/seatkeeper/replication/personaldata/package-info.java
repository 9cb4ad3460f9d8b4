/** The log of personal data: small records that can be forgotten, on every disk. */
@NullMarked
package io.seatkeeper.replication.personaldata;

import org.jspecify.annotations.NullMarked;
