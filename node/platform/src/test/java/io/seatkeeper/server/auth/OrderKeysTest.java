package io.seatkeeper.server.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.OrderCommand.OrderLink;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.server.auth.OrderKeys.OrderIds;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.keys.SigningKeys;
import io.seatkeeper.server.keys.StoredSigningKey;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OrderKeysTest {
  private static final OrderKeys KEYS =
      new OrderKeys(SigningKeys.of("a secret of 32 bytes, or so it is".getBytes(UTF_8)));
  private static final RequestKey ASKED = new RequestKey(1, 2, 3, 4);

  @Test
  void shouldDeriveTheSameOrderIdForARepeatedRequest() {
    OrderIds once = KEYS.deriveIds("show", ASKED, 0);

    assertThat(KEYS.deriveIds("show", ASKED, 0)).isEqualTo(once);
    assertThat(once.reference())
        .matches("[234679ACDEFGHJKMNPQRTUVWXY]{4}-[234679ACDEFGHJKMNPQRTUVWXY]{4}");
    assertThat(once.idempotencyId()).matches("[0-9a-f]{32}");
  }

  @Test
  void shouldNameOrdersOfOtherRequestsGroupsAndAttemptsDifferently() {
    Set<OrderIds> namings = new HashSet<>();
    for (int number = 0; number < 1000; number++) {
      namings.add(KEYS.deriveIds("show", new RequestKey(number, 0, 3, 4), 0));
      namings.add(KEYS.deriveIds("show", ASKED, 1 + number));
    }
    namings.add(KEYS.deriveIds("other", ASKED, 1));

    assertThat(namings).extracting(OrderIds::reference).doesNotHaveDuplicates().hasSize(2001);
    assertThat(namings).extracting(OrderIds::idempotencyId).doesNotHaveDuplicates();
  }

  @Test
  void shouldAcceptOnlyTheOrdersOwnKey() {
    String key = KEYS.orderKey(OrderKeys.Subject.of("show", "K7Q2-9XFD", null));

    assertThat(KEYS.isOrderKey(OrderKeys.Subject.of("show", "K7Q2-9XFD", null), key)).isTrue();
    assertThat(KEYS.isOrderKey(OrderKeys.Subject.of("show", "K7Q2-9XFE", null), key)).isFalse();
    assertThat(KEYS.isOrderKey(OrderKeys.Subject.of("show.", "K7Q2-9XFD", null), key)).isFalse();
    assertThat(KEYS.isOrderKey(OrderKeys.Subject.of("show", "K7Q2-9XFD", null), key + "A"))
        .isFalse();
    assertThat(KEYS.isOrderKey(OrderKeys.Subject.of("show", "K7Q2-9XFD", null), "")).isFalse();
    assertThat(
            new OrderKeys(SigningKeys.of(new byte[32]))
                .isOrderKey(OrderKeys.Subject.of("show", "K7Q2-9XFD", null), key))
        .isFalse();
  }

  @Test
  void shouldNormaliseATypedReference() {
    assertThat(OrderKeys.normaliseReference("k7q29xfd")).isEqualTo("K7Q2-9XFD");
    assertThat(OrderKeys.normaliseReference("k7q2 9xfd ")).isEqualTo("K7Q2-9XFD");
    assertThat(OrderKeys.normaliseReference("K7Q2-9XFD")).isEqualTo("K7Q2-9XFD");
    assertThat(OrderKeys.normaliseReference("o-1")).isEqualTo("o-1");
  }

  @Test
  void shouldVerifyAReissuedKeyByItsHashWithoutTheSecret() {
    String key = "theKeyOfTheReissue";
    OrderLink link =
        new OrderLink(
            1,
            "0000000a"
                + HexFormat.of()
                    .formatHex(WorkspaceKeys.sha256().digest(key.getBytes(UTF_8)), 0, 12),
            0,
            false);
    OrderKeys.Subject order = new OrderKeys.Subject("show", "K7Q2-9XFD", "", link);
    WorkspaceView workspace =
        new WorkspaceView("main", Mode.TEST, "", "", Bytes.copyOf(new byte[32]));
    StoredSigningKey lost =
        new StoredSigningKey("0000000a", "sealed:0123456789abcdef:AAAA", "", 1, true, List.of());
    OrderKeys keys = new OrderKeys(SigningKeys.of(workspace, List.of(lost), SealingKeys.NONE));

    assertThat(keys.isOrderKey(order, key)).isTrue();
    assertThat(keys.isOrderKey(order, keys.orderKey(order.inGeneration(0)))).isFalse();
  }
}
