package io.seatkeeper.server.mail.outbox;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestCertificates;
import io.seatkeeper.server.mail.smtp.EmailBody;
import io.seatkeeper.server.mail.smtp.EmailMessage;
import io.seatkeeper.server.mail.smtp.MailSettings;
import io.seatkeeper.server.mail.smtp.MailSettings.Security;
import io.seatkeeper.server.mail.smtp.SmtpClient;
import io.vertx.core.buffer.Buffer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Isolated, because the mail client trusts only the JVM's trust store. */
@Isolated
@Tag("integration")
@Timeout(120)
class EncryptedMailTest {
  private static final String TRUST_STORE = "javax.net.ssl.trustStore";

  private static SSLContext tls;

  @BeforeAll
  static void trustTheServer(@TempDir Path folder) throws Exception {
    TestCertificates.in(folder);
    Path store = folder.resolve("keys.p12");
    char[] password = TestCertificates.PASSWORD.toCharArray();
    KeyStore keys = KeyStore.getInstance(store.toFile(), password);
    keys.deleteEntry("ca");
    KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
    managers.init(keys, password);
    tls = SSLContext.getInstance("TLS");
    tls.init(managers.getKeyManagers(), null, null);
    System.setProperty(TRUST_STORE, store.toString());
    System.setProperty(TRUST_STORE + "Password", TestCertificates.PASSWORD);
  }

  @AfterAll
  static void restoreTrust() {
    System.clearProperty(TRUST_STORE);
    System.clearProperty(TRUST_STORE + "Password");
  }

  @ParameterizedTest
  @EnumSource(names = {"TLS", "STARTTLS"})
  void shouldDeliverAnEmailThatExceedsTheWriteBuffer(Security security) throws Exception {
    byte[] pdf = new byte[500_000];
    new Random(1).nextBytes(pdf);
    EmailMessage email =
        new EmailMessage(
            "1@example.org",
            "ada@example.org",
            "Tickets",
            new EmailBody().paragraph("Hello"),
            "en",
            Buffer.buffer(pdf),
            "tickets.pdf",
            null,
            List.of());

    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        SmtpClient client =
            new SmtpClient(
                new MailSettings(
                    "localhost",
                    server.getLocalPort(),
                    security,
                    "",
                    "",
                    "tickets@example.org",
                    "",
                    "",
                    "https://t.example",
                    null))) {
      FutureTask<String> received = new FutureTask<>(() -> receive(server, security));
      Thread.ofPlatform().daemon().start(received);

      assertThat(client.sendOn(0, email))
          .isEqualTo(new SmtpClient.SendResult(SmtpClient.Delivery.SENT, ""));
      assertThat(received.get().contains(Base64.getEncoder().encodeToString(pdf))).isTrue();
    }
  }

  /** Accepts one email, and returns its lines joined. */
  private static String receive(ServerSocket server, Security security) throws IOException {
    Socket plain = server.accept();
    if (security == Security.STARTTLS) {
      BufferedReader commands = reader(plain);
      reply(plain, "220 ready");
      commands.readLine();
      reply(plain, "250-localhost\r\n250 STARTTLS");
      assertThat(commands.readLine()).isEqualTo("STARTTLS");
      reply(plain, "220 go ahead");
    }
    try (Socket socket = tls.getSocketFactory().createSocket(plain, null, true)) {
      BufferedReader lines = reader(socket);
      if (security == Security.TLS) {
        reply(socket, "220 ready");
      }
      while (!lines.readLine().equals("DATA")) {
        reply(socket, "250 ok");
      }
      reply(socket, "354 go ahead");
      StringBuilder message = new StringBuilder();
      for (String line = lines.readLine(); !line.equals("."); line = lines.readLine()) {
        message.append(line);
      }
      reply(socket, "250 accepted");
      return message.toString();
    }
  }

  private static BufferedReader reader(Socket socket) throws IOException {
    return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
  }

  private static void reply(Socket socket, String text) throws IOException {
    socket.getOutputStream().write((text + "\r\n").getBytes(US_ASCII));
  }
}
