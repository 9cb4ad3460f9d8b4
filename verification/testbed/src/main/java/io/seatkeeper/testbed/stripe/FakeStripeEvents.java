package io.seatkeeper.testbed.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.testbed.stripe.FakeStripeServer.Delivery;
import io.seatkeeper.testbed.stripe.FakeStripeServer.Webhook;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** The events of an account, stored for retrieval and delivered to a webhook. */
final class FakeStripeEvents {
  private static final int PAGE = 100;

  private final boolean live;
  private final List<Event> all = new ArrayList<>();
  private final Map<String, Integer> places = new HashMap<>();
  private final List<Event> held = new ArrayList<>();
  private @Nullable Webhook webhook;
  private String secret = "";
  private Delivery delivery = Delivery.ONCE;

  FakeStripeEvents(boolean live) {
    this.live = live;
  }

  private static final class Event {
    private final Map<String, @Nullable Object> body;
    private volatile boolean delivered;

    private Event(Map<String, @Nullable Object> body) {
      this.body = body;
    }

    private String text(String field) {
      return String.valueOf(body.get(field));
    }
  }

  synchronized void setWebhook(Webhook target, String signedWith) {
    webhook = target;
    secret = signedWith;
  }

  synchronized void setDeliveryMode(Delivery other) {
    delivery = other;
    List<Event> heldEvents = List.copyOf(held);
    held.clear();
    if (other != Delivery.HELD && !heldEvents.isEmpty()) {
      Thread.startVirtualThread(() -> heldEvents.reversed().forEach(this::send));
    }
  }

  /**
   * Stores and delivers an event.
   *
   * @param before the changed fields' previous values; null if the event has none
   */
  synchronized void emit(
      String type,
      Map<String, @Nullable Object> object,
      @Nullable Map<String, @Nullable Object> before) {
    Map<String, @Nullable Object> data = new LinkedHashMap<>();
    data.put("object", object);
    if (before != null) {
      data.put("previous_attributes", before);
    }
    Map<String, @Nullable Object> body = new LinkedHashMap<>();
    body.put("id", "evt_" + all.size());
    body.put("object", "event");
    body.put("type", type);
    body.put("api_version", "2020-08-27");
    body.put("created", System.currentTimeMillis() / 1000);
    body.put("livemode", live);
    body.put("data", data);
    body.put("request", null);
    Event event = new Event(body);
    places.put(event.text("id"), all.size());
    all.add(event);
    if (webhook == null) {
      return;
    }
    if (delivery == Delivery.HELD) {
      held.add(event);
    } else if (delivery != Delivery.NEVER) {
      int times = delivery == Delivery.TWICE ? 2 : 1;
      for (int time = 0; time < times; time++) {
        Thread.startVirtualThread(() -> send(event));
      }
    }
  }

  private void send(Event event) {
    try {
      byte[] body = new FakeStripeResponse(200, event.body).json();
      String time = Long.toString(System.currentTimeMillis() / 1000);
      String signature = "t=" + time + ",v1=" + sign(secret, time, body) + ",v0=00";
      event.delivered = Objects.requireNonNull(webhook).send(signature, body) / 100 == 2;
    } catch (IOException e) {
      event.delivered = false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** A signature as Stripe makes it. */
  static String sign(String secret, String time, byte[] body) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(secret.getBytes(UTF_8), "HmacSHA256"));
      mac.update(time.getBytes(UTF_8));
      mac.update((byte) '.');
      return HexFormat.of().formatHex(mac.doFinal(body));
    } catch (GeneralSecurityException e) {
      throw new UncheckedIOException(new IOException(e));
    }
  }

  /** A page of them, the newest first. */
  synchronized FakeStripeResponse list(Map<String, String> form) {
    Collection<String> types =
        form.entrySet().stream()
            .filter(field -> field.getKey().startsWith("types["))
            .map(Map.Entry::getValue)
            .toList();
    boolean undelivered = "false".equals(form.get("delivery_success"));
    String after = form.get("ending_before");
    String before = form.get("starting_after");
    if ((after != null && indexOf(after) < 0) || (before != null && indexOf(before) < 0)) {
      return FakeStripeResponse.invalidRequest("resource_missing");
    }
    int from = after == null ? 0 : indexOf(after) + 1;
    int to = Math.max(from, before == null ? all.size() : indexOf(before));
    List<Event> matches =
        all.subList(from, to).reversed().stream()
            .filter(event -> !undelivered || (webhook != null && !event.delivered))
            .filter(event -> types.isEmpty() || types.contains(event.text("type")))
            .toList();
    int limit = Integer.parseInt(form.getOrDefault("limit", "10"));
    int size = Math.min(Math.min(limit, PAGE), matches.size());
    // Next to the event that was named.
    List<Event> page =
        after == null
            ? matches.subList(0, size)
            : matches.subList(matches.size() - size, matches.size());
    List<?> data = page.stream().map(event -> event.body).toList();
    return FakeStripeResponse.page("list", "/v1/events", size < matches.size(), data);
  }

  private int indexOf(String id) {
    return places.getOrDefault(id, -1);
  }
}
