package io.seatkeeper.server.requests;

import io.seatkeeper.server.problem.Problems;
import java.util.List;
import java.util.Map;

/** The decoded path and query parameters of a request. */
record RequestParameters(String template, List<String> values, Map<String, String> query) {

  static final RequestParameters NONE = new RequestParameters("", List.of(), Map.of());

  String pathValue(String name) {
    int at = template.indexOf('{' + name + '}');
    int position = 0;
    for (int index = 0; index < at; index++) {
      position += template.charAt(index) == '{' ? 1 : 0;
    }
    return values.get(position);
  }

  long queryNumber(String name, long min, long max, long fallback) {
    String text = query.get(name);
    if (text == null) {
      return fallback;
    }
    long value = min - 1;
    if (!text.isEmpty()
        && text.length() <= 19
        && text.chars().allMatch(c -> c >= '0' && c <= '9')) {
      try {
        value = Long.parseLong(text);
      } catch (NumberFormatException e) {
        value = min - 1;
      }
    }
    if (value < min || value > max) {
      throw Problems.invalidQuery(
          name, "The parameter " + name + " must be a number from " + min + " to " + max + ".");
    }
    return value;
  }
}
