/** The commands that callers send to a shard: one record each, named in the imperative. */
@NullMarked
package io.seatkeeper.core.command;

import org.jspecify.annotations.NullMarked;
