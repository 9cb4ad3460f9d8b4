package io.seatkeeper.replication.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Connections between nodes, with certificates of several kinds. */
@Timeout(180)
@Tag("integration")
class PeerCertificatesTest {
  private static final Duration POLL = Duration.ofMillis(20);

  @TempDir private static Path stores;
  private static Certificates authority;
  private static Certificates stranger;

  @TempDir private Path folder;

  private final LogLines lines = new LogLines();

  @BeforeAll
  static void make() {
    authority =
        Certificates.authority(stores, "shop")
            .node("n1")
            .node("n2")
            .node("renewed", "-ext", "san=dns:localhost", "-keyalg", "EC", "-validity", "400")
            .node("rsa", "-ext", "san=dns:localhost", "-keyalg", "RSA", "-keysize", "2048")
            .node("address", "-ext", "san=ip:127.0.0.1", "-keyalg", "EC")
            .node("elsewhere", "-ext", "san=dns:n9.example", "-keyalg", "EC")
            .node("old.example", "-keyalg", "EC")
            .node("many", "-ext", "san=dns:*.seats.example,ip:::1", "-keyalg", "EC");
    stranger = Certificates.authority(stores, "stranger").node("n1");
  }

  @Test
  void shouldConnectNodesOfOneAuthority() throws Exception {
    try (PeerCertificates one = open(authority, "n1");
        PeerCertificates two = open(authority, "n2");
        TlsEcho echo = TlsEcho.serve(one)) {
      TlsEcho.Response response = echo.call("localhost", two, "hello");

      assertThat(response.text()).isEqualTo("hello");
      assertThat(response.server().getSubjectX500Principal().getName()).isEqualTo("CN=n1");
      assertThat(response.client()).isEqualTo("CN=n2");
    }
  }

  @Test
  void shouldConnectKeysOfDifferentKinds() throws Exception {
    try (PeerCertificates rsa = open(authority, "rsa");
        PeerCertificates ec = open(authority, "n2");
        TlsEcho byRsa = TlsEcho.serve(rsa);
        TlsEcho byEc = TlsEcho.serve(ec)) {
      assertThat(byRsa.call("localhost", ec, "to RSA").text()).isEqualTo("to RSA");
      assertThat(byEc.call("localhost", rsa, "to EC").text()).isEqualTo("to EC");
    }
  }

  @Test
  void shouldConnectByAddressWhenTheCertificateNamesIt() throws Exception {
    try (PeerCertificates one = open(authority, "address");
        PeerCertificates two = open(authority, "n2");
        TlsEcho echo = TlsEcho.serve(one)) {
      assertThat(echo.call("127.0.0.1", two, "hello").text()).isEqualTo("hello");
    }
  }

  @Test
  void shouldRejectAServerOfAnotherHost() throws Exception {
    try (PeerCertificates one = open(authority, "elsewhere");
        PeerCertificates two = open(authority, "n2");
        TlsEcho echo = TlsEcho.serve(one)) {
      assertRejected(echo, two);

      assertThat(lines.texts())
          .first()
          .asString()
          .contains("the server localhost:" + echo.port() + " for CN=elsewhere")
          .contains("No subject alternative DNS name matching localhost found");
    }
  }

  @Test
  void shouldAcceptOnlyACertificateForTheHostOfTheNode() throws Exception {
    TlsFiles files = authority.files(folder.resolve("many"), "many");
    for (String host : List.of("n1.seats.example", "N1.SEATS.example", "0:0:0:0:0:0:0:1")) {
      PeerCertificates.check(files, host);
    }
    for (String host : List.of("seats.example", "n1.other.example", "a.n1.seats.example", "::2")) {
      assertThatExceptionOfType(TlsFileException.class)
          .isThrownBy(() -> PeerCertificates.check(files, host))
          .withMessage(
              "The certificate file "
                  + files.certificate()
                  + " would be rejected by other nodes: it does not name "
                  + host
                  + ", the host at which they reach this node.");
    }
  }

  @Test
  void shouldLeaveACertificateWithoutNamesOfHostsToTheOtherNodes() throws Exception {
    TlsFiles files = authority.files(folder.resolve("old"), "old.example");

    PeerCertificates.check(files, "old.example");

    assertThatExceptionOfType(TlsFileException.class)
        .isThrownBy(() -> PeerCertificates.check(files, "127.0.0.1"));
  }

  /** A cluster of one node needs no name in it. */
  @Test
  void shouldOpenWithACertificateForAnotherHost() throws Exception {
    TlsFiles files = authority.files(folder.resolve("n9"), "elsewhere");

    PeerCertificates.ofNode(files, "localhost").close();

    assertThatExceptionOfType(TlsFileException.class)
        .isThrownBy(() -> PeerCertificates.check(files, "localhost"));
  }

  @Test
  void shouldRejectAClientOfAnotherAuthority() throws Exception {
    TlsFiles trusting = stranger.files(folder.resolve("trusting"), "n1");
    Certificates.replace(trusting.authorities(), authority.authority() + stranger.authority());
    try (PeerCertificates one = open(authority, "n1");
        PeerCertificates two = open(trusting);
        TlsEcho echo = TlsEcho.serve(one)) {
      assertRejected(echo, two);

      assertThat(lines.texts())
          .first()
          .asString()
          .startsWith("Rejected the certificate of a client for CN=n1, serial number ")
          .endsWith(": it is not signed by a CA in the CA file");
    }
  }

  @Test
  void shouldRejectAServerOfAnotherAuthority() throws Exception {
    try (PeerCertificates one = open(stranger, "n1");
        PeerCertificates two = open(authority, "n2");
        TlsEcho echo = TlsEcho.serve(one)) {
      assertRejected(echo, two);

      assertThat(lines.texts())
          .first()
          .asString()
          .contains("it is not signed by a CA in the CA file");
    }
  }

  @Test
  void shouldRejectACertificateThatExpiredInUse() throws Exception {
    X509Certificate[] expired = {expired()};
    try (PeerCertificates one = open(authority, "n1")) {
      assertThatExceptionOfType(CertificateException.class)
          .isThrownBy(() -> one.trustManager().checkClientTrusted(expired, "UNKNOWN"));

      assertThat(lines.texts()).singleElement().asString().endsWith(": it has expired");
    }
  }

  @Test
  void shouldRejectAConnectionThatDoesNotCheckTheHost() throws Exception {
    try (PeerCertificates one = open(authority, "n1")) {
      X509Certificate[] chain = one.keyManager().getCertificateChain("node-1");

      assertThatExceptionOfType(CertificateException.class)
          .isThrownBy(() -> one.trustManager().checkServerTrusted(chain, "UNKNOWN"))
          .withMessage("the connection does not check the server's host");
    }
  }

  @Test
  void shouldUseReplacedFilesForNewConnections() throws Exception {
    TlsFiles files = authority.files(folder.resolve("n1"), "n1");
    try (PeerCertificates one = open(files);
        PeerCertificates two = open(authority, "n2");
        TlsEcho echo = TlsEcho.serve(one)) {
      SslContext client = TlsEcho.client(two);
      X509Certificate before = echo.call("localhost", client, "before").server();
      Instant expiry = one.notAfter();
      assertThat(before.getNotAfter().toInstant()).isEqualTo(expiry);

      Certificates.write(
          files, authority.certificate("renewed"), authority.key("renewed"), authority.authority());
      until(() -> one.notAfter().isAfter(expiry));

      X509Certificate after = echo.call("localhost", client, "after").server();
      assertThat(after.getSubjectX500Principal().getName()).isEqualTo("CN=renewed");
      assertThat(after.getNotAfter().toInstant()).isEqualTo(one.notAfter());
    }
  }

  @Test
  void shouldRejectAPeerThatAReplacedCaFileNoLongerTrusts() throws Exception {
    TlsFiles files = stranger.files(folder.resolve("n1"), "n1");
    Certificates.replace(files.authorities(), stranger.authority() + authority.authority());
    TlsFiles theirs = authority.files(folder.resolve("n2"), "n2");
    Certificates.replace(theirs.authorities(), stranger.authority() + authority.authority());
    try (PeerCertificates one = open(files);
        PeerCertificates two = open(theirs);
        TlsEcho echo = TlsEcho.serve(one)) {
      SslContext client = TlsEcho.client(two);
      assertThat(echo.call("localhost", client, "before").text()).isEqualTo("before");

      Certificates.replace(files.authorities(), stranger.authority());
      until(() -> one.trustManager().getAcceptedIssuers().length == 1);

      assertRejected(echo, client);
    }
  }

  @Test
  void shouldNotResumeTheSessionOfAClientWhoseAuthorityIsGone() throws Exception {
    TlsFiles files = stranger.files(folder.resolve("n1"), "n1");
    Certificates.replace(files.authorities(), stranger.authority() + authority.authority());
    TlsFiles theirs = authority.files(folder.resolve("n2"), "n2");
    Certificates.replace(theirs.authorities(), stranger.authority() + authority.authority());
    TlsMaterial material = TlsMaterial.of(TlsContents.read(theirs), Instant.now());
    try (PeerCertificates one = open(files);
        PeerCertificates two = open(theirs);
        TlsEcho echo = TlsEcho.serve(one)) {
      SslContext keepsSessions = PeerSslContexts.forClient(two.keyManager(), material.trust());
      assertThat(echo.call("localhost", keepsSessions, "before").text()).isEqualTo("before");

      Certificates.replace(files.authorities(), stranger.authority());
      // It says so once sessions are forgotten, too.
      until(() -> lines.texts().stream().anyMatch(line -> line.startsWith("New TLS files are")));

      assertRejected(echo, keepsSessions);
    }
  }

  @Test
  void shouldKeepTheOldCertificateWhenTheNewFilesAreWrong() throws Exception {
    TlsFiles files = authority.files(folder.resolve("n1"), "n1");
    try (PeerCertificates one = open(files);
        PeerCertificates two = open(authority, "n2");
        TlsEcho echo = TlsEcho.serve(one)) {
      Certificates.replace(files.key(), authority.key("n2"));
      until(() -> !lines.texts().isEmpty());

      assertThat(echo.call("localhost", two, "still").server().getSubjectX500Principal().getName())
          .isEqualTo("CN=n1");
      assertThat(lines.texts())
          .containsExactly(
              "Could not load the new TLS files; the old ones stay in use: The private key file "
                  + files.key()
                  + " does not match the certificate in "
                  + files.certificate()
                  + ".");
    }
  }

  private PeerCertificates open(Certificates issuer, String node) throws TlsFileException {
    return open(issuer.files(folder.resolve(node), node));
  }

  private PeerCertificates open(TlsFiles files) throws TlsFileException {
    return PeerCertificates.open(files, Instant::now, POLL, lines::logger);
  }

  private X509Certificate expired() throws TlsFileException {
    authority.node("expired", "-startdate", "-10d", "-validity", "1", "-keyalg", "EC");
    Path file = folder.resolve("expired.pem");
    Certificates.replace(file, authority.certificate("expired"));
    return PemFile.read("The file", file).certificates().getFirst();
  }

  private static void assertRejected(TlsEcho echo, PeerCertificates client) {
    assertRejected(echo, TlsEcho.client(client));
  }

  private static void assertRejected(TlsEcho echo, SslContext client) {
    assertThatExceptionOfType(CompletionException.class)
        .isThrownBy(() -> echo.call("localhost", client, "hello"))
        .withCauseInstanceOf(PeerUnreachableException.class);
  }

  private static void until(BooleanSupplier condition) {
    Until.holds("the watcher has noticed", condition);
  }
}
