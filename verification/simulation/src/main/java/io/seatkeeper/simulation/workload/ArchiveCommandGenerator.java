package io.seatkeeper.simulation.workload;

import static io.seatkeeper.simulation.rule.ArchiveOracle.CURRENT_HASH;
import static io.seatkeeper.simulation.rule.ArchiveOracle.STALE_HASH;

import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.command.ArchiveCommand.ArchiveGroup;
import io.seatkeeper.core.command.ArchiveCommand.UnarchiveChunk;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.ReleaseObjects;
import io.seatkeeper.core.command.Command.RemoveChartVersion;
import io.seatkeeper.core.command.Command.RemoveDocument;
import io.seatkeeper.core.command.Command.RenameDocument;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.OrderCommand.FailOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Generates commands that archive groups and documents, bring them back, and remove chart versions.
 * Hashes and files are {@linkplain io.seatkeeper.simulation.rule.ArchiveOracle placeholders}.
 */
final class ArchiveCommandGenerator {
  private static final List<String> WORKSPACES = List.of("alpha", "alpha", "alpha", "beta");
  private static final List<String> SUBJECTS = List.of("gig", "gig", "gig.", "gig.late", "hall");
  private static final List<String> PREFIXES = List.of("scan/", "show/", "drawing/");

  private final SeededRandom random;
  private final GeneratorContext context;

  ArchiveCommandGenerator(SeededRandom random, GeneratorContext context) {
    this.random = random;
    this.context = context;
  }

  /** Commands that belong together; usually none. There must be an event. */
  List<Command> nextCommands() {
    List<? extends EventView> archivedEvents =
        context.events().stream().filter(EventView::archived).toList();
    // Long enough for other commands to meet the archive, but most of the time is for selling.
    if (!archivedEvents.isEmpty() && random.onceIn(25)) {
      return upload(ArchiveCommand.nameOfGroup(random.oneOf(archivedEvents).group()));
    }
    if (!random.onceIn(40)) {
      return List.of();
    }
    return switch (random.between(1, 10)) {
      case 1, 2, 3, 4 -> archiveGroup();
      case 5, 6, 7, 8 -> archiveDocuments();
      case 9 -> List.of(removeChartVersion());
      default ->
          upload(random.oneOf("group/season", "group/nobody", "documents/alpha/gig", "gig", ""));
    };
  }

  private long randomHash() {
    return random.chance(90) ? CURRENT_HASH : STALE_HASH;
  }

  private List<Command> archiveGroup() {
    String group =
        random.chance(95)
            ? random.oneOf(context.events()).group()
            : random.oneOf("nobody", "season.first", "alpha/gig", "");
    List<Command> commands = new ArrayList<>();
    if (random.chance(60)) {
      for (EventView event : context.events()) {
        if (event.group().equals(group)) {
          settleOrders(event, commands);
        }
      }
    }
    commands.add(new ArchiveGroup(group, randomHash()));
    if (random.chance(15)) {
      commands.add(new ArchiveGroup(group, randomHash()));
    }
    return commands;
  }

  /** A busy group is seldom at rest by chance, so that few archives would have orders. */
  private void settleOrders(EventView event, List<Command> commands) {
    int number = event.event();
    for (OrderView order : context.orders(number)) {
      if (order.event() == number && order.isUnsettled()) {
        commands.add(settleOrders(order));
      }
    }
    int[] heldObjects =
        IntStream.range(0, event.venue().objectCount())
            .filter(object -> event.token(object) != 0)
            .toArray();
    if (heldObjects.length > 0) {
      commands.add(new ReleaseObjects(0, "", List.of(Selection.of(number, heldObjects))));
    }
  }

  private static Command settleOrders(OrderView order) {
    if (order.state() == OrderState.OPEN) {
      return new FailOrder(order.event(), order.reference());
    }
    return order.state() == OrderState.CONFIRMED
        ? new RecordPayment(order.event(), order.reference(), order.payment())
        : new RecordRefund(order.event(), order.reference(), "refund");
  }

  /** Stores and archives a subject's documents, tries to change them, and brings them back. */
  private List<Command> archiveDocuments() {
    String workspace = random.oneOf(WORKSPACES);
    String subject = random.oneOf(SUBJECTS);
    List<Command> commands = new ArrayList<>();
    for (int left = random.between(0, 3); left > 0; left--) {
      commands.add(storeDocument(workspace, randomDocumentName(subject)));
    }
    List<String> folders = new ArrayList<>(PREFIXES);
    if (random.chance(40)) {
      folders.set(random.nextIndex(folders.size()), random.oneOf("scan/", "other/", "sh"));
    }
    String name = random.chance(95) ? subject : random.oneOf(subject + ".P1", "gi", "");
    commands.add(new ArchiveDocuments(workspace, name, folders, randomHash()));
    if (random.chance(60)) {
      commands.add(
          changeDocument(
              workspace, randomDocumentName(subject), randomDocumentName(random.oneOf(SUBJECTS))));
    }
    if (random.chance(60)) {
      commands.addAll(upload(ArchiveCommand.nameOfDocuments(workspace, subject)));
    }
    return commands;
  }

  private String randomDocumentName(String subject) {
    return random.oneOf(PREFIXES) + subject + random.oneOf("", "", ".P1", ".P2.Px");
  }

  private Command storeDocument(String workspace, String name) {
    Bytes bytes = Bytes.copyOf(new byte[random.between(1, 40)]);
    return new StoreDocument(workspace, name, DocumentCommand.ANY_REVISION, bytes);
  }

  private Command changeDocument(String workspace, String name, String other) {
    return random.oneOf(
        storeDocument(workspace, name),
        new RemoveDocument(workspace, name, DocumentCommand.ANY_REVISION),
        new RenameDocument(workspace, name, DocumentCommand.ANY_REVISION, other),
        new RenameDocument(workspace, other, DocumentCommand.ANY_REVISION, name));
  }

  /** A file in one to three chunks; sometimes one is missing, repeated, misplaced or damaged. */
  private List<Command> upload(String archive) {
    long hash = randomHash();
    // Nodes derive the number from the file, so different uploads often share it.
    long upload = random.chance(50) ? 1 : random.anyLong();
    int chunks = random.between(1, 3);
    int damagedChunk = random.chance(15) ? random.nextIndex(chunks) : -1;
    List<Command> commands = new ArrayList<>();
    for (int chunk = 0; chunk < chunks; chunk++) {
      byte[] damage = {(byte) (chunk == damagedChunk ? random.between(1, 255) : 0)};
      commands.add(new UnarchiveChunk(archive, hash, upload, chunk, chunks, Bytes.copyOf(damage)));
    }
    switch (random.between(1, 12)) {
      case 1 -> commands.remove(random.nextIndex(chunks));
      case 2, 3 -> commands.add(random.nextIndex(chunks), commands.getFirst());
      case 4 -> Collections.reverse(commands);
      case 5 -> {
        Bytes bytes = Bytes.copyOf(new byte[random.between(0, 1)]);
        commands.addFirst(
            new UnarchiveChunk(archive, hash, upload, random.between(-1, chunks), chunks, bytes));
      }
      default -> {
        // Sent as it should be.
      }
    }
    return commands;
  }

  private Command removeChartVersion() {
    EventView event = random.oneOf(context.events());
    ChartView newest = context.chart(event.workspace(), event.chart());
    int last = newest == null ? 1 : newest.version();
    return new RemoveChartVersion(
        random.chance(95) ? event.workspace() : "gamma",
        random.chance(95) ? event.chart() : "nowhere",
        random.chance(85) ? random.between(1, last) : random.oneOf(-1, 0, last + 1));
  }
}
