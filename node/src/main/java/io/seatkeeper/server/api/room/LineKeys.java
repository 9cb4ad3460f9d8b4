package io.seatkeeper.server.api.room;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.outcome.Outcome.SlipsLogged;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.SlipBatch;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.ask.EventDirectory;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.Scope;
import io.seatkeeper.server.auth.HoldTokens;
import io.seatkeeper.server.auth.SigningKey;
import io.seatkeeper.server.json.ByteText;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.room.BatchReceipt;
import io.seatkeeper.server.room.PlaceInLine;
import io.seatkeeper.server.room.Registrations;
import io.seatkeeper.server.webhook.WebhookSecret;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The keys with which lines sign and register, which follow from their workspaces' secrets. */
final class LineKeys {

  private final TimeSource time;
  private final EventDirectory events;
  private final Shard catalogue;
  private final Map<String, Keys> workspaces = new ConcurrentHashMap<>();

  private record Keys(HoldTokens tokens, SigningKey signing) {}

  LineKeys(EventDirectory events, Shard catalogue, TimeSource time) {
    this.time = time;
    this.events = events;
    this.catalogue = catalogue;
  }

  /** May block. */
  SigningKey signing(KnownEvent event) {
    return of(event).signing();
  }

  /** May block. */
  Registrations registrations(KnownEvent event) {
    return new Registrations(of(event).tokens(), event.key());
  }

  /** Signs what goes to the organiser's sender of text messages. */
  WebhookSecret ofTexts(KnownEvent event) {
    return new WebhookSecret(of(event).tokens().derive("line texts"));
  }

  /** Signs for a batch that the log has taken. */
  PlaceInLine.Receipt sign(String key, SlipsLogged logged, SlipBatch batch) {
    KnownEvent event = events.find(Scope.any(), key);
    Bytes puzzle = Rooms.read(event, room -> room.plan().puzzle());
    long now = time.millis();
    BatchReceipt receipt =
        new BatchReceipt(
            key, puzzle, logged.batch(), now, BatchReceipt.Kind.of(logged.late()), List.of(batch));
    return new PlaceInLine.Receipt(
        ByteText.of(batch.root()), batch.people(), now, receipt.signedWith(signing(event)));
  }

  private Keys of(KnownEvent event) {
    Keys known = workspaces.get(event.workspace());
    if (known == null) {
      HoldTokens tokens =
          new HoldTokens(event.workspace(), catalogue.read(view -> secret(view, event)));
      known = new Keys(tokens, SigningKey.ofLines(tokens));
      workspaces.put(event.workspace(), known);
    }
    return known;
  }

  private static byte[] secret(ShardView view, KnownEvent event) {
    return view.workspaces().stream()
        .filter(each -> each.workspace().equals(event.workspace()))
        .findFirst()
        .orElseThrow(() -> Problems.eventUnknown(event.key()).thrown())
        .tokenSecret()
        .toArray();
  }
}
