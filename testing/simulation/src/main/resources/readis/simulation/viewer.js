// Selection, scrolling and the controls. Only the rows in view exist as elements, because a run can have 100,000 events.

const byId = id => document.getElementById(id);
const run = JSON.parse(byId('run').textContent);
const entries = timeline(run);
const duration = Math.max(1, entries.at(-1).time);
const scroller = byId('scroller');
const unfolded = new Set();
let rows = [];
let flights = [];
let current = 0;

const rowHeight = () => parseInt(getComputedStyle(scroller).getPropertyValue('--row'));
const rowsPerPage = () => Math.max(1, Math.floor(scroller.clientHeight / rowHeight()));
const isScrollable = box => box.scrollHeight > box.clientHeight;

function rowElement(row, position) {
  const classes = ['row', row.kind, row.category, row.isLost ? 'lost' : '', position === current ? 'current' : ''];
  const result = element('div', {class: classes.join(' ')}, element('time', {}, row.hidden ? '⋮' : seconds(row.time)),
    drawRow(run.nodes, row, position, flights.filter(({first, last}) => first <= position && position <= last)),
    element('span', {class: 'text'}, element('i', {}, fateOf(row)), row.label));
  result.onclick = () => row.hidden ? unfold(row.hidden) : select(position);
  return result;
}

function render() {
  const first = Math.max(0, Math.floor(scroller.scrollTop / rowHeight()) - 5);
  byId('rows').style.paddingTop = `${first * rowHeight()}px`;
  byId('rows').replaceChildren(...rows.slice(first, first + rowsPerPage() + 12).map((row, i) => rowElement(row, first + i)));
}

function describe({time, world, from, node, text}) {
  byId('clock').textContent = seconds(time) + ' s';
  byId('states').replaceChildren(...run.nodes.map(name =>
    element('div', {class: `node ${roleOf(world, name)}`, title: stateOf(world, name)}, element('b', {}, name),
      stateOf(world, name).replaceAll(', ', '\n'))));
  byId('values').replaceChildren(...run.nodes.map(name =>
    element('div', {title: world.values.get(name) ?? ''}, world.values.get(name) ?? '')));
  const cuts = run.nodes.map(name => [name, run.nodes.filter(other => world.cuts.has(link(name, other)))])
    .filter(([, others]) => others.length > 0).map(([name, others]) => link(name, others.join(' ')));
  byId('detail').textContent = `${seconds(time)} s  ${node ? (from ? link(from, node) : node) + ': ' : ''}${text}`
    + (cuts.length > 0 ? `\nCut links: ${cuts.join(', ')}` : '');
  filled(byId('cursor'), {x1: percent(time / duration), x2: percent(time / duration)}, []);
}

/** Selects a row. A step scrolls as little as possible, and a jump leaves room to see what follows. */
function select(position) {
  const isStep = Math.abs(position - current) === 1;
  current = Math.max(0, Math.min(position, rows.length - 1));
  // This comes first, because a longer description can leave less room for the rows.
  describe(rows[current]);
  Object.assign(byId('rows').style, {height: `${rows.length * rowHeight()}px`, paddingTop: 0});
  const top = current * rowHeight();
  const lowest = top + rowHeight() - scroller.clientHeight;
  if (scroller.scrollTop > top || scroller.scrollTop < lowest) {
    scroller.scrollTop = isStep ? Math.max(lowest, Math.min(scroller.scrollTop, top)) : top - scroller.clientHeight / 4;
  }
  render();
}

/** Rebuilds the rows and selects the one that holds the entry, or else the next one. */
function refold({index}) {
  const folded = Object.keys(FOLDED_NOUNS).filter(category => !byId('show-' + category)?.checked);
  rows = fold(entries, entry => unfolded.has(entry) || !folded.includes(entry.category));
  flights = flightsIn(rows);
  select(rows.findIndex(row => row.index >= index));
}

function unfold(hidden) {
  hidden.forEach(entry => unfolded.add(entry).add(entry.departure));
  refold(hidden[0]);
}

function jump(direction) {
  let position = current + direction;
  while (rows[position] && rows[position].category !== 'milestone') position += direction;
  select(position);
}

function findNext(wanted) {
  const matches = entries.filter(entry =>
    `${entry.text}\n${fateOf(entry)}${entry.label}`.toLowerCase().includes(wanted.toLowerCase()));
  if (matches.length === 0) byId('detail').textContent = `No event contains "${wanted}".`;
  else unfold([matches.find(({index}) => index > rows[current].index) ?? matches[0]]);
}

function seek(click) {
  scroller.focus({preventScroll: true});
  const marker = click.target.closest('[data-index]');
  if (marker) return refold(entries[marker.dataset.index]);
  const {left, width} = byId('overview').getBoundingClientRect();
  const distance = row => Math.abs(row.time - duration * (click.clientX - left) / width);
  select(rows.reduce((best, row, position) => distance(row) < distance(rows[best]) ? position : best, 0));
}

const KEYS = {
  ArrowUp: () => select(current - 1),
  ArrowDown: () => select(current + 1),
  ArrowLeft: () => jump(-1),
  ArrowRight: () => jump(1),
  PageUp: () => select(current - rowsPerPage()),
  PageDown: () => select(current + rowsPerPage()),
  Home: () => select(0),
  End: () => select(rows.length),
  Enter: () => rows[current].hidden && unfold(rows[current].hidden),
  '/': () => byId('search').select(),
};

function onKey(press) {
  const {key, target} = press;
  const isForBrowser = press.altKey || press.ctrlKey || press.metaKey || document.querySelector(':popover-open')
    || (key === 'Enter' && target.matches('button')) || (target.matches('h1, footer') && isScrollable(target))
    || (key === '/' && target !== scroller); // WCAG allows a shortcut of one character only in the focused component
  if (target.id === 'search' && !['ArrowUp', 'ArrowDown'].includes(key)) {
    if (key === 'Enter') findNext(target.value);
  } else if (KEYS[key] && !isForBrowser) {
    press.preventDefault();
    scroller.focus({preventScroll: true});
    scroller.scrollIntoView({block: 'nearest'});
    KEYS[key]();
  }
}

function verdict() {
  const totals = [['FAILOVER', 'failover'], ['LOST', 'loss report']]
    .map(([kind, noun]) => [entries.filter(entry => entry.kind === kind).length, noun])
    .filter(([count]) => count > 0).map(([count, noun]) => counted(count, noun));
  return run.violation ? `Violation · ${run.violation}` : ['No violation', ...totals].join(' · ');
}

function start() {
  document.body.style.setProperty('--nodes', run.nodes.length);
  const keys = entries.filter(({kind}) => kind === 'VALUES').map(({text}) => text.split('\n').length);
  document.body.style.setProperty('--keys', keys.reduce((most, count) => Math.max(most, count), 0));
  filled(byId('verdict'), {class: run.violation ? 'failed' : ''}, [verdict()]);
  byId('script').textContent = run.script;
  if (/^nodes \d/m.test(run.script)) {
    ['leader', 'follower', 'candidate'].forEach((role, i) => byId('legend').children[i].textContent = role);
  }
  // Under load, the replication stream would bury everything else.
  byId('show-traffic').checked = !/^load\b/m.test(run.script);
  drawOverview(byId('overview'), run.nodes, entries, duration);
  const violation = entries.find(({kind}) => kind === 'VIOLATION');
  refold(violation ?? entries.find(({kind}) => kind === 'STEP') ?? entries[0]);
  scroller.scrollTop = (current - (violation ? rowsPerPage() - 2 : 0)) * rowHeight();
  render();
  // A run that is embedded in a chapter must not take the focus from it.
  if (window === window.top) scroller.focus({preventScroll: true, focusVisible: false});
}

document.onkeydown = onKey;
document.querySelectorAll('[type=checkbox]').forEach(box => box.onchange = () => {
  unfolded.clear();
  refold(rows[current]);
});
byId('previous').onclick = () => jump(-1);
byId('next').onclick = () => jump(1);
byId('overview').onclick = seek;
scroller.onscroll = render;
window.onresize = () => select(current);
start();
