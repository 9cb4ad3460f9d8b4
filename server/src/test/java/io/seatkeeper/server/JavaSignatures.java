package io.seatkeeper.server;

import io.seatkeeper.replication.storage.Stop;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.http.SeatkeeperServer;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Providers;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Java names that the manual and its example show, and those that their signatures need. */
final class JavaSignatures {
  private static final String TYPES =
      """
      core.command.Command$Mode replication.FatalHandler
      server.payment.Card server.payment.CardForm server.payment.Charge server.payment.Dispute
      server.payment.Lookout server.payment.MadeRefund server.payment.NotDoneException
      server.payment.OrderName server.payment.PartRefund server.payment.PaymentNews
      server.payment.PaymentProvider server.payment.Standing
      """;

  /** Types of which only some members are stable. A constructor has its type's name. */
  private static final Map<Class<?>, Set<String>> MEMBERS =
      Map.of(
          SeatkeeperServer.class, Set.of("start", "port", "freshKeys", "keysTold", "close"),
          ServerConfig.class, Set.of("in", "onPort"),
          Stop.class, Set.of(),
          WorkspaceKeys.class, Set.of("secretKey", "publicKey"),
          PaymentSettings.class, Set.of("with"),
          Providers.class, Set.of(Providers.class.getName()));

  private static final Set<String> GENERATED =
      Set.of("equals", "hashCode", "toString", "values", "valueOf");

  private static final Pattern OWN_TYPE =
      Pattern.compile("io\\.seatkeeper(?:\\.[a-z]+)+\\.[A-Z][\\w$]*");

  private JavaSignatures() {}

  static List<String> all() throws ClassNotFoundException {
    List<String> lines = new ArrayList<>();
    MEMBERS.forEach((type, names) -> {
      lines.add(type.getName());
      publicMembers(type)
          .filter(member -> names.contains(member.getName()))
          .forEach(member -> lines.add(signature(member)));
    });
    for (String name : TYPES.lines().flatMap(line -> Stream.of(line.split(" ", -1))).toList()) {
      describe(Class.forName("io.seatkeeper." + name), lines);
    }
    return lines.stream()
        .filter(line -> namesOnly(lines, line))
        .map(line -> line.replaceAll("\\bjava\\.(?:[a-z]+\\.)+|io\\.seatkeeper\\.", ""))
        .toList();
  }

  /** A member that names an internal type is internal. */
  private static boolean namesOnly(List<String> publicTypes, String signature) {
    return OWN_TYPE
        .matcher(signature)
        .results()
        .allMatch(type -> publicTypes.contains(type.group()));
  }

  private static void describe(Class<?> type, List<String> lines) {
    lines.add(type.getName());
    for (Field field : type.getFields()) {
      lines.add(
          type.getName() + "." + field.getName() + ": " + field.getGenericType().getTypeName());
    }
    publicMembers(type)
        .filter(member -> !GENERATED.contains(member.getName()))
        .forEach(member -> lines.add(signature(member)));
    Stream.of(type.getClasses())
        .filter(nestedType -> type.equals(nestedType.getDeclaringClass()))
        .forEach(nestedType -> describe(nestedType, lines));
  }

  private static Stream<Executable> publicMembers(Class<?> type) {
    return Stream.<Executable>concat(
            Stream.of(type.getConstructors()), Stream.of(type.getDeclaredMethods()))
        .filter(member -> Modifier.isPublic(member.getModifiers()) && !member.isSynthetic());
  }

  /** Marks what has a default: an implementation that leaves it out must go on compiling. */
  private static String signature(Executable member) {
    String owner = member.getDeclaringClass().getName();
    String parameters =
        Stream.of(member.getGenericParameterTypes())
            .map(Type::getTypeName)
            .collect(Collectors.joining(", ", "(", ")"));
    if (!(member instanceof Method method)) {
      return owner + parameters;
    }
    return owner
        + "."
        + method.getName()
        + parameters
        + ": "
        + method.getGenericReturnType().getTypeName()
        + (method.isDefault() ? " default" : "");
  }
}
