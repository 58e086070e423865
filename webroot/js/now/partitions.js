// The picture of the cluster as a table: one row for each partition, those with trouble first.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { count, plural } from '../format.js';
import { state } from '../parts.js';

function judged([, , leader, inSync, replicas]) {
  if (leader < 0) return state('bad', 'no leader');
  return inSync.length < replicas.length ? state('warn', `${inSync.length} of ${replicas.length} replicas`) : state('ok', 'healthy');
}

/** `table` is the view `partitions`; `turn(page)` goes to another page of it. */
export function partitions(table, turn) {
  if (!table) return html`<div class="twin"></div>`;
  if (!table.all) return html`<div class="twin"><p class="pad quiet">No topic yet.</p></div>`;
  const last = Math.max(0, Math.ceil(table.all / table.size) - 1);
  return html`<div class="twin"><table><thead><tr><th>Partition</th><th>Leader</th><th>In sync<span class="wide"> on brokers</span></th><th>State</th></tr></thead>
    <tbody>${Object.values(table.rows).map(row => html`<tr><td class="named"><span><a href="/topics/${encodeURIComponent(row[0])}">${row[0]}</a>-${row[1]}</span></td>
      <td>${row[2] < 0 ? 'none' : html`★ <span class="wide">broker </span>${row[2]}`}</td><td>${row[3].join(', ')}</td><td>${judged(row)}</td></tr>`)}</tbody></table>
    ${last ? html`<div class="bar pager"><span class="small quiet">${plural(table.all, 'partition')}, page ${count(table.page + 1)} of ${count(last + 1)}</span>
      <button class="btn tiny push" type="button" ?disabled=${!table.page} @click=${() => turn(table.page - 1)}>Back</button><button class="btn tiny" type="button" ?disabled=${table.page === last} @click=${() => turn(table.page + 1)}>Next</button></div>` : nothing}</div>`;
}
