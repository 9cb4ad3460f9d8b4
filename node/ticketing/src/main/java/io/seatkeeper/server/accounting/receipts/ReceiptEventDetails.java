package io.seatkeeper.server.accounting.receipts;

import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/** An event's key, name and start, as receipts and settlements print them. */
public record ReceiptEventDetails(
    String key, String name, @Nullable String startsAt, ZoneId zone) {}
