package io.seatkeeper.server.accounting.seller;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.requests.CellRouting.Fixed.PRIMARY;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.server.accounting.seller.SellerRequests.Seller;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.text.UrlInput;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Endpoints for the seller's details, which apply to all events of a workspace. */
public record SellerEndpoints(DocumentStore<Seller> store) {
  private static final String PATH = "/v1/seller";
  private static final String NAME = "workspace";
  public static final String DOCUMENT = SellerRequests.SELLER.prefix() + NAME;

  public List<Route> routes() {
    return List.of(
        Route.read(PATH, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .allowing(READER, BOX_OFFICE)
            .returning(200, Seller.class)
            .handle(this::read),
        Route.put(PATH, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .accepting(Seller.class)
            .returning(200, Seller.class)
            .handle(this::set));
  }

  public Seller sellerOf(String workspace) {
    return store.get(workspace, NAME).record();
  }

  private ApiResponse read(Exchange exchange) {
    return ApiResponse.json(200, sellerOf(exchange.credential().workspace()));
  }

  private ApiResponse set(Exchange exchange) throws InterruptedException {
    Seller seller = exchange.body(Seller.class);
    validateUrl("/terms", seller.terms());
    validateUrl("/privacy", seller.privacy());
    validateUrl("/imprint", seller.imprint());
    return CommandDispatcher.withCausalToken(
        ApiResponse.json(200, seller),
        store.store(exchange.credential().workspace(), NAME, DocumentCommand.ANY_REVISION, seller));
  }

  private static void validateUrl(String place, @Nullable String address) {
    if (address != null && !address.isEmpty() && !UrlInput.isWebUrl(address)) {
      throw Problems.invalidValue(place, "Enter the full URL, starting with https://.");
    }
  }
}
