package io.seatkeeper.core.state;

import io.seatkeeper.core.command.Selection;
import java.util.List;

/**
 * A hold token that a shard has seen.
 *
 * @param ended whether it was ended before its deadline
 * @param selections its holds, one selection per event, in the order in which they were held
 */
public record TokenView(
    long token,
    String workspace,
    String buyer,
    long deadlineLogMillis,
    boolean ended,
    TokenLifecycle lifecycle,
    List<Selection> selections) {}
