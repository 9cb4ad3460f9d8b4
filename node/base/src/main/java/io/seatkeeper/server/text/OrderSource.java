package io.seatkeeper.server.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The campaign parameters of the link that brought a buyer.
 *
 * @param parameters by their names in a URL, in the order of {@link #NAMES}
 */
public record OrderSource(Map<String, String> parameters) {
  public static final List<String> NAMES =
      List.of("utm_source", "utm_medium", "utm_campaign", "utm_term", "utm_content", "ref");

  public static final OrderSource NONE = new OrderSource(Map.of());

  private static final int MAX_CHARACTERS = 100;

  /** Newsletter tools put addresses into links, at times encoded twice. A leading @ is a handle. */
  private static final Pattern EMAIL = Pattern.compile("\\S(?:[@\\x{FF20}]|%(?:25){0,3}40)\\S");

  /**
   * Keeps what the log may store permanently. Rejects nothing, because a buyer cannot mend a link.
   */
  public static OrderSource sanitise(@Nullable Map<String, String> parameters) {
    if (parameters == null) {
      return NONE;
    }
    Map<String, String> result = new LinkedHashMap<>();
    for (String name : NAMES) {
      String value = NormalizedText.stripInvisible(parameters.getOrDefault(name, ""));
      if (!value.isEmpty() && !NormalizedText.hasControls(value) && !EMAIL.matcher(value).find()) {
        int length = Math.min(MAX_CHARACTERS, value.codePointCount(0, value.length()));
        result.put(name, value.substring(0, value.offsetByCodePoints(0, length)));
      }
    }
    return new OrderSource(Collections.unmodifiableMap(result));
  }

  /** The form that orders store: a line for each parameter. */
  public String encode() {
    return parameters.entrySet().stream()
        .map(entry -> entry.getKey() + "=" + entry.getValue())
        .collect(Collectors.joining("\n"));
  }

  public static OrderSource decode(String text) {
    if (text.isEmpty()) {
      return NONE;
    }
    Map<String, String> parameters = new LinkedHashMap<>();
    text.lines().map(line -> line.split("=", 2)).forEach(pair -> parameters.put(pair[0], pair[1]));
    return new OrderSource(Collections.unmodifiableMap(parameters));
  }

  /** The name under which its sales are counted; empty if it has no parameters. */
  public String name() {
    return Stream.concat(Stream.of("utm_source", "ref", "utm_campaign"), NAMES.stream())
        .flatMap(name -> Stream.ofNullable(parameters.get(name)))
        .findFirst()
        .orElse("")
        .toLowerCase(Locale.ROOT);
  }

  /** Adds the parameters to a URL that has no fragment. */
  public String appendTo(String url) {
    StringBuilder link = new StringBuilder(url);
    parameters.forEach((name, value) ->
        link.append(link.indexOf("?") < 0 ? '?' : '&')
            .append(name)
            .append('=')
            .append(URLEncoder.encode(value, UTF_8)));
    return link.toString();
  }
}
