// Turns the events of a run into entries, each with the state of all nodes and links, and folds them into rows.
'use strict';

const anyOf = (...patterns) => new RegExp(patterns.map(pattern => pattern.source).join('|'));
const CONTROL_MESSAGE = anyOf(/PSYNC|\+CONTINUE|\+FULLRESYNC|RDB snapshot|SLAVEOF|RESTORE-ASKING/,
  /\b(FAIL|FAILOVER_AUTH_\w+|UPDATE|MEET|MFSTART)\b/, /is-master-down-by-addr .* \w{40}|^:[01] \w{40}/);
const DECISION_LOG = anyOf(/^[+-]([so]down master|try-failover|vote-for|elected|switch-master|convert|failover-abort|tilt)/,
  /^(Marking node|Clear FAIL|Start(ing a failover| of) election|Failover auth|Cluster state changed|configEpoch)/,
  /^(Partial resynchronization (request|not accepted)|Connection with master lost)/);
/** Sentinels ask for opinions and for votes with one command, which is hard to read. The footer shows the original. */
const PLAIN_WORDS = [
  [/SENTINEL is-master-down-by-addr (\S+) \d+ \*/g, 'is $1 down?'],
  [/SENTINEL is-master-down-by-addr \S+ (\d+) (\w+)/g, 'vote for $2 in epoch $1?'],
  [/:0 \* :0/g, 'no, it is up'],
  [/:1 \* :0/g, 'yes, it is down'],
  [/:[01] (\w+) :(\d+)/g, 'I voted for $1 in epoch $2'],
];
const FOLDED_NOUNS = {heartbeat: 'heartbeat', traffic: 'message', log: 'log line', state: 'state update'};
const SHORTEST_FOLD_MS = 100;
/** An undisturbed message arrives within a millisecond, and is drawn in one row. */
const SHORTEST_FLIGHT_MS = 2;

const link = (from, to) => `${from} → ${to}`;
const seconds = millis => (millis / 1000).toFixed(3);
const counted = (count, noun) => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** The node states, values, paused nodes and cut links after an event. Worlds are immutable, so entries share them. */
function worldAfter(world, {kind, node, text}) {
  if (kind === 'STATE') {
    const paused = world.paused.filter(name => name !== node || text !== 'down');
    return {...world, paused, states: new Map(world.states).set(node, text)};
  }
  if (kind === 'VALUES') return {...world, values: new Map(world.values).set(node, text)};
  const [verb, ...names] = kind === 'STEP' ? text.split(' ') : [];
  const all = [...world.states.keys()];
  switch (verb) {
    case 'partition': return {...world, cuts: new Set([...world.cuts, ...linksAcross(names)])};
    case 'cut': return {...world, cuts: new Set(world.cuts).add(link(...names))};
    case 'isolate': return {...world, cuts: new Set([...world.cuts, ...linksAcross([...names, '|', ...all])])};
    case 'connect': return {...world, cuts: new Set(linksOutside(names.join(' ').split(' | '), all))};
    case 'pause': return {...world, paused: [...world.paused, names[0]]};
    case 'resume': return {...world, paused: world.paused.filter(name => name !== names[0])};
    case 'heal': return {...world, cuts: new Set(), paused: []};
    default: return world;
  }
}

function linksAcross(names) {
  const bar = names.indexOf('|');
  return names.slice(0, bar).flatMap(left => names.slice(bar + 1).filter(right => right !== left)
    .flatMap(right => [link(left, right), link(right, left)]));
}

/** The links between nodes that share none of the groups, such as 'a b' and 'b c'. */
const linksOutside = (groups, all) => all.flatMap(from => all
  .filter(to => to !== from && !groups.some(group => [from, to].every(name => group.split(' ').includes(name))))
  .map(to => link(from, to)));

function stateOf(world, node) {
  const state = world.states.get(node) ?? 'starting';
  return world.paused.includes(node) && state !== 'down' ? state.replace(/[^,]*/, 'paused') : state;
}

const roleOf = (world, node) => stateOf(world, node).match(/\w*/)[0];
const isCut = (world, from, to) => world.cuts.has(link(from, to));
const isSevered = (world, one, other) => isCut(world, one, other) && isCut(world, other, one);

/** The cut links whose opposite direction still works, as [from, to]. */
const oneWayCuts = (world, nodes) => nodes.flatMap(from =>
  nodes.filter(to => isCut(world, from, to) && !isCut(world, to, from)).map(to => [from, to]));

/** Whether a message that is on its way has to wait. */
const isHeld = (world, {from, node}) => isCut(world, from, node) || world.paused.includes(node);

/** The nodes that reach fewer peers than the best-connected node: the smaller side of a partition. */
function cutOff(world, nodes) {
  const unreachable = nodes.map(node => nodes.filter(other => other !== node && isSevered(world, node, other)).length);
  const fewest = Math.min(...unreachable);
  const isEvenSplit = fewest > 0 && fewest === Math.max(...unreachable);
  return nodes.filter((node, i) => isEvenSplit ? !isSevered(world, nodes[0], node) : unreachable[i] > fewest);
}

/** Milestones and decisions are always shown; the other categories can be folded. */
function categoryOf({kind, node, text}, before) {
  switch (kind) {
    case 'HEARTBEAT': return 'heartbeat';
    case 'MESSAGE':
    case 'IN_FLIGHT':
    case 'UNDELIVERED':
      // A sentinel's routine replies: to the setup of a link, and INFO in pieces.
      if (/^\+OK$|\(fragment/.test(text) && roleOf(before, node) === 'sentinel') return 'heartbeat';
      return CONTROL_MESSAGE.test(text) ? 'decision' : 'traffic';
    case 'LOG': return DECISION_LOG.test(text) ? 'decision' : 'log';
    case 'STATE': return text.split(',')[0] === before.states.get(node)?.split(',')[0] ? 'state' : 'milestone';
    case 'VALUES': return 'state';
    case 'REPLY':
    case 'STALE': return 'decision';
    case 'STEP': return /^(wait|until|expect|in) /.test(text) ? 'decision' : 'milestone';
    default: return 'milestone';
  }
}

/** A function that replaces addresses and node IDs by node names, and abbreviates replication IDs. */
function abbreviator({nodes, events}) {
  const names = new Map();
  for (const {kind, node, text} of events) {
    const id = kind === 'LOG' && text.match(/(?:, I'm|^Sentinel ID is) (\w{40})/);
    if (id) names.set(id[1], node);
  }
  return text => text.replace(/\b([0-9a-f]{40})\b( \(\))?/g, (_, id) => names.get(id) ?? id.slice(0, 6) + '…')
    .replace(/\b(\w+)\.test[ :]2?6379\b/g, '$1')
    .replace(/\b192\.0\.2\.(\d+)[ :]2?6379\b/g, (address, host) => nodes[host - 1] ?? address);
}

function labelOf({kind, node, text}, abbreviate) {
  const inWords = () => PLAIN_WORDS.reduce((label, [pattern, words]) => label.replace(pattern, words), abbreviate(text));
  switch (kind) {
    case 'STATE': return `${node} is ${text}`;
    case 'VALUES': return `${node} has ${text.replaceAll('\n', ', ') || 'none of the keys'}`;
    case 'MESSAGE':
    case 'IN_FLIGHT':
    case 'UNDELIVERED': return inWords();
    default: return abbreviate(text);
  }
}

function timeline(run) {
  const abbreviate = abbreviator(run);
  let world = {states: new Map(), values: new Map(), paused: [], cuts: new Set()};
  const entries = withDepartures(withStatesBeforeReports(run.events)).map((event, index) => {
    const category = categoryOf(event, world);
    world = worldAfter(world, event);
    return {...event, index, category, world, label: labelOf(event, abbreviate)};
  });
  markLostWrites(entries);
  foldRepetitions(entries);
  pairDepartures(entries);
  return entries;
}

/** States and values are read after a round, but a report such as a lost write is made during it, and describes them. */
function withStatesBeforeReports(events) {
  const ordered = [];
  let report = -1;
  for (const event of events) {
    if (report >= 0 && (event.time !== ordered[report].time || event.kind === 'STEP')) report = -1;
    if (report < 0 && ['LOST', 'STALE', 'VIOLATION'].includes(event.kind)) report = ordered.length;
    if (report >= 0 && ['STATE', 'VALUES'].includes(event.kind)) ordered.splice(report++, 0, event);
    else ordered.push(event);
  }
  return ordered;
}

/** A slow message gets a second event, for the time at which it was sent. */
function withDepartures(events) {
  const departures = events.flatMap((event, flight) => event.time - event.sent >= SHORTEST_FLIGHT_MS
    ? [{...event, kind: 'DEPARTURE', time: event.sent, flight, rank: 1}] : []);
  // Within a millisecond, the servers run before the script continues.
  let scriptTime;
  const ranked = events.map((event, flight) => {
    if (['STEP', 'REPLY'].includes(event.kind)) scriptTime = event.time;
    return {...event, flight, rank: scriptTime === event.time ? 2 : 0};
  });
  return [...ranked, ...departures].sort((a, b) => a.time - b.time || a.rank - b.rank);
}

/** Both ends of a message are shown or folded together. */
function pairDepartures(entries) {
  const departures = new Map(entries.filter(({kind}) => kind === 'DEPARTURE').map(entry => [entry.flight, entry]));
  for (const arrival of entries.filter(({kind, flight}) => kind !== 'DEPARTURE' && departures.has(flight))) {
    arrival.departure = Object.assign(departures.get(arrival.flight), {category: arrival.category, label: arrival.label});
  }
}

/** What became of a message that did not simply arrive. */
function fateOf({kind, node, time, sent, departure}) {
  if (kind === 'DEPARTURE') return `leaves for ${node}: `;
  if (kind === 'IN_FLIGHT') return `on its way to ${node} when the run ended: `;
  if (kind === 'UNDELIVERED') return `never reaches ${node}: `;
  return departure ? `arrives after ${time - sent} ms: ` : '';
}

/** The messages whose two ends are both among the rows, with the positions of those rows. */
function flightsIn(rows) {
  const positions = new Map(rows.map((row, position) => [row, position]));
  return rows.flatMap((row, last) => positions.has(row.departure) ? [{row, first: positions.get(row.departure), last}] : []);
}

/** A loss is reported when it is discovered, and quotes the command. This marks the command itself. */
function markLostWrites(entries) {
  const commands = entries.filter(entry => entry.kind === 'STEP' && entry.text.startsWith(entry.node + '> '));
  for (const loss of entries.filter(entry => entry.kind === 'LOST')) {
    const write = commands.findLast(({index, node, text}) =>
      index < loss.index && loss.text.startsWith(`${node} acknowledged ${text.slice(node.length + 2)} and lost it`));
    if (write && !write.isLost) Object.assign(write, {isLost: true, label: `${write.label} ← acknowledged, later lost`});
  }
}

/** A sentinel repeats its questions for as long as a master is down. The repetitions count as heartbeats. */
function foldRepetitions(entries) {
  const seen = new Set();
  for (const entry of entries) {
    if (entry.kind === 'LOG' && entry.text.startsWith('-sdown')) seen.clear();
    if (!['MESSAGE', 'UNDELIVERED', 'IN_FLIGHT'].includes(entry.kind)) continue;
    if (!/^(SENTINEL is-|:[01] \S+ :)/.test(entry.text)) continue;
    const message = entry.kind + link(entry.from, entry.node) + entry.label;
    if (seen.has(message)) entry.category = 'heartbeat';
    seen.add(message);
  }
}

/** The shown entries, with one row for each stretch of hidden ones. A brief stretch gets no row. */
function fold(entries, isShown) {
  const rows = [];
  let hidden = [];
  for (const entry of entries) {
    if (!isShown(entry)) {
      hidden.push(entry);
      continue;
    }
    if (hidden.length > 0 && entry.time - (rows.at(-1)?.time ?? 0) >= SHORTEST_FOLD_MS) rows.push(foldedRow(hidden));
    hidden = [];
    rows.push(entry);
  }
  return hidden.length > 0 ? [...rows, foldedRow(hidden)] : rows;
}

function foldedRow(hidden) {
  const {index, time, world} = hidden.at(-1);
  const events = hidden.filter(({kind}) => kind !== 'DEPARTURE');
  const text = Object.entries(FOLDED_NOUNS)
    .map(([category, noun]) => [events.filter(entry => entry.category === category).length, noun])
    .filter(([count]) => count > 0).map(([count, noun]) => counted(count, noun)).join(', ') || 'departures';
  return {kind: 'FOLD', category: 'folded', index, time, world, hidden, text, label: '▸ ' + text};
}
