package io.seatkeeper.replication.tls;

import io.seatkeeper.testsupport.TestKeyStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** CAs and certificates for tests, made by the JDK's keytool, one key store a CA. */
public final class Certificates {
  private final TestKeyStore store;

  private Certificates(Path file) {
    this.store = new TestKeyStore(file);
  }

  /** A new CA, whose key store lies in a folder. */
  public static Certificates authority(Path folder, String name) {
    Certificates authority = new Certificates(folder.resolve(name + ".p12"));
    authority.store.addAuthority(name);
    return authority;
  }

  /** A certificate for a node: one that its CA has signed, for localhost, with an EC key. */
  Certificates node(String name) {
    store.addHost(name, "localhost");
    return this;
  }

  /** The same with other options of {@code keytool -genkeypair}. */
  public Certificates node(String name, String... options) {
    store.addSigned(name, options);
    return this;
  }

  /** The node's certificate as PEM. */
  String certificate(String name) {
    return store.certificate(name);
  }

  /** The node's private key as PEM. */
  String key(String name) {
    return store.key(name);
  }

  /** The CA's certificate as PEM. */
  String authority() {
    return certificate(TestKeyStore.AUTHORITY);
  }

  /** Writes a node's files into a folder. */
  public TlsFiles files(Path folder, String name) {
    TlsFiles files =
        new TlsFiles(
            folder.resolve("node.pem"), folder.resolve("node.key"), folder.resolve("ca.pem"));
    write(files, certificate(name), key(name), authority());
    return files;
  }

  /** Replaces a node's files, as an operator would: one after the other, each by renaming. */
  static void write(TlsFiles files, String certificate, String key, String authorities) {
    replace(files.authorities(), authorities);
    replace(files.key(), key);
    replace(files.certificate(), certificate);
  }

  /** Replaces a file by renaming. */
  static void replace(Path file, String text) {
    Path newFile = file.resolveSibling(file.getFileName() + ".new");
    try {
      Files.createDirectories(newFile.toAbsolutePath().getParent());
      Files.writeString(newFile, text);
      Files.move(
          newFile, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
