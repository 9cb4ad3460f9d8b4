/** Runs: the dates of one production, listed and changed together (ADR 0075). */
@NullMarked
package io.seatkeeper.server.events.runs;

import org.jspecify.annotations.NullMarked;
