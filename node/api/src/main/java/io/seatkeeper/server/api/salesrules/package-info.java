/** On which terms places are sold: the sale itself, prices, and codes that people type. */
@NullMarked
package io.seatkeeper.server.api.salesrules;

import org.jspecify.annotations.NullMarked;
