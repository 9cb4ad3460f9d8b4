package io.seatkeeper.systemtests.releases;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;

/** The organiser's settings and events, as far as a release has them. */
record Venue(Shop shop) {
  private static final String PRICES =
      """
      {'currency':'EUR','feePerTicket':150,'feePerOrder':99,
       'ticketTypes':[{'key':'adult','name':'Adult'},{'key':'child','name':'Child'}%s],
       'prices':[{'category':'front','ticketType':'adult','amount':6500},
                 {'category':'front','ticketType':'child','amount':3000},
                 {'category':'back','ticketType':'adult','amount':4250},
                 {'category':'standing','ticketType':'adult','amount':2500}%s]}
      """;

  /** The date that is so many days after the machine's. */
  static LocalDate day(int inDays) {
    return LocalDate.now(ZoneOffset.UTC).plusDays(inDays);
  }

  private Api api() {
    return shop.api();
  }

  /** Imports the chart, which has rows A to C and a standing area, and returns its version. */
  int importChart(int seatsPerRow) {
    return api()
        .post(
            "/v1/charts/hall",
            """
            {'name':'Großer Saal',
             'categories':{'list':[{'key':'front','label':'Front','color':'#f5b84c'},
                                   {'key':'back','label':'Back','color':'#4c8dff'},
                                   {'key':'standing','label':'Standing','color':'#f0718a'}]},
             'subChart':{'rows':[%s,%s,%s],'generalAdmissionAreas':[
               {'label':'Floor','capacity':40,'categoryKey':'standing','center':{'x':100,'y':400}}]}}
            """,
            row("A", "front", 0, seatsPerRow),
            row("B", "front", 30, seatsPerRow),
            row("C", "back", 60, seatsPerRow))
        .getInteger("version");
  }

  private static JsonObject row(String label, String category, int y, int seats) {
    return JsonObject.of(
        "label",
        label,
        "seats",
        new JsonArray(
            IntStream.rangeClosed(1, seats)
                .mapToObj(seat ->
                    JsonObject.of(
                        "label", "" + seat, "categoryKey", category, "x", seat * 20, "y", y))
                .toList()));
  }

  void configureWorkspace() throws IOException {
    if (shop.has(Since.TICKETS)) {
      nameSeller("Old Harbour Theatre Ltd");
      api().put("/v1/people/rule", "{'days':365}");
      api().put("/v1/mails/reminder", "{'hours':24}");
      api().put("/v1/texts/en/shop.hold", "{'text':'Your evening'}");
      api()
          .withHeader("If-Match", "\"0\"")
          .put(
              "/v1/charts/studio/drawing",
              """
              {'seatkeeperDrawing':1,'name':'Studio',
               'categories':[{'key':'front','name':'Front','color':'#f5b84c'}],
               'floors':[{'things':[{'type':'block','x':0,'y':300,'category':'front','rows':[
                 {'name':'A','seats':[{'name':'1','x':0,'y':0},{'name':'2','x':50,'y':0}]}]}]}]}
              """);
    }
    if (shop.has(Since.CONTINUOUS_BACKUP)) {
      api().put("/v1/profile", "{'name':'Old Harbour Theatre','country':'DE'}");
    }
    if (shop.has(Since.CELLS)) {
      api().put("/v1/appearance", "{'color':'#0a6847','headerImage':'%s'}", uploadPicture(600));
      api().put("/v1/embed-sites", "{'sites':['https://theatre.example']}");
      api().put("/v1/payment-methods", "{'methods':['ideal']}");
    }
  }

  void nameSeller(String name) {
    api()
        .put(
            "/v1/seller",
            "{'name':'%s','address':'Quay 1\\nRiverton','vatNumber':'DE123456789'}",
            name);
  }

  private String uploadPicture(int width) throws IOException {
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(width, 200, BufferedImage.TYPE_INT_RGB), "png", png);
    return api().upload("/v1/pictures", "image/png", png.toByteArray()).getString("picture");
  }

  /**
   * Puts an event on sale.
   *
   * @param more further fields of the request that creates it, each after a comma
   */
  String createEvent(String key, int inDays, String more) throws IOException {
    String path = "/v1/events/" + key;
    api().post("/v1/events", "{'key':'%s','chart':'hall','name':'Soirée %1$s'" + more + "}", key);
    api().put(path + "/prices", PRICES, "", "");
    if (shop.has(Since.TICKETS)) {
      api()
          .put(
              path + "/show",
              """
              {'subtitle':'Two acts','startsAt':'%sT18:30:00Z','doorsAt':'%1$sT17:30:00Z',
               'timeZone':'Europe/Berlin','listed':true,'picture':'%s',
               'place':{'name':'Old Harbour Theatre','street':'Quay 1','postalCode':'20457',
                        'town':'Hamburg','country':'DE'}}
              """,
              day(inDays),
              uploadPicture(300));
      setTaxes(key, "7");
    }
    return path;
  }

  void setTaxes(String event, String percent) {
    api()
        .put(
            "/v1/events/" + event + "/taxes",
            "{'included':true,'tickets':{'percent':'%s'},'fees':{'percent':'19'}}",
            percent);
  }

  /** Adds the ticket type {@code early}, of which two are for sale. */
  void addPriceTier(String event) {
    api()
        .put(
            "/v1/events/" + event + "/prices",
            PRICES,
            ",{\"key\":\"early\",\"name\":\"Early\",\"tier\":{\"quantity\":2}}",
            ",{\"category\":\"standing\",\"ticketType\":\"early\",\"amount\":1500}");
  }
}
