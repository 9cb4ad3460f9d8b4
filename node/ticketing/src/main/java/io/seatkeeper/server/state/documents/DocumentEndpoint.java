package io.seatkeeper.server.state.documents;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;

import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.route.RouteScope;
import io.seatkeeper.server.route.RouteTrait;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.List;

/**
 * Endpoints that read and write a document stored under an event's key. The record declares the
 * limits of its values.
 */
public final class DocumentEndpoint<T extends Record> {
  private final TimeSource time;
  private final EventDirectory events;
  private final DocumentStore<T> documents;
  private final Check<T> check;
  private final View<T> view;

  /** Validation beyond the field limits. */
  @FunctionalInterface
  public interface Check<T> {
    /**
     * Returns the record to store.
     *
     * @throws io.seatkeeper.server.problem.ProblemException if the input is invalid
     */
    T validate(EventMetadata metadata, T body);
  }

  /** Renders a document as a response. */
  @FunctionalInterface
  public interface View<T> {
    ApiResponse render(Exchange exchange, EventMetadata metadata, Versioned<T> document);
  }

  public DocumentEndpoint(
      EventDirectory events,
      DocumentStore<T> documents,
      Check<T> check,
      View<T> view,
      TimeSource time) {
    this.events = events;
    this.documents = documents;
    this.check = check;
    this.view = view;
    this.time = time;
  }

  /** Declares a GET for {@code readers} and a PUT for owners, which both return the view. */
  public List<Route> routes(
      String path, RouteAccess readers, Class<? extends Record> viewType, RouteTrait... putTraits) {
    return List.of(
        Route.read(path, RouteScope.EVENT, readers)
            .allowing(READER, BOX_OFFICE)
            .returning(200, viewType)
            .handle(this::read),
        Route.put(path, RouteScope.EVENT, RouteAccess.SECRET)
            .with(putTraits)
            .accepting(documents.kind().type())
            .returning(200, viewType)
            .handle(this::set));
  }

  private ApiResponse read(Exchange exchange) {
    EventMetadata metadata = events.find(exchange);
    return view.render(exchange, metadata, documents.get(metadata.workspace(), metadata.key()));
  }

  private ApiResponse set(Exchange exchange) throws InterruptedException {
    T body = exchange.body(documents.kind().type());
    EventMetadata metadata = events.find(exchange);
    T record = check.validate(metadata, body);
    Reply reply =
        documents.store(metadata.workspace(), metadata.key(), DocumentCommand.ANY_REVISION, record);
    Versioned<T> document =
        Versioned.of(metadata, DocumentStore.revisionOf(reply), time.millis(), record);
    return CommandDispatcher.withCausalToken(view.render(exchange, metadata, document), reply);
  }
}
