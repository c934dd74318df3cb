// Who is connected.

import {get} from './api.js';
import {bytes, byId, duration, element, show, table, visible} from './dom.js';

let cursor = '0';

const ROW = client => [
  element('td', {class: 'number'}, client.id),
  element('td', {class: 'code'}, client.addr),
  element('td', {}, visible(client.name || client['lib-name'])),
  element('td', {}, visible(client.user)),
  element('td', {class: 'code'}, client.cmd === 'NULL' ? '' : client.cmd.replace('|', ' ')),
  element('td', {class: 'number'}, duration(1000 * client.idle || 0.5).replace('500 µs', 'now')),
  element('td', {class: 'number'}, duration(1000 * client.age || 1)),
  element('td', {class: 'number'}, bytes(Number(client['tot-mem']))),
];

export function begin() {
  byId('client-more').addEventListener('click', more);
}

export function draw() {
  cursor = '0';
  show('client-table', table(['Id', 'Address', 'Name', 'User', 'Last command', 'Idle', 'Connected', 'Memory'], [], 'Clients'));
  return more();
}

// The rows go to the table that was there when they were asked for, even if it has been drawn anew since.
async function more() {
  const rows = byId('client-table').querySelector('tbody');
  const page = await get(`clients?cursor=${cursor}`);
  rows.append(...page.clients.map(client => element('tr', {}, ROW(client))));
  if (rows.children.length === 0) {
    rows.append(element('tr', {}, element('td', {colspan: 8, class: 'nothing'}, 'No client is connected.')));
  }
  cursor = page.cursor;
  byId('client-more').hidden = cursor === '0';
}
