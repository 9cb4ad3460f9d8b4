/** A shop on its own origin, with its own database of all orders: also of those that the box office sells. See docs/developers/shop-integration.md. */
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { connect, Refusal } from '@seatkeeper/client';
import express from 'express';
import { Webhook } from 'standardwebhooks';

const { SECRET, PUBLIC, NODES = 'http://localhost:8080', EVENT: event = 'gala', PORT = '3000', PROVIDER = 'http://localhost:3001' } = process.env;
const { DATABASE = 'orders.json', ORIGIN = `http://127.0.0.1:${PORT}` } = process.env;
const nodes = NODES.split(',');
const seatkeeper = connect({ key: SECRET, nodes });

// YOUR DATABASE GOES HERE. One row for each order, under the order's event and reference: what is told twice is stored once.
const orders = existsSync(DATABASE) ? JSON.parse(readFileSync(DATABASE, 'utf8')) : {};
let lastRead = Promise.resolve();

/** A message only says which order to look at. So it does not matter whether it comes late, twice, or before an earlier one. */
function copyOrder(event, order) {
  const read = async () => {
    const { data } = await seatkeeper.GET('/v1/events/{event}/orders/{order}', { params: { path: { event, order }, query: { consistency: 'linearizable' } } });
    orders[`${event}/${order}`] = { state: data.state, total: data.total, reference: data.reference, places: data.lines.map(({ label }) => label) };
    writeFileSync(`${DATABASE}.new`, JSON.stringify(orders, null, 1), { flush: true });
    renameSync(`${DATABASE}.new`, DATABASE);
  };
  // One at a time, or an older answer could be stored over a newer one.
  lastRead = lastRead.then(read, read);
  return lastRead;
}

// Set again at each start, a webhook keeps its secret and what waits for it.
const { data: hook } = await seatkeeper.PUT('/v1/webhooks/{webhook}', { params: { path: { webhook: 'shop' } }, body: { url: `${ORIGIN}/told`, types: ['order'] } });
const signatures = new Webhook(hook.secret);

/** YOUR PAYMENT PROVIDER GOES HERE: one that sends the buyer back when the money is taken. */
async function provider(path, body) {
  const answer = await fetch(PROVIDER + path, body && { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) });
  if (!answer.ok) {
    throw new Error(`The payment provider answered ${answer.status}.`);
  }
  return answer.json();
}

/** A buyer who comes back from the provider and changes the basket still has an open order: that ends, and its seats come into the new one. */
async function openOrder(body) {
  const open = () => seatkeeper.POST('/v1/events/{event}/orders', { params: { path: { event } }, body });
  return open().catch(async (error) => {
    if (error.code !== 'ORDER_STILL_OPEN') {
      throw error;
    }
    await seatkeeper.POST('/v1/events/{event}/orders/{order}/failure', { params: { path: { event, order: error.problem.objects[0] } }, body: {} });
    return open();
  });
}

const app = express();
const [node] = nodes;

app.use((_, response, next) => {
  response.set('Content-Security-Policy', `default-src 'self'; img-src data:; script-src 'self' ${node}; connect-src 'self' ${node}; worker-src blob: ${node}`);
  next();
});
app.use(express.static(new URL('public', import.meta.url).pathname));
app.get('/show', (_, response) => response.json({ node, event, publicKey: PUBLIC }));

app.post('/told', express.raw({ type: 'application/json' }), async (request, response) => {
  let change;
  try {
    change = signatures.verify(request.body, request.headers);
  } catch {
    return response.sendStatus(401);
  }
  if (change['type'].startsWith('order.')) {
    await copyOrder(change['data'].event, change['data'].order);
  }
  // Only now: what is not answered with success is sent again.
  response.sendStatus(204);
});

app.post('/checkout', express.json(), async ({ body: { holdToken, items } }, response) => {
  // Here you would check who may have a concession: the browser names the ticket types, the node sets their prices.
  const { data: order } = await openOrder({ holdToken, items, reference: `cart-${crypto.randomUUID()}`, payMillis: 15 * 60_000 });
  const payment = await provider('/payments', { order: order.order, amount: order.total, currency: order.currency, back: `${ORIGIN}/back` });
  response.json({ url: payment.url });
});

// Let your provider call this, too: buyers close the tab before they are back.
app.get('/back', async (request, response) => {
  const payment = await provider(`/payments/${encodeURIComponent(request.query.payment)}`);
  if (!payment.paid) {
    return response.redirect('/');
  }
  const { data: order } = await seatkeeper.POST('/v1/events/{event}/orders/{order}/payments', {
    params: { path: { event, order: payment.order } },
    body: { payment: payment.id },
  });
  // Money that came too late makes the order refund-due. Its page tells the buyer so.
  response.redirect(order.url);
});

app.use((error, _, response, next) => (error instanceof Refusal && error.status < 500 ? response.status(409).json({ message: error.message }) : next(error)));
app.listen(Number(PORT), '127.0.0.1', () => console.log(`The shop is open: ${ORIGIN}`));
