package io.seatkeeper.server.sales.waitingroom.draw;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Against a round that the real network has published. */
class DrandBeaconTest {

  private static final byte[] ROUND_1000 =
      HexFormat.of()
          .parseHex(
              "b44679b9a59af2ec876b1a6b1ad52ea9b1615fc3982b1957"
                  + "6350f93447cb1125e342b73a8dd2bacbe47e4b6b63ed5e39");
  private static final long MADE_MILLIS = Instant.parse("2023-08-23T15:59:24Z").toEpochMilli();

  @Test
  void shouldVerifyARoundOfQuicknet() {
    assertThat(DrandBeacon.QUICKNET.isValidSignature(1000, ROUND_1000)).isTrue();
    assertThat(DrandBeacon.QUICKNET.wallMillisOf(1000)).isEqualTo(MADE_MILLIS);
  }

  @Test
  void shouldRejectInvalidSignatures() {
    byte[] nowhere = new byte[48];
    nowhere[0] = (byte) 0xC0;

    assertThat(DrandBeacon.QUICKNET.isValidSignature(1001, ROUND_1000)).isFalse();
    assertThat(DrandBeacon.QUICKNET.isValidSignature(1000, TestBeacon.valueOf(1000))).isFalse();
    assertThat(DrandBeacon.QUICKNET.isValidSignature(1000, nowhere)).isFalse();
    assertThat(DrandBeacon.QUICKNET.isValidSignature(1000, new byte[48])).isFalse();
    assertThat(DrandBeacon.QUICKNET.isValidSignature(1000, new byte[0])).isFalse();
  }

  @Test
  void shouldTakeTheFirstRoundTenSecondsAfterTheClose() {
    assertThat(DrandBeacon.QUICKNET.roundAfter(MADE_MILLIS - 12_999)).isEqualTo(1000);
    assertThat(DrandBeacon.QUICKNET.roundAfter(MADE_MILLIS - 10_000)).isEqualTo(1000);
    assertThat(DrandBeacon.QUICKNET.roundAfter(MADE_MILLIS - 9_999)).isEqualTo(1001);
  }
}
