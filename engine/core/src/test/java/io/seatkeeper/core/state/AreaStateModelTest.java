package io.seatkeeper.core.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.core.hash.StateHash;
import io.seatkeeper.testsupport.TestSeed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An area with three allotments against a plain list of who has how many where. {@code
 * -Dseatkeeper.seed} replays one seed.
 */
class AreaStateModelTest {
  private static final int SEEDS = 20;
  private static final int STEPS = 300;
  private static final long SALT = 99;

  /** People of one owner in one allotment: of a token where the order is empty. */
  private static final class Share {
    final long token;
    final String order;
    final int channel;
    final String buyer;
    int people;

    Share(long token, String order, int channel, String buyer) {
      this.token = token;
      this.order = order;
      this.channel = channel;
      this.buyer = buyer;
    }
  }

  private final StateHash hash = new StateHash();
  private final RefCountedNames orders = new RefCountedNames(new StateHash(), 1, "orders");
  private final RefCountedNames buyers = new RefCountedNames(new StateHash(), 2, "buyers");
  private final AreaState area = new AreaState(hash, SALT, orders, buyers, 5, 12);
  private final List<Share> model = new ArrayList<>();
  private int[] channels = {0};
  private int[] capacities = {12};

  static LongStream seeds() {
    return TestSeed.series(SEEDS);
  }

  @ParameterizedTest(name = "-Dseatkeeper.seed={0}")
  @MethodSource("seeds")
  void shouldAgreeWithAListModel(long seed) {
    Random random = new Random(seed);
    allot(random, new int[] {0, 4, 7}, 9);
    for (int step = 0; step < STEPS; step++) {
      long token = 1L + random.nextInt(3);
      String order = "o" + random.nextInt(3);
      int place = random.nextInt(channels.length);
      int people = 1 + random.nextInt(4);
      switch (random.nextInt(8)) {
        case 0, 1 -> hold(place, token, people);
        case 2 -> book(place, order, "b" + random.nextInt(4), people);
        case 3, 4 -> bookHeld(token, order, people);
        case 5 -> releaseHeld(token, people);
        case 6 -> releaseBooked(order, people);
        default -> allot(random, shuffled(random), 6);
      }
      assertSame();
    }
  }

  private void hold(int place, long token, int people) {
    if (people > room(place)) {
      assertThatExceptionOfType(InvariantBrokenException.class)
          .isThrownBy(() -> area.hold(place, token, people));
      return;
    }
    area.hold(place, token, people);
    buyers.add("t" + token, people);
    add(token, "", channels[place], "t" + token, people);
  }

  private void book(int place, String order, String buyer, int people) {
    if (people <= room(place)) {
      area.book(place, orders.add(order, people), buyers.add(buyer, people), people);
      add(0, order, channels[place], buyer, people);
    } else {
      assertThatExceptionOfType(InvariantBrokenException.class)
          .isThrownBy(() -> area.book(place, 1, 1, people));
    }
  }

  private void bookHeld(long token, String order, int people) {
    int held = people(token, "");
    if (people > held) {
      return;
    }
    String buyer = "t" + token;
    area.bookHeld(token, orders.add(order, people), buyers.numberOf(buyer), people);
    take(token, "", people).forEach(share -> add(0, order, share.channel, buyer, share.people));
  }

  private void releaseHeld(long token, int people) {
    if (people <= people(token, "")) {
      area.releaseHeld(token, people);
      buyers.remove("t" + token, people);
      take(token, "", people);
    } else if (people(token, "") == 0) {
      assertThatExceptionOfType(InvariantBrokenException.class)
          .isThrownBy(() -> area.releaseHeld(token, people));
    }
  }

  private void releaseBooked(String order, int people) {
    if (people <= people(0, order)) {
      area.releaseBooked(orders.numberOf(order), people);
      orders.remove(order, people);
      take(0, order, people);
    }
  }

  private void allot(Random random, int[] newChannels, int spare) {
    int[] newCapacities = new int[newChannels.length];
    for (int at = 0; at < newChannels.length; at++) {
      newCapacities[at] = taken(newChannels[at]) + random.nextInt(spare);
    }
    area.setAllotments(newChannels, newCapacities);
    channels = newChannels;
    capacities = newCapacities;
  }

  private int[] shuffled(Random random) {
    int[] swapped = channels.clone();
    int place = 1 + random.nextInt(2);
    swapped[place] = channels[3 - place];
    swapped[3 - place] = channels[place];
    return swapped;
  }

  private void add(long token, String order, int channel, String buyer, int people) {
    for (Share share : model) {
      if (share.token == token
          && share.order.equals(order)
          && share.channel == channel
          && share.buyer.equals(buyer)) {
        share.people += people;
        return;
      }
    }
    Share share = new Share(token, order, channel, buyer);
    share.people = people;
    model.add(share);
  }

  /** Takes people off an owner, by place, then by buyer; returns what was taken where. */
  private List<Share> take(long token, String order, int people) {
    List<Share> of = new ArrayList<>(of(token, order));
    of.sort(
        Comparator.<Share>comparingInt(share -> place(share.channel))
            .thenComparing(share -> share.buyer));
    List<Share> taken = new ArrayList<>();
    int left = people;
    for (Share share : of) {
      Share part = new Share(token, order, share.channel, share.buyer);
      part.people = Math.min(left, share.people);
      share.people -= part.people;
      left -= part.people;
      if (part.people > 0) {
        taken.add(part);
      }
    }
    model.removeIf(share -> share.people == 0);
    return taken;
  }

  private List<Share> of(long token, String order) {
    return model.stream()
        .filter(share -> share.token == token && share.order.equals(order))
        .toList();
  }

  private int people(long token, String order) {
    return of(token, order).stream().mapToInt(share -> share.people).sum();
  }

  private int taken(int channel) {
    return model.stream()
        .filter(share -> share.channel == channel)
        .mapToInt(share -> share.people)
        .sum();
  }

  private int place(int channel) {
    return IntStream.range(0, channels.length)
        .filter(place -> channels[place] == channel)
        .findFirst()
        .orElseThrow();
  }

  private int room(int place) {
    return capacities[place] - taken(channels[place]);
  }

  private void assertSame() {
    for (int place = 0; place < channels.length; place++) {
      assertThat(area.channelAt(place)).isEqualTo(channels[place]);
      assertThat(area.allotmentOf(channels[place])).isEqualTo(place);
      assertThat(area.capacityAt(place)).isEqualTo(capacities[place]);
      assertThat(area.takenQuantity(place)).isEqualTo(taken(channels[place]));
      assertThat(area.freeCapacity(place)).isEqualTo(room(place));
    }
    assertThat(area.allotmentOf(8)).isEqualTo(-1);
    for (long token = 1; token <= 3; token++) {
      assertThat(area.heldBy(token)).isEqualTo(people(token, ""));
    }
    for (String order : List.of("o0", "o1", "o2")) {
      assertThat(area.bookedBy(orders.numberOf(order))).isEqualTo(people(0, order));
    }
    assertThat(bookings()).containsExactlyInAnyOrderElementsOf(expectedBookings());
    assertThat(area.isConsistent()).isTrue();
    assertThat(hash.value()).as("the hash that is carried along").isEqualTo(area.sumHashTerms());
    StateHash restoredHash = new StateHash();
    AreaState restored = new AreaState(restoredHash, SALT, orders, buyers, 5, 12);
    restored.restore(area.snapshot());
    assertThat(restoredHash.value()).as("the hash of a restored area").isEqualTo(hash.value());
  }

  private List<String> bookings() {
    List<String> seen = new ArrayList<>();
    area.forEachBooking((order, buyer, people) ->
        seen.add(orders.name(order) + " " + buyers.name(buyer) + " " + people));
    return seen;
  }

  private List<String> expectedBookings() {
    return model.stream()
        .filter(share -> share.token == 0)
        .map(share -> share.order + " " + share.buyer + " " + share.people)
        .toList();
  }
}
