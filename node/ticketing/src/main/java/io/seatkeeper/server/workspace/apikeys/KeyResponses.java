package io.seatkeeper.server.workspace.apikeys;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Response bodies for API keys and sessions. */
public final class KeyResponses {
  private KeyResponses() {}

  @Json
  @ResponseSchema
  public record LoggedIn(
      @ApiDoc("The workspace of the session.") String workspace,
      @ApiDoc("test or live.") String mode,
      @ApiDoc(
              "The value to send in the Seatkeeper-Csrf header of write requests that use the"
                  + " session cookie; empty when authenticated with a key.")
          String csrf,
      @ApiDoc("Time until the session expires.") long remainingMillis,
      @ApiDoc("The key's role: owner, box-office, door or reader.") String role,
      @ApiDoc("The id of the staff account; absent for a key.") @Nullable String account,
      @ApiDoc("True for a test workspace whose events have gone live; otherwise absent.")
          @Nullable Boolean goneLive,
      @ApiDoc("The regions in which an event can be created; absent in a cluster without cells.")
          @Nullable List<String> regions) {}

  @Json
  @ResponseSchema
  public record AccessKey(
      @ApiDoc("Unique within the workspace.") String name,
      @ApiDoc("secret or public.") String kind,
      @ApiDoc(
              value = "When the key was added; absent for the two keys created with the workspace.",
              format = "date-time")
          @Nullable String added,
      @ApiDoc("Whether this request used the key, or a session started with it.") boolean current,
      @ApiDoc("The role of a secret key: owner, box-office, door or reader.")
          @Nullable String role) {}

  @Json
  @ResponseSchema
  public record AccessKeys(@ApiDoc("The keys, in order of creation.") List<AccessKey> items) {}

  @Json
  @ResponseSchema
  public record NewAccessKey(
      @ApiDoc("The key's name.") String name,
      @ApiDoc("secret or public.") String kind,
      @ApiDoc("The key to send with requests. Returned only in this response.") String key) {
    /** Keeps the key out of logs. */
    @Override
    public String toString() {
      return "key " + name;
    }
  }
}
