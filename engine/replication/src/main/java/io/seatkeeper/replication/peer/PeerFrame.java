package io.seatkeeper.replication.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.ProtocolException;
import java.util.List;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.handler.codec.ByteToMessageDecoder;

/**
 * One message on a connection: payload length (four bytes), id (four), kind (one), and the payload.
 *
 * @param id of the call; its answer has the same
 * @param kind of a call the number of its method, of an answer one of the constants
 */
@SuppressWarnings("ArrayRecordComponent")
record PeerFrame(int id, byte kind, byte[] bytes) {
  /** The payload is the response. */
  static final byte OK = 0;

  /** Nothing was executed; the payload is the reason. */
  static final byte REJECTED = 1;

  /** The outcome is unknown; the payload is the reason. */
  static final byte FAILED = 2;

  static final int MAX_BYTES = 32 * 1024 * 1024;

  private static final int HEAD_BYTES = 9;

  static PeerFrame ofText(int id, byte kind, String words) {
    return new PeerFrame(id, kind, words.getBytes(UTF_8));
  }

  String text() {
    return new String(bytes, UTF_8);
  }

  /** Sends the frame, from any thread. A failed write closes the connection. */
  void writeTo(Channel channel) {
    if (!channel.eventLoop().inEventLoop()) {
      // Memory that is taken and given back on one thread is reused at no cost.
      PeerThreads.tryExecute(channel.eventLoop(), () -> writeTo(channel));
    } else if (channel.isActive()) {
      ByteBuf buffer = channel.alloc().ioBuffer(HEAD_BYTES + bytes.length);
      buffer.writeInt(bytes.length).writeInt(id).writeByte(kind).writeBytes(bytes);
      var _ = channel.writeAndFlush(buffer, channel.voidPromise());
    }
  }

  static final class Reader extends ByteToMessageDecoder {
    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> frames)
        throws ProtocolException {
      if (in.readableBytes() < HEAD_BYTES) {
        return;
      }
      int length = in.getInt(in.readerIndex());
      if (length < 0 || length > MAX_BYTES) {
        in.skipBytes(in.readableBytes());
        throw new ProtocolException("a message has more than " + MAX_BYTES + " bytes");
      }
      if (in.readableBytes() >= HEAD_BYTES + length) {
        in.skipBytes(Integer.BYTES);
        PeerFrame frame = new PeerFrame(in.readInt(), in.readByte(), new byte[length]);
        in.readBytes(frame.bytes());
        frames.add(frame);
      }
    }
  }
}
