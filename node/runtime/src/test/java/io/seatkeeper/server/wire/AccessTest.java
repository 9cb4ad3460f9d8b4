package io.seatkeeper.server.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.wire.ApiDescription.Operation;
import io.seatkeeper.testsupport.GeneratedFiles;
import io.seatkeeper.testsupport.Repository;
import io.seatkeeper.testsupport.Started;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may do what: as a running node answers, so say the API's description and the manual. */
@Tag("integration")
class AccessTest {
  private static final Path DOCUMENT = Repository.path("docs/developers/permissions.md");
  private static final String HEAD = "## Routes by caller\n";

  @TempDir static Path directory;

  @Started("open")
  private static TestMailServer smtp;

  @AutoClose private static TestServer server;
  private static ApiDescription description;
  private static final Map<String, List<String>> CALLERS = new HashMap<>();

  @BeforeAll
  static void ask() {
    server = smtp.connectedServerIn(directory);
    description = ApiDescription.of(server);
    Map<String, List<SampleRequest>> requests = new LinkedHashMap<>();
    for (SampleRequest sound : SampleRequests.in(server, smtp)) {
      requests.computeIfAbsent(sound.toString(), _ -> new ArrayList<>()).add(sound);
    }
    Callers callers = new Callers(server);
    requests.forEach((operation, sound) -> CALLERS.put(operation, callers.of(sound)));
  }

  @Test
  void shouldNameTheCallersOfEachRequestInTheApisDescription() {
    Map<String, Object> described = new TreeMap<>();
    for (Operation operation : description.operations()) {
      described.put(operation.toString(), operation.described().get("x-callers"));
    }

    assertThat(described).isEqualTo(new TreeMap<>(CALLERS));
  }

  @Test
  void shouldKeepNothingFromOwners() {
    assertThat(CALLERS.values()).allSatisfy(callers -> assertThat(callers).contains("owner"));
  }

  @Test
  void shouldListEachRouteUnderItsCallersInTheManual() throws IOException {
    String routes = HEAD + routesByCallers();
    String page = Files.readString(DOCUMENT);
    GeneratedFiles.updateIfRequested(DOCUMENT, page.substring(0, page.indexOf(HEAD)) + routes);

    assertThat(Files.readString(DOCUMENT)).as(GeneratedFiles.HOW_TO_UPDATE).endsWith(routes);
  }

  /** One section for each set of callers, from the widest access to the narrowest. */
  private static String routesByCallers() {
    Map<List<String>, StringBuilder> sections =
        new TreeMap<>(
            Comparator.comparingInt(AccessTest::buyerRank)
                .thenComparing(List::size, Comparator.reverseOrder())
                .thenComparing(List::toString));
    for (Operation operation : description.operations()) {
      List<String> callers = CALLERS.getOrDefault(operation.toString(), List.of());
      sections.computeIfAbsent(callers, _ -> new StringBuilder()).append(operation).append('\n');
    }
    StringBuilder text = new StringBuilder();
    sections.forEach((callers, routes) ->
        text.append("\n### %s\n```\n%s```\n".formatted(String.join(", ", callers), routes)));
    return text.toString();
  }

  private static int buyerRank(List<String> callers) {
    return (int) Callers.BUYERS.stream().takeWhile(buyer -> !callers.contains(buyer)).count();
  }
}
