// The selected key: its facts and the start of its value, which follow the server.

import {get, isRefusal} from './api.js';
import {prefill} from './command.js';
import {amount, byId, bytes, clock, duration, element, escaped, linkTo, quoted, show, typeMark, visible} from './dom.js';

// How much is shown at first: items of a collection, bytes of a string. "Show more" doubles it.
const ITEMS = 100;
const STRING_BYTES = 4096;
// The server's limits for one request.
const MAX_ITEMS = 1000;
const MAX_BYTES = 4 << 20;
// "Show the rest" also extends the items after its own, until the value has this many characters.
const MAX_EXTENDED = 16 << 20;
// A large value is read less often than every second, so that following it takes about 100 KB per second.
const BYTES_PER_MS = 100;
const NOT_FOUND = 404;

// The key in the pane, or null. `scale` multiplies how much is shown. `itemBytes` is where its items are cut, at least up to
// the item with the index `lastExtended`.
let selected = null;

const addressOf = (name, database) => `key?db=${database}&key=${escaped(name)}`;

// The type, TTL and size of a key, or null if it does not exist.
export const factsOf = (name, database) => get(`${addressOf(name, database)}&count=1&bytes=16`)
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
      element('div', {class: 'contents'}, element('div', {id: 'key-value'}),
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

// Reads the selected key if that is due, and throws if the server cannot answer.
export async function follow() {
  const value = selected && Date.now() >= selected.dueAt && await load();
  if (value instanceof Error && !isRefusal(value)) {
    throw value;
  }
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
    key.dueAt = 0;
    show('key-problem', value.message);
    byId('key-found').hidden ||= isRefusal(value);
    if (value.status === NOT_FOUND) {
      key.onMissing();
    }
  } else {
    draw(key, value);
  }
  return value;
}

// Always reads from the start, because a kept cursor would skip items after another client has removed some.
// `extended` counts the items that were read with `itemBytes`.
async function read({name, database, scale, itemBytes, lastExtended}) {
  const address = `${addressOf(name, database)}&count=${Math.min(Math.ceil(scale * ITEMS), MAX_ITEMS)}`;
  const value = await get(`${address}&bytes=${itemBytes}`);
  const part = value.type === 'string' ? 'text' : 'items';
  const wanted = scale * (part === 'text' ? STRING_BYTES : ITEMS);
  let characters = JSON.stringify(value[part]).length;
  value.extended = value[part].length;
  while ((scale > 1 || part === 'items') && value.cursor !== '0' && value[part].length < wanted) {
    const isExtended = value[part].length <= lastExtended || characters < MAX_EXTENDED;
    const size = part === 'text' ? Math.min(wanted - value.text.length + 4, MAX_BYTES) : isExtended ? itemBytes : '';
    const next = await get(`${address}&bytes=${size}&cursor=${escaped(value.cursor)}`);
    if (next.type !== value.type) {
      break;
    }
    value[part] = value[part].concat(next[part]);
    value.cursor = next.cursor;
    value.extended += isExtended ? next[part].length : 0;
    characters += JSON.stringify(next[part]).length;
  }
  return value;
}

function draw(key, value) {
  show('key-problem');
  byId('key-found').hidden = false;
  byId('value-more').hidden = value.cursor === '0';
  show('key-facts', [['Database', key.database], ['Type', typeMark(value.type)], ['Encoding', value.encoding],
    ['Size', value.type === 'string' ? bytes(value.length) : amount(value.length, 'item')], ['Memory', bytes(value.memory)],
    ['Expires', value.ttl < 0 ? 'never' : `in ${duration(value.ttl)}`], ['As of', clock()]]
    .map(([title, text]) => element('div', {}, element('dt', {}, title), element('dd', {}, text))));
  // An unchanged value is not redrawn, which would drop the focus and any selected text.
  const contents = JSON.stringify([value.type, value.text, value.items, key.itemBytes]);
  if (contents !== key.contents) {
    show('key-value', value.type === 'string' ? element('pre', {}, visible(value.text, true))
      : element('table', {'data-type': value.type}, element('tbody', {},
        value.items.map((item, index) => itemRow(value, item, index)))));
  }
  Object.assign(key, {contents, shownScale: key.scale, dueAt: Date.now() + contents.length / BYTES_PER_MS});
}

const tooLong = text => element('i', {class: 'cut'}, `(use redis-cli for ${text})`);

// A text of the item at `index`. If the server has cut it, a button asks for longer items.
function withRest(text, index, {items, extended}) {
  if (typeof text !== 'object') {
    return visible(text);
  }
  const needed = Math.min(text.length, MAX_BYTES);
  return [...visible(text), ' ', index < extended && needed <= selected.itemBytes ? tooLong('the rest')
    : element('button', {type: 'button', click: () => {
      // Longer items make shorter pages, and the table must keep all its rows.
      selected.scale = Math.max(selected.scale, items.length / ITEMS);
      selected.itemBytes = Math.max(selected.itemBytes, needed);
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
