package io.seatkeeper.core.command;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The organiser's change to one object.
 *
 * @param object the venue index
 * @param quantity people, in an area; otherwise 1
 * @param status {@code free}, {@code booked} or a custom one, which areas do not have
 * @param token the token that must hold it; 0 for whoever has it. In an area 0 books free places,
 *     and frees those of {@code order}
 * @param order the reference under which it is booked, 1 to 64 characters; for other statuses it
 *     counts in areas only
 * @param access the channels from which it may be taken without a token
 * @param allowedPrevious when not empty: it must have one of these statuses; not looked at in areas
 * @param rejectedPrevious it must have none of these; not looked at in areas
 * @param extraData its extra data from now on; null to keep what it has
 */
public record ObjectStatusStep(
    int event,
    int object,
    int quantity,
    String status,
    long token,
    String order,
    ChannelAccess access,
    List<String> allowedPrevious,
    List<String> rejectedPrevious,
    @Nullable String extraData) {
  public ObjectStatusStep {
    allowedPrevious = List.copyOf(allowedPrevious);
    rejectedPrevious = List.copyOf(rejectedPrevious);
  }

  public boolean isBooking() {
    return status.equals("booked");
  }

  public boolean isRelease() {
    return status.equals("free");
  }
}
