package io.seatkeeper.server.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;

/** Seating plans of pretix: rejected in words, or a venue that the log and the map can carry. */
public final class PretixFuzz {
  private PretixFuzz() {}

  public static void fuzzerTestOneInput(byte[] plan) {
    SeatsioFuzz.fuzzerTestOneInput(plan);
  }

  static List<byte[]> seeds() {
    return List.of(
        """
        {"name":"Hall","size":{"width":600,"height":400},
         "categories":[{"name":"Stalls","color":"#00ff00"}],
         "zones":[{"name":"Ground","position":{"x":100,"y":50},
          "rows":[{"row_number":"1","position":{"x":10,"y":5},"seats":[
           {"seat_guid":"g-1","seat_number":"1","position":{"x":0,"y":1},"category":"Stalls"},
           {"seat_guid":"g-2","seat_number":"2","position":{"x":20,"y":1},"category":"Stalls"}]}],
          "areas":[{"shape":"rectangle","color":"#333","position":{"x":0,"y":-40},
           "rectangle":{"width":200,"height":30},"text":{"text":"Stage","color":"#fff"}},
           {"shape":"polygon","color":"#333","position":{"x":0,"y":0},
            "polygon":{"points":[{"x":0,"y":0},{"x":9,"y":0},{"x":9,"y":9}]}}]}]}
        """
            .getBytes(UTF_8));
  }
}
