package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.ForgetEvent;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.DeletedEvents.Name;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.node.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Orders of forgotten events are where the audit logs are: on every node and in backups. */
@Timeout(180)
@Tag("integration")
final class DeletedEventsTest {
  private static final int SEATS = 20;
  private static final Prices PRICES =
      new Prices(
          "EUR",
          150,
          0,
          List.of(new TicketType("adult", "Adult")),
          List.of(new Price("stalls", "adult", 5000)));

  @TempDir private Path root;

  @Test
  void shouldKeepPaidOrdersOverARestartInABackupAndOnANodeThatJoins() throws IOException {
    Path backup = root.resolve("backup");
    int event;
    try (Cluster cluster = Cluster.stableOfSeats(root.resolve("old"), 1, 1_000)) {
      event = sellAndDelete(cluster.node(0));
      assertKept(cluster.node(0), event);
      cluster.stop(0);
      assertKept(cluster.start(0), event);
      Nodes.await("somebody leads the people log", cluster.node(0).personalData()::isLeader);
      try (ClusterSetup setup = new ClusterSetup(cluster.config(0))) {
        setup.backup(backup);
      }
    }
    try (Cluster restored = Cluster.restored(root.resolve("new"), 2, backup)) {
      assertKept(restored.node(0), event);
      restored.join(1);
      restored.settled("main", ShardView::stateHash);
      assertKept(restored.node(1), event);
      assertThat(restored.broken()).isEmpty();
    }
  }

  private static int sellAndDelete(Node node) {
    int event = Hall.putOnSale(node, SEATS);
    done(node, new SwitchFeatureVersion(SeatEngine.NEWEST_FEATURE_VERSION));
    done(node, new SetPrices(event, PRICES));
    long deadline = node.shard().logMillis() + 60_000;
    done(
        node,
        new HoldObjects(
            new TokenLease(9, "arena", deadline, "buyer"),
            List.of(Selection.of(event, 3)),
            ChannelAccess.GENERAL));
    done(node, new OpenOrder(event, "o1", 9, List.of(), deadline, "", Caller.ORGANISER));
    done(node, new ConfirmOrder(event, "o1", "pay-1"));
    done(node, new RecordPayment(event, "o1", "pay-1"));
    done(node, new SetSaleState(event, SaleState.CLOSED));
    done(node, new DeleteEvent(event, true));
    done(node, new ForgetEvent(event));
    return event;
  }

  private static void done(Node node, Command command) {
    assertThat(Nodes.submit(node, Request.unkeyed(command)).outcome())
        .isInstanceOf(Outcome.Done.class);
  }

  private static void assertKept(Node node, int event) {
    Name name = new Name("arena", "show", event);
    DeletedEvents deleted = node.shard().deletedEvents();
    assertThat(node.shard().<Integer>read(ShardView::orderCount)).isZero();
    assertThat(deleted.findByKey("show")).containsExactly(name);
    assertThat(deleted.findByNumber(event)).isEqualTo(name);
    assertThat(deleted.partCount(name)).isEqualTo(1);
    assertThat(deleted.readPart(name, 0).orders(event))
        .extracting(OrderView::reference, OrderView::state, OrderView::total)
        .containsExactly(tuple("o1", OrderState.CAPTURED, 5150L));
  }
}
