// Is this cluster safe? The findings of `gofka doctor`, the worst first. The checks run only on demand.
import { html, nothing, render } from '/lib/lit-html/lit-html.js';
import { call, now } from '../feed.js';
import { clock } from '../format.js';
import { health, loading, manual, sentences, state } from '../parts.js';
import { bootstrap } from '../shell.js';
import { shellCommand } from '../shell-command.js';

export const title = 'Doctor';

/** The level and the word of each status, from the worst to the best. */
const statuses = {
  failure: ['bad', 'failure'],
  warning: ['warn', 'warning'],
  not_checked: ['info', 'not checked'],
  ok: ['ok', 'ok'],
};
const order = Object.keys(statuses);

/** Where the manual explains the remedy: by a finding's cause, or else by its check. */
const remedies = {
  FEW_CONTROLLERS: manual('cluster#add-a-node'),
  SINGLE_REPLICA: manual('cluster#change-the-replication-factor'),
  NO_LEADER: manual('troubleshooting#a-partition-has-no-leader'),
  BELOW_MIN_ISR: manual('troubleshooting#records-arent-written'),
  RECOVERY_HOLD: manual('disaster-recovery#recover'),
  CHAOS_ENABLED: manual('dashboard#break-it-on-purpose'),
  NODE_PORT_WITHOUT_SECRET: manual('security#between-nodes'),
  NODE_PORT_WITHOUT_TLS: manual('security#between-nodes'),
  NODE_PORT_TLS_OPTIONAL: manual('security#turn-on-tls-in-a-running-cluster'),
  NODE_PORT_ANY_CERTIFICATE: manual('security#certificates'),
  HTTP_WITHOUT_LOGIN: manual('security#the-dashboard'),
  HTTP_WITHOUT_TLS: manual('security#the-dashboard'),
  nodes: manual('troubleshooting#nodes-dont-work-together'),
  replicas: manual('cluster#when-nodes-fail'),
  racks: manual('cluster#balance-the-replicas'),
  min_insync_replicas: manual('durability#what-acknowledged-means'),
  retention: manual('cluster#limits-of-moves'),
  disks: manual('durability#when-a-disk-fails'),
  set_aside: manual('durability#records-that-are-set-aside'),
  damage: manual('durability#damaged-records'),
  certificates: manual('security#tls'),
  transactions: manual('command-line#find-and-end-a-hanging-transaction'),
  versions: manual('upgrade'),
  connect: manual('connect#states'),
  access: manual('security#secure-a-cluster'),
};

const remedy = finding => {
  const link = remedies[finding.cause] ?? remedies[finding.check] ?? nothing;
  return html`<span class="quiet remedy">${finding.remedy} ${link}</span>`;
};

const row = finding =>
  html`<li data-check=${finding.check}>
    ${state(...statuses[finding.status])}<b>${finding.title}</b>
    <p>${finding.text}${finding.remedy ? remedy(finding) : nothing}</p>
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
          If a client can’t connect, run <code>${shellCommand`gofka doctor -b ${bootstrap()}`}</code> on its machine.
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
