package io.seatkeeper.testsupport.incremental;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The ABI changes of a set of classes, as they affect dependent classes. */
final class AbiChanges {
  /** Our classes, as class files name them. */
  private static final Pattern OURS = Pattern.compile("io/seatkeeper/[\\w/$]+");

  private static final Pattern WORD = Pattern.compile("\\w+");

  private final Set<String> types = new HashSet<>();
  private final Set<String> words = new HashSet<>();
  private boolean everything;

  /** Compares the same classes at two times. */
  void compare(Map<String, ClassAbi> before, Map<String, ClassAbi> after) {
    before.forEach((type, abi) -> compare(type, abi, after.get(type)));
    after.forEach((type, abi) -> {
      if (!before.containsKey(type) && !abi.ownOnly()) {
        addTypeName(type);
      }
    });
  }

  private void compare(String type, ClassAbi before, @Nullable ClassAbi after) {
    if (after == null) {
      types.add(type);
      if (!before.ownOnly()) {
        addTypeName(type);
      }
      return;
    }
    if (!before.kind().equals(after.kind())) {
      // Code that never names the type may no longer be right: it may hand a list of it on.
      everything = true;
    }
    if (!before.members().equals(after.members())) {
      types.add(type);
    }
    for (Map<String, String> constants : List.of(before.constants(), after.constants())) {
      for (String constant : constants.keySet()) {
        if (!Objects.equals(before.constants().get(constant), after.constants().get(constant))) {
          words.add(constant);
        }
      }
    }
  }

  /** A type came or went: the same name may now mean another one. */
  void addTypeName(String type) {
    words.add(type.substring(Math.max(type.lastIndexOf('/'), type.lastIndexOf('$')) + 1));
  }

  /** Adds the types that inherit what has changed. */
  void addSubtypes(Iterable<Map<String, ClassAbi>> abis) {
    for (int before = -1; before != types.size(); ) {
      before = types.size();
      for (Map<String, ClassAbi> folderAbis : abis) {
        folderAbis.forEach((type, abi) -> {
          if (abi.above().stream().anyMatch(types::contains)) {
            types.add(type);
          }
        });
      }
    }
  }

  boolean isEmpty() {
    return !everything && types.isEmpty() && words.isEmpty();
  }

  boolean affectsAll() {
    return everything;
  }

  boolean affectsClass(String classFile) {
    return !types.isEmpty()
        && OURS.matcher(classFile).results().map(MatchResult::group).anyMatch(types::contains);
  }

  boolean affectsSource(String source) {
    return !words.isEmpty()
        && WORD.matcher(source).results().map(MatchResult::group).anyMatch(words::contains);
  }
}
