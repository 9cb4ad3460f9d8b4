import { css, html, nothing } from 'lit';
import { roleWords } from './cluster-words.js';
import { listed, number } from './formats.js';
import { OfficePart, pill } from './office-part.js';
import { office } from './office-style.js';
import { lasting } from './office-words.js';
import { textsOf } from './texts.js';

const text = textsOf('cluster');

const LAGS_ENTRIES = 1000;

/** With fewer voters a cluster is not meant to survive a loss. */
const SURVIVES_ONE = 3;

/** Every shard's copies: who leads, how far each is, and whether they agree. */
export class ClusterShards extends OfficePart {
  static properties = { cluster: { attribute: false }, locked: { type: Boolean } };

  static styles = [office, css`
    h3 { margin: 0; font-size: 16px; }
    .votes { gap: 6px 18px; flex-wrap: wrap; color: var(--muted); font-size: 14px; }
    /* What is only heard is placed within, or the page would be as wide as the table. */
    .scroll { position: relative; }
    .late { color: var(--warn); font-weight: 620; }
    tr.silent :is(td, th) { color: var(--muted); }
    th[scope=row] { font-size: 14.5px; color: var(--text); font-weight: 620; }
    td small { color: var(--muted); font-size: 12.5px; }
  `];

  constructor() {
    super();
    this.cluster = null;
    this.locked = false;
  }

  render() {
    return html`<section aria-labelledby="shards" class="stack tight"><h2 id="shards">${text('shards.title')}</h2>
      ${this.cluster.shards.map((shard) => this.renderShard(shard))}</section>`;
  }

  renderShard(shard) {
    const { shard: name, leader, replicas } = shard;
    return html`<div class="card stack tight" id="shard-${name}">
      <div class="line ends"><h3>${name}</h3>${pill(leader
        ? { word: this.cluster.alone ? text('shards.ledByThisNode') : text('shards.ledBy', { node: leader }), sign: '★', tone: 'good' }
        : { word: text('shards.nobodyLeads'), sign: '‼', tone: 'warn' })}</div>
      ${renderVotes(shard)}
      <div class="scroll" tabindex="0" role="region" aria-label=${text('shards.copies', { shard: name })}><table>
        <thead><tr><th scope="col">${text('shards.node')}</th><th scope="col">${text('shards.role')}</th><th scope="col" class="number">${text('shards.term')}</th><th scope="col" class="number">${text('shards.applied')}</th>
          <th scope="col" class="number">${text('shards.lacks')}</th><th scope="col" class="number">${text('shards.committed')}</th><th scope="col">${text('shards.hash')}</th>
          <th scope="col" class="number">${text('shards.waiting')}</th><th scope="col">${text('shards.snapshot')}</th>
          ${this.cluster.alone ? nothing : html`<th scope="col"><span class="unseen">${text('shards.actions')}</span></th>`}</tr></thead>
        <tbody>${replicas.map((replica) => this.renderReplica(shard, replica))}</tbody></table></div></div>`;
  }

  renderReplica({ shard, leader, replicas }, replica) {
    const { node, heard, role, term, appliedIndex, committedIndex, lagEntries, queuedCommands, entriesInFlight } = replica;
    return html`<tr class=${heard ? '' : 'silent'} data-node=${node}><th scope="row">${node}</th><td>${pill(roleWords(replica))}</td>
      <td class="number">${number(term)}</td><td class="number">${number(appliedIndex)}</td>
      <td class="number">${renderLag(replica, leader)}</td>
      <td class="number">${committedIndex === undefined ? '·' : number(committedIndex)}</td>
      <td>${renderHash(replica, replicas)}</td>
      <td class="number">${queuedCommands === undefined ? '·' : html`${number(queuedCommands)} <small>${text('shards.inFlight', { count: entriesInFlight })}</small>`}</td>
      <td>${renderSnapshot(replica)}</td>
      ${this.cluster.alone ? nothing : html`<td>${role === 'leader' && heard ? nothing : html`<button class="small plain" id="lead-${shard}-${node}"
        aria-label=${text('shards.haveLead', { node, shard })} ?disabled=${!this.mayLead(replica) || this.locked || lagEntries === undefined}
        @click=${() => this.tell('wish', { kind: 'transfer', shard, node, from: leader })}>${text('shards.makeLeader')}</button>`}</td>`}</tr>`;
  }

  mayLead({ node, heard, voter, role }) {
    const draining = this.cluster.nodes.find(({ name }) => name === node)?.draining;
    return heard && voter !== false && role !== 'listener' && !draining;
  }
}

/** Who votes by word of the leader; builds before it was told say nothing of that. */
function renderVotes({ leader, members = [], lossesLeft }) {
  if (members.length === 0) {
    return nothing;
  }
  const voters = members.filter(({ votes }) => votes);
  const followers = members.filter(({ votes }) => !votes);
  const missing = members.filter(({ heard }) => !heard);
  const risky = lossesLeft === 0 && voters.length >= SURVIVES_ONE;
  return html`<div class="line votes"><span>${text('shards.voters', { nodes: names(voters) })}</span>
    ${followers.length > 0 ? html`<span>${text('shards.followers', { nodes: names(followers) })}</span>` : nothing}
    ${missing.length > 0 ? html`<span class="late">${text('shards.missing', { nodes: names(missing) })}</span>` : nothing}
    ${leader ? pill(lossesLeft > 0 ? { word: text('shards.losses', { count: lossesLeft }), sign: '✓', tone: 'quiet' }
      : { word: text('shards.noLossLeft'), sign: risky ? '‼' : '·', tone: risky ? 'warn' : 'quiet' }) : nothing}</div>`;
}

function names(members) {
  return listed(members.map(({ node }) => node));
}

function renderLag({ lagEntries, role, heard }, leader) {
  if (lagEntries === undefined || (role === 'leader' && heard)) {
    return leader ? html`<span aria-hidden="true">–</span><span class="unseen">${text('shards.lacksNothing')}</span>` : text('shards.lacksUnknown');
  }
  const late = lagEntries > LAGS_ENTRIES;
  return html`<span class=${late ? 'late' : ''}>${late ? '! ' : ''}${number(lagEntries)}</span>`;
}

/** Copies at the same entry have the same hash; at others they cannot be compared. */
function renderHash({ node, appliedIndex, stateHash, heard }, replicas) {
  const same = replicas.filter((other) => other.node !== node && other.heard && heard && other.appliedIndex === appliedIndex);
  const differs = same.some((other) => other.stateHash !== stateHash);
  const word = differs ? `≠ ${text('shards.differs')}` : same.length > 0 ? `✓ ${text('shards.agrees')}` : '';
  return html`<code title=${stateHash}>${stateHash.slice(0, 8)}</code> <small class=${differs ? 'late' : ''}>${word}</small>`;
}

function renderSnapshot({ snapshotIndex, snapshotAgeMillis }) {
  if (snapshotIndex === undefined) {
    return '·';
  }
  return snapshotIndex === 0 ? text('shards.noSnapshot')
    : html`${text('shards.old', { time: lasting(snapshotAgeMillis ?? 0) })} <small>${text('shards.atIndex', { index: snapshotIndex })}</small>`;
}

customElements.define('cluster-shards', ClusterShards);
