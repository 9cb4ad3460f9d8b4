package io.seatkeeper.server.json;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** JSON schemas of request and response bodies, derived from their records. */
public final class BodySchemas {
  static final String REFERENCE = "#/components/schemas/";

  private BodySchemas() {}

  /**
   * The schemas of records and of all that they contain, by name.
   *
   * @throws IllegalStateException when two have the same name
   */
  public static Map<String, Object> reachableFrom(Collection<Class<?>> roots) {
    Set<Class<? extends Record>> records = new HashSet<>();
    roots.forEach(root -> collectRecords(root, records));
    Map<String, Object> schemas = new TreeMap<>();
    for (Class<? extends Record> type : records) {
      if (hasNamedSchema(type) && schemas.put(schemaName(type), schema(type)) != null) {
        throw new IllegalStateException("two records are named " + schemaName(type));
      }
    }
    return schemas;
  }

  private static void collectRecords(Type type, Set<Class<? extends Record>> records) {
    if (type instanceof ParameterizedType container) {
      Stream.of(container.getActualTypeArguments())
          .forEach(typeArgument -> collectRecords(typeArgument, records));
    } else if (type instanceof Class<?> rawType
        && rawType.isRecord()
        && records.add(rawType.asSubclass(Record.class))) {
      Stream.of(rawType.getRecordComponents())
          .forEach(component -> collectRecords(component.getGenericType(), records));
    }
  }

  /** Whether a record's schema has a name. */
  static boolean hasNamedSchema(Class<?> type) {
    return type.isAnnotationPresent(ApiDoc.class) || type.isAnnotationPresent(ResponseSchema.class);
  }

  private static Map<String, Object> schema(Class<? extends Record> type) {
    ResponseSchema responseSchema = type.getAnnotation(ResponseSchema.class);
    return responseSchema == null
        ? requestSchema(type)
        : ResponseSchemas.of(type, responseSchema.value(), responseSchema.writesNulls());
  }

  public static String schemaName(Class<?> type) {
    ApiDoc doc = type.getAnnotation(ApiDoc.class);
    ResponseSchema responseSchema = type.getAnnotation(ResponseSchema.class);
    String name =
        doc != null ? doc.schemaName() : responseSchema != null ? responseSchema.schemaName() : "";
    return name.isEmpty() ? type.getSimpleName() : name;
  }

  private static Map<String, Object> requestSchema(Class<? extends Record> type) {
    JsonShape.Fields shape = JsonShape.of(type);
    Map<String, Object> properties = new LinkedHashMap<>();
    List<String> requiredNames = new ArrayList<>();
    RecordComponent[] components = type.getRecordComponents();
    for (int index = 0; index < components.length; index++) {
      JsonShape.Field field = shape.fields().get(index);
      properties.put(field.name(), propertySchema(components[index], field));
      if (field.required()) {
        requiredNames.add(field.name());
      }
    }
    Map<String, Object> schema = new LinkedHashMap<>();
    schema.put("type", "object");
    schema.put("properties", properties);
    schema.put("required", requiredNames);
    schema.put("additionalProperties", false);
    StringShorthand text = type.getAnnotation(StringShorthand.class);
    Map<String, Object> fullSchema = text == null ? schema : new LinkedHashMap<>();
    if (text != null) {
      JsonShape variant = new JsonShape.Text(1, text.max(), List.of());
      fullSchema.put("oneOf", List.of(valueSchema(variant, text.description(), "", false), schema));
    }
    putDescription(fullSchema, type.getAnnotation(ApiDoc.class));
    return fullSchema;
  }

  private static Map<String, Object> propertySchema(
      RecordComponent component, JsonShape.Field field) {
    ApiDoc doc = component.getAnnotation(ApiDoc.class);
    if (component.getType().isRecord()) {
      Map<String, Object> reference = reference(component.getType());
      if (field.required()) {
        return reference;
      }
      Map<String, Object> schema = new LinkedHashMap<>();
      schema.put("oneOf", List.of(reference, Map.of("type", "null")));
      putDescription(schema, doc);
      return schema;
    }
    Map<String, Object> schema =
        valueSchema(
            field.shape(),
            doc == null ? "" : doc.value(),
            doc == null ? "" : doc.itemDescription(),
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
    return Map.of("$ref", REFERENCE + schemaName(type));
  }

  private static void putDescription(Map<String, Object> schema, @Nullable ApiDoc doc) {
    if (doc != null && !doc.value().isEmpty()) {
      schema.put("description", doc.value());
    }
  }

  private static Map<String, Object> valueSchema(
      JsonShape shape, String doc, String itemDoc, boolean nullable) {
    String type =
        switch (shape) {
          case JsonShape.Text _ -> "string";
          case JsonShape.WholeNumber _ -> "integer";
          case JsonShape.Flag _ -> "boolean";
          case JsonShape.Items _ -> "array";
          case JsonShape.Fields _, JsonShape.TextOrFields _, JsonShape.Pairs _ -> "object";
        };
    Map<String, Object> schema = new LinkedHashMap<>();
    schema.put("type", nullable ? List.of(type, "null") : type);
    if (!doc.isEmpty()) {
      schema.put("description", doc);
    }
    switch (shape) {
      case JsonShape.Text text when text.allowed().isEmpty() -> {
        putLimit(schema, "minLength", text.min(), 0);
        schema.put("maxLength", text.max());
      }
      case JsonShape.Text text -> schema.put("enum", text.allowed());
      case JsonShape.WholeNumber number -> {
        schema.put("minimum", number.min());
        putLimit(schema, "maximum", number.max(), Long.MAX_VALUE);
      }
      case JsonShape.Items items -> {
        schema.put("items", valueSchema(items.item(), itemDoc, "", false));
        putLimit(schema, "minItems", items.min(), 0);
        schema.put("maxItems", items.max());
      }
      case JsonShape.Pairs pairs -> {
        schema.put("additionalProperties", valueSchema(pairs.value(), itemDoc, "", false));
        schema.put("maxProperties", pairs.max());
      }
      case JsonShape.Flag _, JsonShape.Fields _, JsonShape.TextOrFields _ -> {}
    }
    return schema;
  }

  private static void putLimit(Map<String, Object> schema, String name, long bound, long none) {
    if (bound != none) {
      schema.put(name, bound);
    }
  }
}
