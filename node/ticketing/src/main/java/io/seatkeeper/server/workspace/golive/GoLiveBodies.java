package io.seatkeeper.server.workspace.golive;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;

/** The request to go live, and its response. */
public final class GoLiveBodies {
  private GoLiveBodies() {}

  @Json
  @ApiDoc
  public record RealStart(
      @ApiDoc(
              "Must be true. The test workspace's events end, with all their orders, and become"
                  + " drafts in the live workspace.")
          boolean endTrial) {}

  @Json
  @ResponseSchema
  public record RealWorkspace(
      @ApiDoc("The workspace's name.") String workspace,
      @ApiDoc("Returned only in this response, and on retries with the same Idempotency-Key.")
          String secretKey,
      @ApiDoc("For browsers.") String publicKey,
      @ApiDoc(
              value =
                  "The data that was not copied. Webhooks are copied, but paused and with new"
                      + " secrets.",
              itemDescription =
                  "`sales`, `schedules`, `tills`, `door`, `keys`, `card-keys` or `ended-events`.")
          List<String> staysBehind) {
    /** Keeps the keys out of logs. */
    @Override
    public String toString() {
      return "the keys of " + workspace;
    }
  }
}
