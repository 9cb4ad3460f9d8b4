package io.seatkeeper.server.api.terms;

import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.api.ask.EventPapers;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.PaperFolder;
import io.seatkeeper.server.api.ask.Sender;
import io.seatkeeper.server.problem.ProblemException;
import java.util.List;
import java.util.function.UnaryOperator;

/** The codes of events, and the ticket types that nobody sees without one. */
public final class CodeBook implements EventPapers {

  private final PaperFolder<KeptCodes> folder;

  public CodeBook(Shard catalogue, Sender sender) {
    this.folder = new PaperFolder<>(catalogue, sender, "codes/", KeptCodes.class, KeptCodes.NONE);
  }

  public KeptCodes of(KnownEvent event) {
    return of(event.workspace(), event.key());
  }

  KeptCodes of(String workspace, String event) {
    return folder.of(workspace, event).record();
  }

  /** The prices of an event that everybody may see. Not under a shard's lock. */
  Prices shown(String workspace, String event, Prices prices) {
    return without(prices, of(workspace, event).hidden());
  }

  /** Prices without some ticket types. */
  public static Prices without(Prices prices, List<String> hidden) {
    return hidden.isEmpty()
        ? prices
        : new Prices(
            prices.currency(),
            prices.feePerTicket(),
            prices.feePerOrder(),
            prices.ticketTypes().stream().filter(type -> !hidden.contains(type.key())).toList(),
            prices.prices().stream()
                .filter(price -> !hidden.contains(price.ticketType()))
                .toList());
  }

  /** The prices of an event as its shard has them; those of no event are free. */
  public static Prices pricesOf(KnownEvent event) {
    Prices prices =
        event
            .shard()
            .read(
                view -> {
                  EventView seen = view.event(event.number());
                  return seen == null ? null : seen.prices();
                });
    return prices == null ? Prices.FREE : prices;
  }

  /**
   * Changes what is kept, again if somebody else has just done so.
   *
   * @throws ProblemException when it is refused
   */
  public Reply change(String workspace, String event, UnaryOperator<KeptCodes> change)
      throws InterruptedException {
    return folder.change(workspace, event, change).reply();
  }

  @Override
  public String folder() {
    return folder.folder();
  }

  @Override
  public void forget(KnownEvent event) throws InterruptedException {
    folder.forget(event);
  }
}
