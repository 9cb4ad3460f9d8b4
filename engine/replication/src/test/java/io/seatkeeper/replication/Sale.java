package io.seatkeeper.replication;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.replication.AuditReader.AuditQuery;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.node.Node;
import java.time.Duration;
import java.util.List;

/** Seats of the hall that are sold one by one. */
final class Sale {
  private Sale() {}

  /** Sells seats, each in an order of its own, and sees each sale at the node. */
  static void sell(Node node, int event, int from, int to) {
    for (int seat = from; seat < to; seat++) {
      Request request =
          new Request(
              new BookObjects(
                  0, "o" + seat, "", List.of(Selection.of(event, seat)), ChannelAccess.EVERY),
              new RequestKey(seat, 7, 7, 7));
      Reply reply = Nodes.submit(node, request);
      Nodes.get(node.shard().await(reply.token(), Duration.ofSeconds(10)));
    }
  }

  /** Reads an event's audit log from a node. */
  static List<AuditRecord> auditLog(Node node, int event) {
    return node.shard().audit().read(AuditQuery.afterIndex(event, 0, 1_000)).records();
  }
}
