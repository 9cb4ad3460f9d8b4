package io.seatkeeper.server.sales.seatsio;

import static io.seatkeeper.server.state.commands.CommandDispatcher.allowRejection;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.ChangePlaces;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Command.ReleaseObjects;
import io.seatkeeper.core.command.Command.UpdateObjects;
import io.seatkeeper.core.command.ObjectStatusStep;
import io.seatkeeper.core.command.ObjectUpdate;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.outcome.Outcome.ObjectsHeld;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.sales.seats.BookingEndpoints;
import io.seatkeeper.server.sales.seatsio.SeatsioStatusChange.Target;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.TokenLeaseConverter;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;

/**
 * Maps Seats.io status changes to engine commands: one per request, so that the request is atomic.
 */
record SeatsioCommandMapper(CommandDispatcher dispatcher, TokenLeaseConverter tokenLeaseConverter) {
  private static final Pattern GENERATED_REFERENCE = Pattern.compile("o-[0-9a-f]{32}");

  /** The duration of the temporary hold between finding the best places and booking them. */
  private static final long BRIDGE_MILLIS = 60_000;

  private static final int FIRST_NOTE_PART = 1 << 16;

  /** A note's text, and the object that is to have it. */
  record NoteUpdate(EventMetadata event, int object, String text) {}

  static boolean isGeneratedReference(String order) {
    return GENERATED_REFERENCE.matcher(order).matches();
  }

  /** Applies the changes in order. Returns whether the request was an idempotent replay. */
  boolean changeStatus(Exchange exchange, List<Target> targets) throws InterruptedException {
    if (targets.isEmpty()) {
      throw Problem.of(Rejection.NOTHING_SELECTED, "").toException();
    }
    EventMetadata first = targets.getFirst().event();
    SeatsioEvents.catchUp(first.shard());
    if (targets.stream().anyMatch(target -> target.change().isHold())) {
      return hold(exchange, targets);
    }
    RequestKey key = exchange.keys().requestKey(first.group(), null);
    List<ObjectStatusStep> steps = new ArrayList<>();
    IdentityHashMap<SeatsioStatusChange, ChannelAccess> access = new IdentityHashMap<>();
    targets.forEach(target ->
        addSteps(
            target,
            key,
            access.computeIfAbsent(
                target.change(), change -> change.channelAccessFor(eventsOf(targets))),
            steps));
    return submit(first, key, _ -> new ChangePlaces(steps)).repeated();
  }

  private static List<EventMetadata> eventsOf(List<Target> targets) {
    return targets.stream().map(Target::event).distinct().toList();
  }

  /**
   * The engine checks neither the previous status of an area's places nor the channel of a release.
   */
  private static void requireAllowed(Target target, SeatsioObjectState now) {
    SeatsioStatusChange change = target.change();
    boolean frees = change.status().equals("free");
    if (target.isArea()) {
      change.requirePreviousStatus(
          change.token() != null ? "held" : frees ? "booked" : "free", target.label());
    } else if (frees && change.token() == null && !change.allowsChannel(now.channel())) {
      throw Problem.of(Rejection.CHANNEL_NOT_ALLOWED, target.label()).toException();
    }
  }

  private static void addSteps(
      Target target, RequestKey key, ChannelAccess access, List<ObjectStatusStep> steps) {
    SeatsioStatusChange change = target.change();
    SeatsioObjectState now = SeatsioObjectState.of(target.event(), target.object());
    requireAllowed(target, now);
    boolean fits =
        !change.orderId().isEmpty() && change.orderId().length() <= Limits.ORDER_CHARACTERS;
    String order = fits ? change.orderId() : BookingEndpoints.defaultOrderReference(key);
    // An area counts its places, and knows no other status than booked.
    String status = target.isArea() && !change.status().equals("free") ? "booked" : change.status();
    String note =
        encodeNote(
            target,
            now,
            status,
            order,
            fits && status.equals("booked") && !target.isArea() ? "" : change.orderId());
    Map<String, Integer> owners =
        target.isArea() && status.equals("free") && change.token() == null
            ? releasesByOrder(target, now, order, steps)
            : Map.of(order, target.quantity());
    owners.forEach((owner, quantity) ->
        steps.add(
            new ObjectStatusStep(
                target.event().number(),
                target.object(),
                quantity,
                status,
                change.tokenNumber(),
                owner,
                access,
                change.allowedPrevious(),
                change.rejectedPrevious(),
                note)));
  }

  /**
   * In Seats.io an area's places have no owners, so the order's are released first, then any
   * others.
   */
  private static Map<String, Integer> releasesByOrder(
      Target target, SeatsioObjectState area, String order, List<ObjectStatusStep> before) {
    Map<String, Integer> bookings = new LinkedHashMap<>(Map.of(order, 0));
    area.shares().stream()
        .filter(share -> target.change().allowsChannel(share.channel()))
        .forEach(share -> bookings.merge(share.order(), share.quantity(), Integer::sum));
    before.stream()
        .filter(step ->
            step.event() == target.event().number()
                && step.object() == target.object()
                && step.isRelease()
                && step.token() == 0)
        .forEach(step -> bookings.merge(step.order(), -step.quantity(), Integer::sum));
    Map<String, Integer> owners = new LinkedHashMap<>();
    int left = target.quantity();
    for (Map.Entry<String, Integer> owner : bookings.entrySet()) {
      int count = Math.min(left, owner.getValue());
      if (count > 0) {
        owners.put(owner.getKey(), count);
        left -= count;
      }
    }
    if (left > 0
        && area.shares().stream()
            .anyMatch(share -> !target.change().allowsChannel(share.channel()))) {
      throw Problem.of(Rejection.CHANNEL_NOT_ALLOWED, target.label()).toException();
    }
    if (left > 0) {
      // The engine rejects this, unless it remembers the request.
      owners.merge(order, left, Integer::sum);
    }
    return owners;
  }

  private static String encodeNote(
      Target target, SeatsioObjectState now, String status, String order, String orderId) {
    SeatsioStatusChange change = target.change();
    JsonObject extraData =
        target.extraData() == null && change.keepsExtraData()
            ? now.note(target.event().venue()).extraData()
            : target.extraData();
    HoldToken token = change.isHold() && !target.isArea() ? change.token() : null;
    String text =
        new SeatsioObjectNote(
                target.isArea()
                    ? ""
                    : SeatsioObjectNote.stateKey(status, change.tokenNumber(), order),
                orderId,
                target.ticketType(),
                extraData,
                token == null
                    ? List.of()
                    : List.of(token.lease().deadlineLogMillis(), token.holdMillis()),
                token == null ? "" : token.origin(),
                target.party())
            .encode();
    if (text.getBytes(UTF_8).length > Limits.EXTRA_DATA_BYTES) {
      throw Problem.of(Rejection.EXTRA_DATA_TOO_LONG, target.label()).toException();
    }
    return text;
  }

  private boolean hold(Exchange exchange, List<Target> targets) throws InterruptedException {
    SeatsioStatusChange change = targets.getFirst().change();
    EventMetadata first = targets.getFirst().event();
    RequestKey key = exchange.keys().requestKey(first.group(), null);
    boolean repeated = first.shard().read(view -> view.outcomeOf(key)) != null;
    Map<Integer, Map<Integer, Integer>> counts = new LinkedHashMap<>();
    List<NoteUpdate> notes = new ArrayList<>();
    for (Target target : targets) {
      SeatsioStatusChange targetChange = target.change();
      if (!targetChange.isHold()
          || targetChange.tokenNumber() != change.tokenNumber()
          || !targetChange.access().equals(change.access())) {
        throw SeatsioRequest.rejection(
            "A batch that holds objects must contain only holds, with one token and the same"
                + " channels. Send the rest in another request.");
      }
      SeatsioObjectState now = SeatsioObjectState.of(target.event(), target.object());
      if (!repeated) {
        targetChange.requirePreviousStatus(target.isArea() ? "free" : now.status(), target.label());
      }
      notes.add(heldNote(target, now));
      if (now.token() != change.tokenNumber()) {
        counts
            .computeIfAbsent(target.event().number(), _ -> new LinkedHashMap<>())
            .merge(target.object(), target.quantity(), target.isArea() ? Integer::sum : Math::max);
      }
    }
    List<Selection> selections =
        counts.entrySet().stream().map(pair -> selection(pair.getKey(), pair.getValue())).toList();
    HoldToken token = Objects.requireNonNull(change.token());
    if (!selections.isEmpty()) {
      ChannelAccess access = change.channelAccessFor(eventsOf(targets));
      repeated =
          submit(first, key, at -> new HoldObjects(leaseOn(at.shard(), token), selections, access))
              .repeated();
    }
    storeNotesAfterHold(exchange, notes);
    return repeated;
  }

  private static NoteUpdate heldNote(Target target, SeatsioObjectState now) {
    return new NoteUpdate(
        target.event(),
        target.object(),
        encodeNote(target, now, "held", "", target.change().orderId()));
  }

  private static Selection selection(int event, Map<Integer, Integer> quantities) {
    return Selection.withQuantities(
        event,
        quantities.keySet().stream().mapToInt(Integer::intValue).toArray(),
        quantities.values().stream().mapToInt(Integer::intValue).toArray());
  }

  /** Writes notes on objects, with one command for each 100 of an event. */
  void storeNotes(Exchange exchange, List<NoteUpdate> notes) throws InterruptedException {
    Map<EventMetadata, Map<Integer, ObjectUpdate>> updates = new LinkedHashMap<>();
    notes.forEach(note ->
        updates
            .computeIfAbsent(note.event, _ -> new LinkedHashMap<>())
            .put(note.object, new ObjectUpdate(note.object, null, null, null, null, note.text)));
    int part = FIRST_NOTE_PART;
    for (Map.Entry<EventMetadata, Map<Integer, ObjectUpdate>> entry : updates.entrySet()) {
      for (List<ObjectUpdate> batch :
          entry.getValue().values().stream()
              .gather(Gatherers.windowFixed(Limits.OBJECTS_PER_COMMAND))
              .toList()) {
        submit(
            entry.getKey(),
            exchange.keys().requestKey(entry.getKey().group(), null, part++),
            at -> new UpdateObjects(at.number(), batch));
      }
    }
  }

  /** The places are already held, so a failure must not make the client retry and hold twice. */
  private void storeNotesAfterHold(Exchange exchange, List<NoteUpdate> notes)
      throws InterruptedException {
    try {
      storeNotes(exchange, notes);
    } catch (ProblemException e) {
      throw e.problem().status() == 503
          ? Problem.of(
                  ProblemCode.OUTCOME_UNKNOWN,
                  "The objects are held, but their extra data may not have been saved. Read them"
                      + " again.")
              .toException()
          : e;
    }
  }

  /**
   * Gives the best places a status. They are held first, so that nobody else takes them meanwhile.
   */
  List<Target> changeBestAvailable(
      Exchange exchange,
      EventMetadata event,
      SeatsioStatusChange change,
      SeatsioBestAvailable bestAvailable)
      throws InterruptedException {
    change.requirePreviousStatus("free", "the best available objects");
    RequestKey key = exchange.keys().requestKey(event.group(), null, 1);
    HoldToken token =
        change.isHold()
            ? Objects.requireNonNull(change.token())
            : tokenLeaseConverter.reissue(
                exchange.credential().tokens(), key.identityLow() | 1, BRIDGE_MILLIS, "");
    Selection selection = holdBestAvailable(exchange, event, token, change, bestAvailable);
    List<Target> targets = bestAvailable.toTargets(event, selection, change.withHoldToken(token));
    try {
      if (change.isHold()) {
        storeNotesAfterHold(
            exchange,
            targets.stream()
                .map(target -> heldNote(target, SeatsioObjectState.of(event, target.object())))
                .toList());
      } else {
        changeStatus(exchange, targets);
      }
      return targets;
    } catch (ProblemException e) {
      if (e.problem().status() < 500) {
        // A rejection means that nothing is held any more.
        var _ =
            allowRejection(() ->
                dispatcher.submit(
                    event,
                    _ ->
                        Request.unkeyed(
                            new ReleaseObjects(token.lease().token(), "", List.of(selection)))));
      }
      throw e;
    }
  }

  private Selection holdBestAvailable(
      Exchange exchange,
      EventMetadata event,
      HoldToken token,
      SeatsioStatusChange change,
      SeatsioBestAvailable criteria)
      throws InterruptedException {
    RequestKey key = exchange.keys().requestKey(event.group(), null, 1);
    List<String> sections = criteria.sections().isEmpty() ? List.of("") : criteria.sections();
    for (String section : sections) {
      try {
        Reply reply =
            submit(
                event,
                key,
                at ->
                    new HoldBestAvailable(
                        leaseOn(at.shard(), token),
                        at.number(),
                        criteria.number(),
                        criteria.categories(),
                        section.isEmpty() ? null : section,
                        criteria.zone().isEmpty() ? null : criteria.zone(),
                        criteria.accessible(),
                        true,
                        true,
                        true,
                        change.channelAccessFor(List.of(event))));
        return ((ObjectsHeld) reply.outcome()).selections().getFirst();
      } catch (ProblemException e) {
        if (!e.problem().is(Rejection.NO_BEST_AVAILABLE)) {
          throw e;
        }
      }
    }
    throw Problem.of(Rejection.NO_BEST_AVAILABLE, "").toException();
  }

  /** A token that another shard has registered may not have arrived at this node yet. */
  private TokenLease leaseOn(Shard shard, HoldToken token) {
    if (token.lease().deadlineLogMillis() == 0
        && shard.read(view -> view.token(token.lease().token())) == null) {
      tokenLeaseConverter.shards().eventShards().forEach(SeatsioEvents::catchUp);
    }
    return tokenLeaseConverter.toLease(shard, tokenLeaseConverter.origin().toLocal(token));
  }

  private Reply submit(
      EventMetadata event, RequestKey key, Function<EventMetadata, Command> command)
      throws InterruptedException {
    return dispatcher.submit(event, at -> new Request(command.apply(at), key));
  }
}
