package io.seatkeeper.testbed.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The file to which {@code serve} writes the keys on its first start. */
public final class KeysFile {
  private static final String SECRET_KEY_PREFIX = "sk_";
  private static final String PUBLIC_KEY_PREFIX = "pk_";

  private KeysFile() {}

  public static String secretKey(Path file) throws IOException {
    return key(file, SECRET_KEY_PREFIX, "secret");
  }

  public static String publicKey(Path file) throws IOException {
    return key(file, PUBLIC_KEY_PREFIX, "public");
  }

  private static String key(Path file, String prefix, String kind) throws IOException {
    for (String line : Files.readAllLines(file)) {
      String key = line.substring(line.indexOf(':') + 1).strip();
      if (key.startsWith(prefix)) {
        return key;
      }
    }
    throw new IOException("The node wrote no " + kind + " key to " + file + ".");
  }
}
