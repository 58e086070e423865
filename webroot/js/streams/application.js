// The application of Gofka Streams that a group belongs to: its graph, who holds time back, and its tasks.
// An application of Kafka Streams has only the graph.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { watch } from '../feed.js';
import { ago, count, span } from '../format.js';
import { health, meter, note, sentences, state } from '../parts.js';
import { rights } from '../rights.js';
import { dropped } from './dropped.js';
import { graph } from './graph.js';

const PAGE_ROWS = 20;
const MAX_SILENT = 3;

/** Of the panel around the graph, with its border. */
const MARGINS = 42;

const levels = { running: 'ok', standby: 'info', restoring: 'warn', paused: 'warn', stuck: 'bad', unassigned: 'bad' };

/** A quiet input is no trouble: its time goes on with the next record. */
const holderLevels = { unassigned: 'bad', stuck: 'bad', paused: 'warn', restoring: 'warn', lag: 'warn' };

export class StreamsApp {
  #draw;
  #wanted = '';
  #group;
  #stop = () => {};
  #app;

  constructor(draw) {
    this.#draw = draw;
    addEventListener('resize', draw);
  }

  /** Shows the application of this state of the view `group`, if it has any, with this page of its tasks. */
  follow(shown, page) {
    const ofKafka = shown?.type === 'streams';
    const group = ofKafka || shown?.streams ? shown.group : undefined;
    const wanted = JSON.stringify([group, ofKafka, group && page]);
    if (wanted === this.#wanted) return;
    if (group !== this.#group) this.#app = undefined;
    this.#wanted = wanted;
    this.#group = group;
    this.#stop();
    if (ofKafka) this.#watch('streams.topology', { group });
    else if (group) this.#watch(rights.records ? 'streams.problems' : 'streams', { group, page });
  }

  /** Why a task is stuck may quote a record. Where the page may show none, the view without problems is left. */
  #watch(view, query) {
    const show = next => {
      if (next.name || next.failure) this.#app = next; // Another page of tasks begins empty.
      this.#draw();
    };
    this.#stop = watch(view, query, show, refused => {
      if (view !== 'streams.problems') return show({ failure: refused.message });
      this.#stop();
      this.#watch('streams', query);
    });
  }

  /** The page's first sentence while a task stands still: lag alone doesn't show that no results come. */
  health() {
    const holder = this.#app?.holdsTimeBack;
    if (holderLevels[holder?.cause] !== 'bad') return undefined;
    return health('bad', `Time stands still in ${this.#app.name}.`, `Its task ${holder.task} is ${holder.phase}.`);
  }

  /** `width` is that of a panel; `pages(app, rows)` draws the links between the pages of tasks. */
  panels(width, pages) {
    const app = this.#app;
    if (!app) return nothing;
    if (app.failure) return html`<section class="panel sapp"><header><h2>Graph and tasks</h2></header><div class="pad">${note('warn', ...sentences(app.failure))}</div></section>`;
    const holder = app.holdsTimeBack;
    const trouble = holderLevels[holder?.cause] ? holder : undefined;
    return html`<section class="panel sapp"><header><h2>${app.name}: ${app.summary}</h2></header>
        <div class="pad">${lastStop(app)}${holding(app)}${remarks(app)}
          ${graph(app, trouble?.subtopology, (width ?? innerWidth) - MARGINS)}</div></section>
      ${dropped(app.dropped ?? [])}
      ${app.rows ? html`<section class="panel sapp"><div class="scroll"><table class="tasks" aria-label="Tasks"><thead><tr><th>Task</th><th class="wide">Instance</th><th>State</th><th class="num wide">Lag</th><th class="num wider" title="Late records since the task was opened">Late</th><th title="How far the task’s event time has advanced">Time</th></tr></thead>
        <tbody>${app.tasks.map(task => row(task, task.task === trouble?.task && task.phase !== 'standby'))}</tbody></table></div></section>` : nothing}
      ${app.pages > 1 ? pages(app, PAGE_ROWS) : nothing}`;
  }

  close() {
    this.#stop();
    removeEventListener('resize', this.#draw);
  }
}

const restored = task => `${task.restoredPercent} %${task.restoreLeftMs === undefined ? '' : `, ${span(task.restoreLeftMs / 1000)} left`}`;

const figures = task => [task.instance && `It is on ${task.instance}.`, task.restoredPercent !== undefined && `Restored: ${restored(task)}.`,
  task.behindMs !== undefined && `Its time is ${span(task.behindMs / 1000)} behind the clock.`].filter(Boolean).join(' ');

/** The note keeps its place while no task holds time back, because that changes from second to second. */
function holding({ holdsTimeBack: holder, instances, rows }) {
  if (holder) return html`<p class="note holder ${holderLevels[holder.cause] ?? ''}"><span><b>${holder.sentence}.</b> ${figures(holder)}</span></p>`;
  return instances?.length && rows ? html`<p class="note holder quiet">No task is known to hold back event time.</p>` : nothing;
}

function lastStop({ stopAgeMs, stopCause }) {
  if (stopAgeMs === undefined) return nothing;
  return html`<p class="note bad"><span><b>An instance stopped ${ago(stopAgeMs / 1000)} ago:</b> ${stopCause ?? 'its log has the cause.'}</span></p>`;
}


function remarks({ silentInstances: silent = [], notes }) {
  const all = [...silent.slice(0, MAX_SILENT).map(one => `Instance ${one.id} last reported ${ago(one.reportAgeMs / 1000)} ago.`),
    ...(silent.length > MAX_SILENT ? [`${count(silent.length - MAX_SILENT)} more have stopped reporting.`] : []), ...notes];
  return all.length ? html`<p class="quiet small">${all.join(' ')}</p>` : nothing;
}

function time(task) {
  if (task.restoredPercent !== undefined) return html`<span class="wide">${meter(task.restoredPercent / 100)}</span>${restored(task)}`;
  if (task.phase === 'standby' || !task.instance) return '–';
  return task.behindMs === undefined ? 'none yet' : `${span(task.behindMs / 1000)} ago`;
}

const row = (task, holds) => html`<tr class="${holds ? 'holds' : ''} ${task.phase === 'standby' ? 'standby' : ''}"><td>${task.task}</td><td class="wide instance" title=${task.instance ?? nothing}>${task.instance ?? 'nobody'}</td><td>${state(levels[task.phase], task.phase)}</td>
    <td class="num wide">${task.instance ? count(task.lag) : '–'}</td><td class="num wider">${task.late ? count(task.late) : '–'}</td><td class="behind">${time(task)}</td></tr>
  ${task.problem ? html`<tr class="problem ${holds ? 'holds' : ''}"><td colspan="6">${task.problem}</td></tr>` : nothing}`;
