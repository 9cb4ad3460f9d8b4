package io.seatkeeper.server.workspace.staff;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.auth.KeyRoleNames;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.keys.Keyring;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The request and response bodies of staff accounts. */
public final class StaffBodies {
  static final int MAIL = 254;
  static final int PASSWORD = 200;

  private StaffBodies() {}

  @Json
  @ApiDoc
  public record NewStaffMember(
      @ApiDoc("The person's name.") @FieldLimits(min = 1, max = 200) String name,
      @ApiDoc("The email address, which is also the login.") @FieldLimits(min = 3, max = MAIL)
          String mail,
      @ApiDoc("Defaults to door, the least role.")
          @FieldLimits(allowed = {"door", "reader", "box-office", "owner"})
          @Nullable String role,
      @ApiDoc("The language for emails; defaults to English.")
          @FieldLimits(allowed = {"de", "en", "es", "fr", "it"})
          @Nullable String language) {}

  /** A change of a staff account by an owner. */
  @Json
  @ApiDoc
  public record StaffRole(
      @ApiDoc("The new role.") @FieldLimits(allowed = {"door", "reader", "box-office", "owner"})
          String role) {}

  @Json
  @ApiDoc
  public record Reinvitation(
      @ApiDoc(
              "Whether to also remove the password, second factor and recovery codes, as after a"
                  + " lost phone.")
          @Nullable Boolean resetSecondFactor) {}

  /** A link that sets a password. */
  @Json
  @ResponseSchema
  public record Invitation(
      @ApiDoc("The account's id.") String id,
      @ApiDoc("The link that sets the password, valid once and for seven days. Returned only here.")
          String url,
      @ApiDoc("The link as a QR code: its dark modules as an SVG path.") String picture,
      @ApiDoc("The QR code's modules per side.") int size,
      @ApiDoc(
              "Whether the mail server accepted the invitation email. If not, pass the link on"
                  + " yourself.")
          boolean mailed) {}

  @Json
  @ResponseSchema
  public record StaffMember(
      @ApiDoc("Identifies the account. The audit log has it after `staff:`.") String id,
      @ApiDoc("The person's name.") String name,
      @ApiDoc("The email address.") String mail,
      @ApiDoc("owner, box-office, door or reader.") String role,
      @ApiDoc("Whether the person has set a password.") boolean active,
      @ApiDoc("Whether logging in needs a code from an authenticator app.") boolean totp,
      @ApiDoc("Whether the app's codes fail, after a restore without the sealing keys.")
          boolean totpLost,
      @ApiDoc("The number of unused recovery codes.") int recoveryCodes) {
    static StaffMember of(StaffAccount account, Keyring keyring) {
      return new StaffMember(
          account.id(),
          account.name(),
          account.login(),
          KeyRoleNames.nameOf(account.keyRole()),
          account.isActive(),
          account.secondFactor().enabled(),
          account.secondFactor().isLost(keyring),
          account.secondFactor().recoveryCodes().size());
    }
  }

  @Json
  @ResponseSchema
  public record StaffMembers(@ApiDoc("The accounts, by name.") List<StaffMember> items) {}

  /** A new password for somebody who is not logged in. */
  @Json
  @ApiDoc("Provide token, or mail and recoveryCode.")
  public record NewPassword(
      @ApiDoc("The new password.") @FieldLimits(min = StaffSecrets.MIN_PASSWORD, max = PASSWORD)
          String password,
      @ApiDoc("The value after `#password=` in an invitation or reset link.")
          @FieldLimits(min = 1, max = 64)
          @Nullable String token,
      @ApiDoc("The account's email address.") @FieldLimits(min = 3, max = MAIL)
          @Nullable String mail,
      @ApiDoc("An unused recovery code.") @FieldLimits(min = 1, max = 64)
          @Nullable String recoveryCode) {
    @Override
    public String toString() {
      return "a new password";
    }
  }

  /** A change of one's own account. */
  @Json
  @ApiDoc
  public record AccountChange(
      @ApiDoc("What to change. `enable-totp` confirms the secret from `begin-totp`.")
          @FieldLimits(
              allowed = {
                "change-password",
                "begin-totp",
                "enable-totp",
                "disable-totp",
                "new-recovery-codes"
              })
          String action,
      @ApiDoc("The current password.") @FieldLimits(min = 1, max = PASSWORD) String password,
      @ApiDoc("For change-password.") @FieldLimits(min = StaffSecrets.MIN_PASSWORD, max = PASSWORD)
          @Nullable String newPassword,
      @ApiDoc("For enable-totp: the code that the app shows.") @FieldLimits(min = 1, max = 64)
          @Nullable String code) {
    @Override
    public String toString() {
      return action;
    }
  }

  /** An account after a change, with the secrets that are shown only once. */
  @Json
  @ResponseSchema
  public record ChangedAccount(
      StaffMember account,
      @ApiDoc(
              value = "New recovery codes, which replace all earlier ones.",
              itemDescription = "A code that works once.")
          @Nullable List<String> recoveryCodes,
      @Nullable TotpSecret totpSecret) {}

  /** The TOTP enrolment secret. */
  @Json
  @ResponseSchema
  public record TotpSecret(
      @ApiDoc("The secret in base 32, for typing.") String secret,
      @ApiDoc("The otpauth URI as a QR code: its dark modules as an SVG path.") String picture,
      @ApiDoc("The QR code's modules per side.") int size) {}
}
