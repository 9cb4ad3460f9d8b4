/** Sends commands to their shards, and turns the outcomes into responses. */
@NullMarked
package io.seatkeeper.server.state.commands;

import org.jspecify.annotations.NullMarked;
