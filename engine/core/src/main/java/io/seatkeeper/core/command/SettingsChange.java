package io.seatkeeper.core.command;

import org.jspecify.annotations.Nullable;

/**
 * A partial update of an event's settings. Null leaves a setting as it is when the change is
 * applied, so concurrent updates of different settings do not overwrite each other.
 */
public record SettingsChange(
    @Nullable Integer purchaseLimit,
    @Nullable Integer objectsPerToken,
    @Nullable Long maxHoldMillis,
    @Nullable Integer maxExtensions,
    @Nullable Long maxExtendedMillis,
    @Nullable Boolean refusesLoneSeats) {
  public static final SettingsChange NONE = new Builder().build();

  public EventSettings appliedTo(EventSettings before) {
    return new EventSettings(
        purchaseLimit == null ? before.purchaseLimit() : purchaseLimit,
        objectsPerToken == null ? before.objectsPerToken() : objectsPerToken,
        maxHoldMillis == null ? before.maxHoldMillis() : maxHoldMillis,
        maxExtensions == null ? before.maxExtensions() : maxExtensions,
        maxExtendedMillis == null ? before.maxExtendedMillis() : maxExtendedMillis,
        refusesLoneSeats == null ? before.refusesLoneSeats() : refusesLoneSeats);
  }

  public static final class Builder {
    private @Nullable Integer purchaseLimit;
    private @Nullable Integer objectsPerToken;
    private @Nullable Long maxHoldMillis;
    private @Nullable Integer maxExtensions;
    private @Nullable Long maxExtendedMillis;
    private @Nullable Boolean refusesLoneSeats;

    public Builder purchaseLimit(int value) {
      purchaseLimit = value;
      return this;
    }

    public Builder objectsPerToken(int value) {
      objectsPerToken = value;
      return this;
    }

    public Builder maxHoldMillis(long value) {
      maxHoldMillis = value;
      return this;
    }

    public Builder maxExtensions(int value) {
      maxExtensions = value;
      return this;
    }

    public Builder maxExtendedMillis(long value) {
      maxExtendedMillis = value;
      return this;
    }

    public Builder refusesLoneSeats(boolean value) {
      refusesLoneSeats = value;
      return this;
    }

    public SettingsChange build() {
      return new SettingsChange(
          purchaseLimit,
          objectsPerToken,
          maxHoldMillis,
          maxExtensions,
          maxExtendedMillis,
          refusesLoneSeats);
    }
  }
}
