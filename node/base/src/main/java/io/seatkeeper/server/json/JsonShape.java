package io.seatkeeper.server.json;

import io.seatkeeper.server.text.Languages;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The expected structure of a JSON value, derived once from its target record. */
public sealed interface JsonShape {

  /**
   * A string, with its length limits in UTF-16 units.
   *
   * @param allowed the only strings allowed; empty for any
   */
  record Text(int min, int max, List<String> allowed) implements JsonShape {}

  /** A whole number in bounds, both inclusive. */
  record WholeNumber(long min, long max) implements JsonShape {}

  record Flag() implements JsonShape {}

  /**
   * An array with a bounded number of items.
   *
   * @param parseLimit the size up to which it passes validation; above the maximum if the excess is
   *     rejected later
   */
  record Items(JsonShape item, int min, int max, int parseLimit) implements JsonShape {}

  /** An object of strings under names that the caller chooses. */
  record Pairs(Text value, int max) implements JsonShape {}

  /** An object with these fields and no others. */
  record Fields(List<Field> fields) implements JsonShape {
    public Fields {
      fields = List.copyOf(fields);
      if (fields.size() > Long.SIZE) {
        throw new IllegalArgumentException("more than 64 fields");
      }
    }
  }

  /** A string, or an object in its place. */
  record TextOrFields(Text text, Fields fields) implements JsonShape {}

  /** A field of an object. An optional one may be left out, or be null. */
  record Field(String name, JsonShape shape, boolean required) {}

  /**
   * The shape of a record: its components become fields, {@code @Nullable} ones optional, within
   * their {@link FieldLimits}.
   *
   * @throws IllegalArgumentException when a component has a type that requests do not carry
   */
  static Fields of(Class<? extends Record> type) {
    List<Field> fields = new ArrayList<>();
    for (RecordComponent component : type.getRecordComponents()) {
      AnnotatedType annotatedType = component.getAnnotatedType();
      fields.add(
          new Field(
              component.getName(),
              shapeOf(annotatedType, component.getAnnotation(FieldLimits.class)),
              !annotatedType.isAnnotationPresent(Nullable.class)));
    }
    return new Fields(fields);
  }

  private static JsonShape shapeOf(AnnotatedType annotatedType, @Nullable FieldLimits fieldLimits) {
    if (annotatedType instanceof AnnotatedParameterizedType map
        && map.getAnnotatedActualTypeArguments().length == 2
        && fieldLimits != null) {
      return new Pairs(
          new Text(0, fieldLimits.maxItemLength(), List.of()), (int) fieldLimits.max());
    }
    if (annotatedType instanceof AnnotatedParameterizedType list) {
      JsonShape item = itemShape(list.getAnnotatedActualTypeArguments()[0], fieldLimits);
      if (fieldLimits == null) {
        return new Items(item, 0, FieldLimits.MAX_ITEMS, FieldLimits.MAX_ITEMS);
      }
      int max = (int) Math.min(fieldLimits.max(), FieldLimits.MAX_ITEMS);
      return new Items(
          item, (int) fieldLimits.min(), max, fieldLimits.deferMax() ? FieldLimits.MAX_ITEMS : max);
    }
    Class<?> type = (Class<?>) annotatedType.getType();
    if (type == String.class) {
      return textShape(fieldLimits);
    }
    if (type == Integer.class || type == int.class || type == Long.class || type == long.class) {
      boolean wide = type == Long.class || type == long.class;
      long min = fieldLimits == null ? 0 : fieldLimits.min();
      long max = fieldLimits == null ? Long.MAX_VALUE : fieldLimits.max();
      return new WholeNumber(min, wide ? max : Math.min(max, Integer.MAX_VALUE));
    }
    if (type == Boolean.class || type == boolean.class) {
      return new Flag();
    }
    if (type.isRecord()) {
      Fields fields = of(type.asSubclass(Record.class));
      StringShorthand shorthand = type.getAnnotation(StringShorthand.class);
      return shorthand == null
          ? fields
          : new TextOrFields(new Text(1, shorthand.max(), List.of()), fields);
    }
    throw new IllegalArgumentException("unsupported type in a request: " + type);
  }

  private static Text textShape(@Nullable FieldLimits fieldLimits) {
    return fieldLimits == null
        ? new Text(0, FieldLimits.MAX_CHARACTERS, List.of())
        : new Text(
            (int) fieldLimits.min(),
            (int) Math.min(fieldLimits.max(), FieldLimits.MAX_CHARACTERS),
            fieldLimits.language() ? Languages.SUPPORTED : List.of(fieldLimits.allowed()));
  }

  private static JsonShape itemShape(AnnotatedType annotatedType, @Nullable FieldLimits ofList) {
    return annotatedType.getType() == String.class && ofList != null
        ? new Text(0, ofList.maxItemLength(), List.of(ofList.allowed()))
        : shapeOf(annotatedType, null);
  }
}
