package io.seatkeeper.systemtests.releases;

import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.List;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;

/**
 * A request that changes nothing, and its response.
 *
 * @param body empty for a GET; otherwise it is posted
 * @param response JSON as it came, the lines of a PDF or CSV file, or another file in Base64
 */
record Read(String path, String body, int status, Object response) {
  static Read from(Api api, String path, String body) {
    Api client = path.startsWith("/seatsio/") ? api.forSeatsio() : api;
    HttpResponse<byte[]> response = client.send(body.isEmpty() ? "GET" : "POST", path, body);
    return new Read(path, body, response.statusCode(), content(response));
  }

  private static Object content(HttpResponse<byte[]> response) {
    String type = response.headers().firstValue("Content-Type").orElse("");
    if (type.contains("json")) {
      return Json.decodeValue(Api.text(response));
    }
    if (type.contains("csv")) {
      return lines(Api.text(response));
    }
    if (type.contains("pdf")) {
      try (PDDocument pdf = Loader.loadPDF(response.body())) {
        return lines(new PDFTextStripper().getText(pdf));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return Base64.getEncoder().encodeToString(response.body());
  }

  private static JsonArray lines(String text) {
    return new JsonArray(List.copyOf(text.lines().toList()));
  }

  static Read parse(String line) {
    JsonObject json = new JsonObject(line);
    return new Read(
        json.getString("path"),
        json.getString("body"),
        json.getInteger("status"),
        json.getValue("response"));
  }

  String line() {
    return JsonObject.of("path", path, "body", body, "status", status, "response", response)
        .encode();
  }

  Read repeat(Api api) {
    return from(api, path, body);
  }

  JsonObject json() {
    return (JsonObject) response;
  }
}
