package io.seatkeeper.server.api.seatsio;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.ChangePlaces;
import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Command.UpdateObjects;
import io.seatkeeper.core.command.ObjectStatusStep;
import io.seatkeeper.core.command.ObjectUpdate;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.outcome.Outcome.ObjectsHeld;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.api.context.ApiContext;
import io.seatkeeper.server.api.context.CommandDispatcher;
import io.seatkeeper.server.api.context.EventMetadata;
import io.seatkeeper.server.api.context.TokenLeaseConverter;
import io.seatkeeper.server.api.context.WorkspaceScope;
import io.seatkeeper.server.api.seatsio.SeatsioStatusChange.Target;
import io.seatkeeper.server.auth.HoldToken;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Maps Seats.io status changes to engine commands: one per request, so that the request is atomic.
 */
final class SeatsioCommandMapper {
  private static final Pattern MADE_UP = Pattern.compile("o-[0-9a-f]{32}");

  /** For so long the best places are held that are booked by the next command. */
  private static final long BRIDGE_MILLIS = 60_000;

  private static final int FIRST_NOTE_PART = 1 << 16;

  private final CommandDispatcher dispatcher;
  private final TokenLeaseConverter tokenLeaseConverter;

  SeatsioCommandMapper(ApiContext context) {
    this.dispatcher = context.dispatcher();
    this.tokenLeaseConverter = context.leases();
  }

  /** A note's text, and the object that is to have it. */
  record Noted(EventMetadata event, int object, String text) {}

  /** Whether a booking's reference is one that the node gave it. */
  static boolean isMadeUp(String order) {
    return MADE_UP.matcher(order).matches();
  }

  /** Carries changes out in their order; says whether that was done before, under the same key. */
  boolean change(Exchange exchange, List<Target> targets) throws InterruptedException {
    if (targets.isEmpty()) {
      throw Problem.of(Rejection.NOTHING_SELECTED, "").thrown();
    }
    EventMetadata first = targets.getFirst().event();
    SeatsioEvents.catchUp(first.shard());
    if (targets.stream().anyMatch(target -> target.change().holds())) {
      return hold(exchange, targets);
    }
    RequestKey key = exchange.requestKey(first.group(), null);
    List<ObjectStatusStep> steps = new ArrayList<>();
    targets.forEach(target -> addSteps(target, key, steps));
    return send(first, key, _ -> new ChangePlaces(steps)).repeated();
  }

  private static void addSteps(Target target, RequestKey key, List<ObjectStatusStep> steps) {
    SeatsioStatusChange change = target.change();
    SeatsioObjectState now = SeatsioObjectState.of(target.event(), target.object());
    boolean fits =
        !change.orderId().isEmpty() && change.orderId().length() <= Limits.ORDER_CHARACTERS;
    String order =
        fits
            ? change.orderId()
            : "o-"
                + HexFormat.of().toHexDigits(key.identityHigh())
                + HexFormat.of().toHexDigits(key.identityLow());
    // An area counts its places, and knows no other status than booked.
    String status = target.isArea() && !change.status().equals("free") ? "booked" : change.status();
    String note =
        note(
            target,
            now,
            status,
            order,
            fits && status.equals("booked") && !target.isArea() ? "" : change.orderId());
    Map<String, Integer> owners =
        target.isArea() && status.equals("free") && change.token() == null
            ? owners(target, now, order, steps)
            : Map.of(order, target.quantity());
    owners.forEach(
        (owner, quantity) ->
            steps.add(
                new ObjectStatusStep(
                    target.event().number(),
                    target.object(),
                    quantity,
                    status,
                    change.tokenNumber(),
                    owner,
                    change.access(),
                    change.allowedPrevious(),
                    change.rejectedPrevious(),
                    note)));
  }

  /** There an area's places have no owners: those of the order go first, then anybody's. */
  private static Map<String, Integer> owners(
      Target target, SeatsioObjectState area, String order, List<ObjectStatusStep> before) {
    Map<String, Integer> booked = new LinkedHashMap<>(Map.of(order, 0));
    area.shares().forEach(share -> booked.merge(share.order(), share.quantity(), Integer::sum));
    before.stream()
        .filter(
            step ->
                step.event() == target.event().number()
                    && step.object() == target.object()
                    && step.frees()
                    && step.token() == 0)
        .forEach(step -> booked.merge(step.order(), -step.quantity(), Integer::sum));
    Map<String, Integer> owners = new LinkedHashMap<>();
    int left = target.quantity();
    for (Map.Entry<String, Integer> owner : booked.entrySet()) {
      int taken = Math.min(left, owner.getValue());
      if (taken > 0) {
        owners.put(owner.getKey(), taken);
        left -= taken;
      }
    }
    if (left > 0) {
      // The engine refuses this, unless it remembers the request.
      owners.merge(order, left, Integer::sum);
    }
    return owners;
  }

  private static String note(
      Target target, SeatsioObjectState now, String status, String order, String orderId) {
    SeatsioStatusChange change = target.change();
    JsonObject extraData =
        target.extraData() == null && change.keepsExtraData()
            ? now.note(target.event().venue()).extraData()
            : target.extraData();
    HoldToken token = change.holds() && !target.isArea() ? change.token() : null;
    String text =
        new SeatsioObjectNote(
                target.isArea() ? "" : SeatsioObjectNote.about(status, change.tokenNumber(), order),
                orderId,
                target.ticketType(),
                extraData,
                token == null
                    ? List.of()
                    : List.of(token.lease().deadlineLogMillis(), token.holdMillis()))
            .text();
    if (text.getBytes(UTF_8).length > Limits.EXTRA_DATA_BYTES) {
      throw Problem.of(Rejection.EXTRA_DATA_TOO_LONG, target.label()).thrown();
    }
    return text;
  }

  private boolean hold(Exchange exchange, List<Target> targets) throws InterruptedException {
    SeatsioStatusChange change = targets.getFirst().change();
    Map<Integer, Map<Integer, Integer>> wanted = new LinkedHashMap<>();
    List<Noted> notes = new ArrayList<>();
    for (Target target : targets) {
      SeatsioStatusChange its = target.change();
      if (!its.holds()
          || its.tokenNumber() != change.tokenNumber()
          || !its.access().equals(change.access())) {
        throw SeatsioRequest.refusal(
            "A batch that holds objects must contain only holds, with one token and the same"
                + " channels. Send the rest in another request.");
      }
      SeatsioObjectState now = SeatsioObjectState.of(target.event(), target.object());
      if ((!its.allowedPrevious().isEmpty() && !its.allowedPrevious().contains(now.status()))
          || its.rejectedPrevious().contains(now.status())) {
        throw Problem.of(Rejection.STATUS_NOT_ALLOWED, target.label()).thrown();
      }
      notes.add(heldNote(target, now));
      if (now.token() != change.tokenNumber()) {
        wanted
            .computeIfAbsent(target.event().number(), _ -> new LinkedHashMap<>())
            .merge(target.object(), target.quantity(), target.isArea() ? Integer::sum : Math::max);
      }
    }
    List<Selection> selections =
        wanted.entrySet().stream().map(each -> selection(each.getKey(), each.getValue())).toList();
    EventMetadata first = targets.getFirst().event();
    HoldToken token = Objects.requireNonNull(change.token());
    RequestKey key = exchange.requestKey(first.group(), null);
    boolean repeated =
        selections.isEmpty()
            ? first.shard().read(view -> view.outcomeOf(key)) != null
            : send(
                    first,
                    key,
                    at ->
                        new HoldObjects(
                            tokenLeaseConverter.in(at.shard(), token), selections, change.access()))
                .repeated();
    keepOnHeld(exchange, notes);
    return repeated;
  }

  private static Noted heldNote(Target target, SeatsioObjectState now) {
    return new Noted(
        target.event(), target.object(), note(target, now, "held", "", target.change().orderId()));
  }

  private static Selection selection(int event, Map<Integer, Integer> quantities) {
    return Selection.withQuantities(
        event,
        quantities.keySet().stream().mapToInt(Integer::intValue).toArray(),
        quantities.values().stream().mapToInt(Integer::intValue).toArray());
  }

  /** Writes notes on objects, with one command for each event. */
  void keep(Exchange exchange, List<Noted> notes) throws InterruptedException {
    Map<EventMetadata, Map<Integer, ObjectUpdate>> updates = new LinkedHashMap<>();
    notes.forEach(
        note ->
            updates
                .computeIfAbsent(note.event, _ -> new LinkedHashMap<>())
                .put(
                    note.object, new ObjectUpdate(note.object, null, null, null, null, note.text)));
    int part = FIRST_NOTE_PART;
    for (Map.Entry<EventMetadata, Map<Integer, ObjectUpdate>> each : updates.entrySet()) {
      send(
          each.getKey(),
          exchange.requestKey(each.getKey().group(), null, part++),
          at -> new UpdateObjects(at.number(), List.copyOf(each.getValue().values())));
    }
  }

  /** Places are held by now: their clients must not hear that nothing was done, and hold twice. */
  private void keepOnHeld(Exchange exchange, List<Noted> notes) throws InterruptedException {
    try {
      keep(exchange, notes);
    } catch (ProblemException refused) {
      throw refused.problem().status() == 503
          ? Problem.of(
                  ProblemCode.OUTCOME_UNKNOWN,
                  "The objects are held, but their extra data may not have been saved. Read them"
                      + " again.")
              .thrown()
          : refused;
    }
  }

  /**
   * Gives the best places a status. They are held first, so that nobody else takes them meanwhile.
   */
  List<Target> changeBest(
      Exchange exchange,
      EventMetadata event,
      SeatsioStatusChange change,
      SeatsioBestAvailable available)
      throws InterruptedException {
    RequestKey key = exchange.requestKey(event.group(), null, 1);
    HoldToken token =
        change.holds()
            ? Objects.requireNonNull(change.token())
            : exchange
                .credential()
                .tokens()
                .again(key.identityLow() | 1, tokenLeaseConverter.nowMillis(), BRIDGE_MILLIS, "");
    List<Target> targets =
        available.targets(
            event, holdBest(exchange, event, token, change, available), change.heldBy(token));
    try {
      if (change.holds()) {
        keepOnHeld(
            exchange,
            targets.stream()
                .map(target -> heldNote(target, SeatsioObjectState.of(event, target.object())))
                .toList());
      } else {
        change(exchange, targets);
      }
      return targets;
    } catch (ProblemException refused) {
      if (!change.holds() && refused.problem().status() < 500) {
        dispatcher.sendAndWait(
            event.shard(),
            null,
            Request.unkeyed(new EndToken(tokenLeaseConverter.in(event.shard(), token))));
      }
      throw refused;
    }
  }

  private Selection holdBest(
      Exchange exchange,
      EventMetadata event,
      HoldToken token,
      SeatsioStatusChange change,
      SeatsioBestAvailable available)
      throws InterruptedException {
    RequestKey key = exchange.requestKey(event.group(), null, 1);
    List<String> sections = available.sections().isEmpty() ? List.of("") : available.sections();
    for (String section : sections) {
      try {
        Reply reply =
            send(
                event,
                key,
                at ->
                    new HoldBestAvailable(
                        tokenLeaseConverter.in(at.shard(), token),
                        at.number(),
                        available.number(),
                        available.categories(),
                        section.isEmpty() ? null : section,
                        available.zone().isEmpty() ? null : available.zone(),
                        available.accessible(),
                        true,
                        true,
                        true,
                        change.access()));
        return ((ObjectsHeld) reply.outcome()).selections().getFirst();
      } catch (ProblemException refused) {
        if (!refused.problem().is(Rejection.NO_BEST_AVAILABLE)) {
          throw refused;
        }
      }
    }
    throw Problem.of(Rejection.NO_BEST_AVAILABLE, "").thrown();
  }

  private Reply send(EventMetadata event, RequestKey key, Function<EventMetadata, Command> command)
      throws InterruptedException {
    Reply reply =
        dispatcher.ask(
            WorkspaceScope.of(event), event.key(), at -> new Request(command.apply(at), key));
    if (reply.outcome() instanceof Refused refused) {
      throw Problem.of(refused).thrown();
    }
    return reply;
  }
}
