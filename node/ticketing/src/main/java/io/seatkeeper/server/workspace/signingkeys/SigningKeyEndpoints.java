package io.seatkeeper.server.workspace.signingkeys;

import static io.seatkeeper.server.requests.CellRouting.Fixed.PRIMARY;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.route.RouteTrait.ALLOWED_IN_QUARANTINE;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.keys.SigningKeys;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.workspace.signingkeys.KeyRotation.Scope;
import io.seatkeeper.server.workspace.signingkeys.SigningKeyBodies.SigningKeyList;
import io.seatkeeper.server.workspace.signingkeys.SigningKeyBodies.SigningKeyRotation;
import io.seatkeeper.server.workspace.signingkeys.SigningKeyBodies.SigningKeyState;
import io.seatkeeper.server.workspace.signingkeys.SigningKeyBodies.SigningKeyVersion;
import io.seatkeeper.server.workspace.staff.StaffStore;
import java.time.Instant;
import java.util.List;

/** Endpoints that list and rotate a workspace's signing keys. */
record SigningKeyEndpoints(
    Keyring keyring, KeyRotation rotation, Shard catalogue, PersonalDataStore personalData) {
  private static final String PATH = "/v1/signing-keys";

  /** A scanner tries every key, and the catalogue keeps every version. */
  private static final int MAX_ACCEPTED = 50;

  List<Route> routes() {
    return List.of(
        Route.read(PATH, WORKSPACE, RouteAccess.SECRET)
            .routedTo(PRIMARY)
            .returning(200, SigningKeyList.class)
            .handle(this::list),
        Route.post(PATH, WORKSPACE, RouteAccess.SECRET)
            .routedTo(PRIMARY)
            .with(ALLOWED_IN_QUARANTINE)
            .accepting(SigningKeyRotation.class)
            .returning(200, SigningKeyList.class)
            .handle(this::rotate));
  }

  private ApiResponse rotate(Exchange exchange) throws InterruptedException {
    boolean ends = Boolean.TRUE.equals(exchange.body(SigningKeyRotation.class).endOld());
    String workspace = exchange.credential().workspace();
    keyring.refresh();
    if (!keyring.stored().seals()) {
      String minVersion = Integer.toString(VersionedFeature.SEALED_SECRETS.sinceVersion());
      throw Problem.of(Rejection.BEHAVIOUR_TOO_OLD, minVersion).toException();
    }
    if (!ends
        && keyring.of(workspace).versions().stream().filter(version -> !version.ended()).count()
            >= MAX_ACCEPTED) {
      throw Problems.invalidValue(
          "/endOld",
          "At most %d versions can be valid. End the old ones with this rotation."
              .formatted(MAX_ACCEPTED));
    }
    rotation.rotate(workspace, ends ? Scope.ENDING_OLD_KEYS : Scope.EVERYTHING);
    return list(exchange);
  }

  private ApiResponse list(Exchange exchange) {
    String workspace = exchange.credential().workspace();
    List<PersonalDataRecord> accounts =
        personalData.isOpen() ? personalData.records(workspace, StaffStore.KIND, "") : List.of();
    return ApiResponse.json(
        200,
        new SigningKeyList(
            keyring.of(workspace).versions().reversed().stream()
                .filter(SigningKeys.Version::active)
                .map(SigningKeyEndpoints::describe)
                .toList(),
            catalogue.read(view -> KeyAudit.of(view, workspace, accounts, keyring.sealingKeys()))));
  }

  private static SigningKeyVersion describe(SigningKeys.Version version) {
    SigningKeyState state;
    if (version.ended()) {
      state = SigningKeyState.ENDED;
    } else if (!version.isUsable()) {
      state = SigningKeyState.LOST;
    } else {
      state =
          version.untilMillis() == Long.MAX_VALUE
              ? SigningKeyState.CURRENT
              : SigningKeyState.RETIRED;
    }
    return new SigningKeyVersion(
        version.id(),
        version.fromMillis() == 0 ? null : Instant.ofEpochMilli(version.fromMillis()).toString(),
        state);
  }
}
