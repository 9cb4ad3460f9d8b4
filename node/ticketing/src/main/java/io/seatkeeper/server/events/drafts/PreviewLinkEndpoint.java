package io.seatkeeper.server.events.drafts;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.events.drafts.DraftPosters.Draft;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;

/** Issues the link with which somebody who is not logged in sees a draft's page. */
public record PreviewLinkEndpoint(EventDirectory events, PreviewTokens tokens) {
  @Json
  @ResponseSchema
  record PreviewLink(
      @ApiDoc("The event's page, with the token in the fragment.") String url,
      @ApiDoc("When the link stops showing the draft.") String expiresAt) {}

  public Route route() {
    return Route.read("/v1/events/{event}/preview-link", EVENT, SECRET)
        .allowing(BOX_OFFICE)
        .returning(200, PreviewLink.class)
        .handle(this::issue);
  }

  private ApiResponse issue(Exchange exchange) {
    EventMetadata event = events.find(exchange);
    PreviewTokens.Token token = tokens.issue(Draft.of(event));
    String url = exchange.buyersOrigin() + "/e/" + event.key() + "#preview=" + token.text();
    return ApiResponse.json(200, new PreviewLink(url, token.expiresAt().toString()));
  }
}
