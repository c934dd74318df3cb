// The servers beside this one as a picture: a master and its replicas, or the shards of a cluster and their slots.

import {bytes, count, element, nothing, svg} from './dom.js';

const SLOTS = 16384;

export function drawTopology(info, shards) {
  return shards.length > 0 ? drawShards(shards, info) : drawReplication(info.Replication, info.Server);
}

function server(title, detail, state) {
  return element('div', {class: 'server', 'data-state': state}, element('b', {}, title), element('span', {}, detail));
}

function drawReplication(replication, own) {
  if (!replication) {
    return nothing('A sentinel has no replicas. SENTINEL MASTERS lists the servers that it monitors.');
  }
  if (replication.role === 'slave') {
    const isUp = replication.master_link_status === 'up';
    return element('div', {class: 'tree'},
      server(`${replication.master_host}:${replication.master_port}`, 'master', isUp ? 'up' : 'down'),
      element('ul', {}, element('li', {}, server('This server', isUp ? 'replica, in sync'
        : `replica, link down${replication.master_sync_in_progress === '1' ? ', loading a snapshot' : ''}`, isUp ? 'up' : 'down'))));
  }
  const replicas = Object.entries(replication).filter(([name]) => /^slave\d+$/.test(name))
    .map(([, text]) => Object.fromEntries(text.split(',').map(field => field.split('='))));
  if (replicas.length === 0) {
    return nothing(`This master has no replicas. Run REPLICAOF with its address and port ${own.tcp_port} on another server.`);
  }
  return element('div', {class: 'tree'}, server('This server', `master, offset ${count(replication.master_repl_offset)}`, 'up'),
    element('ul', {}, replicas.map(replica => element('li', {}, server(`${replica.ip}:${replica.port}`,
      replica.state === 'online' ? lag(replication.master_repl_offset - replica.offset, Number(replica.lag)) : replica.state,
      replica.state === 'online' && Number(replica.lag) < 10 ? 'up' : 'down')))));
}

function lag(behind, seconds) {
  return behind <= 0 ? 'in sync' : `${bytes(behind)} behind, last ACK ${seconds} s ago`;
}

// Slots from left to right, each in the colour of its shard.
function drawShards(shards, info) {
  const ordered = shards.map(shard => ({ranges: pairs(shard.slots), nodes: shard.nodes}))
    .sort((a, b) => (a.ranges[0]?.[0] ?? SLOTS) - (b.ranges[0]?.[0] ?? SLOTS));
  const strip = svg('svg', {class: 'slots', viewBox: `0 0 ${SLOTS} 10`, preserveAspectRatio: 'none', role: 'img',
    'aria-label': `${info.Cluster?.cluster_enabled === '1' ? shards.length : 0} shards share the slots`});
  ordered.forEach(({ranges}, index) => ranges.forEach(([from, to]) => strip.append(
    svg('rect', {x: from, width: to - from + 1, height: 10, 'data-shard': index % 6},
      svg('title', {}, `Slots ${from} to ${to}`)))));
  return [strip, element('div', {class: 'moments', 'aria-hidden': 'true'}, element('span', {}, 'slot 0'),
    element('span', {}, `${SLOTS - 1}`)),
  element('div', {class: 'shards'}, ordered.map(({ranges, nodes}, index) => element('section', {'data-shard': index % 6},
    element('h3', {}, ranges.map(([from, to]) => `${from}–${to}`).join(', ') || 'no slots'),
    [...nodes].sort((a, b) => (b.role === 'master') - (a.role === 'master')).map(node =>
      server(`${node.ip}:${node.port ?? node['tls-port']}`, node.role, node.health === 'online' ? 'up' : 'down')))))];
}

const pairs = slots => Array.from({length: slots.length / 2}, (_, index) => [slots[2 * index], slots[2 * index + 1]]);
