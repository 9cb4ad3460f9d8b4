package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.tls.TlsFiles;
import io.seatkeeper.server.http.TestCertificates;
import io.seatkeeper.systemtests.lab.Haproxy;
import io.seatkeeper.testsupport.Until;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Collections;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** HAProxy, as it is configured for operators, when it terminates TLS. */
@Timeout(120)
class HaproxyTlsTest {
  @Test
  void shouldSendHstsWithItsOwnResponsesExceptForLocalhost(@TempDir Path folder) throws Exception {
    TlsFiles files = TestCertificates.in(folder);
    Path pem =
        Files.writeString(
            folder.resolve("both.pem"),
            Files.readString(files.certificate()) + Files.readString(files.key()));
    URI nobody = URI.create("http://127.0.0.1:" + FreePort.any());
    try (Haproxy haproxy =
        Haproxy.startWithTls(folder.resolve("log"), Collections.nCopies(3, nobody), pem)) {
      Until.holds("HAProxy listens", haproxy::listens);

      assertThat(get(haproxy, files, "tickets.example")).contains(" 503 ", "max-age=31536000");
      assertThat(get(haproxy, files, "localhost:8443")).contains(" 503 ").doesNotContain("max-age");
    }
  }

  private static String get(Haproxy haproxy, TlsFiles files, String host) throws Exception {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    try (InputStream authority = Files.newInputStream(files.authorities())) {
      store.setCertificateEntry(
          "ca", CertificateFactory.getInstance("X.509").generateCertificate(authority));
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, trust.getTrustManagers(), null);
    try (Socket socket = tls.getSocketFactory().createSocket("127.0.0.1", haproxy.port())) {
      String request = "GET / HTTP/1.1\r\nhost: " + host + "\r\nconnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    }
  }
}
