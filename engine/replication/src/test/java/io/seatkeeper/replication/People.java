package io.seatkeeper.replication;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import java.util.List;

/** Somebody's name, as the hall's nodes keep it. */
final class People {
  private People() {}

  /** Keeps a name, once the node takes it. */
  static void store(Node node, String name) {
    Nodes.await("people are kept", node.personalData()::isOpen);
    PersonalDataChange change =
        PersonalDataChange.store(
            "arena",
            "order",
            "K7",
            PersonalDataChange.ANY_REVISION,
            Long.MAX_VALUE,
            name.getBytes(UTF_8));
    Nodes.get(node.personalData().submitChanges(List.of(change)));
  }

  /** The name that a node shows; empty for none, or while it says nothing about people. */
  static String read(Node node) {
    if (!node.personalData().isOpen()) {
      return "";
    }
    PersonalDataRecord record =
        node.personalData().read(view -> view.record("arena", "order", "K7"));
    return record == null ? "" : new String(record.bytes().toArray(), UTF_8);
  }
}
