package io.seatkeeper.server.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.json.JsonShape;
import io.seatkeeper.server.wire.JsonTree.Raw;
import io.seatkeeper.server.wire.JsonTree.Spot;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Bodies that are not what their route takes. */
final class BodyMutations {
  private static final String STRUCTURE = "{}[]:,\"";
  private static final List<String> TAILS =
      List.of("}", "]", "{}", "null", ",", "0", "\"\"", "/* */", "\u00a0", "\ufeff", "x");
  private static final List<String> UNKNOWN_FIELDS =
      List.of("", "x", "__proto__", "HoldToken", "objects ", "ｏbjects", "\u202eorder", "a.b", "$");
  private static final List<String> NO_DRAWINGS =
      List.of(
          "[]",
          "null",
          "\"drawing\"",
          "7",
          "{}",
          "{\"subChart\":5}",
          "{\"subChart\":{\"rows\":{}}}",
          "{\"subChart\":{\"rows\":[{\"seats\":[{\"x\":1e999}]}]}}",
          "{\"zones\":[null]}",
          "{\"a\":".repeat(2000));

  private BodyMutations() {}

  static List<Mutation> all() {
    return List.of(
        new Mutation("body cut off", SampleRequest::hasJson, BodyMutations::truncate),
        new Mutation(
            "body missing", SampleRequest::hasBody, (draft, _, _) -> draft.body = new byte[0]),
        new Mutation(
            "something after the body",
            SampleRequest::hasJson,
            (draft, _, random) -> append(draft, pick(TAILS, random))),
        new Mutation(
            "no UTF-8", SampleRequest::hasJson, (draft, _, random) -> insert(draft, random, 0xFF)),
        new Mutation(
            "half a letter",
            SampleRequest::hasJson,
            (draft, _, random) -> insert(draft, random, 0xC3)),
        new Mutation(
            "control character",
            SampleRequest::hasJson,
            (draft, _, random) -> insert(draft, random, random.nextInt(9))),
        new Mutation("bracket or quote missing", SampleRequest::hasJson, BodyMutations::unhinge),
        new Mutation(
            "half a surrogate pair",
            SampleRequest::shaped,
            (draft, _, random) -> insert(draft, random, "\\ud800".getBytes(UTF_8))),
        new Mutation("field twice", SampleRequest::hasField, BodyMutations::repeatField),
        new Mutation("unknown field", SampleRequest::shaped, BodyMutations::addField),
        new Mutation("field missing or null", BodyMutations::hasRequired, BodyMutations::dropField),
        new Mutation("wrong type or size", SampleRequest::hasField, BodyMutations::misshape),
        new Mutation(
            "deep nesting",
            SampleRequest::shaped,
            (draft, _, random) -> {
              String opening = pick(List.of("[", "{\"a\":", "{\"objects\":["), random);
              draft.body = opening.repeat(1 + random.nextInt(20_000)).getBytes(UTF_8);
            }),
        new Mutation(
            "no drawing",
            SampleRequest::isDrawing,
            (draft, _, random) -> draft.body = pick(NO_DRAWINGS, random).getBytes(UTF_8)),
        new Mutation(
            "body where none goes",
            SampleRequest::hasNoBody,
            (draft, _, _) -> {
              draft.body = "{}".getBytes(UTF_8);
              draft.header("Content-Type", "application/json");
            }));
  }

  private static void truncate(Draft draft, SampleRequest sample, RandomGenerator random) {
    byte[] whole = Objects.requireNonNull(sample.body()).strip().getBytes(UTF_8);
    draft.body = Arrays.copyOf(whole, random.nextInt(whole.length));
  }

  private static void append(Draft draft, String tail) {
    ByteArrayOutputStream longer = new ByteArrayOutputStream();
    longer.writeBytes(Objects.requireNonNull(draft.body));
    longer.writeBytes(tail.getBytes(UTF_8));
    draft.body = longer.toByteArray();
  }

  private static void insert(Draft draft, RandomGenerator random, int value) {
    insert(draft, random, new byte[] {(byte) value});
  }

  private static void insert(Draft draft, RandomGenerator random, byte[] bytes) {
    byte[] sound = Objects.requireNonNull(draft.body);
    int at = random.nextInt(sound.length);
    ByteArrayOutputStream longer = new ByteArrayOutputStream();
    longer.write(sound, 0, at);
    longer.writeBytes(bytes);
    longer.write(sound, at, sound.length - at);
    draft.body = longer.toByteArray();
  }

  /** No body of these has such a character in a string, or two numbers in a row. */
  private static void unhinge(Draft draft, SampleRequest sample, RandomGenerator random) {
    String sound = Objects.requireNonNull(sample.body());
    int at = random.nextInt(sound.length());
    // Without its comma, [1,2] is still valid JSON.
    while (STRUCTURE.indexOf(sound.charAt(at)) < 0
        || sound.substring(Math.max(0, at - 1)).matches("(?s)\\d,\\d.*")) {
      at = (at + 1) % sound.length();
    }
    draft.body = (sound.substring(0, at) + sound.substring(at + 1)).getBytes(UTF_8);
  }

  private static void repeatField(Draft draft, SampleRequest sample, RandomGenerator random) {
    JsonTree tree = tree(sample);
    Map<String, Object> object = pick(tree.objects(), random);
    String name = pick(List.copyOf(object.keySet()), random);
    Object value = Objects.requireNonNull(object.get(name));
    object.put(name, new Raw(json(value) + "," + JsonTree.quoted(name) + ":" + json(value)));
    set(draft, tree);
  }

  private static String json(Object value) {
    JsonTree wrapped = new JsonTree("{\"x\":0}");
    wrapped.objects().getFirst().put("x", value);
    String json = wrapped.toJson();
    return json.substring("{\"x\":".length(), json.length() - 1);
  }

  private static void addField(Draft draft, SampleRequest sample, RandomGenerator random) {
    JsonTree tree = tree(sample);
    Object value = pick(List.of(1L, "x", List.of(), new Raw("null")), random);
    // Maps such as metadata take any key.
    Set<Object> maps = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Spot spot : spots(tree, sample)) {
      if (spot.shape() instanceof JsonShape.Pairs && spot.container() instanceof Map<?, ?> parent) {
        maps.add(parent.get(spot.step()));
      }
    }
    pick(tree.objects().stream().filter(object -> !maps.contains(object)).toList(), random)
        .put(pick(UNKNOWN_FIELDS, random), value);
    set(draft, tree);
  }

  private static boolean hasRequired(SampleRequest sample) {
    return sample.shape() != null
        && sample.shape().fields().stream().anyMatch(JsonShape.Field::required);
  }

  private static void dropField(Draft draft, SampleRequest sample, RandomGenerator random) {
    JsonTree tree = tree(sample);
    List<Spot> required =
        spots(tree, sample).stream().filter(spot -> spot.required() && spot.named()).toList();
    Spot spot = pick(required, random);
    if (random.nextBoolean()) {
      spot.remove();
    } else {
      spot.put(new Raw("null"));
    }
    set(draft, tree);
  }

  private static void misshape(Draft draft, SampleRequest sample, RandomGenerator random) {
    JsonTree tree = tree(sample);
    Spot spot = pick(tree.places(Objects.requireNonNull(sample.shape())), random);
    spot.put(new Raw(pick(wrong(spot.shape()), random)));
    set(draft, tree);
  }

  /** Values that do not have a shape. */
  private static List<String> wrong(JsonShape shape) {
    List<String> values = new ArrayList<>(List.of("nul", "NaN", "-", "1.5", "[[[]]]", "'x'"));
    switch (shape) {
      case JsonShape.Text text -> {
        values.addAll(List.of("0", "true", "[]", "{}", "[\"x\"]"));
        values.add(JsonTree.quoted("x".repeat(text.max() + 1)));
        if (text.min() > 0 || !text.allowed().isEmpty()) {
          values.add("\"\"");
        }
      }
      case JsonShape.WholeNumber whole -> {
        values.addAll(List.of("\"1\"", "true", "[]", "{}", "1e3", "01", "+1", "1.0"));
        values.addAll(List.of("9".repeat(30), "-" + "9".repeat(30), "1".repeat(5000)));
        values.add(Long.toString(whole.min() - 1));
        if (whole.max() < Long.MAX_VALUE) {
          values.add(Long.toString(whole.max() + 1));
        }
      }
      case JsonShape.Flag _ ->
          values.addAll(List.of("\"true\"", "0", "[]", "{}", "True", "truefalse"));
      case JsonShape.Items items -> {
        values.addAll(List.of("{}", "\"x\"", "0", "false", "[null]", "[,]", "[[1]]"));
        values.add("[" + "\"x\",".repeat(items.max()) + "\"x\"]");
      }
      case JsonShape.Pairs pairs -> {
        values.addAll(
            List.of("[]", "\"x\"", "{\"x\":1}", "{\"\":\"x\"}", "{\"x\":\"\",\"x\":\"\"}"));
        values.add("{\"x\":" + JsonTree.quoted("x".repeat(pairs.value().max() + 1)) + "}");
      }
      case JsonShape.Fields _ -> values.addAll(List.of("[]", "\"x\"", "0", "false", "{\"x\":{}}"));
      case JsonShape.TextOrFields _ ->
          values.addAll(List.of("0", "true", "[]", "{}", "{\"x\":1}", "\"\"", "null"));
    }
    return values;
  }

  private static JsonTree tree(SampleRequest sample) {
    return new JsonTree(Objects.requireNonNull(sample.body()));
  }

  private static List<Spot> spots(JsonTree tree, SampleRequest sample) {
    return tree.spots(Objects.requireNonNull(sample.shape()));
  }

  private static void set(Draft draft, JsonTree tree) {
    draft.body = tree.toJson().getBytes(UTF_8);
  }

  static <T> T pick(List<T> list, RandomGenerator random) {
    return list.get(random.nextInt(list.size()));
  }
}
