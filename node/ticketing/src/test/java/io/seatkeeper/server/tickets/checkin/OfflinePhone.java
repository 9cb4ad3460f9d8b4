package io.seatkeeper.server.tickets.checkin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.tickets.checkin.Scan.Step;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * A phone at an entrance with a bad network: it tells its scans as the page does, and its
 * connections break before the request, within it, or before the answer.
 */
final class OfflinePhone {
  private static final int MAX_AT_ONCE = 40;

  private final int port;
  private final String pass;
  private final String event;
  private final String name;
  private final Random random;
  private final List<String> own = new ArrayList<>();
  private final Map<String, List<String>> others = new HashMap<>();
  private int kept;
  private int cuts;

  OfflinePhone(int port, String pass, String event, int seed) {
    this.port = port;
    this.pass = pass;
    this.event = event;
    this.name = HexFormat.of().toHexDigits(seed * 7919L, 12);
    this.random = new Random(seed);
  }

  /** Lets people in while there is no network. */
  void scan(int firstObject, int count) {
    for (int number = 0; number < count; number++) {
      long seconds = 1_797_889_601L + number;
      own.add(new Scan(firstObject + number, 0, 7, seconds, Step.IN, false, false).toBase64());
    }
  }

  String name() {
    return name;
  }

  List<String> own() {
    return List.copyOf(own);
  }

  /** What it has heard of the others, by phone. */
  Map<String, List<String>> others() {
    return others;
  }

  /** How often its network broke. */
  int cuts() {
    return cuts;
  }

  /** Tells all that it has, however often that takes. */
  void tellAll() throws IOException {
    while (kept < own.size()) {
      talk(random.nextInt(3) > 0);
    }
  }

  /** Asks once, over a network that holds. */
  void hear() throws IOException {
    talk(false);
  }

  private void talk(boolean breaks) throws IOException {
    int until = Math.min(own.size(), kept + 1 + random.nextInt(MAX_AT_ONCE));
    byte[] request = request(own.subList(kept, until));
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      if (breaks) {
        cuts++;
        int sent = random.nextBoolean() ? request.length : random.nextInt(request.length);
        socket.getOutputStream().write(request, 0, sent);
        return;
      }
      socket.getOutputStream().write(request);
      String answer = new String(socket.getInputStream().readAllBytes(), UTF_8);
      take(answer.substring(answer.indexOf("\r\n\r\n") + 4));
    }
  }

  private byte[] request(List<String> scans) {
    String heard =
        others.entrySet().stream()
            .map(other ->
                "{\"phone\":\"%s\",\"count\":%d}"
                    .formatted(other.getKey(), other.getValue().size()))
            .collect(Collectors.joining(","));
    String body =
        "{\"pass\":\"%s\",\"event\":\"%s\",\"phone\":\"%s\",\"from\":%d,\"scans\":[%s],\"heard\":[%s]}"
            .formatted(
                pass,
                event,
                name,
                kept,
                scans.stream().map(scan -> '"' + scan + '"').collect(Collectors.joining(",")),
                heard);
    return ("POST /v1/door/scans HTTP/1.1\r\nHost: door\r\nConnection: close\r\n"
            + "Content-Type: application/json\r\nContent-Length: "
            + body.length()
            + "\r\n\r\n"
            + body)
        .getBytes(UTF_8);
  }

  private void take(String answer) {
    JsonObject heard = new JsonObject(answer);
    kept = heard.getInteger("kept");
    JsonArray phones = heard.getJsonArray("others");
    for (int at = 0; at < phones.size(); at++) {
      JsonObject other = phones.getJsonObject(at);
      List<String> known = others.computeIfAbsent(other.getString("phone"), _ -> new ArrayList<>());
      JsonArray scans = other.getJsonArray("scans");
      for (int next = known.size() - other.getInteger("from"); next < scans.size(); next++) {
        known.add(scans.getString(next));
      }
    }
  }
}
