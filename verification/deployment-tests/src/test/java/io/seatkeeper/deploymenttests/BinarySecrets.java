package io.seatkeeper.deploymenttests;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The Secrets in which Helm keeps its releases. It sends and reads them in Kubernetes' binary
 * format, whose fields have the numbers used here.
 */
final class BinarySecrets {
  /** What the format calls itself, in the headers of a request and an answer. */
  static final String TYPE = "application/vnd.kubernetes.protobuf";

  private static final ByteString MAGIC = ByteString.copyFrom(new byte[] {'k', '8', 's', 0});

  /** By name, without their envelopes. */
  private final Map<String, ByteString> secrets = new ConcurrentSkipListMap<>();

  /** Keeps one, and answers it. */
  byte[] keep(byte[] message) throws InvalidProtocolBufferException {
    ByteString raw = bytes(UnknownFieldSet.parseFrom(ByteString.copyFrom(message).substring(4)), 2);
    secrets.put(bytes(metadata(raw), 1).toStringUtf8(), raw);
    return message;
  }

  /** One by its name; nothing where it is not there. */
  byte[] get(String name) {
    ByteString raw = secrets.get(name);
    return raw == null ? new byte[0] : enveloped("Secret", raw);
  }

  /** Those with all of these labels. */
  byte[] list(Map<String, String> labels) throws InvalidProtocolBufferException {
    Field.Builder items = Field.newBuilder();
    for (ByteString raw : secrets.values()) {
      Map<String, String> has = new TreeMap<>();
      for (ByteString each : metadata(raw).getField(11).getLengthDelimitedList()) {
        UnknownFieldSet label = UnknownFieldSet.parseFrom(each);
        has.put(bytes(label, 1).toStringUtf8(), bytes(label, 2).toStringUtf8());
      }
      if (has.entrySet().containsAll(labels.entrySet())) {
        items.addLengthDelimited(raw);
      }
    }
    return enveloped(
        "SecretList",
        UnknownFieldSet.newBuilder().addField(2, items.build()).build().toByteString());
  }

  private static UnknownFieldSet metadata(ByteString secret) throws InvalidProtocolBufferException {
    return UnknownFieldSet.parseFrom(bytes(UnknownFieldSet.parseFrom(secret), 1));
  }

  private static ByteString bytes(UnknownFieldSet message, int number) {
    return message.getField(number).getLengthDelimitedList().getFirst();
  }

  private static byte[] enveloped(String kind, ByteString raw) {
    ByteString type = message(ByteString.copyFromUtf8("v1"), ByteString.copyFromUtf8(kind));
    return MAGIC.concat(message(type, raw)).toByteArray();
  }

  private static ByteString message(ByteString first, ByteString second) {
    return UnknownFieldSet.newBuilder()
        .addField(1, Field.newBuilder().addLengthDelimited(first).build())
        .addField(2, Field.newBuilder().addLengthDelimited(second).build())
        .build()
        .toByteString();
  }
}
