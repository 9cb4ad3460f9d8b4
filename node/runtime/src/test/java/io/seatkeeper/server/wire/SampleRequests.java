package io.seatkeeper.server.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestStaff;
import io.seatkeeper.server.http.TestVenue;
import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.RouteAccess;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A venue half sold, and for every route at least one request that it accepts in this order. */
final class SampleRequests {
  /** The least that a picture in WebP's format has. */
  private static final String PICTURE = "RIFF    WEBPVP8 ";

  private final TestServer server;
  private final String token;
  private final Map<String, String> session;
  private final List<SampleRequest> all = new ArrayList<>();

  private SampleRequests(TestServer server) {
    this.server = server;
    for (String event : List.of("show", "show.second", "gone")) {
      server.createEvent(event);
    }
    server.post("/v1/events", "{\"key\":\"later\",\"chart\":\"house\",\"draft\":true}");
    this.token = server.token();
    this.session = TestStaff.invite(server, "member@example.org", "door").join();
    server.post(
        "/v1/holds",
        """
        {"holdToken":"%s","selections":[
          {"event":"show","objects":["Stalls-A-1","Stalls-A-2",{"label":"Floor","quantity":3}]},
          {"event":"show.second","objects":["Stalls-A-1"]}]}
        """
            .formatted(token));
    server.post(
        "/v1/bookings",
        """
        {"order":"sold","selections":[{"event":"show","objects":["Stalls-B-1","Stalls-B-2"]},
          {"event":"show.second","objects":["Stalls-B-2"]}]}
        """);
  }

  static List<SampleRequest> in(TestServer server, TestMailServer smtp) {
    SampleRequests samples = new SampleRequests(server);
    samples.reads();
    samples.catalogue();
    samples.saleStates();
    samples.holds();
    samples.sales();
    new OrderSampleRequests(server).each(samples::change);
    new RoomSampleRequests(server).each(samples::change);
    new ShopSampleRequests(server).each(samples::change);
    samples.shows();
    new DoorSampleRequests(server).each(samples::change);
    AudienceSampleRequests.buyers(server, samples::change);
    AudienceSampleRequests.staff(server, samples::change);
    ResaleSampleRequests.waitingList(server, samples::change);
    ResaleSampleRequests.tickets(server, smtp, samples::change);
    int beforeEnds = samples.all.size();
    samples.ends();
    SetupSampleRequests.each(samples::change);
    int handWritten = samples.all.size();
    samples.examplesOfOtherRoutes();
    Collections.rotate(
        samples.all.subList(beforeEnds, samples.all.size()), samples.all.size() - handWritten);
    return List.copyOf(samples.all);
  }

  /** A route that needs no fixture but an event gets its request from its OpenAPI example. */
  private void examplesOfOtherRoutes() {
    Set<String> covered =
        all.stream().map(sample -> sample.route().name()).collect(Collectors.toSet());
    for (ApiDescription.Operation operation : ApiDescription.of(server).operations()) {
      if (!covered.contains(operation.toString())) {
        Object example =
            JsonPointer.from("/requestBody/content/application~1json/example")
                .queryJson(new JsonObject(operation.described()));
        add(
            operation.method(),
            operation.path().replace("{event}", "show"),
            example == null ? null : example.toString());
      }
    }
  }

  private void reads() {
    get("/v1/charts/house");
    get("/v1/charts/house/drawing?version=1");
    get("/v1/texts/de");
    get("/v1/events?limit=5&after=a");
    get("/v1/reachable-events?search=show&limit=5&past=false");
    get("/v1/upcoming-events?search=show&limit=5&after=0/a");
    get("/v1/past-events?search=show&limit=5&after=0/a");
    get("/v1/cluster/series?seconds=5");
    get("/v1/restore/later-sales?after=a&limit=5");
    get("/v1/events/show/audit?after=0&limit=5&object=Stalls-A-1&direction=newest");
    get("/v1/events/show/audit?order=K7Q2-9XFD");
    get("/v1/events/show/objects/Stalls-A-1");
    get("/v1/events/show/owners?after=0&limit=5");
    get("/v1/hold-tokens/" + token);
    get("/v1/events/show/hold-tokens/" + token);
  }

  private void catalogue() {
    add("POST", "/v1/charts/house", TestVenue.DRAWING);
    change("PUT", "/v1/texts/de/shop.hold", "{\"text\":\"Sichern\"}");
    add("POST", "/v1/drawings/preview?ask=true", TestVenue.DRAWING);
    add("PUT", "/v1/charts/house/drawing", "{\"seatkeeperDrawing\":1,\"name\":\"Half\"}");
    change(
        "POST",
        "/v1/events",
        """
        {"key":"fresh","chart":"house","chartVersion":1,"name":"Fresh",
         "settings":{"purchaseLimit":4,"objectsPerToken":10,"maxHoldMillis":3600000,
          "maxExtensions":3,"maxExtendedMillis":60000,"refuseLoneSeats":true,
           "mailOptional":true},"draft":false}
        """);
    change(
        "PATCH",
        "/v1/events/show",
        """
        {"name":"Renamed","settings":{"purchaseLimit":40,"objectsPerToken":50,
         "maxHoldMillis":7200000}}
        """);
    change(
        "PATCH",
        "/v1/events/show/objects",
        """
        {"updates":[{"label":"Stalls-B-8","forSale":true,"blockReason":"","channel":"press",
          "extraData":"row of honour"},
          {"label":"Floor","channelCapacities":[{"channel":"press","capacity":2}]}]}
        """);
    change("POST", "/admin/session", "{\"secretKey\":\"" + server.secretKey() + "\"}");
    change("POST", "/v1/keys", "{\"name\":\"door\",\"kind\":\"public\"}");
    change("POST", "/v1/hold-tokens", "{\"holdMillis\":60000,\"buyer\":\"b-1\"}");
  }

  private void saleStates() {
    change(
        "PUT",
        "/v1/events/later/sale/schedule",
        """
        {"onSaleAt":"2099-12-01T10:00:00Z","timeZone":"Europe/Zurich","presales":[
          {"channel":"press","code":"SESAME","from":"2099-11-01T10:00:00Z",
           "until":"2099-12-01T10:00:00+01:00"}]}
        """);
    change("PUT", "/v1/events/later/sale/state", "{\"state\":\"paused\"}");
  }

  private void holds() {
    change("POST", "/v1/events/show/kept", "{\"channels\":[\"press\"],\"presaleCode\":\"SESAME\"}");
    change("POST", "/v1/events/show/labels", "{\"lines\":[\"Stalls-A-4 Stalls-A-5\"]}");
    change(
        "POST",
        "/v1/events/show/holds",
        """
        {"holdToken":"%s","objects":["Stalls-A-3",{"label":"Floor","quantity":2}],
         "channels":["press"],"ignoreChannels":false}
        """);
    change(
        "POST",
        "/v1/events/show/holds",
        """
        {"holdToken":"%s","bestAvailable":{"count":2,"categories":["2","1"],"section":"Stalls",
         "accessible":false,"fallbacks":["scattered"]}}
        """);
    change(
        "POST",
        "/v1/holds",
        """
        {"holdToken":"%s","selections":[{"event":"show","objects":["T1"]},
          {"event":"show.second","objects":["T1",{"label":"Floor","quantity":1}]}]}
        """);
  }

  private void sales() {
    change(
        "POST",
        "/v1/events/show/bookings",
        """
        {"holdToken":"%s","order":"o-1","objects":["Stalls-A-1",{"label":"Floor","quantity":2}]}
        """);
    change(
        "POST",
        "/v1/bookings",
        """
        {"order":"o-2","buyer":"b-2","channels":["press"],
         "selections":[{"event":"show","objects":["Stalls-B-3"]},
          {"event":"show.second","objects":["Stalls-B-3",{"label":"Floor","quantity":1}]}]}
        """);
    change("POST", "/v1/events/show/releases", "{\"order\":\"sold\",\"objects\":[\"Stalls-B-1\"]}");
    change(
        "POST",
        "/v1/releases",
        """
        {"holdToken":"%s","selections":[{"event":"show","objects":["Stalls-A-2"]},
          {"event":"show.second","objects":["Stalls-A-1"]}]}
        """);
    change(
        "POST",
        "/v1/events/show/status-changes",
        """
        {"objects":["Stalls-B-4"],"status":"guests","allowedPrevious":["free"],
         "rejectedPrevious":["booked"]}
        """);
    change(
        "POST",
        "/v1/status-changes",
        """
        {"status":"guests","selections":[{"event":"show","objects":["Stalls-B-5"]},
          {"event":"show.second","objects":["Stalls-B-5"]}]}
        """);
  }

  private void shows() {
    add("POST", "/v1/pictures", PICTURE);
    String picture = server.sendPicture(PICTURE.getBytes(UTF_8));
    get("/v1/pictures/" + picture);
    change(
        "PUT",
        "/v1/events/show/show",
        """
        {"subtitle":"Two acts","startsAt":"2099-03-05T19:30:00Z","endsAt":"2099-03-05T22:00:00Z",
         "doorsAt":"2099-03-05T18:30:00Z","timeZone":"Europe/Zurich","text":"About it.",
         "place":{"name":"Old Harbour Theatre","street":"Quay 1","postalCode":"8000",
          "town":"Zurich","country":"CH"},"organiser":"The theatre",
         "website":"https://theatre.example","ageLimit":6,"access":"Ask at the door.",
         "picture":"%s","listed":true,"saleEndsAt":"2099-03-05T19:00:00Z"}
        """
            .formatted(picture));
    change(
        "POST",
        "/v1/events/show/copies",
        """
        {"dates":[{"startsAt":"2099-03-06T19:30:00Z","key":"show-two"}],"sameSale":false}
        """);
    get("/v1/events/show/link");
    get("/v1/runs?limit=5&past=false");
    change(
        "POST", "/v1/events/show/run/changes", "{\"settings\":[\"poster\"],\"dates\":[\"show\"]}");
    change("POST", "/v1/events/show/run/opening", "{\"dates\":[\"show\"]}");
    get("/v1/events/show/daily-sales?timeZone=UTC");
    get("/v1/events/show/settlement.xlsx?lang=de");
    get("/v1/settlement?from=2000-01-01&until=2099-12-31&timeZone=UTC");
    get("/v1/settlement.xlsx?from=2000-01-01&until=2099-12-31");
    change(
        "PUT",
        "/v1/seller",
        """
        {"name":"Theatre Ltd","terms":"https://theatre.example/terms",
         "privacy":"https://theatre.example/privacy","imprint":"https://theatre.example/imprint"}
        """);
    get("/v1/events/gone/calling-off");
    change(
        "PUT",
        "/v1/events/gone/calling-off",
        """
        {"note":"The company is ill.","returnMoney":true}
        """);
  }

  private void ends() {
    change("POST", "/v1/hold-tokens/" + token + "/extensions", "{\"extendMillis\":60000}");
    change("POST", "/v1/cluster/shards/main/transfer", "{\"to\":\"node\"}");
    change("PUT", "/v1/cluster/nodes/node/drain", "{\"draining\":false}");
    change("PUT", "/v1/cluster/backup", "{\"whole\":false}");
    change(
        "POST",
        "/v1/restore/reconciliations",
        "{\"decision\":\"apply\",\"event\":\"show\",\"orders\":[\"K7Q2-9XFD\"],\"changes\":[\"date\"]}");
    change("POST", "/v1/restore/promotion", "{}");
    add("DELETE", "/v1/hold-tokens/" + token, null);
    add("DELETE", "/v1/events/show/hold-tokens/" + token, null);
    add("DELETE", "/v1/events/gone", null);
    get("/v1/deleted-events");
    change("PUT", "/v1/deleted-events/gone", "{\"deleted\":true}");
    add("DELETE", "/v1/deleted-events/gone", null);
    add("DELETE", "/v1/texts/de/shop.hold", null);
    add("DELETE", "/v1/keys/door", null);
    add("DELETE", "/v1/charts/house/drawing", null);
    add("DELETE", "/v1/charts/house/unused-versions", null);
    add("DELETE", "/admin/session", null);
  }

  private void get(String target) {
    add("GET", target, null);
  }

  private void change(String method, String target, @Nullable String body) {
    add(method, target, body == null ? null : body.replace("%s", token));
  }

  private void add(String method, String target, @Nullable String body) {
    int question = target.indexOf('?');
    String path = question < 0 ? target : target.substring(0, question);
    List<String> segments = List.of(path.substring(1).split("/", -1));
    Route route = route(method, segments);
    List<Integer> parameters = new ArrayList<>();
    String[] template = route.template().substring(1).split("/", -1);
    for (int index = 0; index < template.length; index++) {
      // Whoever puts a code, or a list of them, may make a new one.
      boolean isNew = method.equals("PUT") && List.of("{code}", "{list}").contains(template[index]);
      if (template[index].startsWith("{") && !isNew) {
        parameters.add(index);
      }
    }
    boolean personal = path.equals("/admin/account");
    String key = route.access() == RouteAccess.OPEN || personal ? null : server.secretKey();
    String query = question < 0 ? "" : target.substring(question + 1);
    Set<String> methods =
        server.routes().stream()
            .filter(other -> other.template().equals(route.template()))
            .map(other -> other.method().name())
            .collect(Collectors.toUnmodifiableSet());
    JsonBody<?> reader = route.body().reader();
    all.add(
        new SampleRequest(
            route,
            segments,
            parameters,
            query,
            key,
            body,
            reader == null ? null : reader.shape(),
            methods,
            personal ? session : Map.of()));
  }

  private Route route(String method, List<String> segments) {
    return server.routes().stream()
        .filter(route -> route.method().name().equals(method))
        .filter(route -> fits(route.template().substring(1).split("/", -1), segments))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no route " + method + " " + segments));
  }

  private static boolean fits(String[] template, List<String> segments) {
    if (template.length != segments.size()) {
      return false;
    }
    for (int index = 0; index < template.length; index++) {
      if (!template[index].startsWith("{") && !template[index].equals(segments.get(index))) {
        return false;
      }
    }
    return true;
  }
}
