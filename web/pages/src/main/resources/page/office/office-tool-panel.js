import { html, nothing, svg } from 'lit';
import { number } from './formats.js';
import { statusWords } from './seat-words.js';
import { textsOf } from './texts.js';

const text = textsOf('sell');

/** What a tool of the map asks for, and its button. */
export function renderTool(map) {
  switch (map.tool) {
    case 'block':
      return renderBlock(map);
    case 'channel':
      return renderChannel(map);
    case 'release':
      return renderRelease(map);
    default:
      return renderLook(map);
  }
}

const field = (map, id) => map.renderRoot.querySelector(`#${id}`).value.trim();

function renderLook({ looked, event, desk }) {
  if (!looked) {
    return html`<p class="hint">${text('tools.lookHint')}</p>`;
  }
  const { label, status, category, section, channel, blocked, blockReason, order, token, area } = looked;
  const state = blocked && status === 'free' && !area ? text('tools.blockedFor', { reason: blockReason }) : statusWords(looked);
  const key = encodeURIComponent(event);
  return html`<div class="stack tight" id="looked"><h2>${desk.names.seat(label)}</h2>
    <dl><dt>${text('seat.status')}</dt><dd>${state}</dd>
      ${section ? html`<dt>${text('seat.section')}</dt><dd>${section}</dd>` : nothing}<dt>${text('seat.category')}</dt><dd>${category}</dd>
      ${channel ? html`<dt>${text('seat.channel')}</dt><dd>${channel}</dd>` : nothing}
      ${order ? html`<dt>${text('seat.order')}</dt><dd><a href="#/event/${key}/orders/${encodeURIComponent(order)}">${order}</a></dd>` : nothing}
      ${token ? html`<dt>${text('seat.heldBy')}</dt><dd><code>${token}</code></dd>` : nothing}</dl>
    <a class="button small" href="#/event/${key}/seat/${encodeURIComponent(label)}">${text('tools.history')}</a></div>`;
}

function renderBlock(map) {
  const { choice, plan } = map;
  const block = (event) => {
    event.preventDefault();
    const reason = field(map, 'reason');
    map.act(async () => {
      const { labels } = choice;
      await map.learnPlan();
      const before = reasonsOf(map.plan, labels);
      map.noted = await map.tools.update(labels, { blockReason: reason });
      map.say(text('tools.blocked', { count: labels.length, reason }), 'good', () => unblockTo(map, before));
    });
  };
  const unblock = () => map.act(async () => {
    const { labels } = choice;
    map.noted = await map.tools.update(labels, { blockReason: '' });
    map.say(text('tools.unblocked', { count: labels.length }));
  });
  return html`<form class="stack tight" @submit=${block}>
      <label>${text('tools.why')} <small>${text('tools.whyHint')}</small><input id="reason" required maxlength="256" autocomplete="off" placeholder=${text('tools.whyExample')}></label>
      <div class="line"><button class="go" id="block" ?disabled=${map.busy || choice.size === 0}>${text('tools.block', { count: choice.size })}</button>
        <button type="button" class="plain" id="unblock" ?disabled=${map.busy || choice.size === 0} @click=${unblock}>${text('tools.unblock')}</button></div></form>
    ${renderNoted(map)}
    ${(plan?.blocks ?? []).length > 0 ? html`<h2 class="kicker">${text('tools.blockedNow')}</h2><ul class="signs">${plan.blocks.map(({ reason, labels }) => html`
      <li><svg viewBox="0 0 22 22" aria-hidden="true"><path d="M6 6l10 10M16 6L6 16" stroke="var(--muted)" stroke-width="2.2" stroke-linecap="round"/></svg>
        ${reason}<em>${number(labels.length)}</em>
        <button class="plain small" aria-label=${text('tools.chooseBlocked', { reason })} @click=${() => chooseLabels(map, labels)}>${text('tools.choose')}</button></li>`)}</ul>` : nothing}`;
}

/** What a change does not do, above all for who has the objects. */
function renderNoted(map) {
  return (map.noted ?? []).map(({ note, labels }) => html`<p class="notice warn noted">${text('tools.noted', { labels: named(labels.map((label) => map.desk.names.seat(label))), note })}</p>`);
}

function named(labels) {
  const first = labels.slice(0, 5).join('; ');
  return labels.length > 5 ? text('tools.andMore', { labels: first, count: labels.length - 5 }) : first;
}

/** Why objects are blocked, by reason; those that are not, by the empty one. */
function reasonsOf({ blocks }, labels) {
  const reasons = new Map(blocks.flatMap((block) => block.labels.map((label) => [label, block.reason])));
  return Map.groupBy(labels, (label) => reasons.get(label) ?? '');
}

/** Takes a block back: what was blocked before is blocked for its old reason. */
async function unblockTo(map, before) {
  map.noted = [];
  for (const [blockReason, labels] of before) {
    await map.tools.update(labels, { blockReason });
  }
  await map.learnPlan();
  map.say(text('tools.asBefore'));
}

function chooseLabels({ choice, chart }, labels) {
  choice.selected.clear();
  choice.toggleAll(labels.map((label) => chart.indexOf(label)).filter((object) => object >= 0));
}

function renderChannel(map) {
  const { choice, chart, signs = [], plan } = map;
  const { areas } = choice;
  const give = (event) => {
    event.preventDefault();
    const channel = field(map, 'channel');
    const seats = choice.seats.map((object) => chart.labels[object]);
    const shares = areas.map((object) => [chart.labels[object], Number(field(map, `share-${object}`))]);
    map.act(async () => {
      map.noted = await map.tools.update(seats, { channel });
      for (const [label, capacity] of shares) {
        map.noted.push(...await map.tools.update([label], { channelCapacities: sharesWith(plan, label, channel, capacity) }));
      }
      map.say(text('tools.given', { count: seats.length + shares.length, channel }));
    });
  };
  const take = () => map.act(async () => {
    const seats = choice.seats.map((object) => chart.labels[object]);
    map.noted = [];
    await map.tools.update(seats, { channel: '' });
    await map.tools.update(areas.map((object) => chart.labels[object]), { channelCapacities: [] });
    map.say(text('tools.taken', { count: choice.size }));
  });
  return html`<form class="stack tight" @submit=${give}>
      <label>${text('seat.channel')} <small>${text('tools.channelHint')}</small>
        <input id="channel" list="channels" required maxlength="64" pattern="[A-Za-z0-9_\\-]{1,64}" title=${text('tools.channelForm')} autocomplete="off" spellcheck="false">
        <datalist id="channels">${signs.map(({ channel }) => html`<option value=${channel}></option>`)}</datalist></label>
      ${areas.map((object) => html`<label>${text('tools.placesOf', { label: chart.labels[object] })}
        <input id="share-${object}" type="number" required min="0" max=${chart.capacity(object)} value=${chart.capacity(object)}></label>`)}
      <div class="line"><button class="go" id="give" ?disabled=${map.busy || choice.size === 0}>${text('tools.give', { count: choice.size })}</button>
        <button type="button" class="plain" id="take" ?disabled=${map.busy || choice.size === 0} @click=${take}>${text('tools.take')}</button></div></form>
    ${renderNoted(map)}
    ${signs.length > 0 ? html`<h2 class="kicker">${text('tools.channels')}</h2><ul class="signs">${signs.map((sign) => renderSign(map, sign))}</ul>` : nothing}
    ${renderShares(plan)}`;
}

function renderSign(map, { channel, labels, color, dash, letter }) {
  return html`<li><svg viewBox="0 0 22 22" aria-hidden="true">${svg`<circle cx="11" cy="11" r="8.5" fill="none" stroke=${color} stroke-width="2"
      stroke-dasharray=${dash.join(' ')}/><text x="11" y="14.6" text-anchor="middle" font-size="10" font-weight="700" fill="var(--text)">${letter}</text>`}</svg>
    ${channel}<em>${number(labels.length)}</em>
    <button class="plain small" aria-label=${text('tools.chooseChannel', { channel })} @click=${() => chooseLabels(map, labels)}>${text('tools.choose')}</button></li>`;
}

function renderShares(plan) {
  const shared = (plan?.areas ?? []).filter(({ allotments }) => allotments.length > 1);
  return shared.length === 0 ? nothing : html`<ul class="signs">${shared.map(({ label, allotments }) => html`<li>${text('tools.shares', {
    label, shares: allotments.map(({ channel, capacity }) => `${channel || text('tools.everybody')} ${number(capacity)}`).join(', '),
  })}</li>`)}</ul>`;
}

/** An area's shares with that of one channel changed. */
function sharesWith(plan, label, channel, capacity) {
  const area = plan.areas.find((one) => one.label === label);
  const others = (area?.allotments ?? []).filter((one) => one.channel && one.channel !== channel);
  return [...others, { channel, capacity }].filter((one) => one.capacity > 0)
    .map((one) => ({ channel: one.channel, capacity: one.capacity }));
}

function renderRelease(map) {
  const { choice } = map;
  const statusOf = (object) => map.map.locate(map.chart.labels[object])?.status ?? 'free';
  const taken = choice.seats.filter((object) => statusOf(object) !== 'free');
  const others = choice.size - taken.length;
  const release = () => map.act(async () => {
    const released = await map.tools.release(taken.map((object) => map.chart.labels[object]));
    map.say(text('tools.released', { count: released }));
  });
  return html`<p class="hint">${text('tools.releaseHint')}</p>
    ${others > 0 ? html`<p class="notice" id="left-out">${text('tools.leftOut', { count: others })}</p>` : nothing}
    <button class="stop" id="release" ?disabled=${map.busy || taken.length === 0} @click=${release}>${text('tools.release', { count: taken.length })}</button>`;
}
