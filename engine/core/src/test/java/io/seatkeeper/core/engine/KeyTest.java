package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.WORKSPACE;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.AddKey;
import io.seatkeeper.core.command.Command.CreateWorkspace;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Command.RevokeKey;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.outcome.Outcome.KeyAdded;
import io.seatkeeper.core.outcome.Outcome.KeyRevoked;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.workspace.WorkspaceKey;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The keys of a workspace. */
class KeyTest {
  private static final String HASH = "0123456789abcdef".repeat(4);

  private final EngineFixture shard = new EngineFixture();

  private void switchFeatureVersion() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.KEYS.sinceVersion()));
  }

  @Test
  void shouldAddKeysToTheWorkspacesInitialOnes() {
    switchFeatureVersion();

    assertThat(shard.done(new AddKey(WORKSPACE, "shop", true, HASH)))
        .isEqualTo(new KeyAdded("shop"));

    assertThat(keys()).extracting(WorkspaceKey::name).containsExactly("secret", "public", "shop");
    assertThat(keys().getLast().hash()).isEqualTo(HASH);
  }

  @Test
  void shouldStoreTheRoleOfAKey() throws IOException {
    shard.done(new SwitchFeatureVersion(VersionedFeature.ROLES.sinceVersion()));
    shard.done(new AddKey(WORKSPACE, "till-2", true, HASH, KeyRole.BOX_OFFICE));

    assertThat(keys().getLast().role()).isEqualTo(KeyRole.BOX_OFFICE);
    shard.rejected(new RevokeKey(WORKSPACE, "secret"), Rejection.LAST_SECRET_KEY);
    shard.rejected(
        new AddKey(WORKSPACE, "page", false, HASH.replace('0', 'f'), KeyRole.DOOR),
        Rejection.MALFORMED_COMMAND);
  }

  @Test
  void shouldRejectKeyRolesAtAnOlderFeatureVersion() {
    switchFeatureVersion();

    shard.rejected(
        new AddKey(WORKSPACE, "till-2", true, HASH, KeyRole.BOX_OFFICE),
        Rejection.BEHAVIOUR_TOO_OLD);
  }

  @Test
  void shouldRevokeKeys() {
    switchFeatureVersion();
    shard.done(new AddKey(WORKSPACE, "shop", true, HASH));

    assertThat(shard.done(new RevokeKey(WORKSPACE, "secret"))).isEqualTo(new KeyRevoked("secret"));

    assertThat(keys()).extracting(WorkspaceKey::name).containsExactly("public", "shop");
    shard.rejected(new RevokeKey(WORKSPACE, "secret"), Rejection.KEY_NAME_UNKNOWN);
  }

  @Test
  void shouldKeepTheLastSecretKey() {
    switchFeatureVersion();
    shard.done(new RevokeKey(WORKSPACE, "public"));

    shard.rejected(new RevokeKey(WORKSPACE, "secret"), Rejection.LAST_SECRET_KEY);
  }

  @Test
  void shouldRejectInvalidKeys() {
    switchFeatureVersion();

    shard.rejected(new AddKey("nobody", "shop", true, HASH), Rejection.WORKSPACE_UNKNOWN);
    shard.rejected(new AddKey(WORKSPACE, "Shop", true, HASH), Rejection.KEY_NAME_NOT_POSSIBLE);
    shard.rejected(new AddKey(WORKSPACE, "shop", true, "short"), Rejection.MALFORMED_COMMAND);
    shard.rejected(new AddKey(WORKSPACE, "secret", true, HASH), Rejection.KEY_EXISTS);
    shard.done(new AddKey(WORKSPACE, "shop", true, HASH));
    shard.rejected(new AddKey(WORKSPACE, "other", false, HASH), Rejection.KEY_EXISTS);
  }

  @Test
  void shouldLimitTheNumberOfKeys() {
    switchFeatureVersion();
    for (int key = 2; key < Limits.KEYS; key++) {
      shard.done(new AddKey(WORKSPACE, "key-" + key, false, "%064x".formatted(key)));
    }

    shard.rejected(new AddKey(WORKSPACE, "one-more", false, HASH), Rejection.TOO_MUCH_STATE);
  }

  @Test
  void shouldRejectKeyCommandsAtAnOlderFeatureVersion() {
    shard.rejected(new AddKey(WORKSPACE, "shop", true, HASH), Rejection.BEHAVIOUR_TOO_OLD);
    shard.rejected(new RevokeKey(WORKSPACE, "public"), Rejection.BEHAVIOUR_TOO_OLD);
  }

  /** The file says what the first build with feature version 4 wrote. */
  @Test
  void shouldWriteTheSameBytesAndHashes() throws IOException {
    SeatEngine engine = new SeatEngine();
    Bytes tokenSecret = Bytes.copyOf(new byte[] {1, 2, 3});
    List<Command> commands =
        List.of(
            new SwitchFeatureVersion(VersionedFeature.KEYS.sinceVersion()),
            new CreateWorkspace("hall", Mode.LIVE, "a".repeat(64), "b".repeat(64), tokenSecret),
            new AddKey("hall", "shop", true, HASH),
            new AddKey("hall", "door", false, "c".repeat(64)),
            new RevokeKey("hall", "secret"));

    SeatEngine restored = Golden.assertSameRun("behaviour-4/keys.txt", engine, commands);

    assertThat(restored.view().workspaces()).isEqualTo(engine.view().workspaces());
  }

  private List<WorkspaceKey> keys() {
    return shard.engine.view().workspaces().getFirst().keys();
  }
}
