package io.seatkeeper.server.wire;

import static io.seatkeeper.server.wire.BodyMutations.pick;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.wire.JsonTree.Raw;
import io.seatkeeper.server.wire.JsonTree.Spot;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Requests in good form that name what there is not, or want what cannot be. */
final class MeaningMutations {
  private static final List<String> ODD_NAMES =
      List.of(
          "nowhere",
          "\u0000",
          "\u202elatS",
          "Stalls-A 1",
          "StallsA1",
          "Śtalls-A-1",
          "Stalls-A-1\u0301",
          "\ufeff",
          "\ud83e\uddd1\u200d\ud83e\uddbd",
          "../..",
          "%00",
          "' OR 1=1 --",
          "${jndi:x}",
          "x".repeat(120));

  /** What their last parameter names need not exist, so only a malformed name is wrong there. */
  private static final Set<String> ANY_NAME =
      Set.of(
          "PUT /v1/webhooks/{webhook}",
          "DELETE /v1/webhooks/{webhook}",
          "PUT /v1/events/{event}/codes/{code}",
          "PUT /v1/events/{event}/code-lists/{list}");

  private static final List<String> MALFORMED_NAMES =
      List.of("\u0000", "../..", "%00", "' OR 1=1 --", "${jndi:x}", "x".repeat(120));
  private static final Map<String, List<?>> WRONG_BY_FIELD =
      Map.ofEntries(
          Map.entry("objects", ODD_NAMES),
          Map.entry("label", ODD_NAMES),
          Map.entry("event", ODD_NAMES),
          Map.entry("section", ODD_NAMES),
          Map.entry("zone", ODD_NAMES),
          Map.entry("categories", ODD_NAMES),
          Map.entry("quantity", List.of(11, 1_000_000, Integer.MAX_VALUE)),
          Map.entry("capacity", List.of(11, Integer.MAX_VALUE)),
          Map.entry("chartVersion", List.of(1000, Integer.MAX_VALUE)),
          Map.entry("key", List.of("A", "a b", "a.b.c", ".", "a.", "ä", "-a", "a\u0000")),
          Map.entry("chart", List.of("nowhere", "häuschen", "\u0000")),
          Map.entry("status", List.of("held", "booked", "a b", "ä", "\u0000", "\ud83e\uddd1")),
          Map.entry("extraData", List.of("ä".repeat(600), "x".repeat(1025))),
          Map.entry("holdToken", List.of("x", "AAAA", "\u0000", "=", "A".repeat(400))));

  private MeaningMutations() {}

  static List<Mutation> all() {
    return List.of(
        new Mutation(
            "impossible wish", MeaningMutations::canMeanWrong, MeaningMutations::meanWrong),
        new Mutation(
            "altered hold token in the body",
            sample -> sample.body() != null && sample.body().contains("\"holdToken\""),
            MeaningMutations::alterToken),
        new Mutation(
            "path names what there is not",
            // Whoever sends a drawing names a chart that may be new.
            sample -> !sample.parameters().isEmpty() && !sample.isDrawing(),
            MeaningMutations::nameNothing));
  }

  private static void nameNothing(Draft draft, SampleRequest sample, RandomGenerator random) {
    int parameter = pick(sample.parameters(), random);
    boolean creates =
        ANY_NAME.contains(sample.toString()) && parameter == sample.parameters().getLast();
    String name = pick(creates ? MALFORMED_NAMES : ODD_NAMES, random);
    draft.segments.set(parameter, URLEncoder.encode(name, UTF_8).replace("+", "%20"));
  }

  private static boolean canMeanWrong(SampleRequest sample) {
    return sample.shape() != null && !wishes(tree(sample), sample).isEmpty();
  }

  private static void meanWrong(Draft draft, SampleRequest sample, RandomGenerator random) {
    JsonTree tree = tree(sample);
    Spot spot = pick(wishes(tree, sample), random);
    Object wrong = pick(Objects.requireNonNull(WRONG_BY_FIELD.get(spot.field())), random);
    spot.put(wrong instanceof String text ? text : new Raw(String.valueOf(wrong)));
    draft.body = tree.toJson().getBytes(UTF_8);
  }

  /** Fields whose value can be wrong in meaning; a list's items, not the list. */
  private static List<Spot> wishes(JsonTree tree, SampleRequest sample) {
    return tree.spots(Objects.requireNonNull(sample.shape())).stream()
        .filter(spot -> WRONG_BY_FIELD.containsKey(spot.field()))
        // The organiser chooses the keys and labels of questions.
        .filter(_ -> !sample.route().template().endsWith("/checkout"))
        // 11 exceeds the area for an allotment, but is a valid capacity for the area itself.
        .filter(spot ->
            !spot.field().equals("capacity") || !sample.route().template().endsWith("/capacities"))
        // A phone at a door says which version it has, and gets the newest.
        .filter(spot ->
            !spot.field().equals("chartVersion")
                || !sample.route().template().startsWith("/v1/door/"))
        .filter(spot -> spot.named() == !List.of("objects", "categories").contains(spot.field()))
        .toList();
  }

  private static void alterToken(Draft draft, SampleRequest sample, RandomGenerator random) {
    String body = Objects.requireNonNull(sample.body());
    int start = body.indexOf("\"holdToken\":\"") + "\"holdToken\":\"".length();
    int at = start + random.nextInt(body.indexOf('"', start) - start - 1);
    char other = body.charAt(at) == 'A' ? 'B' : 'A';
    draft.body = (body.substring(0, at) + other + body.substring(at + 1)).getBytes(UTF_8);
  }

  private static JsonTree tree(SampleRequest sample) {
    return new JsonTree(Objects.requireNonNull(sample.body()));
  }
}
