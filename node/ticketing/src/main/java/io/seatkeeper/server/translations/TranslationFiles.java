package io.seatkeeper.server.translations;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.seatkeeper.server.pages.files.WebLibrary;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Reads and writes the pages' texts. A text has a name, such as {@code map.seat}, and named plural
 * forms; a text without plurals has a single form with an empty name.
 */
public final class TranslationFiles {
  /** The name of the only form that most texts have. */
  public static final String ONLY = "";

  private static final JsonFactory JSON = new JsonFactory();

  private TranslationFiles() {}

  /** A language's file in the folder of the pages. */
  public static String pathOf(String language) {
    return "text/languages/" + language + ".json";
  }

  static NavigableMap<String, Map<String, String>> read(String language) {
    return read(language, WebLibrary.read("/page/" + pathOf(language)));
  }

  static NavigableMap<String, Map<String, String>> read(String language, byte[] file) {
    NavigableMap<String, Map<String, String>> texts = new TreeMap<>();
    try (JsonParser parser = JSON.createParser(file)) {
      parser.nextToken();
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        String name = parser.currentName();
        if (texts.put(name, readPluralForms(parser)) != null) {
          throw new IllegalStateException(name + " is defined twice in " + language);
        }
      }
    } catch (IOException e) {
      throw new IllegalStateException("the texts in " + language + " cannot be read", e);
    }
    return texts;
  }

  private static Map<String, String> readPluralForms(JsonParser parser) throws IOException {
    if (parser.nextToken() != JsonToken.START_OBJECT) {
      return Map.of(ONLY, parser.getText());
    }
    Map<String, String> forms = new LinkedHashMap<>();
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      forms.put(parser.currentName(), parser.nextTextValue());
    }
    return forms;
  }

  /** Writes texts as JSON for the pages' modules. */
  static String toJson(Map<String, Map<String, String>> texts) {
    JsonObject json = new JsonObject();
    texts.forEach(
        (name, forms) -> json.put(name, Objects.requireNonNullElse(forms.get(ONLY), forms)));
    return json.encode();
  }
}
