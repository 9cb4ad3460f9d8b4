package io.seatkeeper.server.sales.seats;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;

import io.seatkeeper.core.command.Command.UpdateObjects;
import io.seatkeeper.core.command.ObjectUpdate;
import io.seatkeeper.core.command.ObjectUpdate.ChannelCapacity;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.Outcome.ObjectsUpdated;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.api.bodies.CommonResponses.UpdatedObject;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.sales.seats.SeatRequests.ObjectPatch;
import io.seatkeeper.server.sales.seats.SeatResponses.Updated;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.Taken;
import io.vertx.core.http.HttpMethod;
import java.util.List;

/** Updates the organiser's settings for objects, and reports the effect on their buyers. */
public record ObjectPropertyUpdateEndpoint(EventDirectory events, CommandDispatcher dispatcher) {
  private static final int MAX_UPDATES = 100;

  public Route route() {
    return Route.keyed(HttpMethod.PATCH, "/v1/events/{event}/objects", EVENT, SECRET)
        .allowing(BOX_OFFICE)
        .with(RETURNS_TOKEN)
        .accepting(SeatRequests.ObjectsPatch.class)
        .returning(200, Updated.class)
        .handle(this::update);
  }

  private ApiResponse update(Exchange exchange) throws InterruptedException {
    SeatRequests.ObjectsPatch body = exchange.body(SeatRequests.ObjectsPatch.class);
    if (body.updates().size() > MAX_UPDATES) {
      throw Problem.of(Rejection.TOO_MANY_OBJECTS, Integer.toString(MAX_UPDATES)).toException();
    }
    EventMetadata metadata = events.find(exchange);
    List<ObjectUpdate> updates =
        body.updates().stream().map(patch -> toUpdate(metadata, patch)).toList();
    RequestKey key = exchange.keys().requestKey(metadata.group(), null);
    Request request = new Request(new UpdateObjects(metadata.number(), updates), key);
    return dispatcher.retryWhileMoving(() -> {
      EventMetadata existingEvent = events.find(exchange);
      Reply reply = dispatcher.submit(existingEvent, request);
      int count = ((ObjectsUpdated) reply.outcome()).objects();
      Updated response = new Updated(count, describeUpdates(existingEvent, updates));
      return CommandDispatcher.withCausalToken(ApiResponse.json(200, response), reply);
    });
  }

  private static ObjectUpdate toUpdate(EventMetadata metadata, ObjectPatch patch) {
    List<ChannelCapacity> capacities = null;
    if (patch.channelCapacities() != null) {
      capacities =
          patch.channelCapacities().stream()
              .map(part -> new ChannelCapacity(part.channel(), part.capacity()))
              .toList();
    }
    return new ObjectUpdate(
        metadata.objectIndex(patch.label()),
        patch.forSale(),
        patch.blockReason(),
        patch.channel(),
        capacities,
        patch.extraData());
  }

  private static List<UpdatedObject> describeUpdates(
      EventMetadata metadata, List<ObjectUpdate> updates) {
    return metadata.read((shard, event) ->
        updates.stream().map(update -> Taken.describeUpdate(shard, event, update)).toList());
  }
}
