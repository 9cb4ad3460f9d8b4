package io.seatkeeper.server.tickets.checkin;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.server.http.TestServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Six doors had no network all evening; it comes back, and breaks again and again. */
class OfflineDoorsTest {
  private static final int DOORS = 6;
  private static final int SCANS = 5000;

  @TempDir Path directory;

  @Test
  void shouldMergeTheScansOfAllDoors() throws Exception {
    try (TestServer server = TestServer.start(directory)) {
      server.createEvent("show");
      List<OfflinePhone> phones = new ArrayList<>();
      for (int door = 0; door < DOORS; door++) {
        String body = "{\"events\":[\"show\"],\"entrance\":\"Door " + door + "\"}";
        String scannerCode = (String) succeeded(server.post("/v1/door-passes", body)).json("pass");
        OfflinePhone phone = new OfflinePhone(server.port(), scannerCode, "show", door + 1);
        int first = SCANS * door / DOORS;
        phone.scan(first, SCANS * (door + 1) / DOORS - first);
        phones.add(phone);
      }

      tellAll(phones);

      for (OfflinePhone phone : phones) {
        phone.hear();
        assertThat(phone.cuts()).isPositive();
        for (OfflinePhone other : phones) {
          if (other != phone) {
            assertThat(phone.others().get(other.name())).isEqualTo(other.own());
          }
        }
      }
      assertThat(server.get("/v1/events/show/door").number("inside")).isEqualTo(SCANS);
      List<StoredDocument> documents = server.shard().read(view -> view.documents("main", "scan/"));
      assertThat(documents.stream().mapToLong(document -> document.bytes().length()).sum())
          .as("bytes that each snapshot has of them")
          .isLessThan(16L * SCANS);
    }
  }

  private static void tellAll(List<OfflinePhone> phones) throws Exception {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Callable<Integer>> tasks = new ArrayList<>();
      phones.forEach(phone ->
          tasks.add(() -> {
            phone.tellAll();
            return phone.cuts();
          }));
      for (Future<Integer> upload : threads.invokeAll(tasks)) {
        upload.get();
      }
    }
  }
}
