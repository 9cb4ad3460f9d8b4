package io.seatkeeper.server.wire;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.tickets.checkin.Scan;
import io.seatkeeper.server.wire.RoomSampleRequests.Change;
import java.time.Duration;
import java.time.Instant;

/** An entrance with its scanner code, and requests that it accepts. */
final class DoorSampleRequests {
  private static final String NEW = "{\"events\":[\"show\"],\"entrance\":\"North\"}";

  private final String scannerCode;

  DoorSampleRequests(TestServer server) {
    scannerCode = (String) server.post("/v1/door-passes", NEW).json("pass");
  }

  void each(Change change) {
    change.add(
        "POST",
        "/v1/door-passes",
        NEW.replace("}", ",\"until\":\"" + Instant.now().plus(Duration.ofDays(30)) + "\"}"));
    change.add("POST", "/v1/door", "{" + shown() + "}");
    change.add(
        "POST",
        "/v1/door/places",
        "{" + shown() + ",\"event\":\"show\",\"chartVersion\":0,\"versions\":[\"e3b0c44298fc\"]}");
    String scan =
        new Scan(7, 0, 645_416_595_842L, 1_797_889_601, Scan.Step.IN, false, false).toBase64();
    change.add(
        "POST",
        "/v1/door/scans",
        """
        {%s,"event":"show","phone":"4f1c09ab37de","from":0,"scans":["%s"],
         "heard":[{"phone":"9f04c1d2a37b","count":2}]}
        """
            .formatted(shown(), scan));
    change.add("GET", "/v1/events/show/door", null);
    change.add("DELETE", "/v1/events/show/door-passes", null);
  }

  private String shown() {
    return "\"pass\":\"" + scannerCode + "\"";
  }
}
