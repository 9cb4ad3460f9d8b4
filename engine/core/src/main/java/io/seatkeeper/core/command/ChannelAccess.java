package io.seatkeeper.core.command;

import java.util.List;

/**
 * The caller, and the channels it may take objects from.
 *
 * @param everyChannel whether channels are ignored (box office, secret key)
 * @param channels the channel keys, in the order in which an area's allotments are used up
 * @param channelsOnly whether objects without a channel are excluded, unless channels are ignored
 */
public record ChannelAccess(
    boolean everyChannel, List<String> channels, Caller caller, boolean channelsOnly) {
  /** The organiser's access to objects without a channel. */
  public static final ChannelAccess GENERAL = new ChannelAccess(false, List.of());

  /** The organiser's access to all objects. */
  public static final ChannelAccess EVERY = new ChannelAccess(true, List.of());

  public ChannelAccess {
    channels = List.copyOf(channels);
  }

  /** Includes objects without a channel. */
  public ChannelAccess(boolean everyChannel, List<String> channels, Caller caller) {
    this(everyChannel, channels, caller, false);
  }

  /** Access for the organiser. */
  public ChannelAccess(boolean everyChannel, List<String> channels) {
    this(everyChannel, channels, Caller.ORGANISER);
  }

  /**
   * Access for a buyer.
   *
   * @param codeHash SHA-256 of a presale code, hexadecimal; empty for none
   */
  public static ChannelAccess ofBuyer(List<String> channels, String codeHash) {
    return new ChannelAccess(false, channels, new Caller.Buyer(codeHash));
  }

  /** Whether objects without a channel are open. */
  public boolean includesGeneral() {
    return everyChannel || !channelsOnly;
  }
}
