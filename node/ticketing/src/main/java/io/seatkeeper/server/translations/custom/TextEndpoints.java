package io.seatkeeper.server.translations.custom;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.requests.CellRouting.Fixed.PRIMARY;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.text.Languages;
import io.seatkeeper.server.translations.PageTexts;
import io.seatkeeper.server.translations.custom.TextRequests.PageText;
import io.seatkeeper.server.translations.custom.TextRequests.PageTextItems;
import io.seatkeeper.server.translations.custom.TextRequests.Wording;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/** Endpoints that list the texts of the buyers' pages and let an organiser override them. */
public record TextEndpoints(CustomTextStore store) {
  private static final String PATH = "/v1/texts/{language}/{text}";

  public List<Route> routes() {
    return List.of(
        Route.read("/v1/texts/{language}", WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .allowing(READER, BOX_OFFICE)
            .returning(200, PageTextItems.class)
            .handle(this::list),
        Route.put(PATH, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .accepting(Wording.class)
            .returning(200, PageText.class)
            .handle(this::setOverride),
        Route.delete(PATH, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .returning(204)
            .handle(this::deleteOverride));
  }

  private ApiResponse list(Exchange exchange) {
    String language = exchange.param("language");
    NavigableMap<String, Map<String, String>> originals = originalTexts(language);
    NavigableMap<String, Wording> texts =
        store.overrides(exchange.credential().workspace(), language);
    return ApiResponse.json(
        200,
        new PageTextItems(
            language,
            originals.entrySet().stream()
                .map(text ->
                    new PageText(
                        text.getKey(),
                        CustomTextCheck.toWording(text.getValue()),
                        texts.get(text.getKey())))
                .toList()));
  }

  private ApiResponse setOverride(Exchange exchange) throws InterruptedException {
    Wording wording = exchange.body(Wording.class);
    Map<String, String> original = requireOriginal(exchange);
    CustomTextCheck.check(wording, original);
    storeOverride(exchange, wording);
    return ApiResponse.json(
        200, new PageText(exchange.param("text"), CustomTextCheck.toWording(original), wording));
  }

  private ApiResponse deleteOverride(Exchange exchange) throws InterruptedException {
    requireOriginal(exchange);
    storeOverride(exchange, null);
    return ApiResponse.empty(204);
  }

  private void storeOverride(Exchange exchange, @Nullable Wording wording)
      throws InterruptedException {
    store.setOverride(
        exchange.credential().workspace(),
        exchange.param("language"),
        exchange.param("text"),
        wording);
  }

  private static Map<String, String> requireOriginal(Exchange exchange) {
    String language = exchange.param("language");
    String name = exchange.param("text");
    Map<String, String> original = originalTexts(language).get(name);
    if (original == null) {
      throw Problem.of(
              ProblemCode.PATH_UNKNOWN,
              "The pages have no text " + name + ". GET /v1/texts/" + language + " lists them.")
          .toException();
    }
    return original;
  }

  private static NavigableMap<String, Map<String, String>> originalTexts(String language) {
    if (!Languages.SUPPORTED.contains(language)) {
      throw Problem.of(
              ProblemCode.PATH_UNKNOWN,
              "The pages are not available in "
                  + language
                  + ". Supported languages are "
                  + String.join(", ", Languages.SUPPORTED)
                  + ".")
          .toException();
    }
    return PageTexts.forBuyers(language);
  }
}
