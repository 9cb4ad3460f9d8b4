package io.seatkeeper.server.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.seatkeeper.server.json.InvalidJsonException.Kind;
import io.seatkeeper.server.json.JsonShape.Field;
import io.seatkeeper.server.json.JsonShape.Fields;
import io.seatkeeper.server.json.JsonShape.Flag;
import io.seatkeeper.server.json.JsonShape.Items;
import io.seatkeeper.server.json.JsonShape.Pairs;
import io.seatkeeper.server.json.JsonShape.Text;
import io.seatkeeper.server.json.JsonShape.TextOrFields;
import io.seatkeeper.server.json.JsonShape.WholeNumber;
import io.seatkeeper.server.text.UnicodeText;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Validates a body against its shape in one pass over Jackson's tokens, before it is parsed.
 *
 * <p>Anything that the shape does not define is rejected at its first token, so no body can force
 * deeper recursion.
 */
final class JsonValidator {
  private static final int MAX_DEPTH = 16;
  private static final int MAX_NUMBER_LENGTH = 100;
  private static final Pattern PAIR_NAME = Pattern.compile("[A-Za-z0-9._-]{1,40}");

  /** Field names are not cached, because callers could fill the cache with names of their own. */
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(MAX_DEPTH)
                  .maxNumberLength(MAX_NUMBER_LENGTH)
                  .build())
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .build();

  private final String json;
  private final JsonParser parser;

  private JsonValidator(String json, JsonParser parser) {
    this.json = json;
    this.parser = parser;
  }

  /**
   * Checks that {@code json} has the shape and no trailing content.
   *
   * @throws InvalidJsonException at the first error
   */
  static void check(String json, JsonShape shape) throws IOException {
    try (JsonParser parser = JSON.createParser(json.toCharArray())) {
      new JsonValidator(json, parser).checkDocument(shape);
    }
  }

  /** Returns the JSON pointer of the value in which the beginning of a document breaks off. */
  static String pointerAtEnd(String beginning) throws IOException {
    try (JsonParser parser = JSON.createParser(beginning)) {
      boolean isAfterValue = false;
      try {
        while (parser.nextToken() != null) {
          isAfterValue = false;
          parser.finishToken();
          JsonToken token = parser.currentToken();
          isAfterValue = token.isScalarValue() || token.isStructEnd();
        }
        return "";
      } catch (JsonProcessingException _) {
        JsonStreamContext path = parser.getParsingContext();
        boolean isInName =
            isAfterValue && path.inObject() && !parser.hasToken(JsonToken.FIELD_NAME);
        return pointer(isInName ? path.getParent() : path).toString();
      }
    }
  }

  private void checkDocument(JsonShape shape) throws IOException {
    try {
      if (parser.nextToken() == null) {
        throw error(Kind.BODY_EMPTY, "The body is empty. Send a JSON document.");
      }
      checkValue(shape);
    } catch (StreamConstraintsException _) {
      throw parser.getParsingContext().getNestingDepth() > MAX_DEPTH
          ? error(Kind.TOO_DEEP, "The document is nested too deeply. Flatten it.")
          : error(Kind.OUT_OF_RANGE, "A number, name or string here is far too long. Shorten it.");
    } catch (JsonParseException e) {
      throw syntaxError(parser.getParsingContext(), e);
    }
    if (hasTrailingContent()) {
      throw error(
          Kind.TRAILING_CONTENT,
          "There is trailing content after the JSON document. Send one document only.");
    }
  }

  private boolean hasTrailingContent() throws IOException {
    try {
      return parser.nextToken() != null;
    } catch (JsonProcessingException _) {
      return true;
    }
  }

  private void checkValue(JsonShape shape) throws IOException {
    JsonToken token = parser.currentToken();
    switch (shape) {
      case Fields fields -> checkObject(fields);
      case Items items -> checkArray(items);
      case Pairs pairs -> checkPairs(pairs);
      case Text text -> checkString(text);
      case WholeNumber number -> checkNumber(number);
      case Flag _ -> requireType(token.isBoolean(), "true or false");
      case TextOrFields either when token == JsonToken.VALUE_STRING -> checkString(either.text());
      case TextOrFields either -> {
        requireType(token == JsonToken.START_OBJECT, "a string or an object");
        checkObject(either.fields());
      }
    }
  }

  private void checkObject(Fields shape) throws IOException {
    requireType(parser.isExpectedStartObjectToken(), "an object");
    long seenBits = 0;
    while (nextField()) {
      seenBits |= checkField(shape.fields(), seenBits);
    }
    for (int index = 0; index < shape.fields().size(); index++) {
      Field field = shape.fields().get(index);
      if (field.required() && (seenBits & 1L << index) == 0) {
        throw new InvalidJsonException(
            Kind.FIELD_MISSING,
            pointer(parser.getParsingContext()).appendProperty(field.name()).toString(),
            "The field " + field.name() + " is missing. Add it.");
      }
    }
  }

  /** Moves to the name of the next field, and returns false at the end of the object. */
  private boolean nextField() throws IOException {
    JsonStreamContext object = parser.getParsingContext();
    try {
      if (parser.nextToken() != JsonToken.FIELD_NAME) {
        return false;
      }
    } catch (JsonParseException e) {
      // Until Jackson has read the next name, its path still ends in the previous field.
      throw syntaxError(parser.hasToken(JsonToken.FIELD_NAME) ? object : object.getParent(), e);
    }
    // The generated readers match a name by its raw bytes, so they would not know an escaped one.
    int start = (int) parser.currentTokenLocation().getCharOffset() + 1;
    if (!json.startsWith(parser.currentName(), start)) {
      throw error(
          Kind.JSON_MALFORMED,
          object.getParent(),
          "The JSON has an escape sequence in a field name. Write the character itself.");
    }
    return true;
  }

  private long checkField(List<Field> fields, long seenBits) throws IOException {
    String name = parser.currentName();
    int index = indexOf(fields, name);
    if (index < 0) {
      throw error(Kind.FIELD_UNKNOWN, "Unknown field " + shorten(name) + ". Remove or rename it.");
    }
    long bit = 1L << index;
    if ((seenBits & bit) != 0) {
      throw error(
          Kind.FIELD_REPEATED, "The field " + name + " is given twice. Give each field once.");
    }
    Field field = fields.get(index);
    if (parser.nextToken() != JsonToken.VALUE_NULL) {
      checkValue(field.shape());
    } else if (field.required()) {
      throw error(Kind.FIELD_MISSING, "The field " + name + " is null. Give it a value.");
    }
    return bit;
  }

  private void checkPairs(Pairs shape) throws IOException {
    requireType(parser.isExpectedStartObjectToken(), "an object");
    JsonStreamContext owner = parser.getParsingContext().getParent();
    Set<String> seenKeys = new HashSet<>();
    while (nextField()) {
      if (seenKeys.size() == shape.max()) {
        throw error(
            Kind.OUT_OF_RANGE, owner, "At most " + shape.max() + " names are allowed here.");
      }
      if (!PAIR_NAME.matcher(parser.currentName()).matches()) {
        throw error(
            Kind.OUT_OF_RANGE,
            "A name here must have 1 to 40 characters: A to Z, a to z, digits, dots, _ and -.");
      }
      if (!seenKeys.add(parser.currentName())) {
        throw error(Kind.FIELD_REPEATED, "This name is given twice. Give each name once.");
      }
      parser.nextToken();
      checkString(shape.value());
    }
  }

  private void checkArray(Items shape) throws IOException {
    requireType(parser.isExpectedStartArrayToken(), "an array");
    JsonStreamContext owner = parser.getParsingContext().getParent();
    int items = 0;
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      if (items == shape.parseLimit()) {
        throw error(
            Kind.OUT_OF_RANGE, owner, "At most " + shape.max() + " items are allowed here.");
      }
      checkValue(shape.item());
      items++;
    }
    if (items < shape.min()) {
      throw error(Kind.OUT_OF_RANGE, "At least " + shape.min() + " items are needed here.");
    }
  }

  private void checkString(Text shape) throws IOException {
    requireType(parser.hasToken(JsonToken.VALUE_STRING), "a string");
    String text = parser.getText();
    // JSON can escape half of a character, which the log could not store as UTF-8.
    if (UnicodeText.hasLoneSurrogate(text)) {
      throw error(Kind.JSON_MALFORMED, "The string here has an unpaired surrogate. Correct it.");
    }
    if (!shape.allowed().isEmpty()) {
      if (!shape.allowed().contains(text)) {
        throw error(
            Kind.OUT_OF_RANGE, "Use one of " + String.join(", ", shape.allowed()) + " here.");
      }
    } else if (text.length() < shape.min() || text.length() > shape.max()) {
      throw error(
          Kind.OUT_OF_RANGE,
          "The string here must have " + shape.min() + " to " + shape.max() + " characters.");
    }
  }

  private void checkNumber(WholeNumber shape) throws IOException {
    requireType(parser.currentToken().isNumeric(), "a whole number");
    if (!parser.isExpectedNumberIntToken()) {
      throw error(
          Kind.TYPE_WRONG,
          "The value here must be a whole number, without a decimal point or exponent.");
    }
    if (parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
        || parser.getLongValue() < shape.min()
        || parser.getLongValue() > shape.max()) {
      throw error(
          Kind.OUT_OF_RANGE,
          "The number here must be from " + shape.min() + " to " + shape.max() + ".");
    }
  }

  private void requireType(boolean matches, String expected) {
    if (matches) {
      return;
    }
    String actual =
        switch (parser.currentToken()) {
          case START_OBJECT -> "an object";
          case START_ARRAY -> "an array";
          case VALUE_STRING -> "a string";
          case VALUE_TRUE, VALUE_FALSE -> "true or false";
          case VALUE_NULL -> "null";
          default -> "a number";
        };
    throw error(Kind.TYPE_WRONG, "The value here must be " + expected + ", but is " + actual + ".");
  }

  private static int indexOf(List<Field> fields, String name) {
    for (int index = 0; index < fields.size(); index++) {
      if (fields.get(index).name().equals(name)) {
        return index;
      }
    }
    return -1;
  }

  private static InvalidJsonException syntaxError(JsonStreamContext path, JsonParseException e) {
    JsonLocation location = e.getLocation();
    return error(
        Kind.JSON_MALFORMED,
        path,
        "The body is not valid JSON at line %d, column %d: %s. Correct it."
            .formatted(
                location.getLineNr(),
                location.getColumnNr(),
                JsonSyntaxHint.explain(e.getOriginalMessage())));
  }

  private InvalidJsonException error(Kind kind, String sentence) {
    return error(kind, parser.getParsingContext(), sentence);
  }

  private static InvalidJsonException error(Kind kind, JsonStreamContext path, String sentence) {
    return new InvalidJsonException(kind, pointer(path).toString(), sentence);
  }

  /** Unlike Jackson's own pointer, this one does not repeat a very long name in full. */
  private static JsonPointer pointer(JsonStreamContext path) {
    if (path.inRoot()) {
      return JsonPointer.empty();
    }
    JsonPointer parent = pointer(path.getParent());
    if (!path.hasPathSegment()) {
      return parent;
    }
    return path.inArray()
        ? parent.appendIndex(path.getCurrentIndex())
        : parent.appendProperty(shorten(path.getCurrentName()));
  }

  /** Encoding the result replaces any half of a character, which a response could not carry. */
  private static String shorten(String name) {
    String shown = name.getBytes(UTF_8).length <= 64 ? name : name.substring(0, 16) + "…";
    return new String(shown.getBytes(UTF_8), UTF_8);
  }
}
