// The selected key: its facts and the start of its value, which follow the server.

import {get, isRefusal, serverRun} from './api.js';
import {prefill} from './command.js';
import {amount, byId, bytes, clock, duration, element, escaped, linkTo, quoted, show, typeMark, visible} from './dom.js';

// How much is shown at first: items of a collection, bytes of a string. "Show more" doubles it.
const ITEMS = 100;
const STRING_BYTES = 4096;
// In bytes. A page of a string ends before a character that does not fit.
const LONGEST_CHARACTER = 4;
// The server's limits for one request.
const MAX_ITEMS = 1000;
const MAX_BYTES = 4 << 20;
// "Show the rest" also extends the items after its own, until the value has this many characters.
const MAX_EXTENDED = 16 << 20;
// It extends items of up to twice the size of its own, and all of up to this many bytes.
const MIN_EXTENDED_ITEM = 64 << 10;
// A large value is read less often than every second, so that its contents arrive at about 100 KB per second.
const BYTES_PER_SECOND = 100_000;
const NOT_FOUND = 404;
// What every response says about the whole key, at little cost. If two responses disagree, the contents may differ too.
const FACTS = ['run', 'type', 'encoding', 'length', 'memory'];
const OUTDATED = 'The key\'s size, memory or encoding has changed, so these contents may be out of date.';
const TORN = 'The value changed while it was read, so parts may be missing, repeated or out of date.';

// The key in the pane, or null. `scale` multiplies how much is shown. `itemBytes` is where its items are cut, at least up to
// the item with the index `lastExtended`. `shown` is the value that was drawn last.
let selected = null;

const addressOf = (name, database) => `key?db=${database}&key=${escaped(name)}`;

const getPage = async address => ({...await get(address), run: serverRun});

const getFacts = (name, database) => getPage(`${addressOf(name, database)}&count=1&bytes=16`);

const agree = (one, other) => FACTS.every(fact => one[fact] === other[fact]);

// The type, TTL and size of a key, or null if it does not exist.
export const factsOf = (name, database) => getFacts(name, database)
  .catch(failed => failed.status === NOT_FOUND ? null : Promise.reject(failed));

export const isSelected = name => selected?.name === name;

// Clears the pane if its key is in another database.
export function keepOnlyIn(database) {
  if (selected?.database !== database) {
    selected = null;
    show('key-detail');
    byId('keys').classList.remove('has-detail');
  }
  showAddress();
}

// So that a reload of the page shows the same key.
function showAddress() {
  if (location.hash.startsWith('#keys')) {
    history.replaceState(null, '', selected ? linkTo(selected.name, selected.database) : '#keys');
  }
}

// Shows a key, and calls `onMissing` whenever it does not exist.
export function select(name, database, onMissing) {
  const key = selected = {name, database, onMissing, scale: 1, itemBytes: '', lastExtended: 0, reads: 0, dueAt: 0};
  const word = quoted(name);
  const commands = [['Delete', `DEL ${word}`], ['Expire', `EXPIRE ${word} 60`], ['Rename', `RENAME ${word} `]];
  show('key-detail', element('button', {type: 'button', class: 'back', click: back}, '← All keys'),
    element('h2', {}, visible(name)), element('p', {id: 'key-problem', class: 'nothing'}, 'Loading …'),
    element('div', {id: 'key-found', hidden: true}, element('dl', {id: 'key-facts'}),
      element('p', {class: 'actions'}, commands.map(([title, line]) => element('button', {type: 'button',
        title: `Puts ${line} into the command line`, click: () => prefill(line, database)}, title))),
      element('div', {class: 'contents'}, element('div', {id: 'key-value', tabindex: -1}),
        element('button', {id: 'value-more', type: 'button', click: () => {
          key.scale = 2 * key.shownScale;
          load();
        }}, 'Show more'))));
  byId('keys').classList.add('has-detail');
  byId('key-detail').scrollIntoView({block: 'nearest'});
  showAddress();
  return load();
}

function back() {
  byId('keys').classList.remove('has-detail');
  byId('key-list').querySelector('[aria-current]')?.focus();
}

// Checks a large value's facts, reads the value if that is due, and throws if the server cannot answer.
export async function follow() {
  let failed = selected?.contents?.length > BYTES_PER_SECOND && await check(selected);
  failed ||= selected && Date.now() >= selected.dueAt && await load();
  if (failed instanceof Error && !isRefusal(failed)) {
    throw failed;
  }
}

// Shows the key's current facts, and marks or hides contents that disagree with them. Returns the error, if there is one.
async function check(key) {
  const {shown} = key;
  const facts = await getFacts(key.name, key.database).catch(failed => failed);
  if (key !== selected || shown !== key.shown) {
    return null;
  }
  if (facts instanceof Error) {
    drawFailure(key, facts);
    return facts;
  }
  if (facts.run !== shown.run || facts.type !== shown.type || byId('key-found').hidden) {
    key.dueAt = 0;
    byId('key-found').hidden = true;
    show('key-problem', 'Loading …');
  } else if (!agree(facts, shown) && !byId('key-problem').hasChildNodes()) {
    show('key-problem', OUTDATED, ' ', element('button', {type: 'button', click: load}, 'Read again'));
  }
  drawFacts(key, facts);
  return null;
}

// Reads the selected key and shows it, unless a later read has started. Returns the value or the error. After a failure,
// `follow` tries again.
export async function load() {
  const key = selected;
  if (!key) {
    return;
  }
  const own = ++key.reads;
  const value = await read(key).catch(failed => failed);
  if (key !== selected || own !== key.reads) {
    return value;
  }
  if (value instanceof Error) {
    drawFailure(key, value);
  } else {
    draw(key, value);
  }
  return value;
}

function drawFailure(key, failed) {
  key.dueAt = 0;
  show('key-problem', failed.message);
  byId('key-found').hidden ||= isRefusal(failed);
  if (failed.status === NOT_FOUND) {
    key.onMissing();
  }
}

// Always reads from the start, because a kept cursor would skip items after another client has removed some.
// `extended` counts the items that were read with `itemBytes`.
async function read({name, database, scale, itemBytes, lastExtended, shown}) {
  const address = `${addressOf(name, database)}&count=${Math.min(Math.ceil(scale * ITEMS), MAX_ITEMS)}`;
  const pages = [];
  const readPage = async query => {
    const page = await getPage(address + query);
    pages.push({address: address + query, page});
    return page;
  };
  const bytesLeft = offset => Math.min(Math.ceil(scale * STRING_BYTES) - offset, MAX_BYTES);
  const value = {readAt: Date.now(), ...await readPage(`&bytes=${shown?.type === 'string' ? bytesLeft(0) : itemBytes}`)};
  const part = value.type === 'string' ? 'text' : 'items';
  let characters = JSON.stringify(value[part]).length;
  value.extended = value[part].length;
  // A scan may have returned every item, and still have empty buckets to visit.
  const wantsMore = () => part === 'text' ? bytesLeft(Number(value.cursor)) >= LONGEST_CHARACTER
    : value.items.length < scale * ITEMS || value.items.length === value.length;
  while (value.cursor !== '0' && wantsMore()) {
    const isExtended = value[part].length <= lastExtended || characters < MAX_EXTENDED;
    const size = part === 'text' ? bytesLeft(Number(value.cursor)) : isExtended ? itemBytes : '';
    const next = await readPage(`&bytes=${size}&cursor=${escaped(value.cursor)}`);
    value.isTorn ||= !agree(next, value) || next.before !== value.after;
    if (next.type !== value.type) {
      break;
    }
    value[part] = value[part].concat(next[part]);
    value.cursor = next.cursor;
    value.after = next.after;
    value.extended += isExtended ? next[part].length : 0;
    characters += JSON.stringify(next[part]).length;
  }
  const isMiscounted = part === 'items' && value.cursor === '0' && value.items.length !== value.length;
  return {...value, isTorn: value.isTorn || isMiscounted || await hasChanged(pages.slice(0, -1))};
}

// Reads these pages again. If they are the same before and after a value's last page, they held together with it.
async function hasChanged(pages) {
  const withoutTtl = page => JSON.stringify({...page, ttl: null});
  for (const {address, page} of pages) {
    if (withoutTtl(await getPage(address)) !== withoutTtl(page)) {
      return true;
    }
  }
  return false;
}

function drawFacts(key, facts) {
  show('key-facts', [['Database', key.database], ['Type', typeMark(facts.type)], ['Encoding', facts.encoding],
    ['Size', facts.type === 'string' ? bytes(facts.length) : amount(facts.length, 'item')], ['Memory', bytes(facts.memory)],
    ['Expires', facts.ttl < 0 ? 'never' : `in ${duration(facts.ttl)}`], ['Contents as of', clock(key.shown.readAt)]]
    .map(([title, text]) => element('div', {}, element('dt', {}, title), element('dd', {}, text))));
}

function draw(key, value) {
  const focused = document.activeElement;
  const hadFocus = byId('key-detail').contains(focused);
  const place = buttonsLike(focused).indexOf(focused);
  key.shown = value;
  show('key-problem', value.isTorn ? TORN : []);
  byId('key-found').hidden = false;
  byId('value-more').hidden = value.cursor === '0';
  drawFacts(key, value);
  // An unchanged value is not redrawn, which would drop the focus and any selected text.
  const contents = JSON.stringify([value.type, value.text, value.items, key.itemBytes]);
  if (contents !== key.contents) {
    show('key-value', value.type === 'string' ? element('pre', {}, visible(value.text, true))
      : element('table', {'data-type': value.type}, element('tbody', {},
        value.items.map((item, index) => itemRow(value, item, index)))));
  }
  if (hadFocus && (!focused.isConnected || focused.hidden)) {
    (buttonsLike(focused)[place] ?? byId('key-value')).focus({preventScroll: true});
  }
  Object.assign(key, {contents, shownScale: key.scale, dueAt: Date.now() + 1000 * contents.length / BYTES_PER_SECOND});
}

// The buttons "Show the rest" of the items that begin as this button's item does. Its row may have moved.
const buttonsLike = ({value}) => [...byId('key-value').querySelectorAll('button')].filter(button => button.value === value);

const tooLong = text => element('i', {class: 'cut'}, `(use redis-cli for ${text})`);

// A text of the item at `index`. If the server has cut it, a button asks for longer items.
function withRest(text, index, {items, extended}) {
  if (typeof text !== 'object') {
    return visible(text);
  }
  const needed = Math.min(text.length, MAX_BYTES);
  return [...visible(text), ' ', index < extended && needed <= selected.itemBytes ? tooLong('the rest')
    : element('button', {type: 'button', value: text.text, click: () => {
      // Longer items make shorter pages, and the table must keep all its rows.
      selected.scale = Math.max(selected.scale, items.length / ITEMS);
      selected.itemBytes = Math.min(Math.max(selected.itemBytes, 2 * needed, MIN_EXTENDED_ITEM), MAX_BYTES);
      selected.lastExtended = Math.max(selected.lastExtended, index);
      load();
    }}, 'Show the rest')];
}

function itemRow(value, item, index) {
  const whole = text => withRest(text, index, value);
  const text = part => element('td', {class: 'code'}, whole(part));
  switch (value.type) {
    case 'list': return element('tr', {}, element('td', {class: 'index'}, index), text(item));
    case 'hash': return element('tr', {}, element('th', {scope: 'row', class: 'code'}, whole(item[0])), text(item[1]));
    case 'zset': return element('tr', {}, element('td', {class: 'index'}, item[1]), text(item[0]));
    case 'stream': return element('tr', {}, element('td', {class: 'index'}, item[0]), element('td', {class: 'code'},
      item[1].flatMap((word, place) => place % 2 === 0 ? [element('b', {}, whole(word)), ' ']
        : [...whole(word), element('br')]), item[2] ? tooLong(amount(item[2], 'more field')) : []));
    default: return element('tr', {}, text(item));
  }
}
