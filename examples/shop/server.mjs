/** A small shop: it keeps the secret key, opens the buyer's order and takes the money. See docs/start/first-ticket.md. */
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { setTimeout as pause } from 'node:timers/promises';

const { SECRET, PUBLIC, NODE = 'http://localhost:8080', EVENT = 'first', PORT = 3000 } = process.env;
if (!SECRET || !PUBLIC) {
  throw new Error('Set SECRET and PUBLIC to the keys of your node.');
}

/** The money. YOUR PAYMENT PROVIDER GOES HERE: this one only pretends, and declines cards that end in 0002. */
const provider = {
  /** Reserves the order's total, once for each `order.idempotencyId`, and answers with the payment's name. */
  async authorise(order, card) {
    if (!/^\d{12,19}$/.test(card) || card.endsWith('0002')) {
      throw new Refusal('The card was declined. Your seats are still yours: try another card.');
    }
    return `pretended-${order.idempotencyId}`;
  },
  /** Takes the reserved money. */
  async capture(payment) {},
  /** Gives the reserved money up. */
  async cancel(payment) {},
};

/** Something that is not possible, in words for the buyer; with the node's `problem` where it is the node that refuses. */
class Refusal extends Error {
  constructor(message, problem) {
    super(message);
    this.problem = problem;
  }
}

/**
 * Tells the node something about orders, with the secret key. Without an answer it says the same again under the same
 * idempotency key: the node does it once, however often it hears of it.
 */
async function tell(path, idempotencyKey, body) {
  for (let attempt = 1; attempt <= 4; attempt++) {
    const answer = await fetch(`${NODE}/v1/events/${EVENT}/orders${path}`, {
      method: 'POST',
      headers: {
        'Authorization': `Bearer ${SECRET}`,
        'Content-Type': 'application/json',
        'Idempotency-Key': idempotencyKey,
      },
      body: JSON.stringify(body),
    }).catch(() => null);
    if (answer?.ok) {
      return answer.json();
    }
    if (answer && answer.status < 500) {
      const problem = await answer.json();
      throw new Refusal(problem.detail, problem);
    }
    await pause(1000 * (answer?.headers.get('retry-after') ?? attempt));
  }
  throw new Error('The ticket office does not answer. Try again in a moment.');
}

/** The buyer's seats become an order: its price is fixed now, and the seats are kept until it is paid or its time is over. */
async function openOrder({ holdToken, attempt }) {
  const open = () => tell('', `order-${attempt}`, { holdToken });
  try {
    return await open();
  } catch (error) {
    if (error.problem?.code !== 'ORDER_STILL_OPEN') {
      throw error;
    }
    // The buyer has chosen other seats since: the earlier order ends, and its seats come into this one.
    const [earlier] = error.problem.objects;
    await tell(`/${earlier}/failure`, `failure-${earlier}`, {});
    return open();
  }
}

/** Books the seats between reserving the money and taking it: nobody pays for seats that are gone. */
async function pay({ holdToken, attempt, card }) {
  const order = await openOrder({ holdToken, attempt }); // the same request again: the same order
  const payment = await provider.authorise(order, card);
  try {
    await tell(`/${order.order}/confirmation`, `confirmation-${order.order}`, { payment });
  } catch (error) {
    if (error instanceof Refusal) {
      await provider.cancel(payment);
    }
    throw error;
  }
  await provider.capture(payment);
  return tell(`/${order.order}/payments`, `payment-${order.order}`, { payment });
}

/** What the buyer's browser is told of an order. */
function shown({ order, eventName, total, currency, currencyDigits, remainingMillis, url }) {
  return { order, eventName, total, currency, currencyDigits, remainingMillis, url };
}

async function bodyOf(request) {
  let text = '';
  for await (const part of request.setEncoding('utf8')) {
    text += part;
    if (text.length > 10_000) {
      throw new Refusal('That is too much.');
    }
  }
  return JSON.parse(text);
}

const page = (await readFile(new URL('index.html', import.meta.url), 'utf8'))
  .replaceAll('{{node}}', NODE)
  .replaceAll('{{event}}', EVENT)
  .replaceAll('{{publicKey}}', PUBLIC);
const steps = new Map([['/order', openOrder], ['/pay', pay]]);

createServer(async (request, response) => {
  const step = request.method === 'POST' && steps.get(request.url);
  if (!step) {
    const found = request.url === '/';
    response.writeHead(found ? 200 : 404, { 'Content-Type': 'text/html; charset=utf-8' }).end(found ? page : 'Not found');
    return;
  }
  let status = 200;
  const answer = await bodyOf(request).then(step).then(shown).catch((error) => {
    status = error instanceof Refusal ? 409 : 500;
    return { message: error.message };
  });
  response.writeHead(status, { 'Content-Type': 'application/json' }).end(JSON.stringify(answer));
}).listen(PORT, '127.0.0.1', function () {
  console.log(`The shop is open: http://localhost:${this.address().port}`);
});
