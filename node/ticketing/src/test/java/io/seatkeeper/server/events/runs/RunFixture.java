package io.seatkeeper.server.events.runs;

import static io.seatkeeper.server.http.TestShop.succeeded;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import java.util.List;
import java.util.Map;

/** A run on 5, 6 and 7 March. The last date is a matinee in a placement group of its own. */
record RunFixture(TestServer server, String first, String second, String matinee) {
  static RunFixture open(TestServer server, String key) {
    TestShop.open(server, key);
    RunFixture run = new RunFixture(server, key, key + ".2099-03-06", key + "-2099-03-07");
    run.describe("'listed':true");
    succeeded(
        run.post(
            "/copies",
            "{'dates':[{'startsAt':'2099-03-06T19:30:00Z'}],'sameSale':true,'sameGroup':true}"));
    succeeded(
        run.post("/copies", "{'dates':[{'startsAt':'2099-03-07T15:00:00Z'}],'sameSale':true}"));
    return run;
  }

  /** Replaces the first date's details, apart from its start. */
  void describe(String fields) {
    put(first, "/show", "{'startsAt':'2099-03-05T19:30:00Z'," + fields + "}");
  }

  void put(String event, String path, String body) {
    succeeded(server.put("/v1/events/" + event + path, body.replace('\'', '"')));
  }

  Response post(String path, String body) {
    return server.post("/v1/events/" + first + path, body.replace('\'', '"'));
  }

  Response get(String event, String path) {
    return succeeded(server.get("/v1/events/" + event + path));
  }

  TestShop shop(String event) {
    return new TestShop(server, event, 600_000);
  }

  /** One field of each item in a list, as text. */
  static List<String> column(Response response, String list, String field) {
    return succeeded(response).list(list).stream()
        .map(item -> String.valueOf(((Map<?, ?>) item).get(field)))
        .toList();
  }
}
