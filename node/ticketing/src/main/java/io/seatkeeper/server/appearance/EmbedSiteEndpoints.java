package io.seatkeeper.server.appearance;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.requests.CellRouting.Fixed.PRIMARY;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.appearance.theme.Website;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore;
import java.util.List;
import java.util.stream.IntStream;

/** Endpoints that read and set the websites that may embed the shop. */
record EmbedSiteEndpoints(DocumentStore<EmbedSites> store, Runnable onChange) {
  private static final String PATH = "/v1/embed-sites";

  List<Route> routes() {
    return List.of(
        Route.read(PATH, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .allowing(READER, BOX_OFFICE)
            .returning(200, EmbedSites.class)
            .handle(this::read),
        Route.put(PATH, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .accepting(EmbedSites.class)
            .returning(200, EmbedSites.class)
            .handle(this::set));
  }

  private ApiResponse read(Exchange exchange) {
    return ApiResponse.json(
        200, store.get(exchange.credential().workspace(), EmbedSites.NAME).record());
  }

  private ApiResponse set(Exchange exchange) throws InterruptedException {
    List<String> inputs = exchange.body(EmbedSites.class).sites();
    EmbedSites sites =
        new EmbedSites(
            IntStream.range(0, inputs.size())
                .mapToObj(i -> canonical(inputs.get(i), "/sites/" + i))
                .distinct()
                .toList());
    Reply reply =
        store.store(
            exchange.credential().workspace(),
            EmbedSites.NAME,
            DocumentCommand.ANY_REVISION,
            sites);
    onChange.run();
    return CommandDispatcher.withCausalToken(ApiResponse.json(200, sites), reply);
  }

  private static String canonical(String input, String pointer) {
    return Website.parse(input)
        .map(Website::canonical)
        .orElseThrow(() ->
            Problems.invalidValue(
                pointer,
                "Enter one website's address, such as example.org, without wildcards. Write a"
                    + " domain with ß or ς in its xn-- form."));
  }
}
