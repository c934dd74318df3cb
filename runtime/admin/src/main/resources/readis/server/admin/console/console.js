// The console page: chooses what is shown, and asks the server again and again while somebody looks.

import {get, isRefusal, serverRun} from './api.js';
import * as clients from './clients.js';
import * as command from './command.js';
import {byId, clock, duration, element, nothing, show} from './dom.js';
import * as keys from './keys.js';
import * as overview from './overview.js';

const PAGES = ['overview', 'keys', 'clients', 'command'];
const SECOND = 1000;
// How many seconds pass between two looks at what changes more slowly.
const OFTEN = 3;
const SELDOM = 30;

let round = 0;
let started = false;
// When the server last answered all requests of a round.
let answeredAt = null;
// The run of the server whose data the overview shows.
let shownRun = null;

const page = () => {
  const name = location.hash.slice(1).split('/')[0];
  return PAGES.includes(name) ? name : 'overview';
};

function route() {
  for (const name of PAGES) {
    byId(name).hidden = name !== page();
    document.querySelector(`nav a[href="#${name}"]`).toggleAttribute('aria-current', name === page());
  }
  const [, database, ...key] = location.hash.split('/');
  if (page() === 'overview') {
    round = 0;
  }
  if (page() === 'keys' && started) {
    report(database ? keys.open(database, key.join('/')) : keys.reload());
  }
  if (page() === 'clients') {
    report(panel(['client-table'], clients.draw()));
  }
  if (page() === 'command') {
    byId('command-line').focus();
  }
}

// `warning` appears above every page.
function state(name, text, warning = '') {
  byId('warning').textContent = warning;
  byId('state').dataset.state = name;
  byId('state').textContent = text;
}

// Says when something that was begun fails.
async function report(work) {
  try {
    await work;
  } catch (failed) {
    const date = answeredAt ? ` This page was last updated at ${clock(answeredAt)}.` : '';
    const name = !failed.status ? 'no response' : failed.message.startsWith('LOADING ') ? 'loading' : 'unavailable';
    state('down', name, failed.message.replace(/[^.]$/, '$&.') + date);
    overview.miss();
    round = 0;
  }
}

// A refused request, for example one that the user has no permission for, affects only the panels that need it.
async function panel(ids, work) {
  try {
    return await work;
  } catch (failed) {
    if (!isRefusal(failed)) {
      throw failed;
    }
    ids.forEach(id => show(id, nothing(failed.message)));
    return null;
  }
}

async function begin() {
  keys.begin((await get('databases')).count);
  started = true;
  route();
}

function drawHeader({Server: server, Replication: replication}) {
  const role = server.redis_mode === 'standalone' ? replication?.role.replace('slave', 'replica') ?? '' : server.redis_mode;
  document.title = `Readis :${server.tcp_port}`;
  show('server', element('b', {}, `:${server.tcp_port}`), ` ${role}`,
    element('span', {class: 'uptime'}, `, up ${duration(1000 * server.uptime_in_seconds + 1)}`));
}

// `info` is null if the user may not run INFO.
async function drawOverview(info) {
  const turn = round++;
  if (info) {
    overview.drawRates();
  }
  if (turn % OFTEN === 0) {
    await Promise.all([panel(['slow'], overview.drawSlow()), panel(['hot'], overview.drawHot()),
      info && panel(['topology'], overview.drawTopologyOf(info))]);
  }
  if (turn % SELDOM === 0 || turn % OFTEN === 0 && overview.isMemoryOutdated(info)) {
    // The next poll waits for the sample, or it would count the sample's connection and commands as a client's.
    await panel(['memory', 'largest'], overview.drawMemory(info));
    byId('overview').classList.remove('restarted');
  }
}

async function look() {
  const info = await panel(['rate-chart', 'topology'], get('info'));
  if (!started) {
    await begin();
  }
  if (!info || info.Persistence?.loading === '1') {
    // It fails while the server is loading, and while it is busy, when a user who may not run INFO still gets NOPERM.
    await get('health');
  }
  if (shownRun !== serverRun) {
    shownRun = serverRun;
    byId('overview').classList.add('restarted');
    round = 0;
  }
  if (info) {
    drawHeader(info);
    overview.sample(info);
  }
  if (page() === 'overview') {
    await drawOverview(info);
  } else if (page() === 'keys') {
    await keys.follow();
  } else if (page() === 'clients') {
    await panel(['client-table'], clients.draw());
  }
  answeredAt = Date.now();
  state('up', 'live');
}

async function goOn() {
  if (!document.hidden) {
    await report(look());
  }
  setTimeout(goOn, SECOND);
}

document.addEventListener('keydown', event => {
  const isTyping = event.target.closest('input, select, dialog') || event.ctrlKey || event.metaKey || event.altKey;
  if (isTyping) {
    return;
  }
  if (PAGES[event.key - 1]) {
    location.hash = `#${PAGES[event.key - 1]}`;
  } else if (event.key === '/') {
    event.preventDefault();
    if (page() !== 'keys') {
      location.hash = '#keys';
    }
    byId('keys').hidden = false;
    byId('key-pattern').focus();
  }
});

addEventListener('hashchange', route);
clients.begin();
command.begin();
route();
goOn();
