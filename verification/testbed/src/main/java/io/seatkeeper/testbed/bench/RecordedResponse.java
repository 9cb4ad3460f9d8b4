package io.seatkeeper.testbed.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import java.util.ArrayList;
import java.util.List;

/** A node's recorded response, replayed to send the same number of bytes without the work. */
record RecordedResponse(int status, List<CharSequence> headers, Buffer body) {
  private static final String END = "\r\n\r\n";
  private static final int STATUS_AT = "HTTP/1.1 ".length();

  RecordedResponse {
    headers = List.copyOf(headers);
  }

  static RecordedResponse parse(byte[] response) {
    String text = new String(response, ISO_8859_1);
    int end = text.indexOf(END);
    List<String> lines = text.substring(0, end).lines().toList();
    List<CharSequence> headers = new ArrayList<>();
    for (String line : lines.subList(1, lines.size())) {
      int colon = line.indexOf(':');
      headers.add(HttpHeaders.createOptimized(line.substring(0, colon)));
      headers.add(HttpHeaders.createOptimized(line.substring(colon + 1).strip()));
    }
    return new RecordedResponse(
        Integer.parseInt(text, STATUS_AT, STATUS_AT + 3, 10),
        headers,
        Buffer.buffer(text.substring(end + END.length()).getBytes(ISO_8859_1)));
  }

  void replayTo(HttpServerResponse response) {
    response.setStatusCode(status);
    for (int i = 0; i < headers.size(); i += 2) {
      response.putHeader(headers.get(i), headers.get(i + 1));
    }
    response.end(body);
  }
}
