package io.seatkeeper.server.api.admin.imports;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import java.util.List;
import java.util.Map;

/** Sends lists to a node, as a shop's server does. */
final class BroughtLists {
  private BroughtLists() {}

  static Response send(TestShop shop, String method, String path, byte[] list) {
    TestServer server = shop.server();
    return server.sendBytes(
        method, shop.path(path), server.secretKey(), list, Map.of("Content-Type", "text/csv"));
  }

  /** Each as in {@code line 2: Write…}. */
  static List<String> faults(Response refusal) {
    assertThat(refusal.code()).isEqualTo("LIST_FAULTY");
    return refusal.list("faults").stream()
        .map(fault -> (Map<?, ?>) fault)
        .map(fault -> fault.get("place") + ": " + fault.get("message"))
        .toList();
  }
}
