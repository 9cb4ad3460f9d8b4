package io.seatkeeper.server.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.order.TierStatus;
import org.junit.jupiter.api.Test;

class ApiNamesTest {
  @Test
  void shouldWriteConstantsInLowerCaseWithHyphens() {
    assertThat(Json.type(TierStatus.class).toJson(TierStatus.SOLD_OUT)).isEqualTo("\"sold-out\"");
  }

  @Test
  void shouldReadTheWordsThatItWrites() {
    assertThat(Json.lenientType(TierStatus.class).list().fromJson("[\"on-sale\",null,\"ended\"]"))
        .containsExactly(TierStatus.ON_SALE, null, TierStatus.ENDED);
  }

  @Test
  void shouldKeepTheJavaNamesOfOtherEnums() {
    assertThat(Json.type(Mode.class).toJson(Mode.LIVE)).isEqualTo("\"LIVE\"");
  }

  @Test
  void shouldRejectAnUnknownWordAndListTheKnownOnes() {
    assertThatThrownBy(() -> Json.type(TierStatus.class).list().fromJson("[\"ON_SALE\"]"))
        .hasMessageContaining("[on-sale, upcoming, sold-out, ended]");
  }
}
