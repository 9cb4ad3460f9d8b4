package io.seatkeeper.core.state;

import io.seatkeeper.core.hash.StateHash;
import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** The number of standing places that each owner has in one area, either by token or by order. */
final class AreaShares {
  private final StateHash hash;
  private final long salt;
  private final int object;
  private final OwnerHash ownerHash;
  private final Long2ObjectHashMap<List<Share>> byOwner = new Long2ObjectHashMap<>();

  AreaShares(StateHash hash, long salt, int object, OwnerHash ownerHash) {
    this.hash = hash;
    this.salt = salt;
    this.object = object;
    this.ownerHash = ownerHash;
  }

  interface OwnerHash {
    long hashOf(long owner, int buyer);
  }

  /** One owner's quantity in one allotment; the buyer is 0 for holds. */
  static final class Share {
    final int channel;
    final int buyer;
    private int quantity;

    Share(int channel, int buyer) {
      this.channel = channel;
      this.buyer = buyer;
    }

    int quantity() {
      return quantity;
    }
  }

  /** Visits all owners, in no particular order. */
  interface Visitor {
    void visit(long owner, List<Share> shares);
  }

  int quantity(long owner) {
    int quantity = 0;
    for (Share share : sharesOf(owner)) {
      quantity += share.quantity;
    }
    return quantity;
  }

  /** The shares of one owner, in no particular order. */
  List<Share> sharesOf(long owner) {
    List<Share> shares = byOwner.get(owner);
    return shares == null ? List.of() : shares;
  }

  void forEach(Visitor visitor) {
    byOwner.forEachLong(visitor::visit);
  }

  void add(long owner, int channel, int buyer, int quantity) {
    List<Share> shares = byOwner.computeIfAbsent(owner, key -> new ArrayList<>(1));
    Share share = find(shares, channel, buyer);
    if (share == null) {
      share = new Share(channel, buyer);
      shares.add(share);
    }
    setQuantity(owner, share, share.quantity + quantity);
  }

  void remove(long owner, Share share, int quantity) {
    setQuantity(owner, share, share.quantity - quantity);
    if (share.quantity == 0) {
      List<Share> shares = byOwner.get(owner);
      shares.remove(share);
      if (shares.isEmpty()) {
        byOwner.remove(owner);
      }
    }
  }

  long sumHashTerms() {
    long[] sum = new long[1];
    forEach((owner, shares) -> {
      for (Share share : shares) {
        sum[0] += hashTerm(owner, share);
      }
    });
    return sum[0];
  }

  StandingAreaSnapshot.Shares snapshot() {
    int[] size = new int[1];
    forEach((owner, shares) -> size[0] += shares.size());
    StandingAreaSnapshot.Shares image = StandingAreaSnapshot.Shares.ofSize(size[0]);
    int[] at = new int[1];
    forEach((owner, shares) -> {
      for (Share share : shares) {
        image.set(at[0]++, owner, share.channel, share.buyer, share.quantity);
      }
    });
    return image;
  }

  void restore(StandingAreaSnapshot.Shares image) {
    for (int i = 0; i < image.size(); i++) {
      add(image.owners()[i], image.channels()[i], image.buyers()[i], image.quantities()[i]);
    }
  }

  private void setQuantity(long owner, Share share, int quantity) {
    long before = hashTerm(owner, share);
    share.quantity = quantity;
    hash.replace(before, hashTerm(owner, share));
  }

  private static @Nullable Share find(List<Share> shares, int channel, int buyer) {
    for (Share share : shares) {
      if (share.channel == channel && share.buyer == buyer) {
        return share;
      }
    }
    return null;
  }

  private long hashTerm(long owner, Share share) {
    long ownerTerm = ownerHash.hashOf(owner, share.buyer);
    return EventHashTerms.share(salt, object, share.channel, ownerTerm, share.quantity);
  }
}
