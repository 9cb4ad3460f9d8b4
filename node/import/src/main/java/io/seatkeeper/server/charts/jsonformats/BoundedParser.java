package io.seatkeeper.server.charts.jsonformats;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import java.io.IOException;

/**
 * A parser that throws when it would have to keep too many field names. To detect duplicates, it
 * keeps each object's names until the next object starts at the same depth.
 */
final class BoundedParser extends JsonParserDelegate {
  /** The limit on all names together, in characters: enough for 100,000 short ones. */
  static final int MAX_NAMES = 2_000_000;

  /** The overhead of one name, in characters. */
  private static final int NAME_OVERHEAD = 16;

  private final int[] names;
  private int depth;
  private int totalLength;

  /**
   * @param maxDepth how deeply {@code parser} lets anything be nested
   */
  BoundedParser(JsonParser parser, int maxDepth) {
    super(parser);
    this.names = new int[maxDepth + 2];
  }

  @Override
  public JsonToken nextToken() throws IOException {
    JsonToken token = super.nextToken();
    if (token == JsonToken.FIELD_NAME) {
      int cost = currentName().length() + NAME_OVERHEAD;
      names[depth] += cost;
      totalLength += cost;
      if (totalLength > MAX_NAMES) {
        throw new StreamConstraintsException("too many field names", currentLocation());
      }
    } else if (token != null && token.isStructStart()) {
      depth++;
      totalLength -= names[depth];
      names[depth] = 0;
    } else if (token != null && token.isStructEnd()) {
      depth--;
    }
    return token;
  }

  /** Skips token by token, so that all are counted. */
  @Override
  public JsonParser skipChildren() throws IOException {
    JsonToken token = currentToken();
    if (token == null || !token.isStructStart()) {
      return this;
    }
    int outerDepth = depth - 1;
    while (depth > outerDepth && token != null) {
      token = nextToken();
    }
    return this;
  }
}
