// Counts all records of a result by a field. The node counts in steps, and the browser adds them up.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { call } from '../feed.js';
import { field, openForm } from '../form.js';
import { count, plural } from '../format.js';
import { leftOut } from '../messages/absent.js';
import { meter } from '../parts.js';

/** The browser keeps each different value. */
const MAX_VALUES = 100_000;
const MAX_CHARACTERS = 20_000_000;
const SHOWN_ROWS = 100;
const SHOWN_CHARACTERS = 200;

/** A string that can't be taken for a number or a literal needs no quotes. */
const WORD = /^"(?!(?:true|false|null|none)")\p{L}[^\\]*"$/u;

function shownValue(json) {
  if (json === 'null') return html`<span class="quiet">none</span>`;
  const text = WORD.test(json) ? json.slice(1, -1) : json;
  return text.length > SHOWN_CHARACTERS ? `${text.slice(0, SHOWN_CHARACTERS)}…` : text;
}

function table({ by, rows, records }) {
  const top = [...rows.values()].sort((a, b) => b.count - a.count).slice(0, SHOWN_ROWS);
  const line = row =>
    html`<tr>
      <td>${row.values.map((json, index) => html`${index ? ', ' : ''}${shownValue(json)}`)}</td>
      <td class="num">${count(row.count)}</td>
      <td>${meter(row.count / records)}</td>
    </tr>`;
  return html`<div class="counts" role="region" tabindex="0" aria-label="Counts">
    <table>
      <thead>
        <tr>
          <th>${by}</th>
          <th class="num">Records</th>
          <th>Share</th>
        </tr>
      </thead>
      <tbody>
        ${top.map(line)}
      </tbody>
    </table>
  </div>`;
}

function add(run, step) {
  for (const row of step.counts) {
    const key = row.values.join('\n');
    run.records += row.count;
    if (run.rows.has(key)) {
      run.rows.get(key).count += row.count;
    } else {
      run.rows.set(key, row);
      run.characters += key.length;
    }
  }
  run.leftOut += leftOut(step);
  run.undecoded ??= step.registry ?? step.misfit;
  run.rest = step.rest;
}

const isFull = run => run.rows.size > MAX_VALUES || run.characters > MAX_CHARACTERS;

function summary(run) {
  const [partition, offset] = (run.rest ?? '').split(/[:-]/);
  const values = plural(run.rows.size, 'different value');
  return [
    `${run.rest && !run.going ? 'Only ' : ''}${plural(run.records, 'record')} counted${run.going ? ' so far' : ''}, with ${values}.`,
    run.rest && !run.going && `The count ends before offset ${count(offset)} of partition ${partition}.`,
    run.rest && isFull(run) && 'The page keeps no more values. Choose another field, or use gofka consume --count-by.',
    run.rows.size > SHOWN_ROWS && `The ${SHOWN_ROWS} most frequent values are shown.`,
    run.rows.size === 1 &&
      run.rows.has('null') &&
      'The field is missing or null in every record. A record’s details list its fields.',
    run.leftOut,
    run.undecoded && `Some records were searched and counted as bytes. ${run.undecoded}`,
  ]
    .filter(Boolean)
    .join(' ');
}

export function open({ topic, query }) {
  const firstChoice = new URLSearchParams(query).get('columns') ?? '';
  let run;

  const draw = openForm({
    title: 'Count records',
    onlyReads: true,
    fields: () =>
      field(
        'By field',
        html`<input
          name="by"
          value=${firstChoice}
          placeholder="value.country"
          autocomplete="off"
          spellcheck="false"
        />`,
      ),
    say({ by }) {
      const shown = run?.going || run?.by === by ? run : undefined;
      return {
        go: run?.going ? 'Stop counting' : 'Count the records',
        bad: !by && !run?.going && 'Name a field, such as key or value.country.',
        failed: shown?.problem && `${shown.rest ? summary(shown) : 'Nothing was counted.'} ${shown.problem}`,
        picture: shown?.rows.size ? table(shown) : nothing,
        text: shown
          ? summary(shown)
          : 'The whole result is counted, with its search and options. Name a field such as key, value.country or headers.source, or several with commas between them.',
      };
    },
    send({ by }) {
      if (run?.going) run.stopped = true;
      else countBy(by);
    },
    close() {
      if (run) run.stopped = true;
    },
  });

  async function countBy(by) {
    run = { by, going: true, rows: new Map(), records: 0, characters: 0, leftOut: '' };
    try {
      while (run.rest !== '' && !run.stopped && !isFull(run)) {
        add(run, await call('records.count', { topic, query, by, ranges: run.rest }));
        draw();
      }
    } catch (refused) {
      run.problem = refused.message;
    }
    run.going = false;
    draw();
  }
}
