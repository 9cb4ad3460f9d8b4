package io.seatkeeper.server.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import io.seatkeeper.server.charts.jsonformats.DraftDrawingReader;
import io.seatkeeper.server.charts.jsonformats.DrawingImporter;
import io.seatkeeper.server.charts.jsonformats.NativeDrawingWriter;
import java.io.ByteArrayInputStream;
import java.util.List;

/** Drawings in Seatkeeper's own format; what can be sold from can be written and read again. */
public final class SeatkeeperFuzz {
  private SeatkeeperFuzz() {}

  public static void fuzzerTestOneInput(byte[] drawing) {
    SeatsioFuzz.fuzzerTestOneInput(drawing);
    DraftDrawingReader.read(() -> new ByteArrayInputStream(drawing));
    if (DrawingImporter.read(drawing) instanceof Success imported) {
      byte[] written = NativeDrawingWriter.write(imported.venue());
      if (!(DrawingImporter.read(written) instanceof Success again)
          || again.venue().seatCount() != imported.venue().seatCount()) {
        throw new AssertionError(
            "what was written is another house: " + new String(written, UTF_8));
      }
    }
  }

  static List<byte[]> seeds() {
    return List.of(
        """
        {"seatkeeperDrawing":1,"name":"Hall","categories":[{"key":"c","name":"All","color":"#00f"}],
         "zones":[{"key":"z","focus":{"x":1,"y":2}}],"floors":[{"things":[
          {"type":"shape","kind":"stage","x":0,"y":0,"outline":[[0,0],[9,0],[9,9]]},
          {"type":"text","text":"Bar","x":0,"y":0,"size":20},
          {"type":"block","section":"S","zone":"z","x":5,"y":6,"turn":30,"category":"c","rows":[
           {"name":"A","aisles":[1],"seats":[{"name":"1","x":0,"y":0,"restrictedView":true},
            {"name":"2","x":9,"y":0,"label":"odd","labelShown":"Odd","shown":"two"}]}]},
          {"type":"table","name":"T","x":1,"y":1,"shape":"round","width":9,"height":9,"whole":true,
           "category":"c","seats":[{"name":"1","x":0,"y":0,"wheelchair":true}]},
          {"type":"booth","name":"B","x":1,"y":1,"width":9,"height":9,"category":"c"},
          {"type":"area","name":"G","x":1,"y":1,"capacity":9,"category":"c",
           "outline":[[0,0],[9,0],[9,9]]}]}]}
        """
            .getBytes(UTF_8));
  }
}
