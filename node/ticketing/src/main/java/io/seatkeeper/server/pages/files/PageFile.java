package io.seatkeeper.server.pages.files;

import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.json.Base64Url;
import io.vertx.core.buffer.Buffer;
import org.jspecify.annotations.Nullable;

/**
 * One file of the page, ready to be sent.
 *
 * @param plain the content
 * @param gzip the content, compressed
 * @param etag names the content, quoted
 * @param immutable whether the content of its path never changes
 */
public record PageFile(
    String contentType, Buffer plain, GzippedFile gzip, String etag, boolean immutable) {
  /** The prefix of a query that names the content's version. */
  public static final String VERSION = "v=";

  private static final int ETAG_START = 3;
  private static final int VERSION_CHARS = 10;

  public static PageFile of(String contentType, byte[] content, boolean forever) {
    String digest = Base64Url.of(sha256(content));
    Buffer buffer = Buffer.buffer(content);
    return new PageFile(contentType, buffer, new GzippedFile(buffer), etagOf(digest), forever);
  }

  /** A short content hash for URLs. */
  public String version() {
    return etag.substring(ETAG_START, ETAG_START + VERSION_CHARS);
  }

  /** Whether a request with this query asks for exactly this content. */
  public boolean isImmutableFor(@Nullable String query) {
    return immutable || (VERSION + version()).equals(query);
  }

  /** A copy for a path whose content never changes. */
  PageFile asImmutable() {
    return new PageFile(contentType, plain, gzip, etag, true);
  }

  /** Whether the content has this SHA-256, in URL-safe Base64. */
  boolean hasDigest(String digest) {
    return etag.equals(etagOf(digest));
  }

  private static String etagOf(String digest) {
    return "W/\"" + digest.substring(0, 22) + '"';
  }

  /** The type of a file by its name's ending. */
  public static String typeOf(String name) {
    return switch (name.substring(name.lastIndexOf('.') + 1)) {
      case "js", "mjs" -> "text/javascript; charset=utf-8";
      case "css" -> "text/css; charset=utf-8";
      case "svg" -> "image/svg+xml";
      case "json" -> "application/json";
      default -> throw new IllegalArgumentException("no content type for " + name);
    };
  }

  public static byte[] sha256(byte[] content) {
    return WorkspaceKeys.sha256().digest(content);
  }
}
