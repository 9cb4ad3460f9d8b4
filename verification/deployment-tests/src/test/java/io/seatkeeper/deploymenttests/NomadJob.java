package io.seatkeeper.deploymenttests;

import com.bertramlabs.plugins.hcl4j.HCLParser;
import com.bertramlabs.plugins.hcl4j.HCLParserException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * A job for Nomad, as a parser of its language reads it. Only {@code .ci/orchestrators} asks Nomad,
 * so the keys that its documentation has for each block are listed here, as far as these jobs use
 * blocks.
 */
record NomadJob(JsonNode tree) {
  private static final Map<String, Set<String>> KEYS =
      Map.ofEntries(
          Map.entry("", Set.of("variable", "job")),
          Map.entry("variable", Set.of("type", "default", "description")),
          Map.entry(
              "job",
              Set.of(
                  "datacenters", "type", "priority", "group", "namespace", "region", "periodic")),
          Map.entry("periodic", Set.of("crons", "prohibit_overlap", "time_zone")),
          Map.entry(
              "group",
              Set.of(
                  "count",
                  "constraint",
                  "update",
                  "migrate",
                  "restart",
                  "reschedule",
                  "disconnect",
                  "volume",
                  "network",
                  "shutdown_delay",
                  "service",
                  "task",
                  "scaling",
                  "spread",
                  "dynamic")),
          Map.entry("constraint", Set.of("attribute", "operator", "value")),
          Map.entry("spread", Set.of("attribute", "weight", "target")),
          Map.entry("scaling", Set.of("enabled", "min", "max", "policy")),
          Map.entry(
              "update",
              Set.of(
                  "max_parallel",
                  "health_check",
                  "min_healthy_time",
                  "healthy_deadline",
                  "progress_deadline",
                  "auto_revert",
                  "auto_promote",
                  "canary",
                  "stagger")),
          Map.entry(
              "migrate",
              Set.of("max_parallel", "health_check", "min_healthy_time", "healthy_deadline")),
          Map.entry("restart", Set.of("attempts", "interval", "delay", "mode", "render_templates")),
          Map.entry(
              "reschedule",
              Set.of("attempts", "interval", "delay", "delay_function", "max_delay", "unlimited")),
          Map.entry(
              "disconnect", Set.of("lost_after", "stop_on_client_after", "replace", "reconcile")),
          Map.entry(
              "volume",
              Set.of(
                  "type",
                  "source",
                  "per_alloc",
                  "read_only",
                  "access_mode",
                  "attachment_mode",
                  "sticky")),
          Map.entry("network", Set.of("mode", "port", "hostname", "dns")),
          Map.entry("port", Set.of("static", "to", "host_network")),
          Map.entry("service", Set.of("name", "port", "provider", "check", "tags", "meta")),
          Map.entry(
              "check",
              Set.of(
                  "name",
                  "type",
                  "path",
                  "port",
                  "interval",
                  "timeout",
                  "on_update",
                  "check_restart",
                  "method",
                  "header")),
          Map.entry("check_restart", Set.of("limit", "grace", "ignore_warnings")),
          Map.entry(
              "task",
              Set.of(
                  "driver",
                  "user",
                  "lifecycle",
                  "kill_signal",
                  "kill_timeout",
                  "config",
                  "env",
                  "volume_mount",
                  "template",
                  "resources",
                  "dynamic")),
          Map.entry("lifecycle", Set.of("hook", "sidecar")),
          Map.entry("volume_mount", Set.of("volume", "destination", "read_only")),
          Map.entry(
              "template",
              Set.of("data", "destination", "change_mode", "perms", "uid", "gid", "env")),
          Map.entry("resources", Set.of("cpu", "cores", "memory", "memory_max", "device")));

  /** Blocks with a name of their own before their keys. */
  private static final Set<String> NAMED =
      Set.of("variable", "job", "group", "volume", "port", "task");

  /** Blocks whose keys are a driver's, or anybody's. */
  private static final Set<String> FREE = Set.of("config", "env");

  /**
   * Reads a job.
   *
   * @throws HCLParserException when it is not written in the language
   */
  static NomadJob parse(String text) throws HCLParserException, IOException {
    return new NomadJob(new ObjectMapper().valueToTree(new HCLParser().parse(text)));
  }

  /** The one job's only group. */
  JsonNode group() {
    return tree.path("job").elements().next().path("group").elements().next();
  }

  /** Every key that Nomad does not have where it stands. */
  List<String> unknownKeys() {
    List<String> unknown = new ArrayList<>();
    look("", tree, "", unknown);
    return unknown;
  }

  private static void look(String block, JsonNode node, String path, List<String> unknown) {
    if (node.isArray()) {
      node.forEach(each -> look(block, each, path, unknown));
      return;
    }
    Set<String> has = new TreeSet<>();
    node.properties().forEach(property -> has.add(property.getKey()));
    for (String key : has) {
      String place = path + "/" + key;
      JsonNode value = node.get(key);
      if (!KEYS.getOrDefault(block, Set.of()).contains(key)) {
        unknown.add(place);
      } else if (NAMED.contains(key) && value.isObject()) {
        value
            .properties()
            .forEach(each -> look(key, each.getValue(), place + "/" + each.getKey(), unknown));
      } else if (KEYS.containsKey(key) && !FREE.contains(key) && value.isContainerNode()) {
        look(key, value, place, unknown);
      }
    }
  }
}
