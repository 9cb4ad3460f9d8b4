package io.seatkeeper.server.imports.columns;

import java.util.List;

/**
 * The columns of a kind of list.
 *
 * @param supported an ambiguous header gets the first that matches
 * @param needed the header row must have at least one of these
 * @param essential the list cannot be imported without one of these
 * @param withoutEssential the message for such a list
 */
public record ListForm(
    String name,
    List<ImportColumnKind> supported,
    List<ImportColumnKind> needed,
    List<ImportColumnKind> essential,
    String withoutEssential) {

  /** The names in the query parameter {@code columns}. */
  List<String> meanings() {
    return supported.stream().map(ImportColumnKind::parameterName).toList();
  }

  boolean hasEssential(List<String> meanings) {
    return essential.stream().map(ImportColumnKind::parameterName).anyMatch(meanings::contains);
  }
}
