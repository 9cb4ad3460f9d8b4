package io.seatkeeper.server.requests;

import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.problem.Problem;
import io.vertx.core.http.HttpServerRequest;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** The callbacks of an {@link Exchange} into the pipeline that runs it. */
public interface ExchangeHost {
  boolean isCredentialValid(PresentedCredential presentedCredential);

  String pagesOrigin(HttpServerRequest request);

  /** Verifies a hold token, and counts the request against its buyer. */
  HoldToken verifyHoldToken(Exchange exchange, String text);

  void countNewToken(Exchange exchange, HoldToken token);

  <T> void offload(Exchange exchange, Callable<T> work, Consumer<T> callback);

  <T> void offloadUnlimited(Exchange exchange, Callable<T> work, Consumer<T> callback);

  /** Moves a request to the budget for queue joins, so that it takes no capacity from buyers. */
  boolean tryCountAsQueueJoin();

  void writeResponse(Exchange exchange, ApiResponse response);

  void writeResponse(Exchange exchange, Problem problem);

  void onStreamStarted(Exchange exchange);

  /** A slow link to another cell must not take capacity from this cell's buyers. */
  IntConsumer onProxied(Exchange exchange);
}
