/** Decides how many people a waiting room admits each second, and admits them. */
@NullMarked
package io.seatkeeper.server.sales.waitingroom.admission;

import org.jspecify.annotations.NullMarked;
