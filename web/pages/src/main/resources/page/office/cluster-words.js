import { decimal, number } from './formats.js';
import { lasting } from './office-words.js';
import { textsOf } from './texts.js';

const text = textsOf('cluster');

/** How the operator's page words nodes, copies, alerts and amounts. */

export function nodeWords({ alive, ready, draining }) {
  if (!alive) {
    return { word: text('node.gone'), sign: '✕', tone: 'warn' };
  }
  if (draining) {
    return { word: text('node.draining'), sign: '⇣', tone: 'warn' };
  }
  return ready ? { word: text('node.ready'), sign: '●', tone: 'good' } : { word: text('node.notReady'), sign: '◐', tone: 'warn' };
}

const ROLES = {
  leader: ['★', 'good'],
  follower: ['○', 'quiet'],
  listener: ['◌', 'quiet'],
  candidate: ['◐', 'warn'],
};

export function roleWords({ role, heard }) {
  if (!heard) {
    return { word: text('notHeard'), sign: '✕', tone: 'warn' };
  }
  const [sign, tone] = ROLES[role] ?? ['·', 'quiet'];
  return { word: role in ROLES ? text(`role.${role}`) : role, sign, tone };
}

const SEVERITIES = { critical: ['‼', 'warn'], warning: ['!', 'warn'], info: ['i', 'quiet'] };

export function severityWords(severity) {
  const known = Object.hasOwn(SEVERITIES, severity);
  const [sign, tone] = known ? SEVERITIES[severity] : ['!', 'warn'];
  return { word: known ? text(`severity.${severity}`) : severity || text('noSeverity'), sign, tone };
}

const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];

export function bytes(count) {
  let value = count;
  let unit = 0;
  while (value >= 1024 && unit < UNITS.length - 1) {
    value /= 1024;
    unit++;
  }
  const amount = decimal(value, value >= 100 || unit === 0 ? 0 : 1);
  const name = UNITS[unit];
  return text(`size.${name}`, { amount });
}

/** A build's version as operators compare it. */
export function build({ version, behaviour }) {
  return version === undefined ? text('node.noBuild') : text('node.build', { version, behaviour: String(behaviour ?? '?') });
}

export function uptime({ alive, upMillis, silentMillis }) {
  if (!alive) {
    return text('node.silentFor', { time: lasting(silentMillis) });
  }
  return upMillis === undefined ? text('node.up') : text('node.upFor', { time: lasting(upMillis) });
}

/** What the others measured of a node's wall clock, the farthest of them. */
export function clockOf(name, nodes) {
  const measured = nodes.filter(({ alive }) => alive).flatMap(({ clocks }) => clocks).filter(({ node }) => node === name);
  const farthest = measured.sort((one, other) => Math.abs(other.offsetMillis) - Math.abs(one.offsetMillis))[0];
  if (!farthest) {
    return '';
  }
  const { offsetMillis, errorMillis } = farthest;
  return `${offsetMillis > 0 ? '+' : offsetMillis < 0 ? '−' : ''}${number(Math.abs(offsetMillis))} ± ${number(errorMillis)} ms`;
}

/** What changed between two looks at a cluster, in sentences, the worst tone of them. */
export function changes(before, after) {
  const said = [];
  let tone = 'good';
  for (const node of after.nodes) {
    const was = before.nodes.find(({ id }) => id === node.id);
    if (was?.alive && !node.alive) {
      said.push(text('isGone', { node: node.name }));
      tone = 'warn';
    } else if (was && !was.alive && node.alive) {
      said.push(text('isBack', { node: node.name }));
    }
  }
  for (const { shard, leader } of after.shards) {
    const was = before.shards.find((known) => known.shard === shard);
    if (was && was.leader !== leader) {
      said.push(leader ? text('leadsNow', { node: leader, shard }) : text('nobodyLeads', { shard }));
      tone = leader ? tone : 'warn';
    }
  }
  return { text: said.join(' '), tone };
}
