package io.seatkeeper.replication.peer;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.buffer.Unpooled;

/**
 * The first bytes of a connection, with which both ends detect the other's protocol.
 *
 * <p>Older builds speak gRPC on the same port. So the caller's greeting is an HTTP/2 preface with
 * one private setting: an older build ignores it and responds with its own settings.
 */
final class ProtocolHandshake {
  private static final byte[] HTTP2 = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII);

  /** A frame of settings (RFC 9113, 6.5) with the setting 0xf5ea at 1. */
  private static final byte[] SETTING = HexFormat.of().parseHex("000006040000000000f5ea00000001");

  private static final byte[] CALL =
      ByteBuffer.allocate(HTTP2.length + SETTING.length).put(HTTP2).put(SETTING).array();

  private static final byte[] ANSWER = "SEAT".getBytes(US_ASCII);
  private static final int SETTINGS_TYPE = 4;

  enum Protocol {
    /** More bytes must come. */
    NOT_KNOWN_YET,
    FRAMES,
    GRPC,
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
    int same = commonPrefixLength(in, CALL);
    if (same == CALL.length) {
      in.skipBytes(same);
      return Protocol.FRAMES;
    }
    if (same == in.readableBytes()) {
      return Protocol.NOT_KNOWN_YET;
    }
    return same >= HTTP2.length ? Protocol.GRPC : Protocol.OTHER;
  }

  /** Detects the server's protocol, and consumes its greeting if it uses frames. */
  static Protocol detectServer(ByteBuf in) {
    if (in.readableBytes() < ANSWER.length) {
      return Protocol.NOT_KNOWN_YET;
    }
    if (commonPrefixLength(in, ANSWER) == ANSWER.length) {
      in.skipBytes(ANSWER.length);
      return Protocol.FRAMES;
    }
    return in.getByte(in.readerIndex() + 3) == SETTINGS_TYPE ? Protocol.GRPC : Protocol.OTHER;
  }

  private static int commonPrefixLength(ByteBuf in, byte[] expected) {
    int most = Math.min(in.readableBytes(), expected.length);
    int same = 0;
    while (same < most && in.getByte(in.readerIndex() + same) == expected[same]) {
      same++;
    }
    return same;
  }
}
