package io.seatkeeper.server.sales.seats;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.sales.codes.PromoCodeValidator;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.RequestedObjects;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The shared steps of hold, booking and release requests: their common fields, and dispatch to the
 * shard.
 */
public final class SaleRequestSupport {
  private final EventDirectory events;
  private final CommandDispatcher dispatcher;
  private final PromoCodeValidator codeValidator;

  public SaleRequestSupport(
      EventDirectory events, CommandDispatcher dispatcher, PromoCodeValidator codeValidator) {
    this.events = events;
    this.dispatcher = dispatcher;
    this.codeValidator = codeValidator;
  }

  EventDirectory events() {
    return events;
  }

  CommandDispatcher dispatcher() {
    return dispatcher;
  }

  /** Begins a request for specific objects. */
  public SaleRequest begin(Exchange exchange, RequestedObjects objects, @Nullable HoldToken token) {
    objects.checkCount();
    return begin(exchange, objects.eventKeys(), token);
  }

  public SaleRequest begin(Exchange exchange, List<String> eventKeys, @Nullable HoldToken token) {
    RequestKey key =
        exchange.keys().requestKey(EventDirectory.groupOf(eventKeys.getFirst()), token);
    return new SaleRequest(this, exchange, eventKeys, key);
  }

  /**
   * Returns the caller and the channels that it may use. Only the secret key may name channels:
   * unlike presale codes, their names are not secret.
   */
  ChannelAccess channelAccess(
      Exchange exchange,
      List<EventMetadata> targets,
      @Nullable List<String> channels,
      @Nullable Boolean ignoreChannels,
      @Nullable String presaleCode) {
    Caller caller = codeValidator.resolveCaller(exchange, targets, presaleCode);
    List<String> names = channels == null ? List.of() : channels;
    boolean every = Boolean.TRUE.equals(ignoreChannels);
    if ((every || !names.isEmpty()) && !exchange.credential().secret()) {
      throw PublicKeyRestrictions.secretNeeded(every ? "ignoreChannels" : "channels");
    }
    if (every) {
      if (!names.isEmpty()) {
        throw Problems.fieldConflict("channels", "ignoreChannels");
      }
      return ChannelAccess.EVERY;
    }
    return names.isEmpty() && caller.equals(Caller.ORGANISER)
        ? ChannelAccess.GENERAL
        : new ChannelAccess(false, names, caller);
  }

  /** The hold token that a request names; null when it names none. */
  public static @Nullable HoldToken optionalToken(Exchange exchange, @Nullable String text) {
    return text == null ? null : exchange.verifyHoldToken(text);
  }
}
