/** What a shop's server asks of Seats.io, asked of a node through their own client. The chart `hall` is SmallHall. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { BestAvailableParams, Category, ChartListParams, CreateEventParams, Region, SeatsioClient, StatusChangeRequest, UpdateEventParams } from 'seatsio';

const region = new Region(`${process.env.NODE}/seatsio`);
const { chartReports, charts, events, eventReports, holdTokens } = new SeatsioClient(region, process.env.SECRET);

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

test('should honour the status guards of an area', async () => {
  const event = await newEvent();
  const two = { objectId: 'Floor', quantity: 2 };
  await events.book(event, two);
  const release = new StatusChangeRequest().withType('RELEASE').withEventKey(event).withObjects([two]).withRejectedPreviousStatuses(['booked']);
  await refused(events.changeObjectStatusInBatch([release]), 400, 'ILLEGAL_STATUS_CHANGE');
  assert.equal((await info(event, 'Floor')).numBooked, 2);
});

test('should extend a token that holds nothing yet', async () => {
  const holdToken = await newToken();
  assert.equal((await holdTokens.expiresInMinutes(holdToken, 30)).holdToken, holdToken);
  assert.ok((await holdTokens.retrieve(holdToken)).expiresInSeconds > 1700);
});

test('should sell the objects of a channel only through it', async () => {
  const event = await newEvent();
  await events.channels.add(event, 'press', 'Press', '#FF0000', 1, ['S-A-1'], { Floor: 3 });
  await assert.rejects(events.book(event, 'S-A-1'));
  await assert.rejects(events.book(event, 'S-A-2', null, null, null, null, ['press']));
  await assert.rejects(events.book(event, { objectId: 'Floor', quantity: 4 }, null, null, null, null, ['press']));
  await events.book(event, ['S-A-1', 'S-A-2'], null, null, null, null, ['press', 'NO_CHANNEL']);
  assert.deepEqual((await eventReports.byChannel(event, 'press')).press.map(({ label }) => label).filter((label) => label !== 'Floor'), ['S-A-1']);
  assert.equal((await eventReports.summaryByChannel(event)).press.count, 4);
});

test('should add, update, replace and remove channels', async () => {
  const event = await newEvent();
  const listed = async () => (await events.retrieve(event)).channels.map(({ key, name, objects }) => [key, name, ...objects]);
  await events.channels.addMultiple(event, [{ key: 'a', name: 'A', objects: ['S-A-1'] }, { key: 'b', name: 'B', objects: ['S-A-2'] }]);
  await events.channels.addObjects(event, 'a', ['S-A-2', 'S-A-3']);
  await events.channels.removeObjects(event, 'a', ['S-A-1']);
  await events.channels.update(event, 'b', 'Bank', undefined, ['S-B-1']);
  assert.deepEqual(await listed(), [['a', 'A', 'S-A-2', 'S-A-3'], ['b', 'Bank', 'S-B-1']]);
  await events.channels.remove(event, 'a');
  assert.deepEqual(await listed(), [['b', 'Bank', 'S-B-1']]);
  await events.channels.replace(event, [{ key: 'c', name: 'C', objects: ['S-A-1'] }]);
  assert.deepEqual(await listed(), [['c', 'C', 'S-A-1']]);
});

test('should replace and edit the for-sale configuration', async () => {
  const event = await newEvent();
  const forSale = async () => (await Promise.all(['S-A-1', 'S-A-2'].map((label) => info(event, label)))).map((seat) => seat.forSale);
  await events.markAsForSale(event, ['S-A-1']);
  assert.deepEqual(await forSale(), [true, false]);
  await events.markAsNotForSale(event, ['S-A-1']);
  assert.deepEqual(await forSale(), [false, true]);
  const { forSaleConfig } = await events.editForSaleConfig(event, [{ object: 'S-A-1' }], [{ object: 'S-A-2' }]);
  assert.deepEqual([forSaleConfig.forSale, forSaleConfig.objects], [false, ['S-A-2']]);
  await events.editForSaleConfigForEvents({ [event]: { notForSale: [{ object: 'S-A-1' }] } });
  assert.deepEqual(await forSale(), [false, false]);
  await events.markEverythingAsForSale(event);
  assert.deepEqual([await forSale(), (await events.retrieve(event)).forSaleConfig], [[true, true], null]);
});

test('should give an event its own categories', async () => {
  const params = new CreateEventParams().withCategories([new Category('vip', 'VIP', '#AAAAAA', false)]).withObjectCategories({ 'S-A-1': 'vip' });
  const { key, categories } = await events.create('hall', params);
  assert.deepEqual(categories.map(({ label }) => label), ['Stalls', 'Floor', 'VIP']);
  assert.equal((await info(key, 'S-A-1')).categoryLabel, 'VIP');
  await events.update(key, new UpdateEventParams().withObjectCategories({}));
  assert.equal((await info(key, 'S-A-1')).categoryLabel, 'Stalls');
});

test('should list status changes, the newest first', async () => {
  const event = await newEvent();
  await events.book(event, 'S-A-1', null, 'cart');
  await events.book(event, 'S-A-2');
  await events.release(event, 'S-A-1');
  const logged = async (lister) => (await lister.firstPage()).items.map(({ objectLabel, status }) => `${objectLabel} ${status}`);
  assert.deepEqual(await logged(events.statusChanges(event)), ['S-A-1 free', 'S-A-2 booked', 'S-A-1 booked']);
  assert.deepEqual(await logged(events.statusChangesForObject(event, 'S-A-1')), ['S-A-1 free', 'S-A-1 booked']);
});

test('should report on a chart', async () => {
  assert.equal((await chartReports.byLabel('hall'))['S-A-1'][0].categoryLabel, 'Stalls');
  assert.equal((await chartReports.byCategoryKey('hall')).stalls.length, 30);
  assert.deepEqual((await chartReports.bySection('hall')).S.length, 30);
  const { seat, generalAdmission } = await chartReports.summaryByObjectType('hall');
  assert.deepEqual([seat.count, generalAdmission.count], [30, 50]);
});

test('should list all objects of an event, and summarise them in depth', async () => {
  const event = await newEvent();
  await events.book(event, 'S-A-1');
  assert.equal((await eventReports.flatList(event)).length, 31);
  assert.equal((await eventReports.deepSummaryByStatus(event)).booked.byCategoryLabel.Stalls.count, 1);
});

/** Imports a drawing with two floors, a marked seat and a box, under a new key. */
async function importFloors(key) {
  const row = (label, more) => ({ label, seats: [{ label: '1', x: 0, y: 0, categoryKey: 1, ...more }, { label: '2', x: 20, y: 0, categoryKey: 1 }] });
  const box = { label: 'Box', capacity: 6, categoryKey: 1, type: 'rectangle', center: { x: 0, y: 200 }, width: 80, height: 40, variableOccupancy: true, minOccupancy: 4, maxOccupancy: 6 };
  const body = JSON.stringify({
    name: key,
    categories: { list: [{ key: 1, label: 'All' }] },
    subChartFloors: [
      { floorName: '1', floorDisplayName: 'Ground', rows: [row('A', { liftUpArmrests: true })], generalAdmissionAreas: [box] },
      { floorName: '2', floorDisplayName: 'Upstairs', rows: [row('B')] },
    ],
  });
  const headers = { 'Authorization': `Bearer ${process.env.SECRET}`, 'Content-Type': 'application/json', 'Idempotency-Key': key };
  const stored = await fetch(`${process.env.NODE}/v1/charts/${key}`, { method: 'POST', headers, body });
  assert.ok(stored.ok, await stored.text());
  return key;
}

test('should report floors and the marks of seats', async () => {
  const { key } = await events.create(await importFloors('floors'));
  const { objects } = await events.book(key, ['A-1', 'B-1']);
  assert.deepEqual([objects['A-1'].floor.displayName, objects['B-1'].floor.name], ['Ground', '2']);
  assert.deepEqual([objects['A-1'].hasLiftUpArmrests, objects['B-1'].hasLiftUpArmrests], [true, false]);
});

test('should sell a box to one party of an allowed size', async () => {
  const { key } = await events.create(await importFloors('boxes'));
  await assert.rejects(events.book(key, { objectId: 'Box', quantity: 3 }));
  await events.book(key, { objectId: 'Box', quantity: 4 });
  await assert.rejects(events.book(key, { objectId: 'Box', quantity: 1 }));
  await assert.rejects(events.book(key, { objectId: 'Box', quantity: 4 }));
});

test('should list charts with their expanded fields, the newest first', async () => {
  const made = [await importFloors('first'), await importFloors('second'), await importFloors('third')];
  const { items } = await charts.listFirstPage(new ChartListParams().withExpandVenueType(true).withExpandValidation(true), 3);
  assert.deepEqual(items.map(({ key }) => key), made.reverse());
  assert.deepEqual([items[0].venueType, items[0].validation.errors], ['SIMPLE', []]);
});

test('should give no name to an event that was created without one', async () => {
  assert.ok(!(await events.retrieve(await newEvent())).name);
});

test("should report an area's holds under the shop's token", async () => {
  const [event, token] = [await newEvent(), await newToken()];
  await events.hold(event, { objectId: 'Floor', quantity: 2 }, token);
  assert.deepEqual(Object.keys((await info(event, 'Floor')).holds), [token]);
});

test('should leave the category maps out of a summary by category', async () => {
  const { floor } = await eventReports.summaryByCategoryKey(await newEvent());
  assert.deepEqual([floor.byCategoryKey, floor.byCategoryLabel], [undefined, undefined]);
});

test('should keep extra data through best available', async () => {
  const event = await newEvent();
  const { objects: [label] } = await events.bookBestAvailable(event, best(1));
  await events.release(event, label);
  await events.updateExtraData(event, label, { gate: 'north' });
  await events.bookBestAvailable(event, best(1), null, null, true);
  assert.deepEqual([await statuses(event, label), (await info(event, label)).extraData], [['booked'], { gate: 'north' }]);
});

test('should hold nothing when a hold is rejected', async () => {
  const event = await newEvent();
  await assert.rejects(events.holdBestAvailable(event, best(2).withExtraData([{ note: 'x'.repeat(2000) }, {}]), await newToken()));
  assert.equal((await eventReports.byStatus(event)).reservedByToken, undefined);
});
