// The records that a broker has set aside, for the page of that node.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { count, plural, size } from './format.js';
import { copy, manual, state, timeAgo } from './parts.js';
import { shellCommand } from './shell-command.js';

const total = report => report.kept + report.expiring;

/** A few words. A broker that doesn't report never looks like a broker without folders. */
export function setAsideSummary(report) {
  if (!report) return 'unknown: the broker does not report it';
  if (report.problems.length) return `unknown: ${report.problems.join('; ')}`;
  return total(report) ? `${plural(total(report), 'folder')}, ${size(report.bytes)}` : 'nothing';
}

function offsets({ start, end }) {
  if (end < 0) return 'unknown';
  return start === end ? 'none' : `${count(start)} to ${count(BigInt(end) - 1n)}`;
}

function row(brokerId, folder) {
  const command = shellCommand`gofka set-aside print ${folder.name} --broker ${brokerId} --json`;
  return html`<tr>
    <td class="folder"><span class="code">${folder.name}</span><br /><span class="quiet small">${folder.why}</span></td>
    <td>${folder.kept ? state('warn', 'kept') : 'expires'}</td>
    <td class="num wide">${offsets(folder)}</td>
    <td class="num wide">${size(folder.bytes)}</td>
    <td class="num wider">${folder.at ? timeAgo(folder.at) : '–'}</td>
    <td class="num wider">
      <button class="btn tiny" type="button" data-offline title=${command} @click=${() => copy(command)}>
        Copy command
      </button>
    </td>
  </tr>`;
}

export function setAsidePanel(brokerId, report) {
  if (!report?.first.length) return nothing;
  const more = total(report) - report.first.length;
  const meaning = report.kept
    ? 'a kept folder may have the last copy of committed records'
    : 'copies of truncated records, kept as a precaution';
  return html`<section class="panel set-aside">
    <header class="wraps">
      <h2>Set aside</h2>
      <span class="quiet small">${meaning}</span>
    </header>
    <div class="scroll">
      <table class="glist plain">
        <thead>
          <tr>
            <th>Folder</th>
            <th>Kind</th>
            <th class="num wide">Offsets</th>
            <th class="num wide">Size</th>
            <th class="num wider">Age</th>
            <th class="wider"><span class="sr">Command</span></th>
          </tr>
        </thead>
        <tbody>
          ${report.first.map(folder => row(brokerId, folder))}
        </tbody>
      </table>
    </div>
    <p class="pad small quiet">
      ${more ? `${count(more)} more. ` : nothing}<span class="code">gofka set-aside</span> lists, prints and deletes
      these folders. ${manual('durability#records-that-are-set-aside')}
    </p>
  </section>`;
}
