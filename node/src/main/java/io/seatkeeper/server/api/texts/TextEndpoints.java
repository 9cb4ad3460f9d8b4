package io.seatkeeper.server.api.texts;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;

import io.seatkeeper.server.api.texts.TextRequests.PageText;
import io.seatkeeper.server.api.texts.TextRequests.PageTextItems;
import io.seatkeeper.server.api.texts.TextRequests.Wording;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.page.PageTexts;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/** What the buyers' pages say, and how an organiser says it otherwise. */
public final class TextEndpoints {
  private static final String PATH = "/v1/texts/{language}/{text}";
  private static final JsonBody<Wording> WORDING = JsonBody.of(Wording.class);

  private final TextBook book;

  public TextEndpoints(TextBook book) {
    this.book = book;
  }

  public List<Route> routes() {
    return List.of(
        Route.read("/v1/texts/{language}", Access.SECRET, Endpoint.blocking(this::list))
            .allowing(READER, BOX_OFFICE),
        Route.put(PATH, Access.SECRET, Endpoint.blocking(this::word)),
        Route.delete(PATH, Access.SECRET, Endpoint.blocking(this::forget)));
  }

  private Answer list(Exchange exchange) {
    String language = exchange.param("language");
    NavigableMap<String, Map<String, String>> originals = originals(language);
    NavigableMap<String, Wording> own = book.own(exchange.credential().workspace(), language);
    return Answer.json(
        200,
        Json.type(PageTextItems.class),
        new PageTextItems(
            language,
            originals.entrySet().stream()
                .map(
                    text ->
                        new PageText(
                            text.getKey(),
                            WordingCheck.wording(text.getValue()),
                            own.get(text.getKey())))
                .toList()));
  }

  private Answer word(Exchange exchange) throws InterruptedException {
    Wording wording = exchange.body(WORDING);
    Map<String, String> original = original(exchange);
    WordingCheck.check(wording, original);
    keep(exchange, wording);
    return Answer.json(
        200,
        Json.type(PageText.class),
        new PageText(exchange.param("text"), WordingCheck.wording(original), wording));
  }

  private Answer forget(Exchange exchange) throws InterruptedException {
    original(exchange);
    keep(exchange, null);
    return Answer.empty(204);
  }

  private void keep(Exchange exchange, @Nullable Wording wording) throws InterruptedException {
    book.word(
        exchange.credential().workspace(),
        exchange.param("language"),
        exchange.param("text"),
        wording);
  }

  private static Map<String, String> original(Exchange exchange) {
    String language = exchange.param("language");
    String name = exchange.param("text");
    Map<String, String> original = originals(language).get(name);
    if (original == null) {
      throw Problem.of(
              ProblemCode.PATH_UNKNOWN,
              "The pages have no text " + name + ". GET /v1/texts/" + language + " lists them.")
          .thrown();
    }
    return original;
  }

  private static NavigableMap<String, Map<String, String>> originals(String language) {
    if (!PageTexts.LANGUAGES.contains(language)) {
      throw Problem.of(
              ProblemCode.PATH_UNKNOWN,
              "The pages do not speak "
                  + language
                  + ". They speak "
                  + String.join(", ", PageTexts.LANGUAGES)
                  + ".")
          .thrown();
    }
    return PageTexts.forBuyers(language);
  }
}
