/** The night of a big on-sale in memory: millions in a waiting room, by the engine itself. */
@NullMarked
package io.seatkeeper.testbed.night;

import org.jspecify.annotations.NullMarked;
