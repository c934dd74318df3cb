// The command line. It shows replies as redis-cli does.

import {run} from './api.js';
import {byId, bytes, element, nothing, visible} from './dom.js';
import {drawWay, innerReply} from './xray.js';

const MAX_LINES = 200;
// A longer array or text is shown piece by piece, because the browser would take many seconds to lay it out.
const MAX_ITEMS = 1000;
const MAX_CHARACTERS = 16384;
const BEYOND_LIMIT = 'the console receives at most 4 MB, so use redis-cli for the rest';
const SELECT = /^(?:xray\s+)?["']?select["']?\s/i;
// These end an earlier command's wait, so they are sent at once. They are not traced, because a busy server refuses XRAY.
const ENDS_A_WAIT = /^(?:(?:script|function)\s+kill|client\s+(?:unpause|unblock)|shutdown)\b/i;
const earlier = [];
let place = 0;
let database = 0;
// While a SELECT awaits its reply: a promise of its database, or of null if it fails.
let selecting = null;
// Settles when all commands so far are over. The next one waits for that: on its own connection it could overtake them,
// and six waiting requests would leave the browser no connection for the page's polls.
let allAnswered = Promise.resolve();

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
  select(inDatabase);
  location.hash = '#command';
  byId('command').hidden = false; // The address takes effect later, but only a visible field can have the focus.
  byId('command-line').value = line;
  byId('command-line').focus();
}

function select(chosen) {
  database = chosen;
  selecting = null;
  byId('prompt').textContent = promptOf(database);
}

const promptOf = number => number === 0 ? '>' : `[${number}]>`;

function recall(event) {
  const step = {ArrowUp: -1, ArrowDown: 1}[event.key];
  if (step && earlier.length > 0) {
    event.preventDefault();
    place = Math.min(Math.max(place + step, 0), earlier.length);
    byId('command-line').value = earlier[place] ?? '';
  }
}

async function submit() {
  byId('command-line').focus();
  const line = byId('command-line').value.trim();
  if (!line) {
    return;
  }
  earlier.push(line);
  place = earlier.length;
  byId('command-line').value = '';
  const isUrgent = ENDS_A_WAIT.test(line);
  const isBehind = byId('transcript').querySelector('.waiting') !== null;
  const waiting = element('p', {class: 'nothing waiting'}, 'Waiting for an earlier command …');
  const turn = (isUrgent ? Promise.resolve() : allAnswered).then(() => waiting.replaceChildren('Waiting for the reply …'));
  const prompt = element('span', {}, promptOf(database));
  const entry = addEntry(element('p', {class: 'typed'}, prompt, ' ', visible(line)),
    isUrgent && isBehind ? nothing('Sent ahead of an earlier command.') : [], waiting);
  try {
    const isTraced = byId('command-xray').checked && !isUrgent;
    const sent = isTraced ? `XRAY ${line}` : line;
    const answer = isUrgent ? run(sent) : SELECT.test(line) ? runSelect(sent, turn) : runAfterSelect(sent, turn, prompt);
    allAnswered = Promise.allSettled([allAnswered, answer]).then(() => null);
    const {reply} = await answer;
    const isWay = isTraced && reply.type === 'map';
    entry.append(element('pre', {}, shown(isWay ? innerReply(reply) : reply, '')), isWay ? drawWay(reply) : '');
  } catch (failed) {
    entry.append(element('pre', {class: 'failed'}, failed.message));
  }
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

// A successful SELECT moves the prompt, unless another database has been asked for in the meantime.
function runSelect(sent, turn) {
  const answer = turn.then(() => run(sent));
  const isOk = reply => (reply.type === 'map' ? innerReply(reply) : reply).type === 'status';
  const own = selecting = answer.then(({db, reply}) => isOk(reply) ? db : null, () => null);
  own.then(db => own === selecting && select(db ?? database));
  return answer;
}

// A command that is typed before the reply to a SELECT is meant for that database.
async function runAfterSelect(sent, turn, prompt) {
  const typed = earlier.length;
  const [db] = await Promise.all([selecting ?? database, turn]);
  if (db === null) {
    throw new Error('Not sent, because the SELECT before it failed.');
  }
  prompt.textContent = promptOf(db);
  const answer = await run(sent, db);
  // SELECT may have another name. Its reply must not move a command that has been typed since.
  if (answer.reply.type !== 'error' && database === db && earlier.length === typed && byId('command-line').value === '') {
    select(answer.db);
  }
  return answer;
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
