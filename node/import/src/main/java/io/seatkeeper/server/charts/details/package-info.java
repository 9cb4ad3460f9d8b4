/** Details of an imported chart that are stored beside the venue. */
@NullMarked
package io.seatkeeper.server.charts.details;

import org.jspecify.annotations.NullMarked;
