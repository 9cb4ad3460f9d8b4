package io.seatkeeper.server.api.houses;

import io.seatkeeper.server.api.ask.ApiPart;
import io.seatkeeper.server.api.ask.Ground;

/** Charts and their drawings. */
public final class HousesPart extends ApiPart {
  public final ChartEndpoints charts;
  public final DrawingBook drawings;
  public final Imports imports = new Imports();

  public HousesPart(Ground ground) {
    charts =
        new ChartEndpoints(
            ground.shards(), ground.events(), ground.sender(), ground.setups(), imports);
    answers(charts.routes());
    drawings = new DrawingBook(ground.shards(), ground.sender());
    answers(new DrawingEndpoints(ground.shards(), drawings, imports).routes());
  }
}
