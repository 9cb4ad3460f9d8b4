package io.seatkeeper.server.config;

import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * A mapping in a YAML file whose keys must all be consumed by its reader.
 *
 * <p>Each error is a one-line {@link CommandException} with the file and line number.
 */
public final class YamlSection {
  private final Path file;
  private final String name;
  private final Map<String, NodeTuple> entries = new LinkedHashMap<>();
  private final TreeSet<String> known = new TreeSet<>();

  private YamlSection(Path file, String name, @Nullable Node node) {
    this.file = file;
    this.name = name;
    if (node == null || node.getTag().equals(Tag.NULL)) {
      return;
    }
    if (!(node instanceof MappingNode mapping)) {
      String subject = name.isEmpty() ? "the file" : "'" + name + "'";
      throw errorAt(node, subject + " must hold 'key: value' lines");
    }
    for (NodeTuple entry : mapping.getValue()) {
      if (!(entry.getKeyNode() instanceof ScalarNode key)) {
        throw errorAt(entry.getKeyNode(), "keys must be plain words");
      }
      if (entries.putIfAbsent(key.getValue(), entry) != null) {
        throw errorAt(key, "'" + qualifiedKey(key.getValue()) + "' is set twice. Keep one");
      }
    }
  }

  public static YamlSection empty() {
    return new YamlSection(Path.of(""), "", null);
  }

  /**
   * Reads a file.
   *
   * @throws CommandException when it cannot be read or is no YAML mapping
   */
  public static YamlSection read(Path file) {
    try {
      LoadSettings settings = LoadSettings.builder().setLabel(file.toString()).build();
      Optional<Node> root = new Compose(settings).composeString(Files.readString(file));
      return new YamlSection(file, "", root.orElse(null));
    } catch (MarkedYamlEngineException e) {
      int line = e.getProblemMark().map(mark -> mark.getLine() + 1).orElse(1);
      throw new CommandException(
          ExitCode.USAGE,
          oneLine(file + ", line " + line + ": not YAML: " + e.getProblem() + "."),
          e);
    } catch (CharacterCodingException e) {
      throw new CommandException(
          ExitCode.USAGE,
          oneLine("The configuration file " + file + " is not in UTF-8. Save it as UTF-8."),
          e);
    } catch (YamlEngineException | IOException e) {
      throw new CommandException(
          ExitCode.USAGE, oneLine("The configuration file " + file + " cannot be read: " + e), e);
    }
  }

  /** A subsection; an empty one where there is none. */
  public YamlSection section(String key) {
    return new YamlSection(file, qualifiedKey(key), value(key));
  }

  /** Whether a setting that may be a section is one text instead. */
  boolean isText(String key) {
    return value(key) instanceof ScalarNode;
  }

  public String text(String key, String fallback) {
    ScalarNode scalar = scalar(key);
    if (scalar == null) {
      return fallback;
    }
    if (!scalar.getTag().equals(Tag.STR)) {
      throw errorAt(scalar, "'" + qualifiedKey(key) + "' must be a string. Put it in quotes");
    }
    return scalar.getValue();
  }

  /**
   * A path, or {@code otherwise}; a relative one counts from the working directory, one that begins
   * with {@code ~/} from the home folder.
   */
  public @Nullable Path path(String key, @Nullable Path fallback) {
    String text = text(key, "");
    try {
      return text.isEmpty() ? fallback : HomeFolder.expand(text);
    } catch (InvalidPathException e) {
      throw invalidSetting(key, "is not a valid path: " + e.getReason());
    }
  }

  String oneOf(String key, String fallback, String... words) {
    String text = text(key, fallback);
    for (String word : words) {
      if (word.equals(text)) {
        return text;
      }
    }
    throw errorAt(
        value(key), "'" + qualifiedKey(key) + "' must be one of: " + String.join(", ", words));
  }

  /** A text that matches a regular expression as a whole, or {@code otherwise}. */
  String textMatching(String key, String fallback, String pattern) {
    String text = text(key, fallback);
    if (!text.matches(pattern)) {
      throw errorAt(value(key), "'" + qualifiedKey(key) + "' must match " + pattern);
    }
    return text;
  }

  /** A whole number within bounds, or {@code otherwise}. */
  public long number(String key, long fallback, long min, long max) {
    ScalarNode scalar = scalar(key);
    if (scalar == null) {
      return fallback;
    }
    String bounds = " from " + min + " to " + max;
    String sentence = "'" + qualifiedKey(key) + "' must be a whole number" + bounds;
    if (!scalar.getTag().equals(Tag.INT)) {
      throw errorAt(scalar, sentence);
    }
    long number;
    try {
      number = Long.parseLong(scalar.getValue().replace("_", ""));
    } catch (NumberFormatException _) {
      throw errorAt(scalar, sentence);
    }
    if (number < min || number > max) {
      throw errorAt(scalar, sentence);
    }
    return number;
  }

  public int number(String key, int fallback, int min, int max) {
    return (int) number(key, (long) fallback, min, max);
  }

  /** A number from 0 to 1, or {@code otherwise}. */
  double fraction(String key, double fallback) {
    ScalarNode scalar = scalar(key);
    if (scalar == null) {
      return fallback;
    }
    double share = -1;
    if (scalar.getTag().equals(Tag.INT) || scalar.getTag().equals(Tag.FLOAT)) {
      try {
        share = Double.parseDouble(scalar.getValue());
      } catch (NumberFormatException _) {
        share = -1;
      }
    }
    if (share >= 0 && share <= 1) {
      return share;
    }
    throw errorAt(scalar, "'" + qualifiedKey(key) + "' must be a number from 0 to 1");
  }

  boolean bool(String key, boolean fallback) {
    ScalarNode scalar = scalar(key);
    if (scalar == null) {
      return fallback;
    }
    if (!scalar.getTag().equals(Tag.BOOL)) {
      throw errorAt(scalar, "'" + qualifiedKey(key) + "' must be true or false");
    }
    return Boolean.parseBoolean(scalar.getValue());
  }

  /** A list of texts; empty where there is none. */
  List<String> texts(String key) {
    Node value = value(key);
    if (value == null || value.getTag().equals(Tag.NULL)) {
      return List.of();
    }
    List<String> texts = new ArrayList<>();
    if (value instanceof SequenceNode sequence) {
      for (Node item : sequence.getValue()) {
        if (!(item instanceof ScalarNode scalar)) {
          throw errorAt(item, "'" + qualifiedKey(key) + "' must be a list of strings");
        }
        texts.add(scalar.getValue());
      }
      return texts;
    }
    throw errorAt(value, "'" + qualifiedKey(key) + "' must be a list of strings");
  }

  /** Parses a list of texts, and reports the parser's {@link IllegalArgumentException}. */
  <T> T texts(String key, Function<List<String>, T> parser) {
    try {
      return parser.apply(texts(key));
    } catch (IllegalArgumentException e) {
      throw invalidSetting(key, String.valueOf(e.getMessage()));
    }
  }

  boolean isPresent() {
    return !entries.isEmpty();
  }

  CommandException invalidSetting(String key, String sentence) {
    return errorAt(value(key), "'" + qualifiedKey(key) + "' " + sentence);
  }

  void rejectUnknownKeys() {
    for (Map.Entry<String, NodeTuple> entry : entries.entrySet()) {
      if (!known.contains(entry.getKey())) {
        throw errorAt(
            entry.getValue().getKeyNode(),
            "there is no setting '"
                + qualifiedKey(entry.getKey())
                + "'. Valid settings here: "
                + String.join(", ", known));
      }
    }
  }

  private @Nullable Node value(String key) {
    known.add(key);
    NodeTuple entry = entries.get(key);
    return entry == null ? null : entry.getValueNode();
  }

  private @Nullable ScalarNode scalar(String key) {
    Node value = value(key);
    if (value == null || value.getTag().equals(Tag.NULL)) {
      return null;
    }
    if (value instanceof ScalarNode scalar) {
      return scalar;
    }
    throw errorAt(value, "'" + qualifiedKey(key) + "' must be a single value");
  }

  private String qualifiedKey(String key) {
    return name.isEmpty() ? key : name + "." + key;
  }

  private CommandException errorAt(@Nullable Node node, String sentence) {
    int line =
        Optional.ofNullable(node).flatMap(Node::getStartMark).map(Mark::getLine).orElse(0) + 1;
    return new CommandException(
        ExitCode.USAGE, oneLine(file + ", line " + line + ": " + sentence + "."));
  }

  /** The same without line breaks and other control characters, which a file may bring along. */
  private static String oneLine(String text) {
    return text.replaceAll("[\\p{Cntrl}\\u2028\\u2029]+", " ");
  }
}
