// The totals of late records, skipped records and dead letters for each operator of an application.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { ago, count, moment } from '../format.js';

const row = one =>
  html`<tr>
    <td>${one.operator}${one.id === undefined ? html` <span class="quiet small">other version</span>` : nothing}</td>
    <td class="num">${one.late ? count(one.late) : '–'}</td>
    <td class="num">${one.skipped ? count(one.skipped) : '–'}</td>
    <td class="num">${one.deadLetters ? count(one.deadLetters) : '–'}</td>
    <td class="num">${one.enoughGrace ?? '–'}</td>
    <td class="num" title=${moment(one.lastTimestampMs)}>${ago(one.lastAgeMs / 1000)} ago</td>
  </tr>`;

export function dropped(rows) {
  if (!rows.length) return nothing;
  return html`<section class="panel sapp">
    <header><h2>Dropped records</h2></header>
    <div class="scroll">
      <table class="tasks dropped" aria-label="Dropped records">
        <thead>
          <tr>
            <th>Operator</th>
            <th class="num">Late</th>
            <th class="num">Skipped</th>
            <th class="num">Dead letters</th>
            <th class="num">Enough grace</th>
            <th class="num">Last</th>
          </tr>
        </thead>
        <tbody>
          ${rows.map(row)}
        </tbody>
      </table>
    </div>
    <div class="pad">
      <p class="quiet small">
        Counted since the first start or the last reset.
        ${rows.some(one => one.enoughGrace) ? 'With that grace on each stream before the operator, no record would have been late.' : nothing}
        ${rows.some(one => one.skipped) ? 'Records are skipped for lack of a value, or by the failure policy.' : nothing}
      </p>
    </div>
  </section>`;
}
