package io.seatkeeper.server.api;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The response bodies about keys and sessions. */
public final class KeyResponses {
  private KeyResponses() {}

  /** Who is logged in to the box office; {@code csrf} is empty for who shows a key instead. */
  @Json
  @ResponseSchema
  public record LoggedIn(
      @ApiDoc("Whose it is.") String workspace,
      @ApiDoc("test or live.") String mode,
      @ApiDoc(
              "What the header Seatkeeper-Csrf must hold in changes by the cookie; empty for who"
                  + " shows a key.")
          String csrf,
      @ApiDoc("How long the session still lasts.") long remainingMillis,
      @ApiDoc("What the key is for: owner, box-office, door or reader.") String role) {}

  /** A key that opens the workspace. */
  @Json
  @ResponseSchema
  public record AccessKey(
      @ApiDoc("One of a kind in the workspace.") String name,
      @ApiDoc("secret or public.") String kind,
      @ApiDoc(
              value = "When; left out for the two that the workspace was founded with.",
              format = "date-time")
          @Nullable String added,
      @ApiDoc("Whether this request showed it, or a session that it began.") boolean current,
      @ApiDoc("What a secret key is for: owner, box-office, door or reader.")
          @Nullable String role) {}

  /** All keys of a workspace. */
  @Json
  @ResponseSchema
  public record AccessKeys(@ApiDoc("In the order in which they came.") List<AccessKey> items) {}

  /** A key that was added: the only answer with its text. */
  @Json
  @ResponseSchema
  public record NewAccessKey(
      @ApiDoc("Its name.") String name,
      @ApiDoc("secret or public.") String kind,
      @ApiDoc("What requests show. It is told here only.") String key) {
    /** Keeps the key out of logs. */
    @Override
    public String toString() {
      return "key " + name;
    }
  }
}
