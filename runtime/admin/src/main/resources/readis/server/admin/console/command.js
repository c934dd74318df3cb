// The command line. It shows replies as redis-cli does.

import {run} from './api.js';
import {byId, bytes, element, visible} from './dom.js';
import {drawWay, innerReply} from './xray.js';

const MAX_LINES = 200;
// A longer array or text is shown piece by piece, because the browser would take many seconds to lay it out.
const MAX_ITEMS = 1000;
const MAX_CHARACTERS = 16384;
const BEYOND_LIMIT = 'the console receives at most 4 MB, so use redis-cli for the rest';
const SELECT = /^(?:xray\s+)?select\s+["']?(0|[1-9]\d{0,8})["']?$/i;
const earlier = [];
let place = 0;
let database = 0;

export function begin() {
  byId('command-form').addEventListener('submit', event => { event.preventDefault(); submit(); });
  byId('command-line').addEventListener('keydown', recall);
}

// Puts a command into the line, for a person to look at and run.
export function prefill(line, inDatabase) {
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

async function submit() {
  const line = byId('command-line').value.trim();
  if (!line) {
    return;
  }
  earlier.push(line);
  place = earlier.length;
  byId('command-line').value = '';
  const waiting = element('p', {class: 'nothing'}, 'Waiting for the reply …');
  const entry = element('div', {class: 'entry'}, element('p', {class: 'typed'}, byId('prompt').textContent, ' ',
    visible(line)), waiting);
  const log = byId('transcript');
  log.append(entry);
  entry.scrollIntoView({block: 'end'});
  while (log.children.length > MAX_LINES) {
    log.firstChild.remove();
  }
  try {
    const isTraced = byId('command-xray').checked;
    const reply = await runUnderPrompt(line, isTraced ? `XRAY ${line}` : line);
    const isWay = isTraced && reply.type === 'map';
    entry.append(element('pre', {}, shown(isWay ? innerReply(reply) : reply, '')), isWay ? drawWay(reply) : '');
  } catch (failed) {
    entry.append(element('pre', {class: 'failed'}, failed.message));
  }
  waiting.remove();
  log.lastChild.scrollIntoView({block: 'end'});
}

// SELECT changes the prompt at once, so that a late reply cannot move a command that was typed under it. A reply corrects the
// prompt only if nothing has been typed since: after a refused SELECT, or one under another name.
async function runUnderPrompt(line, sent) {
  const [before, typed] = [database, earlier.length];
  const isSelect = SELECT.test(line);
  const expected = isSelect ? Number(line.match(SELECT)[1]) : database;
  select(expected);
  const {db, reply} = await run(sent, isSelect ? 0 : database);
  const isUntouched = database === expected && earlier.length === typed && byId('command-line').value === '';
  if (isUntouched && db !== expected) {
    select(isSelect || reply.type === 'error' ? before : db);
  }
  return reply;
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
