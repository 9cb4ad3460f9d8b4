/** The check whether an event can switch to a newer chart, shared by the engine and the API. */
@NullMarked
package io.seatkeeper.core.chartchange;

import org.jspecify.annotations.NullMarked;
