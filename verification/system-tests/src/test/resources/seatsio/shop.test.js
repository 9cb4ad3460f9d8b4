/** What a shop's server asks of Seats.io, asked of a node through their own client. The chart `hall` is SmallHall. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { BestAvailableParams, CreateEventParams, Region, SeatsioClient, StatusChangeRequest, UpdateEventParams } from 'seatsio';

const region = new Region(`${process.env.NODE}/seatsio`);
const { charts, events, eventReports, holdTokens } = new SeatsioClient(region, process.env.SECRET);

const newEvent = async () => (await events.create('hall')).key;
const newToken = async () => (await holdTokens.create()).holdToken;
const info = (event, label) => events.retrieveObjectInfo(event, label);
const statuses = async (event, ...labels) => (await Promise.all(labels.map((label) => info(event, label)))).map(({ status }) => status);
const best = (number) => new BestAvailableParams().withNumber(number);
const refused = (asked, status, code) => assert.rejects(asked, (error) => {
  assert.deepEqual([error.status, error.errors?.[0].code], [status, code]);
  return true;
});

test('should create an event under any key', async () => {
  const key = 'Große Gala / 1 + 1';
  await events.create('hall', new CreateEventParams().withKey(key).withName('Gala'));
  const event = await events.retrieve(key);
  assert.deepEqual([event.key, event.name, event.chartKey, event.supportsBestAvailable], [key, 'Gala', 'hall', true]);
  assert.equal((await events.bookBestAvailable(key, best(1))).objects.length, 1);
});

test('should refuse a key that is taken', async () => {
  await refused(events.create('hall', new CreateEventParams().withKey(await newEvent())), 400, 'GENERAL_ERROR');
});

test('should rename an event', async () => {
  const event = await newEvent();
  await events.update(event, new UpdateEventParams().withName('Matinee'));
  assert.equal((await events.retrieve(event)).name, 'Matinee');
});

test('should delete an event', async () => {
  const event = await newEvent();
  await events.book(event, 'S-A-1');
  await events.delete(event);
  await refused(events.retrieve(event), 404, 'EVENT_NOT_FOUND');
});

test('should list events page by page, the newest first', async () => {
  const made = [await newEvent(), await newEvent(), await newEvent()];
  const first = await events.listFirstPage(2);
  const second = await events.listPageAfter(first.nextPageStartsAfter, 1);
  assert.deepEqual([...first.items, ...second.items].map(({ key }) => key), made.reverse());
});

test('should name what is unknown', async () => {
  await refused(events.create('nowhere'), 404, 'CHART_NOT_FOUND');
  await refused(events.book('nothing', 'S-A-1'), 404, 'EVENT_NOT_FOUND');
  await refused(events.book(await newEvent(), 'Z-9'), 400, 'GENERAL_ERROR');
});

test('should refuse a wrong key', async () => {
  await assert.rejects(new SeatsioClient(region, 'sk_test_wrong').events.listFirstPage(), (error) => error.status === 401);
});

test('should book with an order, a ticket type and extra data', async () => {
  const event = await newEvent();
  const { objects } = await events.book(event, [{ objectId: 'S-A-1', ticketType: 'child', extraData: { name: 'Zoë' } }], null, 'cart 1');
  for (const seat of [objects['S-A-1'], await info(event, 'S-A-1')]) {
    assert.deepEqual([seat.status, seat.orderId, seat.ticketType, seat.extraData], ['booked', 'cart 1', 'child', { name: 'Zoë' }]);
    assert.deepEqual([seat.categoryLabel, seat.section, seat.rightNeighbour, seat.labels.parent.label], ['Stalls', 'S', 'S-A-2', 'A']);
  }
});

test('should book all or nothing', async () => {
  const event = await newEvent();
  await events.book(event, 'S-A-2');
  await refused(events.book(event, ['S-A-1', 'S-A-2']), 400, 'ILLEGAL_STATUS_CHANGE');
  assert.deepEqual(await statuses(event, 'S-A-1', 'S-A-2'), ['free', 'booked']);
});

test('should give a seat to one of twenty who ask at once', async () => {
  const event = await newEvent();
  const ends = await Promise.allSettled(Array.from({ length: 20 }, () => events.book(event, 'S-B-5')));
  assert.equal(ends.filter(({ status }) => status === 'fulfilled').length, 1);
});

test('should keep a held seat from other tokens', async () => {
  const [event, token] = [await newEvent(), await newToken()];
  await events.hold(event, 'S-A-1', token);
  assert.deepEqual((({ status, holdToken }) => [status, holdToken])(await info(event, 'S-A-1')), ['reservedByToken', token]);
  await refused(events.book(event, 'S-A-1', await newToken()), 400, 'ILLEGAL_STATUS_CHANGE');
  await events.book(event, 'S-A-1', token);
  assert.deepEqual(await statuses(event, 'S-A-1'), ['booked']);
});

test('should release what is held and what is booked', async () => {
  const [event, token] = [await newEvent(), await newToken()];
  await events.hold(event, 'S-A-1', token);
  await events.book(event, 'S-A-2', null, 'cart');
  await events.release(event, 'S-A-1', token);
  await events.release(event, ['S-A-2', 'S-A-3']);
  assert.deepEqual(await statuses(event, 'S-A-1', 'S-A-2', 'S-A-3'), ['free', 'free', 'free']);
  assert.equal((await info(event, 'S-A-2')).orderId, undefined);
});

test('should count the people of an area', async () => {
  const [event, token] = [await newEvent(), await newToken()];
  await events.book(event, { objectId: 'Floor', quantity: 5 });
  await events.hold(event, { objectId: 'Floor', quantity: 3 }, token);
  await events.release(event, { objectId: 'Floor', quantity: 1 });
  const { capacity, numBooked, numHeld, numFree } = await info(event, 'Floor');
  assert.deepEqual([capacity, numBooked, numHeld, numFree], [50, 4, 3, 43]);
  await refused(events.book(event, { objectId: 'Floor', quantity: 44 }), 400, 'ILLEGAL_STATUS_CHANGE');
});

test('should set a status of its own only from those that are allowed', async () => {
  const event = await newEvent();
  const from = (allowed) => events.changeObjectStatus(event, 'S-A-1', 'press', null, null, null, null, null, allowed);
  await refused(from(['booked']), 400, 'ILLEGAL_STATUS_CHANGE');
  await from(['free']);
  assert.deepEqual(await statuses(event, 'S-A-1'), ['press']);
});

test('should keep extra data only where that is asked for', async () => {
  const event = await newEvent();
  await events.updateExtraDatas(event, { 'S-A-1': { note: 1 }, 'S-A-2': { note: 2 } });
  await events.book(event, 'S-A-1', null, null, true);
  await events.book(event, 'S-A-2');
  assert.deepEqual([(await info(event, 'S-A-1')).extraData, (await info(event, 'S-A-2')).extraData], [{ note: 1 }, undefined]);
});

test('should sell one seat for every night of a season, or for none', async () => {
  const nights = ['mon', 'tue', 'wed'];
  await events.createMultiple('hall', nights.map((key) => new CreateEventParams().withKey(key)));
  const token = await newToken();
  await events.hold(nights, 'S-B-1', token);
  await events.book(nights, 'S-B-1', token, 'season-1');
  await events.book('wed', 'S-B-2');
  await refused(events.book(nights, 'S-B-2'), 400, 'ILLEGAL_STATUS_CHANGE');
  assert.deepEqual(await Promise.all(nights.map((night) => statuses(night, 'S-B-1', 'S-B-2'))), [['booked', 'free'], ['booked', 'free'], ['booked', 'booked']]);
});

test('should make the changes of a batch together', async () => {
  const [first, second] = [await newEvent(), await newEvent()];
  const change = (event, label, status) => new StatusChangeRequest().withEventKey(event).withObjects(label).withStatus(status);
  const results = await events.changeObjectStatusInBatch([change(first, 'S-A-1', 'booked'), change(second, 'S-A-2', 'press')]);
  assert.deepEqual([results[0].objects['S-A-1'].status, results[1].objects['S-A-2'].status], ['booked', 'press']);
  await refused(events.changeObjectStatusInBatch([change(second, 'S-A-1', 'booked'), change(first, 'S-A-1', 'booked')]), 400, 'ILLEGAL_STATUS_CHANGE');
  assert.deepEqual(await statuses(second, 'S-A-1'), ['free']);
});

test('should find the best seats next to each other', async () => {
  const [event, token] = [await newEvent(), await newToken()];
  const held = await events.holdBestAvailable(event, best(2).withCategories(['Stalls']), token);
  assert.deepEqual([held.objects, held.nextToEachOther], [['S-A-5', 'S-A-6'], true]);
  const booked = await events.bookBestAvailable(event, best(2).withCategories(['stalls']).withTicketTypes(['adult', 'child']), null, 'cart');
  assert.deepEqual(booked.objects.map((label) => booked.objectDetails[label]).map(({ status, ticketType }) => [status, ticketType]), [['booked', 'adult'], ['booked', 'child']]);
  await refused(events.bookBestAvailable(event, best(40).withCategories(['Stalls'])), 400, 'BEST_AVAILABLE_OBJECTS_NOT_FOUND');
});

test('should make a hold token last longer, and end it', async () => {
  const event = await newEvent();
  const { holdToken, expiresInSeconds } = await holdTokens.create(5);
  assert.ok(expiresInSeconds > 280 && expiresInSeconds <= 300, `${expiresInSeconds} s`);
  await events.hold(event, 'S-A-1', holdToken);
  await holdTokens.expiresInMinutes(holdToken, 20);
  assert.ok((await holdTokens.retrieve(holdToken)).expiresInSeconds > 1100);
  await holdTokens.expiresInMinutes(holdToken, 0);
  assert.deepEqual(await statuses(event, 'S-A-1'), ['free']);
});

test('should report by status, category and order', async () => {
  const event = await newEvent();
  await events.book(event, ['S-A-1', 'S-A-2', { objectId: 'Floor', quantity: 5 }], null, 'cart');
  assert.deepEqual((await eventReports.byStatus(event, 'booked')).booked.map(({ label }) => label), ['S-A-1', 'S-A-2']);
  assert.equal((await eventReports.byCategoryLabel(event)).Stalls.length, 30);
  assert.deepEqual((await eventReports.byOrderId(event, 'cart')).cart.map(({ label }) => label).sort(), ['Floor', 'S-A-1', 'S-A-2']);
  const { booked, free } = await eventReports.summaryByStatus(event);
  assert.deepEqual([booked.count, free.count, booked.byCategoryKey], [7, 73, { stalls: 2, floor: 5 }]);
  assert.deepEqual((await eventReports.summaryByCategoryKey(event)).floor.byStatus, { booked: 5, free: 45 });
});

test('should read a chart', async () => {
  const chart = await charts.retrieve('hall');
  assert.deepEqual([chart.key, chart.name], ['hall', 'Small hall']);
  assert.deepEqual((await charts.listCategories('hall')).map(({ label }) => label), ['Stalls', 'Floor']);
  assert.equal((await charts.retrievePublishedVersion('hall')).name, 'Small hall');
});

test('should show a published draft in the events of its chart', async () => {
  const { key } = await events.create('growing');
  const address = `${process.env.NODE}/v1/charts/growing/drawing`;
  const headers = { 'Authorization': `Bearer ${process.env.SECRET}`, 'Content-Type': 'application/json' };
  const read = await fetch(address, { headers });
  const body = (await read.text()).replace(/"capacity": ?50/, '"capacity":60');
  const saved = await fetch(address, { method: 'PUT', headers: { ...headers, 'If-Match': read.headers.get('ETag') }, body });
  assert.ok(saved.ok, await saved.text());
  await charts.publishDraftVersion('growing');
  assert.equal((await info(key, 'Floor')).capacity, 60);
});
