package io.seatkeeper.notices;

import io.seatkeeper.notices.Library.Licence;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/** Decides whether a library may be shipped, and under which of its licences. */
final class LicencePolicy {
  private final Properties settings = new Properties();
  private final List<String> allowed;

  LicencePolicy(Path file) throws IOException {
    try (Reader content = Files.newBufferedReader(file)) {
      settings.load(content);
    }
    allowed = List.of(settings.getProperty("allowed", "").strip().split("\\s*,\\s*"));
  }

  Optional<Licence> chosenLicence(Library library) {
    return library.licences().stream()
        .filter(licence -> allowed.contains(licence.id()))
        .findFirst();
  }

  Optional<String> copyright(Library library) {
    return Optional.ofNullable(settings.getProperty("copyright." + library.name()));
  }

  /** Returns why the library cannot be shipped, if so. */
  Optional<String> violation(Library library) {
    List<String> offered = library.licences().stream().map(Licence::id).toList();
    if (offered.isEmpty()) {
      return Optional.of(library.name() + " declares no licence.");
    }
    Optional<Licence> chosen = chosenLicence(library);
    if (chosen.isEmpty()) {
      return Optional.of(
          "%s is licensed under %s, which is not allowed."
              .formatted(library.name(), String.join(" or ", offered)));
    }
    if (library.hasLicenceFile()) {
      return Optional.empty();
    }

    Licence licence = chosen.get();
    if (licence.text().isEmpty()) {
      return Optional.of(library.name() + " has no licence file, and its licence is not standard.");
    }
    if (licence.id().matches("(MIT|BSD|ISC).*") && copyright(library).isEmpty()) {
      return Optional.of(
          "%1$s has no licence file. Add its copyright notice as copyright.%1$s."
              .formatted(library.name()));
    }
    return Optional.empty();
  }
}
