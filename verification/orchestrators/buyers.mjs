// @ts-check
// buyers.mjs KEYS-FILE TARGET: books seats at a steady rate, two rival buyers for each, and checks the outcome.
// TARGET is HOST:PORT, or nomad:SERVICE for that service's instances. sale.sh controls it over HTTP.
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { Ledger } from './ledger.mjs';
import { ShopClient } from './shop-client.mjs';

const ROWS = 600;
const SEATS_PER_ROW = 100;
const USUAL_SEATS_PER_SECOND = 10;
const MAX_OPEN_SEATS = 100;

const secret = readFileSync(process.argv[2], 'utf8').match(/\bsk_\S+/)?.[0] ?? '';
const shop = new ShopClient(secret, process.argv[3]);
const ledger = new Ledger();
let seatsPerSecond = USUAL_SEATS_PER_SECOND;
let nextSeat = 0;
/** @type {Set<number>} */
const openSeats = new Set();

/** @param {number} seat */
async function compete(seat) {
  openSeats.add(seat);
  const label = `S-${Math.floor(seat / SEATS_PER_ROW) + 1}-${(seat % SEATS_PER_ROW) + 1}`;
  const buy = async (/** @type {string} */ buyer) => {
    const began = Date.now();
    const response = await shop.send('POST', 'events/night/bookings', `${label}-${buyer}`, JSON.stringify({ objects: [label] }));
    return ledger.record(seat, label, began, response);
  };
  const won = await Promise.all([buy('a'), buy('b')]);
  if (!won.includes(true)) {
    ledger.fault(`${label} was refused to both buyers`);
  }
  openSeats.delete(seat);
}

/** Arrivals do not wait for responses, so a slow request does not hide that others are served. */
async function sell() {
  for (let due = Date.now(); nextSeat < ROWS * SEATS_PER_ROW; due = Math.max(due, Date.now() - 100) + 1000 / seatsPerSecond) {
    await sleep(Math.max(0, due - Date.now()));
    if (openSeats.size < MAX_OPEN_SEATS) {
      void compete(nextSeat++);
    }
  }
  ledger.fault('the event sold out');
}

/** @returns {Promise<boolean[]>} whether each seat is booked */
async function readMap() {
  const { status, body } = await shop.send('GET', 'events/night/objects');
  if (status !== 200) {
    throw new Error(`the map returned ${status}: ${body}`);
  }
  const map = JSON.parse(body);
  const booked = map.statuses.indexOf('booked');
  return [...Buffer.from(map.objects, 'base64')].map((each) => each === booked);
}

/** Waits until what the scenario did last has shown its effect, and the sale is running again. */
async function resumed() {
  await sleep(2000);
  const since = Date.now();
  await until(() => ledger.lastBookingAt >= since, 'nothing has been booked');
}

/**
 * @param {() => boolean} condition
 * @param {string} failure
 */
async function until(condition, failure) {
  for (const deadline = Date.now() + 60_000; !condition(); await sleep(100)) {
    if (Date.now() > deadline) {
      throw new Error(`${failure} for a minute`);
    }
  }
}

async function finish() {
  await resumed();
  // A buyer who is still backing off would count as the next scenario's slowest.
  const waiting = [...openSeats];
  await until(() => !waiting.some((seat) => openSeats.has(seat)), 'a buyer has had no response');
  const figures = ledger.figures();
  const acknowledged = ledger.acknowledged();
  // A follower may serve the map.
  await sleep(1000);
  ledger.verify(acknowledged, await readMap(), nextSeat);
  return figures;
}

/** @type {Record<string, (argument: string) => unknown>} */
const commands = {
  started: () => ledger.verifyStarted(),
  begin: () => ledger.begin(),
  resumed,
  finish,
  mark: () => ledger.mark(),
  'forget-since-mark': () => ledger.forgetSinceMark(),
  rate: (rate) => void (seatsPerSecond = Number(rate) || USUAL_SEATS_PER_SECOND),
  target: (target) => shop.retarget(target),
  stop: () => void setTimeout(() => process.exit(0), 100),
};

createServer(async (request, response) => {
  const [, command, argument] = String(request.url).split('/');
  try {
    response.end(String((await commands[command](argument)) ?? ''));
  } catch (error) {
    response.writeHead(500).end(String(error));
  }
}).listen(9000, '127.0.0.1');

const rows = Array.from({ length: ROWS }, (_, row) => `S,${row + 1},1-${SEATS_PER_ROW}\n`);
await shop.create('charts/night', `Section,Row,Seat\n${rows.join('')}`, 'text/csv');
await shop.create('events', JSON.stringify({ key: 'night', chart: 'night', name: 'Night' }), 'application/json');
await sell();
