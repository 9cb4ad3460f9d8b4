package io.seatkeeper.server.api.terms;

import io.seatkeeper.core.command.Command.PaperCommand;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.api.ask.DeletedPapers;
import io.seatkeeper.server.api.ask.EventPapers;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.PaperFolder;
import io.seatkeeper.server.api.ask.Sender;
import io.seatkeeper.server.api.terms.CodeRequests.CodeTerms;
import io.seatkeeper.server.api.terms.KeptCodes.Found;
import io.seatkeeper.server.api.terms.KeptCodes.KeptList;
import io.seatkeeper.server.problem.ProblemException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The codes of events, and the ticket types that nobody sees without one. */
public final class CodeBook implements EventPapers {

  private final PaperFolder<KeptCodes> folder;

  /** Parts of the same paper: they are deleted and come back with it. */
  private final PaperFolder<OwnCodes> parts;

  public CodeBook(Shard catalogue, Sender sender) {
    this.folder = new PaperFolder<>(catalogue, sender, "codes/", KeptCodes.class, KeptCodes.NONE);
    this.parts = new PaperFolder<>(catalogue, sender, "codes/", OwnCodes.class, OwnCodes.NONE);
  }

  public KeptCodes of(KnownEvent event) {
    return of(event.workspace(), event.key());
  }

  KeptCodes of(String workspace, String event) {
    return folder.of(workspace, event).record();
  }

  /** The code of an event that somebody typed; null when there is none. */
  @Nullable Found find(KnownEvent event, String typed) {
    Found made = of(event).find(typed);
    if (made != null) {
      return made;
    }
    KeptList list = ownListOf(event, typed);
    OwnCodes.OwnCode own = list == null ? null : own(event, list).find(typed);
    if (list == null || own == null) {
      return null;
    }
    CodeTerms terms = own.limit().over(list.terms());
    return new Found(own.code(), terms, Objects.requireNonNull(terms.mostOrders()), list.ended());
  }

  /** The list in which the organiser has brought a code, rather one that goes on; null for none. */
  public @Nullable KeptList ownListOf(KnownEvent event, String typed) {
    return of(event).lists().stream()
        .filter(list -> list.isOwn() && own(event, list).find(typed) != null)
        .min(Comparator.comparing(KeptList::ended))
        .orElse(null);
  }

  /** The codes that were brought for a list. */
  public OwnCodes own(KnownEvent event, KeptList list) {
    return parts.of(event.workspace(), partOf(event, list)).record();
  }

  /** Keeps other codes for a list. */
  public Reply setOwn(KnownEvent event, KeptList list, OwnCodes codes) throws InterruptedException {
    return parts.store(event.workspace(), partOf(event, list), PaperCommand.ANY_REVISION, codes);
  }

  private static String partOf(KnownEvent event, KeptList list) {
    return event.key() + DeletedPapers.PART + list.list();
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
    for (KeptList list : of(event).lists()) {
      parts.forget(event.workspace(), partOf(event, list));
    }
    folder.forget(event);
  }
}
