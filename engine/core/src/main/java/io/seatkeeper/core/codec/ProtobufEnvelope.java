package io.seatkeeper.core.codec;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.codec.format.UnreadableException;
import java.io.IOException;
import java.util.Objects;

/**
 * The encoding shared by all codecs: a format byte, then a protobuf message with no unknown fields.
 */
final class ProtobufEnvelope {
  private ProtobufEnvelope() {}

  static byte[] write(int format, Message message) {
    byte[] bytes = new byte[1 + message.getSerializedSize()];
    bytes[0] = (byte) format;
    try {
      CodedOutputStream out = CodedOutputStream.newInstance(bytes, 1, bytes.length - 1);
      message.writeTo(out);
      out.checkNoSpaceLeft();
    } catch (IOException e) {
      throw new AssertionError("an array of the message's size takes the message", e);
    }
    return bytes;
  }

  /**
   * The message behind the format byte.
   *
   * @throws UnknownFormatException when the format is another
   * @throws UnreadableException when the bytes are no such message
   */
  static <M extends Message> M read(
      String subject, int format, Parser<M> parser, byte[] bytes, int offset, int length) {
    Objects.checkFromIndexSize(offset, length, bytes.length);
    if (length == 0) {
      throw new UnreadableException(subject + " of no bytes");
    }
    if (bytes[offset] != format) {
      throw new UnknownFormatException(
          subject + " in format " + bytes[offset] + ", but this build reads format " + format);
    }
    try {
      return parser.parseFrom(bytes, offset + 1, length - 1);
    } catch (InvalidProtocolBufferException e) {
      throw new UnreadableException(subject + " is damaged: " + e.getMessage(), e);
    }
  }

  /** Returns the message if it has no unknown fields. Nested messages are not checked. */
  static <M extends Message> M requireKnown(M message) {
    if (!message.getUnknownFields().isEmpty()) {
      throw new UnknownFormatException(
          message.getDescriptorForType().getName()
              + " has a field or kind that this build does not know");
    }
    return message;
  }

  /** Returns the message if it is present and has no unknown fields. */
  static <M extends Message> M requirePresent(boolean present, M message) {
    if (!present) {
      throw new UnreadableException(message.getDescriptorForType().getName() + " is missing");
    }
    return requireKnown(message);
  }

  /**
   * Returns the text if it can be encoded as UTF-8.
   *
   * @throws IllegalArgumentException when it has half a surrogate pair
   */
  static String validText(String text) {
    for (int position = 0; position < text.length(); position++) {
      char character = text.charAt(position);
      if (Character.isSurrogate(character)) {
        if (Character.isLowSurrogate(character)
            || position + 1 == text.length()
            || !Character.isLowSurrogate(text.charAt(position + 1))) {
          throw new IllegalArgumentException("half a surrogate pair in a text");
        }
        position++;
      }
    }
    return text;
  }
}
