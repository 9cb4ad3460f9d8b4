// What a scanner keeps and whom it admits, without a browser.
import assert from 'node:assert/strict';
import { generateKeyPairSync, sign } from 'node:crypto';
import { test } from 'node:test';
import '../purchase/one-folder.js';

globalThis[Symbol.for('seatkeeper.texts')] = { language: 'en', parts: {} };

const { DoorDesk } = await import('/page/door-desk.js');

const EVENT = 7;
const ORDER = 64;
const NOW_SECONDS = 1_800_000_000;
const LIST_SECONDS = NOW_SECONDS - 600;

Date.now = () => NOW_SECONDS * 1000;

function newKey() {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  return { privateKey, publicKey: publicKey.export({ type: 'spki', format: 'der' }).toString('base64') };
}

const [current, ended, unknown] = [newKey(), newKey(), newKey()];

/** By default, the code of the only ticket on the list. */
function codeOf({ privateKey }, { event = EVENT, order = ORDER, seconds = LIST_SECONDS - 60 } = {}) {
  const content = Buffer.alloc(19);
  content.writeUInt32BE(event, 0);
  content.writeUIntBE(order, 9, 5);
  content.writeUInt32BE(seconds, 15);
  const signature = sign('sha256', Buffer.concat([Buffer.from('seatkeeper ticket 1'), content]), { key: privateKey, dsaEncoding: 'ieee-p1363' });
  return `1${BigInt(`0x${Buffer.concat([content, signature]).toString('hex')}`).toString().padStart(200, '0')}`;
}

/** Answers all requests from now on. `refusals` has a status and a code for each pass whose scans it refuses. */
function startNode() {
  const node = { refusals: {}, scans: [] };
  const keys = { ticketKeys: [{ publicKey: current.publicKey, retired: false }], endedTicketKeys: [ended.publicKey] };
  const answers = {
    '/v1/door': () => ({ ...keys, entrance: 'North', until: '2999-01-01T00:00:00Z', now: Date.now(), events: [{ event: 'gala', number: EVENT }] }),
    '/v1/door/places': () => ({
      ...keys, seconds: LIST_SECONDS, people: 1, ticketTypes: [],
      parts: [{ part: 0, version: 'a', orders: [ORDER], objects: [0], people: [1], ticketTypes: [0] }],
    }),
    '/v1/door/scans': ({ from, scans }) => {
      node.scans.push(...scans);
      return { now: Date.now(), kept: from + scans.length, others: [] };
    },
  };
  globalThis.fetch = async (path, { body }) => {
    const question = JSON.parse(body);
    const [status, code] = node.refusals[question.pass] ?? [];
    return status ? Response.json({ code }, { status }) : Response.json(answers[path](question));
  };
  return node;
}

/** Opens a scanner code on a phone, which is a map of what it stores. */
async function open(pass, phone = new Map()) {
  const desk = new DoorDesk();
  desk.store = {
    read: async (name) => phone.get(name),
    all: async (prefix) => [...phone].filter(([name]) => name.startsWith(prefix)).map(([, value]) => value),
    keep: async (name, value) => phone.set(name, value),
    keepAll: async (values) => values.forEach(([name, value]) => phone.set(name, value)),
    keepOnly: async (name, value) => {
      phone.clear();
      phone.set(name, value);
    },
  };
  await desk.begin(pass);
  await desk.learnPlaces();
  return desk;
}

/** A phone with one unsent scan, whose pass the node then refuses. */
async function phoneRefusedWith(refusal) {
  const node = startNode();
  const phone = new Map();
  const desk = await open('old', phone);
  assert.equal((await desk.scan(codeOf(current), false)).reason, 'in');
  node.refusals.old = refusal;
  await desk.forget();
  await desk.sendLeft();
  return { node, phone, desk };
}

for (const refusal of [[403, 'DOOR_PASS_INVALID'], [403, 'DOOR_PASS_OVER'], [400, 'VALUE_INVALID'], [404, undefined]]) {
  test(`should send scans under the next code after the answer ${refusal}`, async () => {
    const { node, phone } = await phoneRefusedWith(refusal);

    await (await open('new', phone)).talk();

    assert.equal(node.scans.length, 1);
    assert.deepEqual(phone.get('left'), []);
  });
}

test('should not call a listed ticket forged while it cannot learn of new keys', async (t) => {
  startNode();
  const desk = await open('pass');
  t.mock.method(Date, 'now', () => (NOW_SECONDS + 900) * 1000);

  const verdict = await desk.scan(codeOf(unknown), false);

  assert.deepEqual([verdict.good, verdict.reason], [false, 'unchecked']);
});

test('should drop the scans of a deleted event', async () => {
  const { phone } = await phoneRefusedWith([404, 'EVENT_UNKNOWN']);

  assert.deepEqual(phone.get('left'), []);
});

test('should not forget the door that another tab has opened', async () => {
  const { phone, desk } = await phoneRefusedWith([403, 'DOOR_PASS_INVALID']);
  await open('new', phone);

  await desk.forget();

  assert.equal(phone.get('door').pass, 'new');
});

test('should tell a phone whose code has ended from one that never had a code', async () => {
  const { phone } = await phoneRefusedWith([403, 'DOOR_PASS_INVALID']);

  assert.equal((await open('', phone)).wasClosed, true);
  assert.equal((await open('')).wasClosed, false);
});

for (const [what, code, reason] of [
  ['a listed ticket with an ended key', codeOf(ended), 'reissued'],
  ['a cancelled ticket with an ended key', codeOf(ended, { order: 65 }), 'cancelled'],
  ['a later sale with an ended key', codeOf(ended, { order: 65, seconds: NOW_SECONDS }), 'cancelled'],
  ['a later sale with an unknown key', codeOf(unknown, { order: 65, seconds: NOW_SECONDS }), 'unchecked'],
  ['an earlier sale with an unknown key', codeOf(unknown), 'notOurs'],
  ['a sale before the last sync with an unknown key', codeOf(unknown, { seconds: LIST_SECONDS + 60 }), 'notOurs'],
  ['another event with an unknown key', codeOf(unknown, { event: 8, seconds: NOW_SECONDS }), 'notOurs'],
  ['a sale of next week with an unknown key', codeOf(unknown, { seconds: LIST_SECONDS + 7 * 86_400 }), 'notOurs'],
]) {
  test(`should refuse ${what} as ${reason}`, async () => {
    startNode();
    const desk = await open('pass');

    const verdict = await desk.scan(code, false);

    assert.deepEqual([verdict.good, verdict.reason, desk.unsent], [false, reason, 0]);
  });
}
