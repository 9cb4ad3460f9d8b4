package io.seatkeeper.server.json;

import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** JSON schemas of responses. They have no limits and omit null values. */
final class ResponseSchemas {
  private ResponseSchemas() {}

  /**
   * Returns the schema of a record.
   *
   * @param description empty for no description
   * @param nulls whether null fields are written
   */
  static Map<String, Object> of(Class<? extends Record> type, String description, boolean nulls) {
    Map<String, Object> properties = new LinkedHashMap<>();
    List<String> requiredNames = new ArrayList<>();
    for (RecordComponent component : type.getRecordComponents()) {
      AnnotatedType annotatedType = component.getAnnotatedType();
      Map<String, Object> property = propertySchema(component, annotatedType);
      boolean nullable = annotatedType.isAnnotationPresent(Nullable.class);
      if (nullable && nulls) {
        property.computeIfPresent("type", (_, word) -> List.of(word, "null"));
      }
      if (!nullable || nulls) {
        requiredNames.add(component.getName());
      }
      properties.put(component.getName(), property);
    }
    Map<String, Object> schema = new LinkedHashMap<>();
    schema.put("type", "object");
    putIfNotEmpty(schema, "description", description);
    schema.put("properties", properties);
    schema.put("required", requiredNames);
    schema.put("additionalProperties", false);
    return schema;
  }

  private static Map<String, Object> propertySchema(
      RecordComponent component, AnnotatedType annotatedType) {
    ApiDoc apiDoc = component.getAnnotation(ApiDoc.class);
    FieldLimits fieldLimits = component.getAnnotation(FieldLimits.class);
    Map<String, Object> schema =
        valueSchema(annotatedType, apiDoc == null ? "" : apiDoc.itemDescription());
    if (apiDoc != null && !schema.containsKey("$ref")) {
      putIfNotEmpty(schema, "description", apiDoc.value());
      putIfNotEmpty(schema, "format", apiDoc.format());
    }
    if (fieldLimits != null) {
      schema.put("enum", List.of(fieldLimits.allowed()));
    } else if (ApiNames.appliesTo(component.getType()) && (apiDoc == null || !apiDoc.openEnum())) {
      schema.put("enum", ApiNames.allOf(component.getType()));
    }
    return schema;
  }

  private static Map<String, Object> valueSchema(AnnotatedType annotatedType, String itemDoc) {
    Map<String, Object> schema = new LinkedHashMap<>();
    if (annotatedType instanceof AnnotatedParameterizedType genericType) {
      AnnotatedType[] arguments = genericType.getAnnotatedActualTypeArguments();
      Map<String, Object> item = valueSchema(arguments[arguments.length - 1], "");
      putIfNotEmpty(item, "description", itemDoc);
      boolean list = arguments.length == 1;
      schema.put("type", list ? "array" : "object");
      schema.put(list ? "items" : "additionalProperties", item);
      return schema;
    }
    Class<?> type = (Class<?>) annotatedType.getType();
    if (!type.isRecord()) {
      schema.put("type", jsonTypeName(type));
    } else if (BodySchemas.hasNamedSchema(type)) {
      schema.put("$ref", BodySchemas.REFERENCE + BodySchemas.schemaName(type));
    } else {
      // A part that nothing else has needs no name.
      return of(type.asSubclass(Record.class), "", false);
    }
    return schema;
  }

  private static String jsonTypeName(Class<?> type) {
    if (type == String.class || ApiNames.appliesTo(type)) {
      return "string";
    }
    if (type == boolean.class || type == Boolean.class) {
      return "boolean";
    }
    if (type == int.class || type == Integer.class || type == long.class || type == Long.class) {
      return "integer";
    }
    throw new IllegalArgumentException("the type " + type + " is not supported in responses yet");
  }

  private static void putIfNotEmpty(Map<String, Object> schema, String name, String value) {
    if (!value.isEmpty()) {
      schema.put(name, value);
    }
  }
}
