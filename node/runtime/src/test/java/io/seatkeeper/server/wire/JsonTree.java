package io.seatkeeper.server.wire;

import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.JsonShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A body that can be taken apart and put together wrongly. */
final class JsonTree {
  private final Object root;

  JsonTree(String json) {
    root = Objects.requireNonNull(Json.type(Object.class).fromJson(json));
  }

  /** JSON, or something that is meant to be taken for it. */
  record Raw(String json) {}

  /**
   * A value somewhere in the body.
   *
   * @param container the list or map that has it
   * @param step its index or its name in there
   * @param field the name of the nearest field around it
   */
  record Spot(Object container, Object step, String field, JsonShape shape, boolean required) {
    @SuppressWarnings("unchecked")
    void put(Object value) {
      if (container instanceof List<?>) {
        ((List<Object>) container).set((Integer) step, value);
      } else {
        ((Map<String, Object>) container).put((String) step, value);
      }
    }

    @SuppressWarnings("unchecked")
    void remove() {
      ((Map<String, Object>) container).remove((String) step);
    }

    boolean filled() {
      return !(container instanceof Map<?, ?> map) || map.get(step) != null;
    }

    boolean named() {
      return container instanceof Map<?, ?>;
    }
  }

  /** Every value in the body, with what it must look like. */
  List<Spot> spots(JsonShape.Fields shape) {
    return places(shape).stream().filter(Spot::filled).toList();
  }

  /** The same with the fields that the body leaves out. */
  List<Spot> places(JsonShape.Fields shape) {
    List<Spot> spots = new ArrayList<>();
    collect(root, shape, "", spots);
    return spots;
  }

  /** Every object in the body, as the map it was read into. */
  @SuppressWarnings("unchecked")
  List<Map<String, Object>> objects() {
    List<Map<String, Object>> objects = new ArrayList<>();
    List<Object> open = new ArrayList<>(List.of(root));
    while (!open.isEmpty()) {
      Object here = open.removeLast();
      if (here instanceof Map<?, ?> map) {
        objects.add((Map<String, Object>) map);
        open.addAll(map.values());
      } else if (here instanceof List<?> list) {
        open.addAll(list);
      }
    }
    return objects;
  }

  private static void collect(Object value, JsonShape shape, String field, List<Spot> spots) {
    switch (shape) {
      case JsonShape.Fields fields -> collectFields(value, fields, spots);
      case JsonShape.TextOrFields either -> {
        if (value instanceof Map<?, ?>) {
          collectFields(value, either.fields(), spots);
        }
      }
      case JsonShape.Items items -> {
        List<?> list = (List<?>) value;
        for (int index = 0; index < list.size(); index++) {
          spots.add(new Spot(list, index, field, items.item(), true));
          collect(list.get(index), items.item(), field, spots);
        }
      }
      default -> {}
    }
  }

  private static void collectFields(Object value, JsonShape.Fields shape, List<Spot> spots) {
    Map<?, ?> map = (Map<?, ?>) value;
    for (JsonShape.Field field : shape.fields()) {
      Object inner = map.get(field.name());
      spots.add(new Spot(map, field.name(), field.name(), field.shape(), field.required()));
      if (inner != null) {
        collect(inner, field.shape(), field.name(), spots);
      }
    }
  }

  String toJson() {
    StringBuilder json = new StringBuilder();
    write(root, json);
    return json.toString();
  }

  private static void write(@Nullable Object value, StringBuilder json) {
    switch (value) {
      case Raw raw -> json.append(raw.json);
      case Map<?, ?> map -> {
        String separator = "{";
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          json.append(separator).append(quoted(String.valueOf(entry.getKey()))).append(':');
          write(entry.getValue(), json);
          separator = ",";
        }
        json.append(map.isEmpty() ? "{}" : "}");
      }
      case List<?> list -> {
        String separator = "[";
        for (Object item : list) {
          json.append(separator);
          write(item, json);
          separator = ",";
        }
        json.append(list.isEmpty() ? "[]" : "]");
      }
      case String text -> json.append(quoted(text));
      case Double number when number == Math.rint(number) -> json.append(number.longValue());
      case null, default -> json.append(value);
    }
  }

  /** A JSON string; what can go unescaped does. */
  static String quoted(String text) {
    StringBuilder json = new StringBuilder("\"");
    for (int index = 0; index < text.length(); index++) {
      char here = text.charAt(index);
      if (here < 0x20 || Character.isSurrogate(here)) {
        json.append("\\u%04x".formatted((int) here));
      } else {
        json.append(here == '"' || here == '\\' ? "\\" : "").append(here);
      }
    }
    return json.append('"').toString();
  }
}
