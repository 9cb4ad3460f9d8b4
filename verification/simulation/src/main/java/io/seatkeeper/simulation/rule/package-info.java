/** What the rules of the model build on: rejections, and the facts that only the engine has. */
@NullMarked
package io.seatkeeper.simulation.rule;

import org.jspecify.annotations.NullMarked;
