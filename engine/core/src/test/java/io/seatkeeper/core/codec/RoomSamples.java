package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.Samples.bytes;
import static io.seatkeeper.core.codec.Samples.lease;
import static io.seatkeeper.core.codec.Samples.number;
import static io.seatkeeper.core.codec.Samples.token;

import io.seatkeeper.core.command.AdmissionPolicy;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.command.RoomCommand.MerkleProof;
import io.seatkeeper.core.command.WaitingListCommand;
import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.outcome.Outcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;

/** Random commands and outcomes about waiting rooms and waiting lists. */
final class RoomSamples {
  private RoomSamples() {}

  static Map<Class<?>, Function<Random, Command>> commands() {
    Map<Class<?>, Function<Random, Command>> kinds = new LinkedHashMap<>();
    kinds.put(
        RoomCommand.SetRoom.class, random -> new RoomCommand.SetRoom(number(random), plan(random)));
    kinds.put(
        WaitingListCommand.SetWaitingList.class,
        random ->
            new WaitingListCommand.SetWaitingList(
                number(random), Samples.pick(random, WaitingListCommand.Mode.values())));
    kinds.put(
        WaitingListCommand.JoinWaitingList.class,
        random ->
            new WaitingListCommand.JoinWaitingList(
                number(random),
                random.nextLong(),
                new WaitingListCommand.Demand(
                    number(random), Samples.list(random, Samples::text), random.nextBoolean()),
                bytes(random),
                new MerkleProof(number(random), number(random), bytes(random))));
    kinds.put(
        WaitingListCommand.LeaveWaitingList.class,
        random -> new WaitingListCommand.LeaveWaitingList(number(random), random.nextLong()));
    kinds.put(
        WaitingListCommand.StartOffer.class,
        random ->
            new WaitingListCommand.StartOffer(
                number(random), random.nextLong(), random.nextLong(), random.nextLong()));
    kinds.put(
        WaitingListCommand.SuspendOffer.class,
        random -> new WaitingListCommand.SuspendOffer(number(random), random.nextLong()));
    kinds.put(
        WaitingListCommand.HideTicketTypes.class,
        random ->
            new WaitingListCommand.HideTicketTypes(
                number(random), List.of("type" + number(random))));
    kinds.put(
        RoomCommand.SetDoor.class,
        random ->
            new RoomCommand.SetDoor(
                number(random), new AdmissionPolicy(random.nextBoolean(), number(random))));
    kinds.put(
        RoomCommand.LogSlips.class,
        random -> new RoomCommand.LogSlips(number(random), bytes(random), number(random)));
    kinds.put(
        RoomCommand.RecordSeed.class,
        random ->
            new RoomCommand.RecordSeed(
                number(random),
                bytes(random),
                bytes(random),
                random.nextBoolean() ? Bytes.EMPTY : bytes(random)));
    kinds.put(
        RoomCommand.MoveDoor.class,
        random -> new RoomCommand.MoveDoor(number(random), random.nextLong(), random.nextLong()));
    kinds.put(
        RoomCommand.Enter.class,
        random ->
            new RoomCommand.Enter(
                number(random),
                lease(random),
                bytes(random),
                new MerkleProof(number(random), number(random), bytes(random))));
    kinds.put(
        RoomCommand.LetIn.class, random -> new RoomCommand.LetIn(number(random), lease(random)));
    kinds.put(
        RoomCommand.AddTime.class,
        random -> new RoomCommand.AddTime(number(random), random.nextLong()));
    kinds.put(
        RoomCommand.CallMore.class,
        random -> new RoomCommand.CallMore(number(random), number(random)));
    return kinds;
  }

  private static WaitingRoomSettings plan(Random random) {
    return new WaitingRoomSettings(
        random.nextBoolean(),
        random.nextLong(),
        random.nextLong(),
        random.nextLong(),
        bytes(random),
        number(random),
        random.nextLong(),
        random.nextBoolean() ? "" : "beacon " + random.nextInt());
  }

  static Map<Class<?>, Function<Random, Outcome>> outcomes() {
    Map<Class<?>, Function<Random, Outcome>> kinds = new LinkedHashMap<>();
    kinds.put(Outcome.RoomSet.class, random -> new Outcome.RoomSet(number(random)));
    kinds.put(
        Outcome.SlipsLogged.class,
        random ->
            new Outcome.SlipsLogged(
                number(random), number(random), random.nextLong(), random.nextBoolean()));
    kinds.put(Outcome.SeedRecorded.class, random -> new Outcome.SeedRecorded(number(random)));
    kinds.put(
        Outcome.DoorMoved.class,
        random -> new Outcome.DoorMoved(number(random), random.nextLong(), random.nextLong()));
    kinds.put(
        Outcome.Entered.class,
        random -> new Outcome.Entered(number(random), token(random), random.nextLong()));
    return kinds;
  }
}
