// Checks a saved draw. It was written from docs/developers/draw-verification.md alone, to show that the manual is enough: keep it free of the product's code.
// Use: node auditor.mjs SAVED.json [PLACE.json]. Exit code 0: fine, 1: something is WRONG or WEAK, 2: not readable, or not yet checkable.
import { createHash, createPublicKey, verify } from 'node:crypto';
import { readFileSync } from 'node:fs';

const LEAST_STEPS = 100_000_000;
const BEACON_WAIT_MILLIS = 10_000;

// Node ends a crash with 1, which would look like a finding.
process.on('uncaughtException', error => {
  console.error(`not readable as a draw: ${error.message}`);
  process.exit(2);
});

function say(kind, finding) {
  console.log(`${kind.padEnd(5)} ${finding}`);
  if (kind === 'WRONG' || kind === 'WEAK') process.exitCode = 1;
}
// A WRONG or a WEAK counts for more, whether it comes before or after.
function notYet(finding) {
  say('note', finding);
  process.exitCode ??= 2;
}
function check(holds, right, wrong) {
  say(holds ? 'right' : 'WRONG', holds ? right : wrong);
  return holds;
}
function need(holds, value, what) {
  if (!holds) throw new Error(`expected ${what}, found ${JSON.stringify(value)?.slice(0, 60) ?? 'nothing'}`);
  return value;
}
const number = value => need(Number.isSafeInteger(value) && value >= 0, value, 'a whole number from 0');
const text = value => need(typeof value === 'string', value, 'a text');
const list = value => need(Array.isArray(value), value, 'a list');
// Node skips letters that it cannot decode, so they are refused here.
const bytes = value => Buffer.from(need(/^[\w-]*$/.test(text(value)), value, 'base64url'), 'base64url');
const hashBytes = value => bytes(need(bytes(value).length === 32, value, '32 bytes'));
const hash = (...parts) => parts.reduce((sum, part) => sum.update(part), createHash('sha256')).digest();
const read = file => JSON.parse(readFileSync(file, 'utf8'));
const sameBatch = (one, other) => other != null && one.root === other.root && one.people === other.people;

const [savedFile, placeFile] = process.argv.slice(2);
if (!savedFile) throw new Error('use: node auditor.mjs SAVED.json [PLACE.json]');
const saved = read(savedFile);
const event = text(saved.event), puzzle = text(saved.draw.puzzle);
const chainSteps = number(saved.draw.chainSteps), called = number(saved.draw.called);
const batches = list(saved.batches), entries = list(saved.entries);
const peopleBefore = [0];
const lineHashes = [hash(`seatkeeper line\n${event}\n`, bytes(puzzle))];
for (const batch of batches) {
  const people = Buffer.alloc(4);
  people.writeUInt32BE(number(batch.people));
  peopleBefore.push(peopleBefore.at(-1) + batch.people);
  lineHashes.push(hash(lineHashes.at(-1), hashBytes(batch.root), people));
}
// A draw that is still open takes every batch from its first on.
const draws = [saved.draw, ...list(saved.draw.later ?? [])].map((draw, index) => ({
  ...draw, name: `draw ${index + 1}`, first: number(draw.firstBatch ?? 0), end: draw.line == null ? Infinity : number(draw.drawnBatches), seed: null,
}));
const drawOf = batch => draws.find(draw => draw.first <= batch && batch < draw.end);
const roundMillis = (beacon, round) => (number(beacon.genesisSeconds) + (round - 1) * number(beacon.periodSeconds)) * 1000;

function checkDraw(draw, before) {
  const { name, first, end } = draw;
  if (before && first < before.end) say('WRONG', `${name} begins at batch ${first}, before ${before.name} has ended`);
  if (draw.line == null) return draw.milestones ? say('WRONG', `${name} has a seed but no line`) : notYet(`${name} has no line yet`);
  if (first > end || end > batches.length) return say('WRONG', `${name} goes from batch ${first} to ${end}, but ${batches.length} are listed`);
  check(lineHashes[end].equals(bytes(draw.line)), `${name}: its line follows from the batches`, `${name}: its line does not follow from the batches`);
  const people = peopleBefore[end] - peopleBefore[first];
  check(people === number(draw.drawnPeople), `${name} has ${people} people`, `${name} says ${draw.drawnPeople} people, its batches have ${people}`);
  if (people === 0) return draw.milestones ? say('WRONG', `${name} has a seed but no people`) : undefined;
  if (draw.mixed) checkBeacon(draw);
  if (draw.milestones) checkSeed(draw);
  else notYet(`${name} is closed, and has no seed yet`);
  if (people < 2 || draw.mixed) return;
  if (chainSteps >= LEAST_STEPS) say('right', `${name} asks for enough work: ${chainSteps} steps`);
  else say('WEAK', `${name} has no beacon and only ${chainSteps} steps, so seeds could be tried out`);
}

function checkBeacon({ name, mixed, closedAtMillis, milestones }) {
  const { beacon, round, value } = mixed;
  const period = need(beacon.periodSeconds > 0, beacon.periodSeconds, 'a period above 0') * 1000;
  const due = 1 + Math.max(0, Math.ceil((number(closedAtMillis) + BEACON_WAIT_MILLIS - roundMillis(beacon, 1)) / period));
  check(number(round) === due, `${name}: round ${round} is the beacon's round for its close`, `${name} takes round ${round} instead of ${due}`);
  if (value) say('note', `${name}: the beacon's signature is not checked, nor who runs it. Compare with ${beacon.url}/public/${round}`);
  else if (milestones) say('WEAK', `${name}: the organiser gave the beacon up`);
}

function checkSeed(draw) {
  const milestones = bytes(draw.milestones);
  if (milestones.length !== 64 * 32) return say('WRONG', `${draw.name} does not have 64 milestones`);
  // Places are worked out from the seed as told, so that one false seed is one finding.
  draw.seed = milestones.subarray(-32);
  let current = draw.mixed?.value ? hash(bytes(draw.line), bytes(draw.mixed.value)) : bytes(draw.line);
  for (let milestone = 1, step = 0; milestone <= 64; milestone++) {
    for (const last = Math.floor(chainSteps * milestone / 64); step < last; step++) current = createHash('sha256').update(current).digest();
    const told = milestones.subarray((milestone - 1) * 32, milestone * 32);
    if (!current.equals(told)) return say('WRONG', `${draw.name}: the seed does not follow from the line, at milestone ${milestone}`);
  }
  say('right', `${draw.name}: the seed follows from the line`);
}

function leadsToRoot({ slip, leaf, path }, batch) {
  if (batch == null || number(leaf) >= number(batch.people)) return false;
  const neighbours = bytes(path ?? '');
  let current = hash(Buffer.of(0), hashBytes(slip)), used = 0;
  for (let index = leaf, width = batch.people; width > 1; index = Math.floor(index / 2), width = Math.ceil(width / 2)) {
    if (index % 2 === 0 && index === width - 1) continue;
    const neighbour = neighbours.subarray(used, used += 32);
    current = index % 2 ? hash(Buffer.of(1), neighbour, current) : hash(Buffer.of(1), current, neighbour);
  }
  return used === neighbours.length && current.equals(bytes(batch.root));
}

// Null while the batch's draw has no seed.
function placeOf({ slip, batch, leaf }) {
  const draw = drawOf(batch);
  if (!draw) return peopleBefore[batch] + leaf;
  if (!draw.seed) return null;
  return peopleBefore[draw.first] + Number(hash(draw.seed, bytes(slip)).readBigUInt64BE() * BigInt(draw.drawnPeople) >> 64n);
}

function checkEntries() {
  const lastBatch = new Map();
  let guests = 0, faults = 0;
  entries.forEach((entry, index) => {
    const wrong = finding => { faults++; say('WRONG', `entry ${index} ${finding}`); };
    if (entry.guest === true) return guests++;
    if (entry.slip == null || !leadsToRoot(entry, batches[number(entry.batch)])) return wrong('has no path to the root of its batch');
    const place = placeOf(entry);
    if (place === null) wrong('was let in before its draw had a seed');
    else if (place >= called) wrong(`has place ${place}, but only places below ${called} are called`);
    // By its bytes, because the last letter of base64url can be written in several ways.
    const slip = bytes(entry.slip).toString('hex');
    if (lastBatch.has(slip) && (entry.batch <= lastBatch.get(slip) || drawOf(entry.batch))) wrong('has a slip that was let in before');
    lastBatch.set(slip, Math.max(entry.batch, lastBatch.get(slip) ?? 0));
  });
  if (faults === 0) say('right', `all ${entries.length - guests} entries from the line had a called place of their own`);
  if (guests > 0) say('note', `guests who were let in without a place: ${guests}`);
}

function isSigned(signer, first, word, items, { atMillis, signature }) {
  const lines = ['seatkeeper receipt', event, signer.puzzle, first, atMillis, word, ...items.map(item => `${item.root} ${item.people}`)];
  const key = createPublicKey({ key: bytes(signer.key), format: 'der', type: 'spki' });
  return verify('sha256', Buffer.from(lines.join('\n') + '\n'), { key, dsaEncoding: 'ieee-p1363' }, bytes(signature ?? ''));
}

function checkWitness(witness) {
  const pages = list(witness.pages ?? []), closes = list(witness.closes ?? []);
  const sawPeople = closes.length > 0 || pages.some(page => list(page.items).length > 0);
  const changed = ['key', 'puzzle', 'chainSteps'].filter(field => witness[field] !== saved.draw[field]);
  if (changed.length === 0) say('right', 'key, puzzle and chainSteps are as the witness saw them');
  else say(sawPeople ? 'WRONG' : 'note', `changed since the witness saw ${sawPeople ? 'people in line' : 'an empty line'}: ${changed.join(', ')}`);
  for (const page of pages) {
    const first = number(page.first), name = `the witness's page from batch ${first}`;
    check(isSigned(witness, first, 'listed', page.items, page), `${name} is signed`, `${name} has a false signature`);
    check(page.items.every((item, index) => sameBatch(item, batches[first + index])), `${name} is still the same`, `${name} has changed`);
  }
  for (const close of closes) {
    // A draw of nobody can have the same line as the draw before it.
    const draw = draws.find(each => each.line === text(close.line) && each.drawnPeople > 0);
    if (!check(draw != null, `${draw?.name} has the line that the witness saw`, `no draw has the line ${close.line} that the witness saw`)) continue;
    const sameKey = close.beaconKey?.toLowerCase() === draw.mixed?.beacon.publicKey.toLowerCase();
    const same = sameKey && (close.round ?? null) === (draw.mixed?.round ?? null), subject = `${draw.name}: beacon and round are`;
    if (!check(same, `${subject} as the witness saw them`, `${subject} not as the witness saw them`) || !draw.mixed) continue;
    const inTime = number(close.seenAtMillis) < roundMillis(draw.mixed.beacon, draw.mixed.round);
    if (inTime) say('right', `${draw.name}: the witness saw the line before the beacon's round`);
    else if (close.watched) say('WEAK', `${draw.name}: the witness did not see the line before the beacon's round: it or the draw was late`);
    else say('note', `${draw.name}: the witness came too late to tell whether it closed before the beacon's round`);
  }
}

function checkReceipt(person) {
  const { receipt } = person, batch = number(person.batch), word = person.late === true ? 'late' : 'drawn';
  check(isSigned(saved.draw, batch, word, [receipt], receipt), 'the receipt is signed', 'the receipt has a false signature');
  const inBatch = check(leadsToRoot(person, receipt), "the slip is in the receipt's batch", "the slip's path does not lead to the receipt's root");
  const isPublic = check(sameBatch(receipt, batches[batch]), `batch ${batch} is as the receipt says`, `batch ${batch} is missing or has changed`);
  const draw = drawOf(batch), finding = `the receipt says ${word}, and its batch is in ${draw?.name ?? 'no draw'}`;
  const mayBeDrawn = saved.draw.open === true && batch >= draws.at(-1).end;
  if (mayBeDrawn && word === 'drawn') return notYet('the receipt says drawn, and its batch may be in the draw that is still to close');
  check((draw != null) === (word === 'drawn'), finding, finding);
  if (!inBatch || !isPublic) return;
  const place = placeOf(person);
  say('note', place === null ? 'the slip has no place yet' : `the slip has place ${place}, counted from 0`);
}

draws.forEach((draw, index) => checkDraw(draw, draws[index - 1]));
if (saved.draw.open === true) say('note', 'one more draw is still to close');
checkEntries();
if (saved.witness) checkWitness(saved.witness);
else say('note', 'there was no witness');
if (placeFile) checkReceipt(read(placeFile));
