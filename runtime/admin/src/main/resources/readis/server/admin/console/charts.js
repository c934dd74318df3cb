// Draws the course of figures as SVG.

import {element, svg} from './dom.js';

const WIDTH = 600;

// The curves of the last samples, which end at the right edge. Both scales are those of the box. A second without a sample
// is `undefined`, and ends a curve.
function curves(samples, capacity, height, most) {
  const step = WIDTH / (capacity - 1);
  const start = WIDTH - (samples.length - 1) * step;
  const all = [[]];
  samples.forEach((value, index) => {
    if (value === undefined) {
      all.push([]);
    } else {
      all.at(-1).push([start + index * step, height - height * value / most]);
    }
  });
  return all.filter(points => points.length > 1);
}

export const peak = samples => Math.max(0, ...samples.map(value => value ?? 0));

const path = points => 'M' + points.map(([x, y]) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L');

// A small curve without scales.
export function sparkline(samples, capacity) {
  const height = 40;
  const most = Math.max(peak(samples), 1e-9) * 1.1;
  const curve = svg('svg', {class: 'sparkline', viewBox: `0 -2 ${WIDTH} ${height + 4}`, preserveAspectRatio: 'none',
    'aria-hidden': 'true'});
  curve.append(...curves(samples, capacity, height, most).map(points => svg('path', {d: path(points)})));
  return curve;
}

// The next round number from `value` on.
function round(value) {
  const power = 10 ** Math.floor(Math.log10(Math.max(value, 10)));
  return [1, 1.5, 2, 3, 4, 5, 6, 8, 10].map(digit => digit * power).find(number => number >= value);
}

// The course of the main figure, with a scale and its moments; the pointer reads single ones.
export function chart(samples, capacity, format) {
  const height = 200;
  const most = round(peak(samples) * 1.05);
  const drawing = svg('svg', {viewBox: `0 0 ${WIDTH} ${height}`, preserveAspectRatio: 'none', role: 'img',
    'aria-label': `The last ${samples.length} seconds: at most ${format(peak(samples))}`});
  for (const part of [0, 0.25, 0.5, 0.75]) {
    drawing.append(svg('line', {class: 'rule', x1: 0, x2: WIDTH, y1: height * part, y2: height * part}));
  }
  for (const points of curves(samples, capacity, height, most)) {
    const [first, last] = [points[0][0], points.at(-1)[0]];
    drawing.append(svg('path', {class: 'area', d: `${path(points)}L${last} ${height}L${first} ${height}Z`}),
      svg('path', {class: 'curve', d: path(points)}));
  }
  const reading = element('output', {class: 'reading', hidden: true});
  const frame = element('div', {class: 'plot'}, drawing, reading,
    element('span', {class: 'most'}, format(most)), element('span', {class: 'half'}, format(most / 2)));
  frame.addEventListener('pointermove', event => read(event, frame, reading, samples, capacity, format));
  frame.addEventListener('pointerleave', () => { reading.hidden = true; });
  return [frame, element('div', {class: 'moments', 'aria-hidden': 'true'}, element('span', {}, `${capacity - 1} s ago`),
    element('span', {}, 'now'))];
}

function read(event, frame, reading, samples, capacity, format) {
  const box = frame.getBoundingClientRect();
  const back = Math.round((1 - (event.clientX - box.left) / box.width) * (capacity - 1));
  const value = samples.at(-1 - back);
  reading.hidden = value === undefined;
  if (value !== undefined) {
    reading.textContent = `${format(value)}, ${back === 0 ? 'now' : back + ' s ago'}`;
    reading.style.left = `${100 * (1 - back / (capacity - 1))}%`;
    reading.classList.toggle('leftward', back < capacity / 2);
  }
}

// Parts of a whole, side by side: `[type, size, title]`.
export function bar(parts) {
  const all = parts.reduce((sum, [, size]) => sum + size, 0);
  return element('div', {class: 'bar', 'aria-hidden': 'true'}, parts.map(([type, size, title]) => {
    const part = element('span', {'data-type': type, title});
    part.style.flexGrow = size / all;
    return part;
  }));
}
