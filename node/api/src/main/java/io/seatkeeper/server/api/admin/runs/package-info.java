/** Runs: the dates of one production, listed and changed together (ADR 0075). */
@NullMarked
package io.seatkeeper.server.api.admin.runs;

import org.jspecify.annotations.NullMarked;
