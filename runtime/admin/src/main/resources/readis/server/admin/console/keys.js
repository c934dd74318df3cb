// The list of keys: finds them by pattern, type and database. value.js shows the selected one.

import {get, isRefusal, serverRun} from './api.js';
import {amount, byId, bytes, clock, count, duration, element, escaped, shortened, show, typeMark, unescapedPattern}
  from './dom.js';
import * as value from './value.js';

const TYPES = ['string', 'list', 'set', 'zset', 'hash', 'stream'];
// A search pauses when it has found this many more keys.
const PAGE = 100;
// SCAN's COUNT when a pattern or a type filters the keys.
const FILTERED_STEP = 1000;
// A pattern in which every special character is escaped.
const WITHOUT_WILDCARDS = /^(?:[^*?[\\]|\\.)+$/su;
// A name such as `cache[1]` or `App\Models\User` does not match itself as a pattern, so it is also looked up as typed.
const MISSES_ITSELF = /[[\\]/;
// The fields of the form, which survive a reload of the page.
const FIELDS = ['key-pattern', 'key-type', 'key-database'];

// The search that the list shows. It has its own copy of the form, which may be edited meanwhile.
let search = null;

export function begin(databases) {
  show('key-type', element('option', {value: ''}, 'All types'), TYPES.map(type => element('option', {}, type)));
  for (let index = 0; index < databases; index++) {
    byId('key-database').append(element('option', {value: index}, `Database ${index}`));
  }
  FIELDS.forEach(id => { byId(id).value = sessionStorage.getItem(id) ?? byId(id).value; });
  byId('key-database').value ||= 0;
  byId('key-search').addEventListener('submit', event => { event.preventDefault(); reload(); });
  // Not on the pattern: its change event comes with the click that leaves it, and would remove the clicked key.
  byId('key-type').addEventListener('change', find);
  byId('key-database').addEventListener('change', find);
  byId('key-more').addEventListener('click', () => more(search));
  byId('key-stop').addEventListener('click', () => { search.isStopped = true; });
  byId('key-list').addEventListener('keydown', walk);
}

// Loads the list and the selected key again.
export function reload() {
  return Promise.all([find(), value.load()]);
}

// Called every second: reads the selected key again, and resumes a search that the server did not answer.
export async function follow() {
  if (search && isFromAnEarlierRun(search)) {
    start(search);
  } else if (search?.isInterrupted) {
    more(search);
  }
  await value.follow();
}

// Starts a search with what the form says.
function find() {
  show('link-problem');
  FIELDS.forEach(id => sessionStorage.setItem(id, byId(id).value));
  const [typed, type, database] = FIELDS.map(id => byId(id).value);
  return start({typed, type, database: Number(database)});
}

// After a restart, the keys found may be gone, and the cursor means nothing, because the hash function has a new seed.
const isFromAnEarlierRun = own => own.run && own.run !== serverRun;

function start({typed, type, database}) {
  search = {typed, pattern: unescapedPattern(typed), type, database, cursor: '0', names: new Set(), checked: 0,
    startedAt: Date.now()};
  value.keepOnlyIn(search.database);
  byId('key-list').replaceChildren();
  byId('key-more').hidden = true;
  return more(search);
}

// Continues a search. Once a newer one has started, it changes nothing on the page.
async function more(own) {
  if (own.isRunning) {
    return;
  }
  Object.assign(own, {isRunning: true, isStopped: false, isInterrupted: false});
  const failed = await advance(own).catch(error => error);
  own.isRunning = false;
  own.isInterrupted = failed && !isRefusal(failed) && !own.isStopped;
  if (own === search) {
    byId('key-stop').hidden = true;
    byId('key-more').hidden = own.cursor === '0';
    show('key-note', failed ? failed.message : summary());
  }
}

async function advance(own) {
  show('key-note', 'Searching …');
  if (own.cursor === '0' && MISSES_ITSELF.test(own.typed)) {
    // This key may be forbidden, or on another node, although the pattern has matches here.
    await lookUp(own, own.typed).catch(failed => isRefusal(failed) || Promise.reject(failed));
  }
  if (WITHOUT_WILDCARDS.test(own.pattern)) {
    // The pattern names one key, which SCAN might reach only after all the others.
    await lookUp(own, own.pattern.replace(/\\(.)/gsu, '$1'))
      .catch(failed => isRefusal(failed) && own.names.size > 0 || Promise.reject(failed));
  } else if (own === search) {
    await scan(own);
  }
}

async function lookUp(own, name) {
  const key = await value.factsOf(name, own.database);
  own.run = serverRun;
  if (own === search && key && ['', key.type].includes(own.type)) {
    list([key]);
  }
}

// Adds the keys that the list does not have yet.
function list(keys) {
  const fresh = keys.filter(({key}) => !search.names.has(nameOf(key)));
  fresh.forEach(({key}) => search.names.add(nameOf(key)));
  byId('key-list').append(...fresh.map(row));
}

// A step of SCAN may find nothing although there is more, and may repeat a key.
async function scan(own) {
  const wanted = own.names.size + PAGE;
  const step = own.pattern || own.type ? FILTERED_STEP : PAGE;
  byId('key-stop').hidden = false;
  do {
    show('key-note', `Scanning: ${count(own.names.size)} found among about ${count(own.checked)} keys …`);
    const page = await get(`keys?db=${own.database}&count=${step}&cursor=${own.cursor}&match=${escaped(own.pattern)}`
      + `&type=${own.type}`);
    if (own !== search) {
      return;
    }
    if (isFromAnEarlierRun(own)) {
      return start(own);
    }
    own.run = serverRun;
    list(page.keys);
    own.cursor = page.cursor;
    own.checked += step;
  } while (own.cursor !== '0' && own.names.size < wanted && !own.isStopped && !byId('keys').hidden);
}

// The list does not follow the server, so the note says what was searched for, and when.
function summary() {
  const all = byId('key-list').children.length;
  const found = search.cursor !== '0' ? `${amount(all, 'key')} so far` : all === 0 ? 'No matching keys' : amount(all, 'key');
  const hint = all === 0 && MISSES_ITSELF.test(search.typed) ? '. In a pattern, write \\\\ for \\, and \\[ for [.' : '';
  return `${found}${search.typed && ` for ${search.typed}`}, as of ${clock(search.startedAt)}${hint}`;
}

const nameOf = key => key.text ?? key;

function row({key, type, ttl, memory}) {
  return element('li', {}, element('button', {type: 'button', 'aria-current': value.isSelected(nameOf(key)) && 'true',
    click: event => choose(nameOf(key), event.currentTarget)},
    typeMark(type), element('span', {class: 'name'}, shortened(key)),
    element('span', {class: 'fact'}, ttl >= 0 ? `${duration(ttl)} · ` : '', bytes(memory))));
}

// The arrows go from key to key.
function walk(event) {
  const step = {ArrowDown: 'nextElementSibling', ArrowUp: 'previousElementSibling'}[event.key];
  const next = step && event.target.closest('li')?.[step]?.firstChild;
  if (next) {
    event.preventDefault();
    next.focus();
  }
}

// Shows the database and the key of an address such as `#keys/0/"user:1"`, or says what is wrong with it.
export function open(database, quotedName) {
  const databases = [...byId('key-database').options].map(option => option.value);
  if (!databases.includes(database)) {
    return refuseLink(`The link names database ${database}, but the last database is ${databases.at(-1)}.`);
  }
  byId('key-database').value = database;
  const name = nameIn(quotedName);
  if (typeof name === 'string') {
    return Promise.all([find(), choose(name)]);
  }
  return quotedName ? refuseLink(`The link's key must be in double quotes, as in #keys/${database}/"user:1".`) : reload();
}

function nameIn(quotedName) {
  try {
    return JSON.parse(decodeURIComponent(quotedName));
  } catch {
    return null;
  }
}

function refuseLink(reason) {
  value.keepOnlyIn(null);
  const listed = find();
  show('link-problem', reason);
  return listed;
}

function choose(name, button) {
  show('link-problem');
  byId('key-list').querySelector('[aria-current]')?.removeAttribute('aria-current');
  button?.setAttribute('aria-current', 'true');
  return value.select(name, search.database, removeSelected);
}

function removeSelected() {
  const listed = byId('key-list').querySelector('li:has([aria-current])');
  if (listed) {
    listed.remove();
    show('key-note', summary());
  }
}
