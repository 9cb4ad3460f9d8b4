package io.seatkeeper.deploymenttests;

import io.seatkeeper.testsupport.Repository;
import io.seatkeeper.testsupport.RequiredProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.StreamSupport;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The Helm chart that operators get, rendered by the real Helm. */
final class Chart {
  private static final Path HOME = Repository.path("deploy/helm");
  private static final String RELEASE = "sk";

  /** What no default can know: the ingress controller's namespace, and its pods' network. */
  private static final List<String> INGRESS =
      List.of(
          "--set-json",
          "networkPolicy.ingressFrom=[{\"namespaceSelector\":{\"matchLabels\":"
              + "{\"kubernetes.io/metadata.name\":\"traefik\"}}}]",
          "--set-json",
          "nodes.config.http.trusted-proxies=[\"10.244.0.0/16\"]");

  /** What was rendered before: Helm says the same each time. */
  private static final Map<String, Ran> RENDERED = new ConcurrentHashMap<>();

  private final Path folder;

  /**
   * The chart.
   *
   * @param folder an empty one, for what Helm writes
   */
  Chart(Path folder) {
    this.folder = folder;
  }

  /**
   * The files of values beside the chart; the first is none, which means the defaults and where the
   * ingress controller is.
   */
  static List<String> values() {
    return List.of(
        "", "minimal.yaml", "founding.yaml", "certificates.yaml", "gateways.yaml", "cell.yaml");
  }

  /** Looks the chart over with a file of values. */
  Ran lint(String values) throws IOException, InterruptedException {
    return helm("lint", values, List.of("--strict"));
  }

  /** What Helm makes of it with a file of values and more options; all its documents. */
  List<Manifest> render(String values, String... options) throws IOException, InterruptedException {
    String call = values + " " + String.join(" ", options);
    Ran ran = RENDERED.get(call);
    if (ran == null) {
      ran = template(values, options);
      RENDERED.put(call, ran);
    }
    if (ran.exitCode() != 0) {
      throw new AssertionError(ran.errors());
    }
    Load load = new Load(LoadSettings.builder().build());
    return StreamSupport.stream(load.loadAllFromString(ran.output()).spliterator(), false)
        .map(Manifest::of)
        .toList();
  }

  /** The same as Helm says it. */
  Ran template(String values, String... options) throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of("--namespace", "sale"));
    all.addAll(List.of(options));
    return helm("template", values, all);
  }

  /** Installs it in a Kubernetes, or upgrades it there. */
  Ran apply(String order, PretendedKubernetes kubernetes, String... options)
      throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(at(kubernetes));
    all.add("--disable-openapi-validation");
    all.addAll(List.of(options));
    return helm(order, "", all);
  }

  /** Goes back to the release before. */
  Ran rollBack(PretendedKubernetes kubernetes) throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of("rollback", RELEASE));
    all.addAll(at(kubernetes));
    return helm(all);
  }

  private static List<String> at(PretendedKubernetes kubernetes) {
    return List.of("--namespace", "sale", "--kube-apiserver", kubernetes.url());
  }

  private Ran helm(String order, String values, List<String> options)
      throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of(order));
    if (!order.equals("lint")) {
      all.add(RELEASE);
    }
    all.add(HOME.resolve("seatkeeper").toString());
    all.addAll(
        values.isEmpty()
            ? INGRESS
            : List.of("--values", HOME.resolve("values").resolve(values).toString()));
    all.addAll(options);
    return helm(all);
  }

  private Ran helm(List<String> arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(RequiredProgram.helm().path().toString()));
    command.addAll(arguments);
    return Ran.of(
        folder,
        Map.of(
            "HELM_CACHE_HOME", folder.resolve("cache").toString(),
            "HELM_CONFIG_HOME", folder.resolve("config").toString(),
            "HELM_DATA_HOME", folder.resolve("data").toString()),
        command);
  }
}
