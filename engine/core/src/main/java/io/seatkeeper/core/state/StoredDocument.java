package io.seatkeeper.core.state;

import io.seatkeeper.core.command.Bytes;

/**
 * A small document that the engine stores but does not interpret: a draft seating chart, event
 * details, an image.
 *
 * @param name its prefix and name, such as {@code drawing/theatre}
 * @param revision the position of the command that stored it: rises with each change, and is never
 *     used again for the same name
 */
public record StoredDocument(
    String workspace, String name, long revision, long storedWallMillis, Bytes bytes) {}
