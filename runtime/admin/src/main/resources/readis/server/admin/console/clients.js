// Who is connected.

import {get} from './api.js';
import {bytes, byId, clock, duration, element, show, table, visible} from './dom.js';

const HEADS = ['Id', 'Address', 'Name', 'User', 'Last command', 'Idle', 'Connected', 'Memory'];
// How many pages of clients the table shows.
let pages = 1;

const ROW = client => [
  element('td', {class: 'number'}, client.id),
  element('td', {class: 'code'}, client.addr),
  element('td', {class: 'name'}, visible(client.name || client['lib-name'])),
  element('td', {class: 'name'}, visible(client.user)),
  element('td', {class: 'code'}, client.cmd === 'NULL' ? '' : client.cmd.replace('|', ' ')),
  element('td', {class: 'number'}, duration(1000 * client.idle || 0.5).replace('500 µs', 'now')),
  element('td', {class: 'number'}, duration(1000 * client.age || 1)),
  element('td', {class: 'number'}, bytes(Number(client['tot-mem']))),
];

// The next `draw` shows one more page.
export function begin() {
  byId('client-more').addEventListener('click', () => pages++);
}

export async function draw() {
  const rows = [];
  let cursor = '0';
  let loaded = 0;
  do {
    const page = await get(`clients?cursor=${cursor}`);
    rows.push(...page.clients.map(client => element('tr', {}, ROW(client))));
    cursor = page.cursor;
  } while (cursor !== '0' && ++loaded < pages);
  if (rows.length === 0) {
    rows.push(element('tr', {}, element('td', {colspan: HEADS.length, class: 'nothing'}, 'No client is connected.')));
  }
  // Redrawing would drop a selection that the user is about to copy.
  if (getSelection().isCollapsed || !byId('client-table').contains(getSelection().anchorNode)) {
    show('client-table', element('p', {class: 'note'}, `As of ${clock()}.`), table(HEADS, rows, 'Clients'));
    byId('client-more').hidden = cursor === '0';
  }
}
