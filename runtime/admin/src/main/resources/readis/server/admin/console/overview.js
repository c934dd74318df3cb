// The overview: how busy the server is, where its memory goes, what is slow, who stands beside it.

import {get, plain, run} from './api.js';
import {bar, chart, peak, sparkline} from './charts.js';
import {amount, byId, bytes, clock, count, duration, element, linkTo, nothing, shortened, show, table, typeMark, visible}
  from './dom.js';
import {drawTopology} from './topology.js';

// How much the curves show: as much as is known, and so many seconds.
const SECONDS = 120;
const LEAST_SECONDS = 30;
const SAMPLE = 2000;
const SAMPLE_STEP = 200;
// A key with this share of a sample's memory changes the result greatly by being in the sample.
const DECISIVE_SHARE = 0.1;

// What the small gauges show: a title, what is kept of two reports of INFO that lie `seconds` apart, and how it is written.
const GAUGES = [
  ['Hit rate', (now, change) => hitRate(change), value => value === null ? 'no reads' : `${count(100 * value)} %`],
  ['Clients', now => Number(now.connected_clients) - 1, count],
  ['Memory', now => Number(now.used_memory), bytes],
  ['Network in', (now, change) => change('total_net_input_bytes'), value => `${bytes(value)}/s`],
  ['Network out', (now, change) => change('total_net_output_bytes'), value => `${bytes(value)}/s`],
  ['Keys', now => keys(now), count],
];

const rates = [];
const courses = GAUGES.map(() => []);
let before = null;
// The time of the newest entry of `rates`, in ms.
let keptAt = null;
// How many keys the server had when their memory was last sampled.
let keysAtSample = 0;

function hitRate(change) {
  const hits = change('keyspace_hits');
  const all = hits + change('keyspace_misses');
  return all === 0 ? null : hits / all;
}

function keys(now) {
  return Object.entries(now).filter(([name]) => /^db\d+$/.test(name))
    .reduce((sum, [, text]) => sum + Number(text.match(/keys=(\d+)/)[1]), 0);
}

function keep(list, value) {
  list.push(value);
  if (list.length > SECONDS) {
    list.shift();
  }
}

// Adds a gap to the curves for each whole second between their newest entry and `time`.
function keepGapUntil(time) {
  for (keptAt = Math.max(keptAt ?? time, time - 1000 * SECONDS); keptAt + 1000 <= time; keptAt += 1000) {
    [rates, ...courses].forEach(list => keep(list, undefined));
  }
}

// Records that the server has not answered.
export function miss() {
  before = null;
  keepGapUntil(Date.now());
  drawRates();
}

// Takes a report of INFO in. The first one only says from where to count.
export function sample(info) {
  const now = Object.assign({}, ...Object.values(info));
  // Reports come a little more than a second apart, so only a longer wait is a gap.
  keepGapUntil(Date.now() - 1500);
  keptAt = Date.now();
  if (before && before.run_id === now.run_id && now.server_time_usec - before.server_time_usec > 0) {
    const seconds = (now.server_time_usec - before.server_time_usec) / 1e6;
    const change = name => Math.max(0, (now[name] - before[name]) / seconds);
    // What the admin pages ask themselves is not the work of the server.
    keep(rates, Math.max(0, change('total_commands_processed') - change('admin_commands_processed')));
    GAUGES.forEach(([, measure], index) => keep(courses[index], measure(now, change)));
  } else if (rates.length > 0) {
    [rates, ...courses].forEach(list => keep(list, undefined));
  }
  before = now;
}

export function drawRates() {
  const seconds = Math.max(LEAST_SECONDS, rates.length);
  byId('rate').textContent = rates.at(-1) === undefined ? '–' : count(rates.at(-1));
  byId('rate-note').textContent = rates.length > 1 ? `peak ${count(peak(rates))} in ${rates.length} s` : '';
  show('rate-chart', ...chart(rates, seconds, count));
  show('gauges', GAUGES.map(([title, , format], index) => {
    const latest = courses[index].at(-1);
    return element('div', {class: 'gauge'}, element('h2', {}, title),
      element('output', {}, latest === undefined ? '–' : format(latest)),
      sparkline(courses[index].map(value => value === null ? 0 : value), seconds));
  }));
}

// Whether the number of keys has changed by more than a tenth since `drawMemory`.
export const isMemoryOutdated = info => Math.abs(keys(info?.Keyspace ?? {}) - keysAtSample) > keysAtSample / 10;

// Weighs some keys of the fullest database, and shows which types take the memory. Without INFO, it uses database 0.
export async function drawMemory(info) {
  keysAtSample = keys(info?.Keyspace ?? {});
  const databases = Object.entries(info?.Keyspace ?? {})
    .map(([name, text]) => [Number(name.slice(2)), Number(text.match(/keys=(\d+)/)[1])]).sort((a, b) => b[1] - a[1]);
  if (info && databases.length === 0) {
    show('memory', nothing('There are no keys yet. Try SET greeting hello on the command line.'));
    show('largest', nothing('The largest keys of a sample appear here.'));
    return;
  }
  const [database, all] = databases[0] ?? [0, null];
  const types = {};
  let largest = [];
  let seen = 0;
  let steps = 0;
  let cursor = '0';
  do {
    const page = await get(`memory?db=${database}&count=${SAMPLE_STEP}&cursor=${cursor}`);
    for (const [type, {keys, bytes}] of Object.entries(page.types)) {
      const sum = types[type] ??= {keys: 0, bytes: 0};
      sum.keys += keys;
      sum.bytes += bytes;
      seen += keys;
    }
    largest = [...largest, ...page.largest].sort((a, b) => b.bytes - a.bytes).slice(0, 8);
    cursor = page.cursor;
  } while (cursor !== '0' && ++steps < SAMPLE / SAMPLE_STEP);
  const of = cursor === '0' ? amount(seen, 'key') : `A sample of ${count(seen)}${all ? ` of ${count(all)}` : ''} keys`;
  const source = `${of} in database ${database}`;
  showTypes(types, seen, source, cursor === '0' ? null : largest[0]);
  showLargest(largest, database, source);
}

// `largest` is the sample's largest key, or null if the sample is the whole database.
function showTypes(types, seen, source, largest) {
  const order = Object.entries(types).sort((a, b) => b[1].bytes - a[1].bytes);
  const sum = order.reduce((total, [, {bytes}]) => total + bytes, 0);
  show('memory', bar(order.map(([type, size]) => [type, size.bytes, `${type}: ${bytes(size.bytes)}`])),
    table(['Type', 'Share', 'Keys', 'Per key'], order.map(([type, size]) => element('tr', {},
      element('td', {}, typeMark(type)), element('td', {class: 'number'}, `${(100 * size.bytes / (sum || 1)).toFixed(1)} %`),
      element('td', {class: 'number'}, `${(100 * size.keys / seen).toFixed(1)} %`),
      element('td', {class: 'number'}, bytes(size.bytes / size.keys)))), 'Memory by type'),
    largest?.bytes > DECISIVE_SHARE * sum ? element('p', {class: 'note'}, `One sampled ${largest.type} key takes `
      + `${count(100 * largest.bytes / sum)} % of the sample's memory, so the whole database may differ.`) : [],
    element('p', {class: 'note'}, `${source}${before ? memoryUse(before) : ''}. As of ${clock()}.`));
}

const memoryUse = now => `, of ${bytes(Number(now.used_memory))} used; `
  + (Number(now.maxmemory) ? `the limit is ${bytes(Number(now.maxmemory))}` : 'there is no limit');

const keyLink = (key, database) => element('a', {href: linkTo(key.text ?? key, database)}, shortened(key));

function showLargest(largest, database, source) {
  show('largest', ranks(largest.map(({key, type, bytes: size}) =>
    ({key, type, database, size, text: `${type} · ${bytes(size)}`}))),
  element('p', {class: 'note'}, `${source}. As of ${clock()}.`));
}

// Keys with a figure each, the largest first; the lines below them compare the sizes.
function ranks(keys) {
  const most = keys[0]?.size || 1;
  return element('ol', {class: 'ranks'}, keys.map(({key, type, database, size, text}) => {
    const rank = element('li', {}, keyLink(key, database), element('span', {class: 'number'}, text),
      element('span', {class: 'length', 'data-type': type}));
    rank.lastChild.style.inlineSize = `${100 * size / most}%`;
    return rank;
  }));
}

export async function drawSlow() {
  const {entries} = await get('slowlog?count=8');
  show('slow', entries.length === 0 ? nothing('No command has taken longer than slowlog-log-slower-than.')
    : table(['Took', 'Command', 'When'], entries.map(entry => element('tr', {},
      element('td', {class: 'number'}, duration(entry.micros / 1000)),
      element('td', {class: 'code'}, entry.command.flatMap(word => [...visible(word), ' '])),
      element('td', {class: 'when'}, ago(entry.time)))), 'Slow commands'));
}

function ago(seconds) {
  const ms = Date.now() - 1000 * seconds;
  return ms < 2000 ? 'just now' : `${duration(ms)} ago`;
}

// Counting costs each command a little, so a person decides.
export async function drawHot() {
  const {reply} = await get('hotkeys');
  if (reply.type === 'error' && !plain(reply).includes('hotkeys-tracking')) {
    show('hot', nothing(plain(reply)));
    return;
  }
  if (reply.type === 'error') {
    const begin = element('button', {type: 'button', click: async () => {
      try {
        const {reply: result} = await run('CONFIG SET hotkeys-tracking yes');
        await (result.type === 'error' ? show('hot', nothing(plain(result))) : drawHot());
      } catch (failed) {
        show('hot', nothing(failed.message));
      }
    }}, 'Enable tracking');
    show('hot', nothing('Hot key tracking is off.'), element('p', {class: 'actions'}, begin));
    return;
  }
  const keys = plain(reply);
  show('hot', keys.length === 0 ? nothing('No hot keys.') : ranks(keys.map(hot => ({key: hot.key,
    database: hot.database, size: hot.percent, text: `${count(hot['requests-per-second'])}/s`}))));
}

export async function drawTopologyOf(info) {
  const isCluster = info.Cluster?.cluster_enabled === '1';
  byId('topology-title').textContent = isCluster ? 'Slots and shards' : 'Replicas';
  const shards = isCluster ? plain((await get('cluster')).reply) : [];
  const error = typeof shards === 'string' && shards;
  show('topology', error ? nothing(error) : drawTopology(info, shards));
}
