package io.seatkeeper.server;

import io.seatkeeper.server.http.SeatkeeperServer;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The public members of the Java types that payment providers and programs that start a node use.
 */
final class JavaSignatures {
  private static final String TYPES =
      """
      core.command.Command$Mode
      replication.ClusterConfig replication.FatalHandler replication.NodeConfig
      replication.storage.Stop replication.storage.StopReason replication.tls.TlsFiles
      server.Main server.auth.WorkspaceKeys
      server.exchange.AllowedOrigins server.exchange.HttpBounds server.exchange.Rate
      server.exchange.RateLimits server.exchange.TrustedProxies
      server.http.HttpsSettings server.http.RetryMemory server.http.ServerConfig
      server.mail.MailSettings server.telemetry.Telemetry server.telemetry.TraceSettings
      server.payment.Card server.payment.CardForm server.payment.Charge server.payment.Dispute
      server.payment.Lookout server.payment.MadeRefund server.payment.NotDoneException
      server.payment.OrderName server.payment.PartRefund server.payment.PaymentNews
      server.payment.PaymentProvider server.payment.PaymentSettings server.payment.Providers
      server.payment.Standing
      """;

  /** Its other methods serve the command line. */
  private static final Set<String> SERVER_METHODS =
      Set.of("start", "port", "freshKeys", "keysTold", "close");

  private static final Set<String> GENERATED =
      Set.of("equals", "hashCode", "toString", "values", "valueOf");

  private static final Pattern OWN_TYPE =
      Pattern.compile("io\\.seatkeeper(?:\\.[a-z]+)+\\.[A-Z][\\w$]*");

  private JavaSignatures() {}

  static List<String> all() throws ClassNotFoundException {
    List<String> lines = new ArrayList<>(List.of(SeatkeeperServer.class.getName()));
    for (Method method : SeatkeeperServer.class.getMethods()) {
      if (SERVER_METHODS.contains(method.getName()) && method.getParameterCount() <= 2) {
        lines.add(signature(method));
      }
    }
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
    Stream.concat(Stream.of(type.getConstructors()), Stream.of(type.getDeclaredMethods()))
        .filter(each -> Modifier.isPublic(each.getModifiers()) && !each.isSynthetic())
        .filter(each -> !GENERATED.contains(each.getName()))
        .forEach(each -> lines.add(signature(each)));
    Stream.of(type.getClasses())
        .filter(each -> type.equals(each.getDeclaringClass()))
        .forEach(each -> describe(each, lines));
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
