package io.seatkeeper.server.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.workspace.WorkspaceView;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Sessions over workspaces that several nodes know. */
class SessionTest {
  private static final long NOW = 1_800_000_000_000L;
  private static final String TEST_KEY = "sk_test_" + "a".repeat(32);
  private static final String LIVE_KEY = "sk_live_" + "b".repeat(32);
  private static final String PUBLIC_KEY = "pk_test_" + "c".repeat(32);

  private final SecureRandom random = new SecureRandom();
  private final ApiKeyCache here = node("a secret of the test workspace");
  private final ApiKeyCache there = node("a secret of the test workspace");

  /** A node's keys, as it reads them from its copy of the state. */
  private static ApiKeyCache node(String secret) {
    WorkspaceView test =
        new WorkspaceView(
            "test",
            Mode.TEST,
            WorkspaceKeys.hash(TEST_KEY),
            WorkspaceKeys.hash(PUBLIC_KEY),
            Bytes.copyOf(secret.getBytes(UTF_8)));
    WorkspaceView live =
        new WorkspaceView(
            "live",
            Mode.LIVE,
            WorkspaceKeys.hash(LIVE_KEY),
            WorkspaceKeys.hash("pk_live_" + "d".repeat(32)),
            Bytes.copyOf("a secret of the live workspace".getBytes(UTF_8)));
    ApiKeyCache keys =
        new ApiKeyCache(
            () -> List.of(test, live), List::of, () -> 7, null, null, mode -> mode == Mode.TEST);
    keys.refresh();
    return keys;
  }

  private Session begin(String key) {
    return here.startSession(Objects.requireNonNull(here.lookUp(key)), random, NOW);
  }

  @Test
  void shouldBeValidOnEveryNodeOfTheCluster() {
    Session session = begin(TEST_KEY);

    Session known = Objects.requireNonNull(there.verifySession(session.text(), NOW + 1000));

    assertThat(known.credential().workspace()).isEqualTo("test");
    assertThat(known.credential().secret()).isTrue();
    assertThat(known.csrf()).isEqualTo(session.csrf());
  }

  @Test
  void shouldBeInvalidWhereTheWorkspaceHasAnotherSecret() {
    assertThat(node("another secret").verifySession(begin(TEST_KEY).text(), NOW)).isNull();
  }

  @Test
  void shouldStayValidAfterAnUpgrade() {
    String before =
        "AiJDAnNAH-jzZhemp1rl5E9Rka4isQk4voPUpBsXjQHkAAABoxrvfgCNc8T_l44q8757tVIiufj1rptBbYrp8qSk"
            + "x1GZ09j7FL396q_r2YJOyhXK0mdeH3w";

    Session known = Objects.requireNonNull(here.verifySession(before, NOW + 1000));

    assertThat(known.csrf()).isEqualTo("ThX1QRcSAwENygFHxBK8JwU_Sz8AR5M6VWqgn48Wff4");
  }

  @Test
  void shouldRejectAVersionOneSession() {
    String versionOne =
        "AWVKe8sj8FOV4DfVGQTKz8NTqjhuPvYKmkTHTJKBFauuAAABoxrvfgCNc8T_l44q8757tVIiufj10SdNfMLiWICy8t8Q"
            + "JYvW2CBxPriIG3COPpjI4Ph_X7o";

    assertThat(here.verifySession(versionOne, NOW + 1000)).isNull();
  }

  @Test
  void shouldNotRevealTheKeysHash() {
    byte[] text = Base64.getUrlDecoder().decode(begin(TEST_KEY).text());

    assertThat(HexFormat.of().formatHex(text)).doesNotContain(WorkspaceKeys.hash(TEST_KEY));
  }

  @Test
  void shouldEndAfterTwelveHours() {
    Session session = begin(TEST_KEY);
    long end = NOW + ApiKeyCache.SESSION_LIFETIME.toMillis();

    assertThat(here.verifySession(session.text(), end - 1)).isNotNull();
    assertThat(here.verifySession(session.text(), end)).isNull();
  }

  @Test
  void shouldOpenNoOtherWorkspace() {
    byte[] sealed = Base64.getUrlDecoder().decode(begin(TEST_KEY).text());
    byte[] live = Base64.getUrlDecoder().decode(begin(LIVE_KEY).text());
    System.arraycopy(live, 1, sealed, 1, 32);

    String forged = Base64.getUrlEncoder().withoutPadding().encodeToString(sealed);

    assertThat(here.verifySession(forged, NOW)).isNull();
  }

  @Test
  void shouldBeInvalidWithAnyByteChanged() {
    byte[] sealed = Base64.getUrlDecoder().decode(begin(TEST_KEY).text());
    for (int at = 0; at < sealed.length; at++) {
      byte[] changed = sealed.clone();
      changed[at] ^= 1;
      String text = Base64.getUrlEncoder().withoutPadding().encodeToString(changed);

      assertThat(here.verifySession(text, NOW)).as("byte %d changed", at).isNull();
    }
  }

  @Test
  void shouldRejectMalformedSessions() {
    Session session = begin(TEST_KEY);

    assertThat(List.of("", "x", "ä", "=", "A".repeat(119), session.csrf(), session.text() + "AAAA"))
        .allSatisfy(text -> assertThat(here.verifySession(text, NOW)).isNull());
  }

  @Test
  void shouldGiveEachSessionItsOwnTextAndCsrfToken() {
    Session one = begin(TEST_KEY);
    Session other = begin(TEST_KEY);

    assertThat(one.text()).isNotEqualTo(other.text());
    assertThat(one.csrf()).isNotEqualTo(other.csrf());
  }

  @Test
  void shouldNeedTheSecretKey() {
    assertThatThrownBy(() -> begin(PUBLIC_KEY)).isInstanceOf(IllegalArgumentException.class);
  }
}
