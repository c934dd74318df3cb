// The command line. It shows replies as redis-cli does.

import {run} from './api.js';
import {byId, bytes, element, nothing, visible} from './dom.js';
import {drawWay, innerReply} from './xray.js';

const MAX_LINES = 200;
// A longer array or text is shown piece by piece, because the browser would take many seconds to lay it out.
const MAX_ITEMS = 1000;
const MAX_CHARACTERS = 16384;
const BEYOND_LIMIT = 'the console receives at most 4 MB, so use redis-cli for the rest';
// Only these are sent while a reply is awaited. They are never traced, because a busy server refuses XRAY.
const ENDS_A_WAIT = /^((script|function) kill|client (unpause|unblock)|shutdown( now| force)* (nosave|abort))\b/i;
const earlier = [];
// The lines whose replies are awaited, oldest first.
const awaited = [];
let place = 0;
let database = 0;
// How often the Keys page has put a command into the line.
let prefills = 0;

export function begin() {
  byId('command-form').addEventListener('submit', event => { event.preventDefault(); submit(); });
  byId('command-line').addEventListener('keydown', recall);
  ['paste', 'drop', 'beforeinput'].forEach(type => byId('command-line').addEventListener(type, refuseSeveralLines));
}

// The field would replace line breaks by spaces, and so make one command's name an argument of another.
function refuseSeveralLines(event) {
  const {value, selectionStart, selectionEnd} = event.target;
  const text = (event.clipboardData ?? event.dataTransfer)?.getData('text') ?? event.data ?? '';
  if (/[\r\n]/.test((value.slice(0, selectionStart) + text + value.slice(selectionEnd)).trim())) {
    event.preventDefault();
    addEntry(element('pre', {class: 'failed'},
      'The text has several lines, and was not inserted. Paste one command at a time.'));
  }
}

// Puts a command into the line, for a person to look at and run.
export function prefill(line, inDatabase) {
  prefills++;
  select(inDatabase);
  location.hash = '#command';
  byId('command').hidden = false; // The address takes effect later, but only a visible field can have the focus.
  byId('command-line').value = line;
  byId('command-line').focus();
}

function select(chosen) {
  database = chosen;
  byId('prompt').textContent = database === 0 ? '>' : `[${database}]>`;
}

function recall(event) {
  const step = {ArrowUp: -1, ArrowDown: 1}[event.key];
  if (step && earlier.length > 0) {
    event.preventDefault();
    place = Math.min(Math.max(place + step, 0), earlier.length);
    byId('command-line').value = earlier[place] ?? '';
  }
}

// Each command has a connection of its own, so it could overtake one that waits. In a queue, it would run even if that one
// failed.
function submit() {
  const field = byId('command-line');
  field.focus();
  const line = field.value.trim();
  if (!line) {
    return;
  }
  const isUrgent = ENDS_A_WAIT.test(line.replace(/\s+/g, ' '));
  if (awaited.length > 0 && !isUrgent) {
    addEntry(element('pre', {class: 'failed'}, 'Not sent while ', visible(awaited[0]), ' is waiting: ', visible(line)));
    field.select(); // Otherwise the next command would be typed onto the end of this one.
    return;
  }
  earlier.push(line);
  place = earlier.length;
  field.value = '';
  send(line, isUrgent);
}

async function send(line, isUrgent) {
  const waiting = nothing('Waiting for the reply …');
  const entry = addEntry(element('p', {class: 'typed'}, byId('prompt').textContent, ' ', visible(line)), waiting);
  const isTraced = byId('command-xray').checked && !isUrgent;
  const prefillsBefore = prefills;
  awaited.push(line);
  try {
    const {db, reply} = await run(isTraced ? `XRAY ${line}` : line, isUrgent ? 0 : database);
    // The prompt follows a SELECT, unless the Keys page has since chosen the database for a command of its own.
    if (!isUrgent && reply.type !== 'error' && prefills === prefillsBefore) {
      select(db);
    }
    const isWay = isTraced && reply.type === 'map';
    entry.append(element('pre', {}, shown(isWay ? innerReply(reply) : reply, '')), isWay ? drawWay(reply) : '');
  } catch (failed) {
    entry.append(element('pre', {class: 'failed'}, failed.message));
  }
  awaited.splice(awaited.indexOf(line), 1);
  waiting.remove();
  byId('transcript').lastChild.scrollIntoView({block: 'end'});
}

function addEntry(...children) {
  const log = byId('transcript');
  const entry = log.appendChild(element('div', {class: 'entry'}, children));
  entry.scrollIntoView({block: 'end'});
  while (log.children.length > MAX_LINES) {
    log.firstChild.remove();
  }
  return entry;
}

// A reply as lines; those of an array are numbered, and `indent` stands before all but the first.
export function shown(reply, indent) {
  switch (reply.type) {
    case 'null': return [element('i', {}, '(nil)')];
    case 'none': return [element('i', {}, '(no reply)')];
    case 'status': case 'text': return text(reply.value, lines);
    case 'error': return [element('span', {class: 'failed'}, '(error) ', visible(reply.value))];
    case 'string': return ['"', ...text(reply.value, piece => visible(piece.replace(/["\\]/g, '\\$&'))), '"'];
    case 'array': case 'set': return listed(reply, indent, (item, deeper) => shown(item, deeper));
    case 'map': return listed(reply, indent, ([key, value], deeper) => [...shown(key, deeper), ' => ',
      ...shown(value, deeper + '   ')]);
    default: return [element('i', {}, `(${reply.type}) `), String(reply.value)];
  }
}

// INFO and the like are text of many lines.
const lines = piece => piece.split(/\r?\n/).flatMap((line, index) => [index === 0 ? '' : '\n', ...visible(line)]);

// A button that replaces itself with the nodes that `rest` returns.
const more = (label, rest) => element('button', {type: 'button',
  click: event => event.currentTarget.replaceWith(element('span', {}, rest()))}, label);

function text(value, show, from = 0) {
  const all = value.text ?? value;
  // A piece does not end inside a surrogate pair or a CRLF.
  const end = from + MAX_CHARACTERS + (/[\ud800-\udbff\r]/.test(all[from + MAX_CHARACTERS - 1] ?? '') ? 1 : 0);
  const nodes = show(all.slice(from, end));
  if (end < all.length) {
    return [...nodes, more(`… ${all.length - end} more characters`, () => text(value, show, end))];
  }
  return all === value ? nodes : [...nodes, element('i', {class: 'cut'}, ` … ${bytes(value.length)} total: ${BEYOND_LIMIT}`)];
}

function listed(reply, indent, show, from = 0) {
  if (reply.length === 0) {
    return [element('i', {}, `(empty ${reply.type})`)];
  }
  const end = Math.min(from + MAX_ITEMS, reply.items.length);
  const width = String(end).length;
  const nodes = reply.items.slice(from, end).flatMap((item, index) => {
    const number = `${String(from + index + 1).padStart(width)}) `;
    return [index === 0 ? '' : '\n' + indent, element('i', {}, number), ...show(item, indent + ' '.repeat(number.length))];
  });
  if (end === reply.length) {
    return nodes;
  }
  const label = `… ${reply.length - end} more`;
  return [...nodes, '\n' + indent, end < reply.items.length ? more(label, () => listed(reply, indent, show, end))
    : element('i', {class: 'cut'}, `${label}: ${BEYOND_LIMIT}`)];
}
