package io.seatkeeper.server.tickets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.auth.SigningKey;
import io.seatkeeper.testsupport.Repository;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.Base64;
import java.util.HexFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Holds codes to one that was printed: tickets and scanners of others rely on it for ever. */
class TicketVectorTest {
  private JsonObject printed = new JsonObject();
  private SigningKey key = key(new byte[1]);

  @BeforeEach
  void readIt() throws IOException {
    try (InputStream file = Files.newInputStream(Repository.path("examples/ticket-code-1.json"))) {
      assertThat(file).isNotNull();
      printed = new JsonObject(new String(file.readAllBytes(), UTF_8));
    }
    key = key(HexFormat.of().parseHex(printed.getString("tokenSecret")));
  }

  @Test
  void shouldDeriveThePublicKeyFromTheSecret() {
    assertThat(Base64.getEncoder().encodeToString(key.publicKey().getEncoded()))
        .isEqualTo(printed.getString("publicKey"));
  }

  @Test
  void shouldReadThePrintedCode() {
    assertThat(TicketCode.verify(printed.getString("code"), key.publicKey())).isEqualTo(content());
  }

  @Test
  void shouldReproduceThePrintedCodeFromItsContentAndKey() {
    assertThat(content().signed(key)).isEqualTo(printed.getString("code"));
  }

  private TicketCode content() {
    return new TicketCode(
        TicketCode.eventNumber(printed.getString("event")),
        printed.getInteger("object"),
        printed.getInteger("ordinal"),
        TicketCode.orderNumber(printed.getString("order")),
        printed.getInteger("ticketType"),
        printed.getLong("seconds"));
  }

  private static SigningKey key(byte[] tokenSecret) {
    return SigningKey.ofTickets(tokenSecret);
  }
}
