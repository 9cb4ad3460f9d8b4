package io.seatkeeper.server.api.kinds;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.PersonalDataKind;
import io.seatkeeper.testsupport.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredDataTest {

  @Test
  void shouldRegisterEachDeclaredKindOfDocumentOnce() throws IOException {
    assertThat(StoredData.KINDS.documents())
        .extracting(DocumentKind::prefix)
        .doesNotHaveDuplicates()
        .containsExactlyInAnyOrderElementsOf(declared("DocumentKind"));
  }

  @Test
  void shouldRegisterEachDeclaredKindOfPersonalDataOnce() throws IOException {
    assertThat(StoredData.KINDS.personalData())
        .extracting(PersonalDataKind::name)
        .doesNotHaveDuplicates()
        .containsExactlyInAnyOrderElementsOf(declared("PersonalDataKind"));
  }

  @ParameterizedTest
  @CsvSource({
    "show/gala, gala, true",
    "scan/gala.P4f1c09ab37de, gala, true",
    "show/gala.second, gala, false",
    "chartdetails/gala, gala, false",
    "drawing/gala, gala, false",
    "text/it, it, false",
    "seller/workspace, workspace, false",
    "staff/grants, grants, false",
    "taxes/1984, 1984, false"
  })
  void shouldDistinguishAnEventsDocumentsFromSimilarlyNamedOnes(
      String document, String event, boolean own) {
    assertThat(StoredData.KINDS.belongsToEvent(document, event)).isEqualTo(own);
  }

  private static List<String> declared(String type) throws IOException {
    // The name is a literal, or a constant that is spelled like it.
    Pattern declaration =
        Pattern.compile("new " + type + "<>\\(\\s*(?:\"(.+?)\"|\\w+\\.([A-Z]+),)");
    List<String> names = new ArrayList<>();
    for (Path source : Repository.mainSources("node")) {
      declaration
          .matcher(Files.readString(source))
          .results()
          .map(match ->
              match.group(1) != null ? match.group(1) : match.group(2).toLowerCase(Locale.ROOT))
          .forEach(names::add);
    }
    return names;
  }
}
