package io.seatkeeper.replication.peer;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.buffer.Unpooled;

/**
 * The first bytes of a connection, by which two nodes recognise each other. The caller's look like
 * HTTP/2, which nodes do not speak: other releases expect exactly these bytes.
 */
final class ProtocolHandshake {
  private static final byte[] HTTP2 = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII);

  /** A frame of settings (RFC 9113, 6.5) with the private setting 0xf5ea at 1. */
  private static final byte[] SETTING = HexFormat.of().parseHex("000006040000000000f5ea00000001");

  private static final byte[] CALL =
      ByteBuffer.allocate(HTTP2.length + SETTING.length).put(HTTP2).put(SETTING).array();
  private static final byte[] ANSWER = "SEAT".getBytes(US_ASCII);

  enum Protocol {
    /** More bytes must come. */
    NOT_KNOWN_YET,
    FRAMES,
    /** Not a Seatkeeper node. */
    OTHER
  }

  private ProtocolHandshake() {}

  static ByteBuf clientGreeting() {
    return Unpooled.wrappedBuffer(CALL);
  }

  static ByteBuf serverGreeting() {
    return Unpooled.wrappedBuffer(ANSWER);
  }

  /** Detects the client's protocol, and consumes its greeting if it uses frames. */
  static Protocol detectClient(ByteBuf in) {
    return detect(in, CALL);
  }

  /** Detects the server's protocol, and consumes its greeting if it uses frames. */
  static Protocol detectServer(ByteBuf in) {
    return detect(in, ANSWER);
  }

  private static Protocol detect(ByteBuf in, byte[] greeting) {
    int prefixLength = commonPrefixLength(in, greeting);
    if (prefixLength == greeting.length) {
      in.skipBytes(prefixLength);
      return Protocol.FRAMES;
    }
    return prefixLength == in.readableBytes() ? Protocol.NOT_KNOWN_YET : Protocol.OTHER;
  }

  private static int commonPrefixLength(ByteBuf in, byte[] expected) {
    int limit = Math.min(in.readableBytes(), expected.length);
    int length = 0;
    while (length < limit && in.getByte(in.readerIndex() + length) == expected[length]) {
      length++;
    }
    return length;
  }
}
