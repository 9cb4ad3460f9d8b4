package io.seatkeeper.server.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.json.InvalidJsonException.Kind;
import io.seatkeeper.server.json.JsonShape.Field;
import io.seatkeeper.server.json.JsonShape.Fields;
import io.seatkeeper.server.json.JsonShape.Flag;
import io.seatkeeper.server.json.JsonShape.Items;
import io.seatkeeper.server.json.JsonShape.Text;
import io.seatkeeper.server.json.JsonShape.TextOrFields;
import io.seatkeeper.server.json.JsonShape.WholeNumber;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Validates a body against its shape in one pass over its bytes, before it is parsed.
 *
 * <p>The shape limits the depth: anything it does not define is rejected at its first byte, so no
 * body can force deeper recursion.
 */
public final class JsonValidator {
  private static final int MAX_DEPTH = 16;
  private static final Pattern PAIR_NAME = Pattern.compile("[A-Za-z0-9._-]{1,40}");

  private final JsonTokenizer tokenizer;
  private final @Nullable String[] names = new @Nullable String[MAX_DEPTH];
  private final int[] indexes = new int[MAX_DEPTH];
  private int depth;

  private JsonValidator(byte[] json) {
    this.tokenizer = new JsonTokenizer(json);
  }

  /**
   * Checks that {@code json} has the shape and no trailing content.
   *
   * @throws InvalidJsonException at the first error
   */
  public static void check(byte[] json, JsonShape shape) {
    JsonValidator validator = new JsonValidator(json);
    try {
      validator.tokenizer.skipSpace();
      if (validator.tokenizer.atEnd()) {
        throw validator.tokenizer.fault(
            Kind.BODY_EMPTY, "The body is empty. Send a JSON document.");
      }
      validator.checkValue(shape);
      validator.tokenizer.skipSpace();
      if (!validator.tokenizer.atEnd()) {
        throw validator.tokenizer.fault(
            Kind.TRAILING_CONTENT,
            "There is trailing content after the JSON document. Send one document only.");
      }
    } catch (JsonTokenizer.TextFault fault) {
      throw validator.fault(fault.kind(), fault.sentence());
    }
  }

  private void checkValue(JsonShape shape) {
    tokenizer.skipSpace();
    switch (shape) {
      case Fields fields -> checkObject(fields);
      case Items items -> checkArray(items);
      case JsonShape.Pairs pairs -> checkPairs(pairs);
      case Text string -> checkString(string);
      case WholeNumber whole -> checkNumber(whole);
      case Flag _ -> checkBoolean();
      case TextOrFields either -> {
        if (tokenizer.peek() == '"') {
          checkString(either.text());
        } else {
          expectStart('{', "a string or an object");
          checkObject(either.fields());
        }
      }
    }
  }

  private void checkObject(Fields shape) {
    expectStart('{', "an object");
    tokenizer.readByte();
    long seen = 0;
    tokenizer.skipSpace();
    if (tokenizer.peek() == '}') {
      tokenizer.readByte();
    } else {
      int separator;
      do {
        seen |= checkField(shape.fields(), seen);
        separator = tokenizer.readSeparator('}');
      } while (separator == ',');
    }
    for (int index = 0; index < shape.fields().size(); index++) {
      Field field = shape.fields().get(index);
      if (field.required() && (seen & 1L << index) == 0) {
        pushPath(field.name());
        throw fault(Kind.FIELD_MISSING, "The field " + field.name() + " is missing. Add it.");
      }
    }
  }

  private long checkField(List<Field> fields, long seen) {
    String name = tokenizer.readFieldName();
    int index = indexOf(fields, name);
    pushPath(name);
    if (index < 0) {
      throw fault(Kind.FIELD_UNKNOWN, "Unknown field " + shorten(name) + ". Remove or rename it.");
    }
    long bit = 1L << index;
    if ((seen & bit) != 0) {
      throw fault(
          Kind.FIELD_REPEATED, "The field " + name + " is given twice. Give each field once.");
    }
    tokenizer.skipColon();
    Field field = fields.get(index);
    boolean given = !tokenizer.skipNull();
    if (given) {
      checkValue(field.shape());
    } else if (field.required()) {
      throw fault(Kind.FIELD_MISSING, "The field " + name + " is null. Give it a value.");
    }
    popPath();
    return bit;
  }

  private void checkPairs(JsonShape.Pairs shape) {
    expectStart('{', "an object");
    tokenizer.readByte();
    tokenizer.skipSpace();
    if (tokenizer.peek() == '}') {
      tokenizer.readByte();
      return;
    }
    Set<String> seen = new HashSet<>();
    do {
      if (seen.size() == shape.max()) {
        throw fault(Kind.OUT_OF_RANGE, "At most " + shape.max() + " names are allowed here.");
      }
      tokenizer.skipSpace();
      String name = tokenizer.readFieldName();
      pushPath(name);
      if (!PAIR_NAME.matcher(name).matches()) {
        throw fault(
            Kind.OUT_OF_RANGE,
            "A name here must have 1 to 40 characters: A to Z, a to z, digits, dots, _ and -.");
      }
      if (!seen.add(name)) {
        throw fault(Kind.FIELD_REPEATED, "This name is given twice. Give each name once.");
      }
      tokenizer.skipColon();
      checkString(shape.value());
      popPath();
    } while (tokenizer.readSeparator('}') == ',');
  }

  private void checkArray(Items shape) {
    expectStart('[', "an array");
    tokenizer.readByte();
    int items = 0;
    tokenizer.skipSpace();
    if (tokenizer.peek() == ']') {
      tokenizer.readByte();
    } else {
      int separator;
      do {
        pushPath(items);
        if (items == shape.parseLimit()) {
          popPath();
          throw fault(Kind.OUT_OF_RANGE, "At most " + shape.max() + " items are allowed here.");
        }
        checkValue(shape.item());
        popPath();
        items++;
        separator = tokenizer.readSeparator(']');
      } while (separator == ',');
    }
    if (items < shape.min()) {
      throw fault(Kind.OUT_OF_RANGE, "At least " + shape.min() + " items are needed here.");
    }
  }

  private void checkString(Text shape) {
    expectStart('"', "a string");
    int start = tokenizer.position();
    int length = tokenizer.skipString();
    if (!shape.allowed().isEmpty()) {
      if (!shape.allowed().contains(tokenizer.decodeString(start))) {
        throw fault(
            Kind.OUT_OF_RANGE, "Use one of " + String.join(", ", shape.allowed()) + " here.");
      }
      return;
    }
    if (length < shape.min() || length > shape.max()) {
      throw fault(
          Kind.OUT_OF_RANGE,
          "The string here must have " + shape.min() + " to " + shape.max() + " characters.");
    }
  }

  private void checkNumber(WholeNumber shape) {
    int first = tokenizer.peek();
    if (first != '-' && (first < '0' || first > '9')) {
      throw wrongType("a whole number");
    }
    if (!tokenizer.skipInteger(shape.min(), shape.max())) {
      throw fault(
          Kind.OUT_OF_RANGE,
          "The number here must be from " + shape.min() + " to " + shape.max() + ".");
    }
  }

  private void checkBoolean() {
    if (!tokenizer.skipWord("true") && !tokenizer.skipWord("false")) {
      throw wrongType("true or false");
    }
  }

  private void expectStart(int first, String wanted) {
    if (tokenizer.peek() != first) {
      throw wrongType(wanted);
    }
  }

  private InvalidJsonException wrongType(String wanted) {
    String found =
        switch (tokenizer.peek()) {
          case '{' -> "an object";
          case '[' -> "an array";
          case '"' -> "a string";
          case 't', 'f' ->
              tokenizer.startsWith("true") || tokenizer.startsWith("false") ? "true or false" : "";
          case 'n' -> tokenizer.startsWith("null") ? "null" : "";
          case '-', '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' -> "a number";
          default -> "";
        };
    return found.isEmpty()
        ? fault(Kind.JSON_MALFORMED, "Invalid JSON at byte " + tokenizer.position() + ".")
        : fault(Kind.TYPE_WRONG, "The value here must be " + wanted + ", but is " + found + ".");
  }

  private static int indexOf(List<Field> fields, String name) {
    for (int index = 0; index < fields.size(); index++) {
      if (fields.get(index).name().equals(name)) {
        return index;
      }
    }
    return -1;
  }

  private void pushPath(String name) {
    increaseDepth();
    names[depth - 1] = name;
  }

  private void pushPath(int index) {
    increaseDepth();
    names[depth - 1] = null;
    indexes[depth - 1] = index;
  }

  private void increaseDepth() {
    if (depth == MAX_DEPTH) {
      throw fault(Kind.TOO_DEEP, "The document is nested too deeply. Flatten it.");
    }
    depth++;
  }

  private void popPath() {
    depth--;
  }

  private InvalidJsonException fault(Kind kind, String sentence) {
    StringBuilder pointer = new StringBuilder();
    for (int level = 0; level < depth; level++) {
      String name = names[level];
      pointer.append('/');
      if (name == null) {
        pointer.append(indexes[level]);
      } else {
        pointer.append(shorten(name).replace("~", "~0").replace("/", "~1"));
      }
    }
    return new InvalidJsonException(kind, pointer.toString(), sentence);
  }

  private static String shorten(String name) {
    byte[] bytes = name.getBytes(UTF_8);
    return bytes.length <= 64 ? name : name.substring(0, 16) + "…";
  }
}
