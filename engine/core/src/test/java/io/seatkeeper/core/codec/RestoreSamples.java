package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.Samples.list;
import static io.seatkeeper.core.codec.Samples.number;
import static io.seatkeeper.core.codec.Samples.text;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.RestoreBookings;
import io.seatkeeper.core.command.Command.RestoredAllocation;
import io.seatkeeper.core.command.Command.RestoredBooking;
import io.seatkeeper.core.command.Command.RestoredOrder;
import io.seatkeeper.core.command.Command.StartReceiptSeries;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;

/** Random commands of a restore. */
final class RestoreSamples {
  private RestoreSamples() {}

  static Map<Class<?>, Function<Random, Command>> commands() {
    Map<Class<?>, Function<Random, Command>> kinds = new LinkedHashMap<>();
    kinds.put(StartReceiptSeries.class, random -> new StartReceiptSeries(number(random)));
    kinds.put(
        RestoreBookings.class,
        random ->
            new RestoreBookings(
                number(random),
                list(random, RestoreSamples::order),
                list(random, RestoreSamples::booking),
                list(random, RestoreSamples::allocation)));
    return kinds;
  }

  private static RestoredOrder order(Random random) {
    return new RestoredOrder(Bytes.copyOf(text(random).getBytes(UTF_8)), random.nextLong());
  }

  private static RestoredAllocation allocation(Random random) {
    return new RestoredAllocation(
        number(random), number(random), text(random), text(random), number(random));
  }

  private static RestoredBooking booking(Random random) {
    return new RestoredBooking(number(random), number(random), text(random), number(random));
  }
}
