package io.seatkeeper.core.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.seatkeeper.core.Golden;
import io.seatkeeper.core.codec.wire.RequestMessage;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.version.RequiredFeatureVersion;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The golden file has each field of the log's requests with the first version that knows it. */
class RequiredFeatureVersionTest {
  private static final Map<String, Integer> SINCE =
      Golden.lines("fields/since.txt").stream()
          .map(line -> line.split(" "))
          .collect(Collectors.toMap(line -> line[0], line -> Integer.parseInt(line[1])));

  @Test
  void shouldHaveAMinimumVersionForEachField() {
    Set<String> fields = new TreeSet<>();
    addFields(RequestMessage.getDescriptor(), fields);

    assertThat(fields).isEqualTo(new TreeSet<>(SINCE.keySet()));
  }

  private static void addFields(Descriptor message, Set<String> fields) {
    for (FieldDescriptor field : message.getFields()) {
      boolean isNew = fields.add(nameOf(field));
      if (isNew && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
        addFields(field.getMessageType(), fields);
      }
    }
  }

  private static String nameOf(FieldDescriptor field) {
    return field.getContainingType().getName() + "." + field.getName();
  }

  @Test
  void shouldRequireTheVersionThatTheEncodedCommandNeeds() {
    Seeds.each(
        RequiredFeatureVersionTest.class,
        200,
        random ->
            Samples.COMMANDS.forEach((_, sample) -> {
              Command command = sample.apply(random);
              RequestMessage.Builder message = RequestMessage.newBuilder();
              CommandWriter.write(command, message);

              assertThat(RequiredFeatureVersion.of(command))
                  .as("%s", command)
                  .isEqualTo(since(message.build()));
            }));
  }

  /** The newest of all fields that a message has. */
  private static int since(Message message) {
    int newest = 1;
    for (Map.Entry<FieldDescriptor, Object> field : message.getAllFields().entrySet()) {
      newest = Math.max(newest, SINCE.getOrDefault(nameOf(field.getKey()), 0));
      List<?> values = field.getValue() instanceof List<?> many ? many : List.of(field.getValue());
      for (Object value : values) {
        if (nameOf(field.getKey()).equals("ChangeTicketMessage.action")
            && (int) value >= TicketAction.EXPIRE_RETURN.number()) {
          VersionedFeature feature =
              (int) value >= TicketAction.REISSUE.number()
                  ? VersionedFeature.ORDER_REISSUES
                  : VersionedFeature.RETURN_CLAIMS;
          newest = Math.max(newest, feature.sinceVersion());
        }
        newest = value instanceof Message inner ? Math.max(newest, since(inner)) : newest;
      }
    }
    return newest;
  }
}
