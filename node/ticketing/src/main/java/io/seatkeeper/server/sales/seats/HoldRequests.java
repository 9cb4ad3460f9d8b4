package io.seatkeeper.server.sales.seats;

import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldCommand;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.sales.seats.SeatRequests.BestAvailable;
import io.seatkeeper.server.state.events.TokenLeaseConverter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns requests into hold commands, for holds and for purchases. */
public final class HoldRequests {
  private final SaleRequestSupport sale;
  private final OnlineSaleGate gate;
  private final TokenLeaseConverter leases;
  private final IdempotencyCacheHeadroom headroom = new IdempotencyCacheHeadroom();

  HoldRequests(SaleRequestSupport sale, OnlineSaleGate gate, TokenLeaseConverter leases) {
    this.sale = sale;
    this.gate = gate;
    this.leases = leases;
  }

  /** Begins a request with the stages that every hold passes. */
  public SaleRequest begin(
      Exchange exchange,
      List<String> eventKeys,
      @Nullable HoldToken token,
      SaleRequest.ChannelFields body) {
    return sale.begin(exchange, eventKeys, token)
        .addStage(gate::requireOpen)
        .resolveChannels(body)
        .addStage(headroom::requireHeadroom);
  }

  public HoldCommand toCommand(
      Shard shard, SaleRequest request, HoldToken token, List<Selection> selections) {
    return new HoldObjects(leases.toLease(shard, token), selections, request.access());
  }

  public HoldCommand toCommand(
      Shard shard, SaleRequest request, HoldToken token, BestAvailable best) {

    List<String> fallbacks = best.fallbacks() == null ? List.of() : best.fallbacks();
    return new HoldBestAvailable(
        leases.toLease(shard, token),
        request.events().getFirst().number(),
        best.count(),
        best.categories() == null ? List.of() : best.categories(),
        best.section(),
        best.zone(),
        Boolean.TRUE.equals(best.accessible()),
        fallbacks.contains("scattered"),
        fallbacks.contains("acrossSections"),
        fallbacks.contains("area"),
        request.access());
  }
}
