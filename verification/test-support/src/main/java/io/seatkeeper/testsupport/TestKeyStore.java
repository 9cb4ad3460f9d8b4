package io.seatkeeper.testsupport;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** A PKCS12 file with keys and certificates for tests, which the JDK's keytool makes. */
public record TestKeyStore(Path file) {
  public static final String PASSWORD = "for tests";

  /** The alias of the store's CA. */
  public static final String AUTHORITY = "ca";

  /** Adds the CA, with an EC key. */
  public void addAuthority(String name) {
    generate(
        List.of("-alias", AUTHORITY, "-dname", "CN=" + name),
        "-ext",
        "bc:c",
        "-ext",
        "ku=keyCertSign",
        "-keyalg",
        "EC");
  }

  /** Adds a certificate for a host, with an EC key, which the CA signs. */
  public void addHost(String alias, String host) {
    addSigned(alias, "-ext", "san=dns:" + host, "-keyalg", "EC");
  }

  /** Adds a certificate that the CA signs, with options of {@code keytool -genkeypair}. */
  public void addSigned(String alias, String... options) {
    generate(List.of("-alias", alias, "-signer", AUTHORITY, "-dname", "CN=" + alias), options);
  }

  /** A certificate as PEM. */
  public String certificate(String alias) {
    try {
      return pem("CERTIFICATE", open().getCertificate(alias).getEncoded());
    } catch (IOException | GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  /** A private key as PEM. */
  public String key(String alias) {
    try {
      return pem("PRIVATE KEY", open().getKey(alias, PASSWORD.toCharArray()).getEncoded());
    } catch (IOException | GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  private void generate(List<String> identity, String... options) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-genkeypair"));
    command.addAll(List.of("-keystore", file.toString(), "-storetype", "PKCS12"));
    command.addAll(List.of("-storepass", PASSWORD));
    command.addAll(identity);
    command.addAll(List.of(options));
    try {
      ProgramRun keytool = ProgramRun.of(command);
      if (!keytool.succeeded()) {
        throw new AssertionError("keytool failed: " + keytool.output());
      }
    } catch (IOException e) {
      throw new AssertionError("keytool cannot be run", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }

  private KeyStore open() throws IOException, GeneralSecurityException {
    return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
  }

  private static String pem(String label, byte[] content) {
    String base64 = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    return "-----BEGIN %1$s-----%n%2$s%n-----END %1$s-----%n".formatted(label, base64);
  }
}
