package io.seatkeeper.server.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.seatkeeper.replication.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A certificate for localhost that all of a test's nodes share, and the CA that signed it. */
public final class TestCertificates {
  /** Of the file keys.p12, which is in the same folder as the others. */
  public static final String PASSWORD = "for tests";

  private TestCertificates() {}

  /** Makes the files in a folder, with the JDK's keytool. */
  public static TlsFiles in(Path folder)
      throws IOException, GeneralSecurityException, InterruptedException {
    return in(folder, "localhost");
  }

  /** The same for another host name. */
  public static TlsFiles in(Path folder, String host)
      throws IOException, GeneralSecurityException, InterruptedException {
    Files.createDirectories(folder);
    Path store = folder.resolve("keys.p12");
    keytool(store, "-alias", "ca", "-dname", "CN=ca", "-ext", "bc:c", "-ext", "ku=keyCertSign");
    keytool(
        store, "-alias", "node", "-signer", "ca", "-dname", "CN=node", "-ext", "san=dns:" + host);
    KeyStore keys = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
    TlsFiles files =
        new TlsFiles(
            folder.resolve("node.pem"), folder.resolve("node.key"), folder.resolve("ca.pem"));
    write(files.certificate(), "CERTIFICATE", keys.getCertificate("node").getEncoded());
    write(files.key(), "PRIVATE KEY", keys.getKey("node", PASSWORD.toCharArray()).getEncoded());
    write(files.authorities(), "CERTIFICATE", keys.getCertificate("ca").getEncoded());
    return files;
  }

  private static void write(Path file, String label, byte[] content) throws IOException {
    String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    Files.writeString(
        file, "-----BEGIN %1$s-----%n%2$s%n-----END %1$s-----%n".formatted(label, text), US_ASCII);
  }

  private static void keytool(Path store, String... options)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-genkeypair"));
    command.addAll(List.of("-keystore", store.toString(), "-storetype", "PKCS12"));
    command.addAll(List.of("-storepass", PASSWORD, "-keyalg", "EC"));
    command.addAll(List.of(options));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), US_ASCII);
    if (!process.waitFor(60, TimeUnit.SECONDS) || process.exitValue() != 0) {
      throw new AssertionError("keytool failed: " + said);
    }
  }
}
