package io.seatkeeper.server.api.ask;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;

import io.seatkeeper.core.command.Command.PaperCommand;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.ask.PaperFolder.Kept;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.JsonBody;
import java.util.List;

/**
 * Something that organisers say about an event, and others read: a paper under the event's key. The
 * record has the bounds of its values.
 */
public final class PaperEndpoint<T extends Record> {
  private final TimeSource time;
  private final EventDirectory events;
  private final PaperFolder<T> folder;
  private final JsonBody<T> body;
  private final Check<T> check;
  private final View<T> view;

  /** What no bounds can say. */
  @FunctionalInterface
  public interface Check<T> {
    /**
     * What is kept of what was typed.
     *
     * @throws io.seatkeeper.server.problem.ProblemException when it cannot be right
     */
    T checked(KnownEvent event, T typed);
  }

  /** What somebody reads of a paper. */
  @FunctionalInterface
  public interface View<T> {
    Answer shown(Exchange exchange, KnownEvent event, Kept<T> kept);
  }

  public PaperEndpoint(
      EventDirectory events,
      PaperFolder<T> folder,
      Class<T> type,
      Check<T> check,
      View<T> view,
      TimeSource time) {
    this.time = time;
    this.events = events;
    this.folder = folder;
    this.body = JsonBody.of(type);
    this.check = check;
    this.view = view;
  }

  /**
   * Its routes.
   *
   * @param path with {@code {event}} in it
   * @param readers who may read it; it is written with a secret key
   */
  public List<Route> routes(String path, Access readers) {
    return List.of(
        Route.read(path, readers, Endpoint.blocking(this::read)).allowing(READER, BOX_OFFICE),
        Route.put(path, Access.SECRET, Endpoint.blocking(this::set)));
  }

  private Answer read(Exchange exchange) {
    KnownEvent event = events.find(exchange);
    return view.shown(exchange, event, folder.of(event.workspace(), event.key()));
  }

  private Answer set(Exchange exchange) throws InterruptedException {
    T typed = exchange.body(body);
    KnownEvent event = events.find(exchange);
    T record = check.checked(event, typed);
    Reply reply = folder.store(event.workspace(), event.key(), PaperCommand.ANY_REVISION, record);
    Kept<T> kept = Kept.of(event, PaperFolder.revisionOf(reply), time.millis(), record);
    return Sender.stamped(view.shown(exchange, event, kept), reply);
  }
}
