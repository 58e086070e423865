// Is this cluster safe? The findings of `gofka doctor`, the worst first. The checks run only on demand.
import { html, nothing, render } from '/lib/lit-html/lit-html.js';
import { call, now } from '../feed.js';
import { clock } from '../format.js';
import { health, loading, manual, sentences, state } from '../parts.js';
import { bootstrap } from '../shell.js';

export const title = 'Doctor';

/** The level and the word of each status, from the worst to the best. */
const statuses = {
  failure: ['bad', 'failure'],
  warning: ['warn', 'warning'],
  not_checked: ['info', 'not checked'],
  ok: ['ok', 'ok'],
};
const order = Object.keys(statuses);

const row = finding =>
  html`<li data-check=${finding.check}>
    ${state(...statuses[finding.status])}<b>${finding.title}</b>
    <p>${finding.text}${finding.remedy ? html`<span class="quiet remedy">${finding.remedy}</span>` : nothing}</p>
  </li>`;

export function open(main) {
  let diagnosis,
    checkedAt,
    failure,
    isChecking = false,
    isOpen = true;

  function headline() {
    if (failure) return health('bad', ...sentences(failure));
    if (!diagnosis) return health(undefined, 'Checking the cluster.');
    const level = diagnosis.status === 'not_checked' ? undefined : statuses[diagnosis.status][0];
    return health(level, diagnosis.summary, `Checked at ${clock(checkedAt)}.`);
  }

  function findings() {
    const sorted = [...diagnosis.findings].sort((a, b) => order.indexOf(a.status) - order.indexOf(b.status));
    return html`<ul class="rows findings" id="findings">
      ${sorted.map(row)}
    </ul>`;
  }

  function draw() {
    if (!isOpen) return;
    render(
      html`<section class="hero">
          ${headline()}
          <div class="bar actions">
            <button class="btn" id="again" type="button" ?disabled=${isChecking} @click=${check}>Check again</button>
          </div>
        </section>
        ${failure ? nothing : html`<section class="panel">${diagnosis ? findings() : loading(8)}</section>`}
        <p class="quiet">
          If a client can’t connect, run <code>gofka doctor -b ${bootstrap()}</code> on its machine.
          ${manual('troubleshooting#ask-the-doctor')}
        </p>`,
      main,
    );
  }

  async function check() {
    isChecking = true;
    draw();
    try {
      diagnosis = await call('doctor');
      checkedAt = now();
      failure = undefined;
    } catch (cause) {
      failure = cause.message;
    }
    isChecking = false;
    draw();
  }

  check();
  return () => {
    isOpen = false;
  };
}
