package io.seatkeeper.simulation.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.chart.IndexPreservingVenueRevision;
import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.codec.VenueCodec;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.AddKey;
import io.seatkeeper.core.command.Command.BringEventBack;
import io.seatkeeper.core.command.Command.ChangeChart;
import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.CreateWorkspace;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.ForgetEvent;
import io.seatkeeper.core.command.Command.RemoveDocument;
import io.seatkeeper.core.command.Command.RevokeKey;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Command.StoreChartChunk;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Command.UpdateEvent;
import io.seatkeeper.core.command.Command.UpdateObjects;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.command.ObjectUpdate;
import io.seatkeeper.core.command.ObjectUpdate.ChannelCapacity;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.SettingsChange;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.EventView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Generates organiser commands for workspaces, charts, events and their objects. */
final class EventCommandGenerator {
  private static final int MAX_OBJECTS = 300;
  private static final List<String> WORKSPACES = List.of("alpha", "beta");
  private static final List<String> CHARTS = List.of("hall", "Club_1");
  private static final List<String> KEYS =
      List.of("opera", "season.first", "season.second", "season.third", "gig", "late.show");

  private final SeededRandom random;
  private final GeneratorContext context;
  private final SelectionGenerator selectionGenerator;
  private final SaleRuleCommandGenerator saleRuleCommandGenerator;
  private final int venueObjects;

  EventCommandGenerator(
      SeededRandom random, GeneratorContext context, GeneratorClock clock, int venueObjects) {
    this.random = random;
    this.context = context;
    this.selectionGenerator = new SelectionGenerator(random);
    this.saleRuleCommandGenerator = new SaleRuleCommandGenerator(random, context, clock);
    this.venueObjects = venueObjects;
  }

  /**
   * Returns the commands that a shard needs before anything can be sold.
   *
   * @param newest whether the shard takes charts with everything that they can have today
   */
  List<Command> setupCommands(boolean newest) {
    List<Command> commands = new ArrayList<>();
    List<Command> newerCommands = new ArrayList<>();
    for (String workspace : WORKSPACES) {
      commands.add(createWorkspace(workspace));
      Venue hall = VenueGenerator.generate(random, "hall", venueObjects, newest);
      commands.addAll(storeChartInChunks(workspace, "hall", hall));
      for (int version = newest ? random.between(0, 3) : 0; version > 0; version--) {
        Venue next =
            IndexPreservingVenueRevision.of(hall, ChartEditGenerator.editVenue(random, hall));
        if (next.objectCount() <= maxObjectsPerEvent()) {
          hall = next;
          newerCommands.add(storeWholeChart(workspace, "hall", hall));
        }
      }
    }
    commands.add(createEvent("alpha", "season.first"));
    commands.add(createEvent("alpha", "season.second"));
    commands.add(createEvent("beta", "gig"));
    commands.addAll(newerCommands);
    return commands;
  }

  /** One or several commands that belong together. */
  List<Command> nextCommands() {
    int kind = random.between(1, 100);
    if (kind == 1) {
      String workspace = random.chance(95) ? random.oneOf(WORKSPACES) : "gamma";
      return random.chance(50) ? List.of(addOrRevokeKey(workspace)) : documentCommands(workspace);
    }
    if (kind == 2) {
      return List.of(
          createWorkspace(random.oneOf("alpha", "beta", "Not Possible", "", "x".repeat(33))));
    }
    if (kind <= 6) {
      return storeRandomChart(
          random.chance(95) ? random.oneOf(WORKSPACES) : "gamma", random.oneOf(CHARTS), true);
    }
    List<EventView> deletedEvents = context.deletedEvents();
    if (countObjects(deletedEvents) > MAX_OBJECTS) {
      return List.of(new ForgetEvent(deletedEvents.getFirst().event()));
    }
    List<? extends EventView> events = context.events();
    if (kind <= 20 || events.isEmpty()) {
      return createOrDeleteEvent();
    }
    EventView event = random.oneOf(events);
    int number = random.chance(97) ? event.event() : random.oneOf(0, -1, event.event() + 40);
    if (kind <= 33) {
      String name = random.chance(50) ? null : "Name " + random.between(1, 9);
      return List.of(
          new UpdateEvent(
              number, name, random.chance(60) ? randomSettingsChange() : SettingsChange.NONE));
    }
    if (kind <= 38) {
      return List.of(deletion(deletedEvents, number));
    }
    if (kind <= 62) {
      return List.of(saleRuleCommandGenerator.nextCommand(event, number));
    }
    if (kind <= 70) {
      return changeChart(event, number);
    }
    return List.of(new UpdateObjects(number, randomObjectUpdates(event)));
  }

  /** Deletes an event, or restores, purges or deletes again one that is deleted. */
  private Command deletion(List<EventView> deletedEvents, int number) {
    if (deletedEvents.isEmpty() || random.chance(40)) {
      return new DeleteEvent(number, random.chance(50));
    }
    int target = random.chance(90) ? random.oneOf(deletedEvents).event() : number;
    return switch (random.between(1, 10)) {
      case 1 -> new DeleteEvent(target, random.chance(50));
      case 2, 3 -> new ForgetEvent(target);
      default -> canAddEvent() ? new BringEventBack(target) : new ForgetEvent(target);
    };
  }

  private Command createWorkspace(String name) {
    byte[] secret = name.getBytes(UTF_8);
    return new CreateWorkspace(
        name,
        random.chance(50) ? Command.Mode.TEST : Command.Mode.LIVE,
        "a".repeat(64),
        "b".repeat(64),
        Bytes.copyOf(Arrays.copyOf(secret, 32)));
  }

  /** Stores a document, and sometimes renames or removes it. */
  private List<Command> documentCommands(String workspace) {
    String name = random.chance(95) ? random.oneOf("drawing/hall", "show/gig") : "Not possible";
    long revision = random.chance(80) ? DocumentCommand.ANY_REVISION : random.oneOf(0L, 7L);
    Bytes bytes = Bytes.copyOf(new byte[random.between(0, 40)]);
    StoreDocument store = new StoreDocument(workspace, name, revision, bytes);
    if (random.chance(10)) {
      return List.of(
          new Command.CopyDocument(workspace, name, revision, bytes, random.between(0, 9)));
    }
    if (random.chance(25)) {
      String newName = random.oneOf("drawing/hall", "deleted/7.show", "Not possible");
      return List.of(store, new Command.RenameDocument(workspace, name, revision, newName));
    }
    return random.chance(50)
        ? List.of(store)
        : List.of(store, new RemoveDocument(workspace, name, -1));
  }

  private Command addOrRevokeKey(String workspace) {
    String name = random.oneOf("shop", "office", "door", "secret", "public", "Not Possible", "");
    if (random.chance(45)) {
      return new RevokeKey(workspace, name);
    }
    String digit = random.oneOf("a", "b", "c", "d", "e", "f", "x");
    KeyRole role =
        random.chance(70)
            ? KeyRole.OWNER
            : random.oneOf(KeyRole.BOX_OFFICE, KeyRole.DOOR, KeyRole.READER);
    return new AddKey(workspace, name, random.chance(60), digit.repeat(64), role);
  }

  /** Another version of its chart for an event: one that is there, or one that is drawn now. */
  private List<Command> changeChart(EventView event, int number) {
    ChartView newest = context.chart(event.workspace(), event.chart());
    int version = newest == null ? 1 : newest.version();
    if (countObjects() - event.venue().objectCount() + maxObjectsPerEvent() > MAX_OBJECTS) {
      return List.of(saleRuleCommandGenerator.nextCommand(event, number));
    }
    Venue drawing = ChartEditGenerator.editVenue(random, event.venue());
    Venue next =
        random.chance(95) ? IndexPreservingVenueRevision.of(event.venue(), drawing) : drawing;
    if (random.chance(50) || next.objectCount() > maxObjectsPerEvent()) {
      return List.of(
          new ChangeChart(number, random.between(random.chance(95) ? 1 : -1, version + 1)));
    }
    return List.of(
        storeWholeChart(event.workspace(), event.chart(), next),
        new ChangeChart(number, version + 1));
  }

  private Command storeWholeChart(String workspace, String chart, Venue venue) {
    Bytes bytes = Bytes.copyOf(VenueCodec.encode(venue));
    return new StoreChartChunk(workspace, chart, random.anyLong(), 0, 1, bytes);
  }

  /** A chart in one to three pieces; sometimes one is missing, repeated or damaged. */
  private List<Command> storeRandomChart(String workspace, String chart, boolean newest) {
    return storeChartInChunks(
        workspace, chart, VenueGenerator.generate(random, chart, venueObjects, newest));
  }

  private List<Command> storeChartInChunks(String workspace, String chart, Venue venue) {
    byte[] bytes = VenueCodec.encode(venue);
    int chunks = random.between(1, 3);
    long upload = random.anyLong();
    List<Command> commands = new ArrayList<>();
    for (int chunk = 0; chunk < chunks; chunk++) {
      byte[] piece =
          Arrays.copyOfRange(
              bytes, bytes.length * chunk / chunks, bytes.length * (chunk + 1) / chunks);
      commands.add(
          new StoreChartChunk(workspace, chart, upload, chunk, chunks, Bytes.copyOf(piece)));
    }
    if (context.events().isEmpty() || random.chance(60)) {
      return commands;
    }
    switch (random.between(1, 5)) {
      case 1 -> commands.remove(random.between(0, commands.size() - 1));
      case 2 -> commands.add(random.oneOf(commands));
      case 3 ->
          commands.add(
              new StoreChartChunk(
                  workspace, chart, 1, 0, 1, Bytes.copyOf(new byte[] {1, 2, 3, 4, 5})));
      case 4 -> {
        Bytes tooLarge = Bytes.copyOf(VenueCodec.encode(VenueGenerator.tooLarge(random)));
        commands.add(new StoreChartChunk(workspace, chart, 2, 0, 1, tooLarge));
      }
      default ->
          commands.add(
              0,
              new StoreChartChunk(
                  workspace,
                  random.oneOf("", "not possible", chart),
                  upload,
                  random.between(-1, 2),
                  random.between(0, 2),
                  Bytes.copyOf(bytes)));
    }
    return commands;
  }

  /** Whether another event fits within the object limit. */
  boolean canAddEvent() {
    return countObjects() + maxObjectsPerEvent() <= MAX_OBJECTS;
  }

  private int countObjects() {
    return countObjects(context.events());
  }

  private static int countObjects(List<? extends EventView> events) {
    return events.stream().mapToInt(event -> event.venue().objectCount()).sum();
  }

  /** Returns the limit on one event's objects, across all chart edits. */
  private int maxObjectsPerEvent() {
    return venueObjects + VenueGenerator.MAX_ABOVE;
  }

  private List<Command> createOrDeleteEvent() {
    if (!canAddEvent()) {
      int number = random.oneOf(context.events()).event();
      Command delete = new DeleteEvent(number, random.chance(50));
      return random.chance(30)
          ? List.of(delete)
          : List.of(new SetSaleState(number, SaleState.PAUSED), delete);
    }
    String key =
        random.chance(92)
            ? random.oneOf(KEYS)
            : random.oneOf("", "Upper", "a.b.c", "a.", ".a", "a b");
    return List.of(createEvent(random.chance(97) ? random.oneOf(WORKSPACES) : "gamma", key));
  }

  private Command createEvent(String workspace, String key) {
    boolean opening = context.events().isEmpty();
    return new CreateEvent(
        workspace,
        key,
        "The " + key,
        opening || random.chance(75) ? "hall" : random.oneOf("Club_1", "nowhere"),
        opening || random.chance(80) ? 0 : random.oneOf(1, 2, 9, -1),
        randomSettings(),
        !opening && random.chance(20));
  }

  private SettingsChange randomSettingsChange() {
    EventSettings settings = randomSettings();
    return new SettingsChange(
        random.chance(60) ? settings.purchaseLimit() : null,
        random.chance(60) ? settings.objectsPerToken() : null,
        random.chance(60) ? settings.maxHoldMillis() : null,
        random.chance(30) ? random.between(-1, 101) : null,
        random.chance(30) ? Long.valueOf(random.between(-1, 100_000)) : null,
        random.chance(30) ? random.chance(50) : null);
  }

  private EventSettings randomSettings() {
    if (random.chance(4)) {
      return new EventSettings(
          random.oneOf(-1, 0), random.oneOf(0, 1, -5), random.oneOf(999L, 0L, 1000L, -1L));
    }
    return new EventSettings(
        random.chance(50) ? 0 : random.between(2, 20),
        random.chance(60) ? 100 : random.between(2, 20),
        random.chance(75) ? 86_400_000 : random.between(1000, 60_000),
        random.chance(70) ? 10 : random.between(0, 3),
        random.chance(70) ? 3_600_000 : random.between(0, 50_000),
        random.chance(20));
  }

  private List<ObjectUpdate> randomObjectUpdates(EventView event) {
    List<ObjectUpdate> updates = new ArrayList<>();
    if (random.onceIn(50)) {
      return updates;
    }
    boolean areas = random.chance(30);
    Selection selection =
        selectionGenerator.generate(
            event, (at, object) -> ObjectOwners.isArea(at, object) || !areas);
    for (int position = 0; position < selection.size(); position++) {
      int index = selection.object(position);
      boolean known = index >= 0 && index < event.venue().objectCount();
      updates.add(randomObjectUpdate(index, known ? event.venue().object(index) : null));
    }
    return updates;
  }

  private ObjectUpdate randomObjectUpdate(int index, @Nullable VenueObject object) {
    boolean area = object != null && object.kind() == ObjectKind.AREA;
    boolean mismatched = random.chance(3);
    return new ObjectUpdate(
        index,
        random.chance(60) ? null : random.chance(75),
        random.chance(70) ? null : random.oneOf("", "", "broken", "reserved for cameras"),
        area == mismatched && random.chance(50)
            ? random.chance(40) ? "" : random.oneOf(SaleCommandGenerator.CHANNELS.subList(0, 3))
            : null,
        area != mismatched && random.chance(80) ? randomCapacities(object) : null,
        random.chance(80) ? null : extraData());
  }

  private List<ChannelCapacity> randomCapacities(@Nullable VenueObject object) {
    int capacity = object == null ? 5 : object.capacity();
    List<ChannelCapacity> capacities = new ArrayList<>();
    for (String channel : SaleCommandGenerator.CHANNELS.subList(0, 3)) {
      if (random.chance(60)) {
        capacities.add(new ChannelCapacity(channel, random.between(0, capacity / 2)));
      }
    }
    if (random.chance(30)) {
      Collections.reverse(capacities);
    }
    if (random.chance(4)) {
      capacities.add(
          new ChannelCapacity(random.oneOf("presale", "", "club"), random.oneOf(-1, 0, 1 << 30)));
    }
    return capacities;
  }

  private String extraData() {
    return random.oneOf(
        "", "{\"row\": 1}", "x".repeat(1024), "x".repeat(1025), "\u20ac".repeat(342));
  }
}
