// Rewrites the calls in traffic.json as traffic.ts, in which Stripe's own types judge each request and response.
import { readFileSync, writeFileSync } from 'node:fs';

/** @typedef {{method: string, path: string, form: Record<string, string>, response: any}} Call */

/** The function of Stripe's library for each endpoint. @type {Record<string, string>} */
const FUNCTIONS = {
  'GET /v1/account': 'accounts.retrieveCurrent',
  'GET /v1/events': 'events.list',
  'GET /v1/payment_intents': 'paymentIntents.list',
  'GET /v1/payment_intents/ID': 'paymentIntents.retrieve',
  'GET /v1/payment_intents/search': 'paymentIntents.search',
  'GET /v1/payment_method_configurations': 'paymentMethodConfigurations.list',
  'GET /v1/payment_method_domains': 'paymentMethodDomains.list',
  'GET /v1/payment_methods': 'paymentMethods.list',
  'GET /v1/refunds': 'refunds.list',
  'POST /v1/payment_intents': 'paymentIntents.create',
  'POST /v1/payment_intents/ID': 'paymentIntents.update',
  'POST /v1/payment_intents/ID/cancel': 'paymentIntents.cancel',
  'POST /v1/payment_intents/ID/capture': 'paymentIntents.capture',
  'POST /v1/payment_intents/ID/confirm': 'paymentIntents.confirm',
  'POST /v1/payment_method_domains': 'paymentMethodDomains.create',
  'POST /v1/payment_method_domains/ID/validate': 'paymentMethodDomains.validate',
  'POST /v1/refunds': 'refunds.create',
  'POST /v1/test_helpers/confirmation_tokens': 'testHelpers.confirmationTokens.create',
};

const ID = /\/(pi|pmd)_[^/]+/;

/** A form has only strings, so its numbers and booleans are told by their looks. @param {Record<string, string>} form */
function paramsOf(form) {
  /** @type {any} */
  const params = {};
  for (const [name, text] of Object.entries(form)) {
    const path = name.replaceAll(']', '').split('[');
    const parent = path.slice(0, -1).reduce((object, key, index) => (object[key] ??= /^\d+$/.test(path[index + 1]) ? [] : {}), params);
    parent[path[path.length - 1]] = path[0] !== 'metadata' && /^(\d+|true|false)$/.test(text) ? JSON.parse(text) : text;
  }
  return params;
}

/** @param {Call} call */
function endpointOf({ method, path }) {
  return `${method} ${path.replace(ID, '/ID')}`;
}

/** @param {Call} call */
function statementsOf(call) {
  const { path, form, response } = call;
  const name = FUNCTIONS[endpointOf(call)];
  if (!name) {
    throw new Error(`Add the library's function for ${endpointOf(call)}.`);
  }
  const request = `stripe.${name}(${ID.test(path) ? "'id', " : ''}${JSON.stringify(paramsOf(form))});`;
  if (response.error) {
    return [request, `check<Stripe.PaymentIntent.LastPaymentError>(${JSON.stringify(response.error)});`];
  }
  if (name === 'events.list') {
    // One check of the whole union would accept any event's object under any type.
    return [request, ...response.data.map((/** @type {{type: string}} */ event) =>
      `check<Extract<Stripe.Event, { type: '${event.type}' }>>(${JSON.stringify(event)});`)];
  }
  return [request, `check<Awaited<ReturnType<typeof stripe.${name}>>>(${JSON.stringify(response)});`];
}

/** @type {{version: string, calls: Call[]}} */
const { version, calls } = JSON.parse(readFileSync('traffic.json', 'utf8'));
const unused = new Set(Object.keys(FUNCTIONS)).difference(new Set(calls.map(endpointOf)));
if (unused.size > 0) {
  throw new Error(`The test made no call to ${[...unused].join(', ')}.`);
}

writeFileSync('traffic.ts', `import Stripe from 'stripe';

// The fake may omit fields, but not invent or mistype them.
type Part<T> = T extends string | number | boolean ? T : T extends (infer Item)[] ? Part<Item>[] : { [Key in keyof T]?: Part<T[Key]> };
declare function check<T>(body: Part<T>): void;

// This fails unless the package is of the API version that the node sends.
const stripe = new Stripe('key', { apiVersion: '${version}' });

// @ts-expect-error The check must notice an unknown parameter.
stripe.refunds.create({ payment: 'id' });
// @ts-expect-error The check must notice an unknown field.
check<Stripe.PaymentIntent>({ next_action: { kind: 'redirect_to_url' } });

${[...new Set(calls.flatMap(statementsOf))].join('\n')}
`);
