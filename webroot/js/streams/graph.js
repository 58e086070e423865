// The operators of an application from left to right, in a box for each subtopology.
import { html, nothing, svg } from '/lib/lit-html/lit-html.js';
import { plural, short } from '../format.js';
import { css, state } from '../parts.js';
import { BETWEEN, HEADER, lines, OPERATOR_HEIGHT, shelves } from './layout.js';

const px = values => css(Object.fromEntries(Object.entries(values).map(([name, value]) => [`--${name}`, `${value}px`])));

const curve = points => points.map(([x, y], i) => {
  if (!i) return `M${x} ${y}`;
  const [beforeX, beforeY] = points[i - 1];
  return `C${(beforeX + x) / 2} ${beforeY} ${(beforeX + x) / 2} ${y} ${x} ${y}`;
}).join('');

const topicLine = points => svg`<path class="topic" d=${curve(points)}/>`;
const edge = points => svg`<path d=${curve(points)}/><path class="tip" d=${`M${points.at(-1).join(' ')}l-5 -3v6z`}/>`;
const lateRecords = late => (late ? state('warn', `${short(late)} late`) : nothing);
const rate = perSecond => `${perSecond > 0 && perSecond < 1 ? Math.max(0.1, perSecond).toFixed(1) : short(perSecond)}/s`;

function operator(place) {
  const one = place.operator;
  const topic = one.reads ?? one.writes ?? one.dynamicSink;
  const [what, rest] = lines(one);
  const store = one.changelog ?? one.stores?.join(', ');
  const about = [one.name ?? one.label, one.reads && `reads ${one.reads}, ${plural(one.partitions, 'partition')}`, one.writes && `writes ${one.writes}`,
    one.dynamicSink && 'writes each record to the topic that its TopicNameExtractor chooses',
    store && `keeps its state in ${store}`, one.records !== undefined && `has received ${plural(one.records, 'record')}`];
  return html`<li class=${topic ? 'topic' : store ? 'stores' : ''} title=${about.filter(Boolean).join('\n')} ${px({ x: place.x, y: place.y, ow: place.width })}>
    ${place.in ? html`<span class="no in">${place.in}</span>` : nothing}<b>${what}</b>${rest ? html`<span>${rest}</span>` : nothing}${one.perSecond === undefined ? nothing : html`<span class="rate">${rate(one.perSecond)}</span>`}${lateRecords(one.totalLate)}
    ${place.out ? html`<span class="no out">${place.out}</span>` : nothing}</li>`;
}

function box(one, holding) {
  const { name, tasks, operators } = one.subtopology;
  const linksHeight = HEADER + Math.max(one.height, one.left?.height ?? 0);
  return html`${one.left ? html`<svg class="edges" width=${BETWEEN} height=${linksHeight} aria-hidden="true">${one.links.map(topicLine)}</svg>` : nothing}
    <section class="subtopology ${name === holding ? 'holds' : ''}" ${px({ w: one.width, h: one.height, oh: OPERATOR_HEIGHT })}>
      <header><h3 title=${name}>${name}</h3><span class="quiet small wide">${plural(tasks, 'task')}</span>${name === holding ? html`<span class="wide">${state('warn', 'holds time back')}</span>` : nothing}
        ${lateRecords(operators.reduce((sum, each) => sum + (each.totalLate ?? 0), 0))}</header>
      <div class="operators"><svg class="edges" width=${one.width} height=${one.height} aria-hidden="true">${one.edges.map(edge)}${one.stubs.map(topicLine)}</svg><ol>${one.places.map(operator)}</ol></div></section>`;
}

/** `holding` names the subtopology that holds time back; `room` is the width that there is. */
export function graph(app, holding, room) {
  const rows = shelves(app.subtopologies, room);
  const numbered = rows.flat().some(one => one.places.some(place => place.in));
  return html`${rows.map(row => html`<div class="shelf">${row.map(one => box(one, holding))}</div>`)}
    ${rows.length ? html`<p class="legend"><span><i></i>reads or writes a topic</span><span><i class="stores"></i>has state</span>${numbered ? html`<span>Boxes with the same number are the same topic.</span>` : nothing}
      ${app.instances?.length ? html`<span>A rate counts the records that enter a step.</span>` : nothing}${app.globalTables.length ? html`<span>global tables: ${app.globalTables.join(', ')}</span>` : nothing}</p>` : nothing}`;
}
