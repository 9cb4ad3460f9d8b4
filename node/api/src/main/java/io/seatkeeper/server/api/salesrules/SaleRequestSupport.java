package io.seatkeeper.server.api.salesrules;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.api.context.CommandDispatcher;
import io.seatkeeper.server.api.context.EventDirectory;
import io.seatkeeper.server.api.context.EventMetadata;
import io.seatkeeper.server.api.context.PublicKeyRestrictions;
import io.seatkeeper.server.api.context.RequestedObjects;
import io.seatkeeper.server.api.context.TokenLeaseConverter;
import io.seatkeeper.server.auth.HoldToken;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The shared steps of hold, booking and release requests: their common fields, and dispatch to the
 * shard.
 */
public final class SaleRequestSupport {
  private final EventDirectory events;
  private final CommandDispatcher dispatcher;
  private final TokenLeaseConverter tokenLeaseConverter;
  private final PromoCodeValidator codes;

  public SaleRequestSupport(
      EventDirectory events,
      CommandDispatcher dispatcher,
      TokenLeaseConverter tokenLeaseConverter,
      PromoCodeValidator codes) {
    this.events = events;
    this.dispatcher = dispatcher;
    this.tokenLeaseConverter = tokenLeaseConverter;
    this.codes = codes;
  }

  /** Makes a command for a shard. */
  @FunctionalInterface
  public interface Asking {
    Request ask(Shard shard, List<Selection> selections);
  }

  /** Words the answer to a reply about events. */
  @FunctionalInterface
  public interface Wording {
    ApiResponse answer(List<EventMetadata> about, Reply reply);
  }

  public EventDirectory events() {
    return events;
  }

  public TokenLeaseConverter leases() {
    return tokenLeaseConverter;
  }

  public CommandDispatcher sender() {
    return dispatcher;
  }

  /** Turns labels into indexes and sends the command that is made of them. Call on the loop. */
  public void send(
      Exchange exchange,
      RequestedObjects requested,
      RequestKey key,
      Asking request,
      Wording wording) {
    requested.check();
    events.withAll(
        exchange,
        requested.events(),
        key,
        about -> send(exchange, requested, about, request, wording));
  }

  /** The same where the events have been found. */
  public void send(
      Exchange exchange,
      RequestedObjects requested,
      List<EventMetadata> about,
      Asking request,
      Wording wording) {
    Consumer<List<Selection>> send =
        selections ->
            dispatcher.send(
                exchange,
                about,
                asking(request, selections),
                reply -> wording.answer(about, reply));
    if (requested.isExact(about)) {
      send.accept(selections(requested, about));
    } else {
      // The first label that is not in a large house as it stands has all of them looked through.
      exchange.offload(() -> selections(requested, about), send);
    }
  }

  /** Events keep their numbers when they move, so that the selections stay as they are. */
  private static Function<Shard, Request> asking(Asking request, List<Selection> selections) {
    return shard -> request.ask(shard, selections);
  }

  private static List<Selection> selections(RequestedObjects requested, List<EventMetadata> about) {
    List<Selection> selections = new ArrayList<>(about.size());
    for (int index = 0; index < about.size(); index++) {
      EventMetadata metadata = about.get(index);
      if (!metadata.group().equals(about.getFirst().group())) {
        throw Problem.of(Rejection.EVENTS_IN_DIFFERENT_GROUPS, metadata.key()).thrown();
      }
      selections.add(metadata.select(requested.selections().get(index).objects()));
    }
    return selections;
  }

  /**
   * On whose behalf a request takes places, and which channels' it may take: whoever shows the
   * secret key is the organiser, everybody else a buyer. Only the organiser names channels: their
   * names are no secret, a presale's code is.
   */
  public ChannelAccess access(
      Exchange exchange,
      List<EventMetadata> about,
      @Nullable List<String> channels,
      @Nullable Boolean ignoreChannels,
      @Nullable String presaleCode) {
    Caller caller = codes.caller(exchange, about, presaleCode);
    List<String> named = channels == null ? List.of() : channels;
    boolean every = Boolean.TRUE.equals(ignoreChannels);
    if ((every || !named.isEmpty()) && !exchange.credential().secret()) {
      throw PublicKeyRestrictions.secretNeeded(every ? "ignoreChannels" : "channels");
    }
    if (every) {
      if (!named.isEmpty()) {
        throw conflict("channels", "ignoreChannels");
      }
      return ChannelAccess.EVERY;
    }
    return named.isEmpty() && caller.equals(Caller.ORGANISER)
        ? ChannelAccess.GENERAL
        : new ChannelAccess(false, named, caller);
  }

  /** The hold token that a request names; null when it names none. */
  public static @Nullable HoldToken token(Exchange exchange, @Nullable String text) {
    return text == null ? null : exchange.holdToken(text);
  }

  /** Two fields of which a request gives one. */
  public static RuntimeException conflict(String field, String other) {
    return Problem.of(
            ProblemCode.FIELDS_IN_CONFLICT,
            "The fields " + field + " and " + other + " are mutually exclusive. Provide only one.")
        .at("/" + field)
        .thrown();
  }
}
