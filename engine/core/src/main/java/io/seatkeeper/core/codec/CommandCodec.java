package io.seatkeeper.core.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.codec.wire.RequestKeyMessage;
import io.seatkeeper.core.codec.wire.RequestMessage;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import java.io.IOException;

/** Encodes requests for the log: a format byte, then a {@code RequestMessage}. */
public final class CommandCodec {
  private static final int FORMAT = 1;

  private CommandCodec() {}

  /**
   * Encodes a request.
   *
   * @throws IllegalArgumentException when a text has half a surrogate pair, which UTF-8 cannot
   *     carry
   */
  public static byte[] encode(Request request) {
    RequestMessage.Builder message = RequestMessage.newBuilder();
    RequestKey key = request.key();
    if (key != null) {
      message.setKey(
          RequestKeyMessage.newBuilder()
              .setIdentityHigh(key.identityHigh())
              .setIdentityLow(key.identityLow())
              .setDigestHigh(key.digestHigh())
              .setDigestLow(key.digestLow()));
    }
    CommandWriter.write(request.command(), message);
    message.setBy(request.by());
    return ProtobufEnvelope.write(FORMAT, message.build());
  }

  /**
   * Decodes a request.
   *
   * @throws UnknownFormatException when a newer build wrote it: the replica must stop
   * @throws UnreadableException when the bytes are malformed
   */
  public static Request decode(byte[] bytes, int offset, int length) {
    RequestMessage message =
        ProtobufEnvelope.requireKnown(
            ProtobufEnvelope.read(
                "a request", FORMAT, RequestMessage.parser(), bytes, offset, length));
    return new Request(
        CommandReader.read(message),
        message.hasKey() ? readKey(message.getKey()) : null,
        message.getBy());
  }

  /**
   * Whether an encoded request is a hold. Cheap, as it reads only field numbers; false for
   * malformed bytes.
   */
  public static boolean isHoldRequest(byte[] bytes) {
    if (bytes.length == 0) {
      return false;
    }
    CodedInputStream fields = CodedInputStream.newInstance(bytes, 1, bytes.length - 1);
    try {
      int tag = fields.readTag();
      if (WireFormat.getTagFieldNumber(tag) == RequestMessage.KEY_FIELD_NUMBER
          && fields.skipField(tag)) {
        tag = fields.readTag();
      }
      int field = WireFormat.getTagFieldNumber(tag);
      return field == RequestMessage.HOLD_OBJECTS_FIELD_NUMBER
          || field == RequestMessage.HOLD_BEST_AVAILABLE_FIELD_NUMBER
          || field == RequestMessage.START_PURCHASE_FIELD_NUMBER;
    } catch (IOException _) {
      return false;
    }
  }

  private static RequestKey readKey(RequestKeyMessage message) {
    ProtobufEnvelope.requireKnown(message);
    return new RequestKey(
        message.getIdentityHigh(),
        message.getIdentityLow(),
        message.getDigestHigh(),
        message.getDigestLow());
  }
}
