package io.seatkeeper.server.api.inventory.context;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.ShopNote;
import io.seatkeeper.core.command.OrderCommand.StartPurchase;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.MinimumCommandVersion;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.problem.Problem;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds back commands that a shard's feature version does not support: replicas on an older build
 * could not read them from their log, and would stop.
 *
 * <p>A shard's version never decreases, so it is not checked again once it is high enough.
 */
public final class CommandVersionGuard {
  private final Map<Shard, Integer> knownVersions = new ConcurrentHashMap<>();

  /**
   * Downgrades a request to the shard's version. On versions without sale states, buyers take
   * places as the organiser does.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if that version has no equivalent
   */
  Request adaptToShard(Shard shard, Request request) {
    if (!request.by().isEmpty()
        && !hasVersion(shard, VersionedFeature.CALLER_NAMES.sinceVersion())) {
      return adaptToShard(shard, request.withCaller(""));
    }
    Command command = request.command();
    if (command instanceof DeleteEvent deleted
        && !hasVersion(shard, VersionedFeature.SOFT_DELETION.sinceVersion())
        && shard.read(view -> hasPaidOrders(view, deleted.event()))) {
      // This version cannot undelete an event, so the paid orders would be lost.
      throw Problem.of(
              Rejection.BEHAVIOUR_TOO_OLD,
              Integer.toString(VersionedFeature.SOFT_DELETION.sinceVersion()))
          .toException();
    }
    int needed = MinimumCommandVersion.of(command);
    if (hasVersion(shard, needed)) {
      return request;
    }
    if (channelAccessOf(command).caller().equals(new Caller.Buyer(""))) {
      return new Request(asOrganiser(command), request.key(), request.by());
    }
    if (command instanceof DeleteEvent deleted) {
      return new Request(new DeleteEvent(deleted.event()), request.key(), request.by());
    }
    Command withoutSource =
        switch (command) {
          case OpenOrder open -> withoutSource(open);
          case StartPurchase start ->
              new StartPurchase(start.hold(), withoutSource(start.open()), start.ticketType());
          default -> command;
        };
    if (!withoutSource.equals(command)) {
      return adaptToShard(shard, new Request(withoutSource, request.key(), request.by()));
    }
    if (command instanceof RecordPayment paid && paid.evenSecond() && paid.taken() == 0) {
      Command plain = new RecordPayment(paid.event(), paid.order(), paid.payment());
      return adaptToShard(shard, new Request(plain, request.key(), request.by()));
    }
    throw Problem.of(Rejection.BEHAVIOUR_TOO_OLD, Integer.toString(needed)).toException();
  }

  /** Rejects a request for a feature that older nodes would store or serve wrongly. */
  public static void requireFeature(Shard shard, VersionedFeature feature) {
    if (!feature.isEnabledAt(shard.read(ShardView::behaviourVersion))) {
      throw Problem.of(Rejection.BEHAVIOUR_TOO_OLD, Integer.toString(feature.sinceVersion()))
          .toException();
    }
  }

  private boolean hasVersion(Shard shard, int needed) {
    if (needed == SeatEngine.OLDEST_BEHAVIOUR || knownVersions.getOrDefault(shard, 0) >= needed) {
      return true;
    }
    int version = shard.read(ShardView::behaviourVersion);
    knownVersions.put(shard, version);
    return version >= needed;
  }

  private static ChannelAccess channelAccessOf(Command command) {
    return switch (command) {
      case Command.HoldCommand hold -> hold.access();
      case BookObjects book -> book.access();
      default -> ChannelAccess.GENERAL;
    };
  }

  /** A sale matters more than knowing its source. */
  private static OpenOrder withoutSource(OpenOrder open) {
    ShopNote note = open.note();
    return new OpenOrder(
        open.event(),
        open.order(),
        open.token(),
        open.items(),
        open.payByLogMillis(),
        open.idempotencyId(),
        open.caller(),
        open.code(),
        open.withoutFees(),
        new ShopNote(note.reference(), note.metadata(), note.basket()));
  }

  private static Command asOrganiser(Command command) {
    ChannelAccess asked = channelAccessOf(command);
    ChannelAccess access = new ChannelAccess(asked.everyChannel(), asked.channels());
    return switch (command) {
      case HoldObjects hold -> new HoldObjects(hold.lease(), hold.selections(), access);
      case HoldBestAvailable hold ->
          new HoldBestAvailable(
              hold.lease(),
              hold.event(),
              hold.count(),
              hold.categories(),
              hold.section(),
              hold.zone(),
              hold.accessible(),
              hold.scattered(),
              hold.acrossSections(),
              hold.area(),
              access);
      case BookObjects book ->
          new BookObjects(book.token(), book.order(), book.buyer(), book.selections(), access);
      default -> throw new IllegalArgumentException("not a hold or booking command: " + command);
    };
  }

  public static boolean hasPaidOrders(ShardView view, int event) {
    return view.orders(event).stream().anyMatch(OrderView::isPaid);
  }
}
