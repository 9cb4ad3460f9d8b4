/** The personal data log: small records that can be erased from every disk. */
@NullMarked
package io.seatkeeper.replication.personaldata;

import org.jspecify.annotations.NullMarked;
