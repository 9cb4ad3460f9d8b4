package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.ArchiveCommand.ArchiveGroup;
import io.seatkeeper.core.command.ArchiveCommand.Drop;
import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.OrderCommand.CancelOrder;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.node.Node;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** A finished show with paid orders, and the steps that archive it. */
record ArchivedShow(int event, List<OrderView> orders) {
  static final ArchiveGroup GROUP = new ArchiveGroup("show", 0);

  private static final Prices PRICES =
      new Prices(
          "EUR",
          150,
          0,
          List.of(new TicketType("adult", "Adult")),
          List.of(new Price("stalls", "adult", 5000)));

  /**
   * Sells some orders of one seat each. The node must lead, and be alone or have heard all others.
   */
  static ArchivedShow sell(Node node, int orders) {
    int event = Hall.putOnSale(node, orders + 1);
    done(node, new SwitchFeatureVersion(SeatEngine.NEWEST_FEATURE_VERSION));
    done(node, new SetPrices(event, PRICES));
    long deadline = node.shard().logMillis() + 600_000;
    for (int seat = 0; seat < orders; seat++) {
      String order = "o" + seat;
      TokenLease lease = new TokenLease(seat + 1, "arena", deadline, "");
      done(node, new HoldObjects(lease, List.of(Selection.of(event, seat)), ChannelAccess.GENERAL));
      done(node, new OpenOrder(event, order, seat + 1, List.of(), deadline, "", Caller.ORGANISER));
      done(node, new ConfirmOrder(event, order, "pay-" + seat));
      done(node, new RecordPayment(event, order, "pay-" + seat));
    }
    Nodes.get(node.shard().awaitLatest(Duration.ofSeconds(Nodes.TIMEOUT_SECONDS)));
    return new ArchivedShow(event, node.shard().read(view -> view.orders(event)));
  }

  static Reply done(Node node, Command command) {
    Reply reply = Nodes.submit(node, Request.unkeyed(command));
    assertThat(reply.outcome()).isInstanceOf(Outcome.Done.class);
    return reply;
  }

  /** The first of the two steps. */
  static Drop prepare(Node node) throws InterruptedException {
    return Objects.requireNonNull(
        node.replica("main").shard().archives().writer().writeOnMajority(GROUP));
  }

  static boolean isArchived(Node node) {
    return node.shard().read(view -> view.archiveTotals().events() == 1 && view.orderCount() == 0);
  }

  static List<Path> files(Path directory) {
    return Nodes.files(directory, "group~show~.*");
  }

  void assertReadable(Node node) {
    assertThat(node.shard().<List<OrderView>>read(view -> view.orders(event)))
        .isNotEmpty()
        .isEqualTo(orders);
    assertThat(
            node.shard().<String>read(view -> Objects.requireNonNull(view.event(event)).order(0)))
        .isEqualTo("o0");
  }

  /** Cancels the first order. */
  void assertChangeable(Node node) {
    assertThat(done(node, new CancelOrder(event, "o0")).outcome())
        .isInstanceOf(Outcome.OrderCancelled.class);
  }
}
