package io.seatkeeper.deploymenttests;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.seatkeeper.testsupport.Repository;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;

/** The Dockerfile, instruction by instruction. */
record ImageFile(List<Instruction> instructions) {
  private static final Path FILE = Repository.path("deploy/image/Dockerfile");
  private static final Pattern INSTRUCTION = Pattern.compile("^([A-Z]+)\\s+(.*)$");

  /** One of them, on one line. */
  record Instruction(String word, String rest) {}

  /** Reads it. */
  static ImageFile read() throws IOException {
    List<Instruction> found = new ArrayList<>();
    String joined = Files.readString(FILE).replaceAll("\\\\\n\\s*", "");
    for (String line : joined.lines().toList()) {
      Matcher matcher = INSTRUCTION.matcher(line);
      if (matcher.matches()) {
        found.add(new Instruction(matcher.group(1), matcher.group(2)));
      } else if (!line.isBlank() && !line.startsWith("#")) {
        throw new AssertionError("no instruction: " + line);
      }
    }
    return new ImageFile(found);
  }

  /** What comes behind a word, each time it is there. */
  List<String> all(String word) {
    return instructions.stream()
        .filter(instruction -> instruction.word().equals(word))
        .map(Instruction::rest)
        .toList();
  }

  /** What a {@code COPY} takes, by the path in the image that it goes to. */
  static Map<Path, Path> copied(String copy) throws IOException {
    List<String> names = List.of(copy.split(" "));
    Path to = Path.of(names.getLast());
    Map<Path, Path> copied = new LinkedHashMap<>();
    for (String source : names.subList(0, names.size() - 1)) {
      Path from = Repository.root();
      for (Path name : Path.of(source)) {
        try (DirectoryStream<Path> found = Files.newDirectoryStream(from, name.toString())) {
          // The archives beside the folder have the same beginning; the build ignores them.
          from =
              StreamSupport.stream(found.spliterator(), false)
                  .filter(path -> !path.toString().endsWith(".tar.gz"))
                  .findFirst()
                  .orElseThrow();
        }
      }
      copied.put(Files.isDirectory(from) ? to : to.resolve(from.getFileName()), from.toRealPath());
    }
    return copied;
  }

  /** The last one's words, which it must give as a list: no shell takes them apart. */
  List<String> list(String word) throws IOException {
    JsonNode tree = new ObjectMapper().readTree(all(word).getLast());
    if (!tree.isArray()) {
      throw new AssertionError(word + " is not a list: a shell would read it");
    }
    List<String> words = new ArrayList<>();
    tree.forEach(each -> words.add(each.asText()));
    return words;
  }
}
