package io.seatkeeper.testbed.night;

import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueBuilder;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.codec.VenueCodec;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RoomCommand.SetRoom;
import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.EventCreated;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.WaitingRoomView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * An event with a waiting room, on the real engine, driven as a single shard's log would drive it.
 */
final class SimulatedNightEvent {
  static final String WORKSPACE = "night";
  static final String EVENT = "tour";
  static final long OPENS_BEFORE_MILLIS = 3_600_000;
  static final long DRAW_BEFORE_MILLIS = 120_000;
  static final long INSIDE_MILLIS = 600_000;

  /** Much shorter than a node's chain, which takes a minute. */
  private static final long CHAIN_STEPS = 1_000_000;

  private static final int ROW_SEATS = 50;
  private static final int CHUNK_BYTES = 512 << 10;

  private final SeatEngine engine = new SeatEngine();
  private final int event;
  private long entries;
  private long logMillis = 1;
  private long wallMillis;

  SimulatedNightEvent(int seats, long nowWallMillis, long doorsWallMillis) {
    wallMillis = nowWallMillis;
    apply(new Command.SwitchBehaviour(SeatEngine.NEWEST_BEHAVIOUR));
    apply(
        new Command.CreateWorkspace(
            WORKSPACE,
            Command.Mode.TEST,
            "0".repeat(64),
            "1".repeat(64),
            Bytes.copyOf(new byte[32])));
    byte[] venue = VenueCodec.encode(venue(seats));
    int chunks = Math.ceilDiv(venue.length, CHUNK_BYTES);
    for (int chunk = 0; chunk < chunks; chunk++) {
      int from = chunk * CHUNK_BYTES;
      byte[] piece = Arrays.copyOfRange(venue, from, Math.min(from + CHUNK_BYTES, venue.length));
      apply(new Command.StoreChartChunk(WORKSPACE, "arena", 1, chunk, chunks, Bytes.copyOf(piece)));
    }
    Command create =
        new Command.CreateEvent(
            WORKSPACE, EVENT, "The tour", "arena", 0, EventSettings.DEFAULT, true);
    event = ((EventCreated) apply(create)).event();
    apply(new Command.ScheduleSale(event, new SaleSchedule(doorsWallMillis, List.of())));
    apply(
        new SetRoom(
            event,
            new WaitingRoomSettings(
                true,
                OPENS_BEFORE_MILLIS,
                DRAW_BEFORE_MILLIS,
                INSIDE_MILLIS,
                Bytes.copyOf(new byte[16]),
                0,
                CHAIN_STEPS)));
    entries = 0;
  }

  private static Venue venue(int seats) {
    VenueBuilder arena = new VenueBuilder("Arena");
    int category = arena.category(new Category("1", "Arena", "", false));
    int section = arena.section(new Section("Arena", "", ""));
    for (int first = 0; first < seats; first += ROW_SEATS) {
      List<VenueObject> row = new ArrayList<>();
      for (int seat = first; seat < Math.min(seats, first + ROW_SEATS); seat++) {
        String label = "R" + first / ROW_SEATS + "-" + (seat - first + 1);
        int distance = 10 * (first / ROW_SEATS) + Math.abs(seat - first - ROW_SEATS / 2);
        row.add(
            new VenueObject(
                label,
                ObjectKind.SEAT,
                category,
                section,
                10 * (seat - first),
                first / 5,
                distance,
                false,
                1));
      }
      arena.addRun(row);
    }
    return arena.build();
  }

  int event() {
    return event;
  }

  /** Entries of the log since people could join. */
  long logEntryCount() {
    return entries;
  }

  long logMillis() {
    return logMillis;
  }

  /** Lets time pass: the log's own by a leader's clock, the wall's by what the voters agree on. */
  void setClocks(long newLogMillis, long newWallMillis) {
    logMillis = newLogMillis;
    wallMillis = newWallMillis;
  }

  Outcome apply(Command command) {
    entries++;
    return engine.apply(entries, logMillis, wallMillis, Request.unkeyed(command)).outcome();
  }

  ShardView shardView() {
    return engine.view();
  }

  EventView eventView() {
    return Objects.requireNonNull(engine.view().event(event));
  }

  WaitingRoomView waitingRoom() {
    return Objects.requireNonNull(eventView().room());
  }
}
