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
   * @param words the only strings allowed; empty for any
   */
  record Text(int least, int most, List<String> words) implements JsonShape {}

  /** A whole number in bounds, both inclusive. */
  record Whole(long least, long most) implements JsonShape {}

  record Flag() implements JsonShape {}

  /**
   * An array with a bounded number of items.
   *
   * @param read the size up to which it passes validation; above the maximum if the excess is
   *     rejected later
   */
  record Items(JsonShape item, int least, int most, int read) implements JsonShape {}

  /** An object of strings under names that the caller chooses. */
  record Pairs(Text value, int most) implements JsonShape {}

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
      AnnotatedType annotated = component.getAnnotatedType();
      fields.add(
          new Field(
              component.getName(),
              shape(annotated, component.getAnnotation(FieldLimits.class)),
              !annotated.isAnnotationPresent(Nullable.class)));
    }
    return new Fields(fields);
  }

  private static JsonShape shape(AnnotatedType annotated, @Nullable FieldLimits fieldLimits) {
    if (annotated instanceof AnnotatedParameterizedType map
        && map.getAnnotatedActualTypeArguments().length == 2
        && fieldLimits != null) {
      return new Pairs(new Text(0, fieldLimits.each(), List.of()), (int) fieldLimits.most());
    }
    if (annotated instanceof AnnotatedParameterizedType list) {
      JsonShape item = item(list.getAnnotatedActualTypeArguments()[0], fieldLimits);
      if (fieldLimits == null) {
        return new Items(item, 0, FieldLimits.MAX_ITEMS, FieldLimits.MAX_ITEMS);
      }
      int most = (int) Math.min(fieldLimits.most(), FieldLimits.MAX_ITEMS);
      return new Items(
          item,
          (int) fieldLimits.least(),
          most,
          fieldLimits.later() ? FieldLimits.MAX_ITEMS : most);
    }
    Class<?> type = (Class<?>) annotated.getType();
    if (type == String.class) {
      return text(fieldLimits);
    }
    if (type == Integer.class || type == int.class || type == Long.class || type == long.class) {
      boolean wide = type == Long.class || type == long.class;
      long least = fieldLimits == null ? 0 : fieldLimits.least();
      long most = fieldLimits == null ? Long.MAX_VALUE : fieldLimits.most();
      return new Whole(least, wide ? most : Math.min(most, Integer.MAX_VALUE));
    }
    if (type == Boolean.class || type == boolean.class) {
      return new Flag();
    }
    if (type.isRecord()) {
      Fields fields = of(type.asSubclass(Record.class));
      StringShorthand shorthand = type.getAnnotation(StringShorthand.class);
      return shorthand == null
          ? fields
          : new TextOrFields(new Text(1, shorthand.most(), List.of()), fields);
    }
    throw new IllegalArgumentException("unsupported type in a request: " + type);
  }

  private static Text text(@Nullable FieldLimits fieldLimits) {
    return fieldLimits == null
        ? new Text(0, FieldLimits.MAX_CHARACTERS, List.of())
        : new Text(
            (int) fieldLimits.least(),
            (int) Math.min(fieldLimits.most(), FieldLimits.MAX_CHARACTERS),
            fieldLimits.language() ? Languages.SUPPORTED : List.of(fieldLimits.words()));
  }

  private static JsonShape item(AnnotatedType annotated, @Nullable FieldLimits ofList) {
    return annotated.getType() == String.class && ofList != null
        ? new Text(0, ofList.each(), List.of(ofList.words()))
        : shape(annotated, null);
  }
}
