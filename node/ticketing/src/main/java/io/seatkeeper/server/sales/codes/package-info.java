/** Promo codes, presale codes and members' codes. */
@NullMarked
package io.seatkeeper.server.sales.codes;

import org.jspecify.annotations.NullMarked;
