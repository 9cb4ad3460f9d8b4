package io.seatkeeper.server.json;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The JSON schemas of request bodies and answers, made of their records. */
public final class BodySchemas {
  static final String REFERENCE = "#/components/schemas/";

  private BodySchemas() {}

  /**
   * The schemas of records, by their names: of these classes, and of those in them, whatever {@link
   * Says} or {@link Answered} describes.
   *
   * @throws IllegalStateException when two have the same name
   */
  public static Map<String, Object> in(Class<?>... holders) {
    Map<String, Object> schemas = new TreeMap<>();
    Stream.of(holders)
        .flatMap(holder -> Stream.concat(Stream.of(holder), Stream.of(holder.getDeclaredClasses())))
        .filter(BodySchemas::described)
        .forEach(
            type -> {
              if (schemas.put(name(type), schema(type.asSubclass(Record.class))) != null) {
                throw new IllegalStateException("two records are called " + name(type));
              }
            });
    return schemas;
  }

  /** Whether a record's schema has a name. */
  static boolean described(Class<?> type) {
    return type.isAnnotationPresent(Says.class) || answered(type) != null;
  }

  private static @Nullable Answered answered(Class<?> type) {
    return type.getAnnotation(Answered.class);
  }

  private static Map<String, Object> schema(Class<? extends Record> type) {
    Answered answered = answered(type);
    return answered == null
        ? body(type)
        : AnswerSchemas.of(type, answered.value(), answered.nulls());
  }

  /** What the schema of a record is called. */
  static String name(Class<?> type) {
    Says says = type.getAnnotation(Says.class);
    Answered answered = answered(type);
    String name = says != null ? says.as() : answered != null ? answered.as() : "";
    return name.isEmpty() ? type.getSimpleName() : name;
  }

  private static Map<String, Object> body(Class<? extends Record> type) {
    Shape.Fields shape = Shape.of(type);
    Map<String, Object> properties = new LinkedHashMap<>();
    List<String> required = new ArrayList<>();
    RecordComponent[] components = type.getRecordComponents();
    for (int index = 0; index < components.length; index++) {
      Shape.Field field = shape.fields().get(index);
      properties.put(field.name(), property(components[index], field));
      if (field.required()) {
        required.add(field.name());
      }
    }
    Map<String, Object> schema = new LinkedHashMap<>();
    schema.put("type", "object");
    schema.put("properties", properties);
    schema.put("required", required);
    schema.put("additionalProperties", false);
    TextForm text = type.getAnnotation(TextForm.class);
    Map<String, Object> whole = text == null ? schema : new LinkedHashMap<>();
    if (text != null) {
      Shape alone = new Shape.Text(1, text.most(), List.of());
      whole.put("oneOf", List.of(value(alone, text.says(), "", false), schema));
    }
    describe(whole, type.getAnnotation(Says.class));
    return whole;
  }

  private static Map<String, Object> property(RecordComponent component, Shape.Field field) {
    Says says = component.getAnnotation(Says.class);
    if (component.getType().isRecord()) {
      Map<String, Object> reference = reference(component.getType());
      if (field.required()) {
        return reference;
      }
      Map<String, Object> schema = new LinkedHashMap<>();
      schema.put("oneOf", List.of(reference, Map.of("type", "null")));
      describe(schema, says);
      return schema;
    }
    Map<String, Object> schema =
        value(
            field.shape(),
            says == null ? "" : says.value(),
            says == null ? "" : says.each(),
            !field.required());
    if (component.getGenericType() instanceof ParameterizedType list) {
      Type item = list.getActualTypeArguments()[0];
      if (item instanceof Class<?> type && type.isRecord()) {
        schema.put("items", reference(type));
      }
    }
    return schema;
  }

  private static Map<String, Object> reference(Class<?> type) {
    return Map.of("$ref", REFERENCE + name(type));
  }

  private static void describe(Map<String, Object> schema, @Nullable Says says) {
    if (says != null && !says.value().isEmpty()) {
      schema.put("description", says.value());
    }
  }

  private static Map<String, Object> value(
      Shape shape, String says, String each, boolean nullable) {
    String type =
        switch (shape) {
          case Shape.Text _ -> "string";
          case Shape.Whole _ -> "integer";
          case Shape.Flag _ -> "boolean";
          case Shape.Items _ -> "array";
          case Shape.Fields _, Shape.TextOrFields _, Shape.Pairs _ -> "object";
        };
    Map<String, Object> schema = new LinkedHashMap<>();
    schema.put("type", nullable ? List.of(type, "null") : type);
    if (!says.isEmpty()) {
      schema.put("description", says);
    }
    switch (shape) {
      case Shape.Text text when text.words().isEmpty() -> {
        bound(schema, "minLength", text.least(), 0);
        schema.put("maxLength", text.most());
      }
      case Shape.Text text -> schema.put("enum", text.words());
      case Shape.Whole whole -> {
        schema.put("minimum", whole.least());
        bound(schema, "maximum", whole.most(), Long.MAX_VALUE);
      }
      case Shape.Items items -> {
        schema.put("items", value(items.item(), each, "", false));
        bound(schema, "minItems", items.least(), 0);
        schema.put("maxItems", items.most());
      }
      case Shape.Pairs pairs -> {
        schema.put("additionalProperties", value(pairs.value(), each, "", false));
        schema.put("maxProperties", pairs.most());
      }
      case Shape.Flag _, Shape.Fields _, Shape.TextOrFields _ -> {}
    }
    return schema;
  }

  private static void bound(Map<String, Object> schema, String name, long bound, long none) {
    if (bound != none) {
      schema.put(name, bound);
    }
  }
}
