package io.seatkeeper.server.payment.method;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;

@Json
@ResponseSchema(
    "The online payment method, if it is not a card. Fields such as paidBy and way still say"
        + " `card`.")
public record NamedPaymentMethod(
    @ApiDoc("The method's key, such as ideal or paypal. More may be added.") String method,
    @ApiDoc("The display name.") String name) {}
