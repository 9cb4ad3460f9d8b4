package io.seatkeeper.server.workspace.signingkeys;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ApiEnum;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Request and response bodies for signing keys. */
public final class SigningKeyBodies {
  private SigningKeyBodies() {}

  @Json
  @ApiDoc
  public record SigningKeyRotation(
      @ApiDoc(
              "Whether to end all earlier versions. Their tickets, links, sessions, hold tokens and"
                  + " scanner tokens stop working, and buyers are emailed new tickets. Defaults to"
                  + " false.")
          @Nullable Boolean endOld) {}

  /** What a version of the signing key is still used for. */
  @ApiEnum
  public enum SigningKeyState {
    CURRENT,
    RETIRED,
    LOST,
    ENDED
  }

  @Json
  @ResponseSchema
  public record SigningKeyVersion(
      @ApiDoc("Identifies the version.") String id,
      @ApiDoc(value = "When it was created; absent for the original key.", format = "date-time")
          @Nullable String created,
      @ApiDoc(
              value =
                  "current if it signs; retired if what it signed is still accepted; lost if its"
                      + " sealing key is missing, but its tickets and order links work; or ended.",
              openEnum = true)
          SigningKeyState state) {}

  @Json
  @ResponseSchema
  public record KeyToReplace(
      @ApiDoc("signing-key, api-key, stripe, stripe-webhook, mail, webhook or second-factor.")
          String kind,
      @ApiDoc("The name of the API key or webhook, or the account's address; otherwise empty.")
          String name,
      @ApiDoc("exposed if earlier backups reveal it, or lost if its sealing key is missing.")
          String reason,
      @ApiDoc("What is wrong and what to do, in English.") String advice) {}

  @Json
  @ResponseSchema
  public record SigningKeyList(
      @ApiDoc("The versions, the newest first.") List<SigningKeyVersion> items,
      @ApiDoc("The secrets to replace or to enter again.") List<KeyToReplace> toReplace) {}
}
