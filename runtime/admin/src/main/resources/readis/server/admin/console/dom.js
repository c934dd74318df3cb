// Builds elements and shows texts. No text ever becomes markup: all goes through text nodes.

const SVG = 'http://www.w3.org/2000/svg';

// Signs that a person would not see, or that turn other letters round, and bytes that are no text.
const UNSEEN = /[\u0000-\u001f\u007f-\u00a0\u00ad\u061c\u115f\u1160\u17b4\u17b5\u180e\u2000-\u200f\u2028-\u202f\u205f-\u206f\u3000\u3164\ufeff\ufff0-\uffff]|\p{Cs}/gu;

export const byId = id => document.getElementById(id);

// An element with these attributes and children; functions are listeners.
export function element(name, attributes = {}, ...children) {
  return filled(document.createElement(name), attributes, children);
}

export function svg(name, attributes = {}, ...children) {
  return filled(document.createElementNS(SVG, name), attributes, children);
}

function filled(node, attributes, children) {
  for (const [key, value] of Object.entries(attributes)) {
    if (typeof value === 'function') {
      node.addEventListener(key, value);
    } else if (value !== undefined && value !== false) {
      node.setAttribute(key, value === true ? '' : value);
    }
  }
  // One by one, because a large reply has more nodes than a call can take as arguments.
  children.flat().forEach(child => node.append(child));
  return node;
}

export function show(id, ...children) {
  byId(id).replaceChildren(...children.flat());
}

// A text as nodes: what would not be seen is written as redis-cli does. Where there is room, `\n` also ends the line.
export function visible(value, hasLines = false) {
  const text = typeof value === 'object' ? value.text : String(value);
  const nodes = [];
  let end = 0;
  for (const found of text.matchAll(UNSEEN)) {
    nodes.push(text.slice(end, found.index), element('i', {class: 'sign'}, escape(found[0])));
    if (hasLines && found[0] === '\n') {
      nodes.push('\n');
    }
    end = found.index + found[0].length;
  }
  nodes.push(text.slice(end));
  if (typeof value === 'object') {
    nodes.push(element('i', {class: 'cut'}, ` … ${bytes(value.length)} total`));
  }
  return nodes;
}

const END_OF_A_NAME = /.{12}$/su;

// A name for one line. If it is too long, the style sheet cuts its middle, because names often differ only at their ends.
export function shortened(name) {
  const end = typeof name === 'string' && name.length > 24 && name.slice(-48).match(END_OF_A_NAME)[0];
  const parts = end ? [name.slice(0, -end.length), end] : [name];
  return element('span', {class: 'shortened'}, parts.map(part => element('span', {}, visible(part))));
}

// The address of a key on the page of keys.
export const linkTo = (name, database) => `#keys/${database}/${encodeURIComponent(JSON.stringify(name))}`;

const NAMED = {'\n': '\\n', '\r': '\\r', '\t': '\\t', '\u0007': '\\a', '\b': '\\b'};

function escape(letter) {
  return NAMED[letter] ?? [...bytesOf(letter)].map(byte => '\\x' + byte.toString(16).padStart(2, '0')).join('');
}

// A glob pattern with the escapes of `visible`, such as `\x00` and `\n`, replaced by what they stand for.
export function unescapedPattern(pattern) {
  return pattern.replace(/\\(?:x([0-9a-fA-F]{2})|.)/gsu, (sequence, hex) => {
    if (!hex) {
      return Object.keys(NAMED).find(letter => NAMED[letter] === sequence) ?? sequence;
    }
    const byte = parseInt(hex, 16);
    return String.fromCharCode(byte < 0x80 ? byte : 0xdc00 + byte).replace(/[*?[\]\\]/, '\\$&');
  });
}

// The bytes of a text. The server sends each byte that is no UTF-8 as a lone surrogate, U+DC80 to U+DCFF.
function bytesOf(text) {
  const all = [];
  for (const letter of text) {
    const code = letter.codePointAt(0);
    all.push(...(code >= 0xdc80 && code <= 0xdcff ? [code & 0xff] : new TextEncoder().encode(letter)));
  }
  return all;
}

// A text as a part of an address.
export function escaped(text) {
  return [...text].map(letter => /\p{Cs}/u.test(letter) ? '%' + (letter.codePointAt(0) & 0xff).toString(16)
    : encodeURIComponent(letter)).join('');
}

// A text as a word of a command line.
export function quoted(text) {
  const isPlain = text !== '' && /^[^\s"'\\]+$/u.test(text) && !text.match(UNSEEN);
  return isPlain ? text : '"' + text.replace(/["\\]/g, '\\$&').replace(UNSEEN, escape) + '"';
}

const whole = new Intl.NumberFormat('en');
export const count = number => whole.format(Math.round(number));

// `1 key`, `2 keys`.
export const amount = (number, one) => `${count(number)} ${number === 1 ? one : one + 's'}`;

export function bytes(number) {
  const units = ['B', 'KB', 'MB', 'GB', 'TB'];
  let unit = 0;
  let size = number;
  while (size >= 1000 && unit < units.length - 1) {
    size /= 1024;
    unit++;
  }
  return `${unit === 0 || size >= 100 ? Math.round(size) : size.toPrecision(2 + (size >= 10))} ${units[unit]}`;
}

// A time in ms, to two digits of its largest unit.
export function duration(ms) {
  const units = [[86400000, 'd'], [3600000, 'h'], [60000, 'min'], [1000, 's'], [1, 'ms']];
  const [size, name] = units.find(([least]) => ms >= least) ?? [0.001, 'µs'];
  const amount = ms / size;
  return `${amount >= 10 || name === 'µs' ? Math.round(amount) : Math.round(10 * amount) / 10} ${name}`;
}

export const clock = (time = Date.now()) => new Date(time).toLocaleTimeString();

// A dot in the colour of a type, with its name.
export function typeMark(type) {
  return element('span', {class: 'type', 'data-type': type}, type);
}

export function table(heads, rows, caption) {
  return element('table', {}, element('caption', {class: 'unseen'}, caption),
    element('thead', {}, element('tr', {}, heads.map(head => element('th', {scope: 'col'}, head)))),
    element('tbody', {}, rows));
}

export const nothing = text => element('p', {class: 'nothing'}, text);
