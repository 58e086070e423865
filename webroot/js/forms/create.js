// Creates a topic. The picture shows an example of where the replicas go: the cluster chooses with which broker
// it begins.
import { html } from '/lib/lit-html/lit-html.js';
import { go } from '../app.js';
import { call } from '../feed.js';
import { choice, closeForm, field, openForm, options, two, wrongName } from '../form.js';
import { plural } from '../format.js';
import { addressOf } from '../topic.js';

const DAY_MS = 86_400_000;
const MOST_DRAWN = 12;
const MOST_BROKERS = 6;
const MOST_PARTITIONS = 10_000;

const retention = [['', 'broker default'], [String(DAY_MS), '1 day'], [String(7 * DAY_MS), '7 days'], [String(30 * DAY_MS), '30 days'], ['-1', 'unlimited'], ['key', 'compacted']];

/** One `name=value` a line, as in a properties file. */
function settings(text = '') {
  const lines = text.split('\n').map(line => line.trim()).filter(line => line && !line.startsWith('#'));
  const wrong = lines.find(line => !/^[\w.]+\s*=/.test(line));
  return { wrong, values: Object.fromEntries(lines.filter(line => line !== wrong).map(line => [line.slice(0, line.indexOf('=')).trim(), line.slice(line.indexOf('=') + 1).trim()])) };
}

function picture(brokers, partitions, copies) {
  const drawn = Math.min(partitions, MOST_DRAWN), n = brokers.length;
  const place = (p, at) => (at - p % n + n) % n;
  return html`<div class="mini">${brokers.slice(0, MOST_BROKERS).map((id, at) => html`<div><b>Broker ${id}</b><div class="cells">${Array.from({ length: drawn }, (_, p) => html`<span class="cell ${place(p, at) === 0 ? 'lead' : place(p, at) < copies ? '' : 'none'}">${p}</span>`)}</div></div>`)}</div>`;
}

const safety = copies => (copies === 1 ? 'If a broker fails, its partitions are offline until it is back.'
  : copies === 2 ? 'One broker may fail; until it is back, there is a single replica.' : `${copies === 3 ? 'One broker' : `${copies - 2} brokers`} may fail without an outage.`);

export function open(query) {
  let brokers = [], registered = 0;
  const draw = openForm({
    title: 'Create a topic',
    fields: () => html`${field('Name', html`<input name="name" autocomplete="off" spellcheck="false" value=${query.name ?? ''}>`)}
      ${two(field('Partitions', html`<input name="partitions" type="number" min="1" max=${MOST_PARTITIONS} value="6">`), field('Retention', html`<select name="keep">${options(retention, '')}</select>`))}
      ${brokers.length ? choice('copies', 'Replication factor', Array.from({ length: Math.min(registered, 5) }, (_, i) => [String(i + 1), String(i + 1)]), String(Math.min(3, registered))) : ''}
      <details class="more"><summary>More settings</summary>${field('One per line, such as compression.type=zstd', html`<textarea name="settings" rows="3" spellcheck="false"></textarea>`, 'tall')}</details>`,
    say(values) {
      const partitions = Number(values.partitions), copies = Number(values.copies) || 1, { wrong } = settings(values.settings);
      const bad = wrongName(values.name, 'topic') || (!Number.isInteger(partitions) || partitions < 1 || partitions > MOST_PARTITIONS ? `A topic has 1 to ${MOST_PARTITIONS.toLocaleString('en')} partitions.` : '')
        || (wrong ? `“${wrong}” is not a setting. Write name=value.` : '');
      const shown = Math.max(1, Math.min(MOST_PARTITIONS, partitions || 1));
      return {
        bad, go: values.name && !wrongName(values.name, 'topic') ? `Create ${values.name}` : 'Create topic',
        text: html`<b>${safety(copies)}</b><br><span class="quiet">${plural(shown, 'partition')}, ${copies === 1 ? 'one replica' : `${copies} replicas`} each${shown > MOST_DRAWN ? `; the first ${MOST_DRAWN} are drawn` : ''}${brokers.length > MOST_BROKERS ? `, on ${MOST_BROKERS} of ${brokers.length} brokers` : ''}.</span>`,
        picture: brokers.length ? picture(brokers, shown, copies) : '',
      };
    },
    async send(values) {
      const chosen = values.keep === 'key' ? { 'cleanup.policy': 'compact' } : values.keep ? { 'retention.ms': values.keep } : {};
      await call('topic.create', { name: values.name, partitions: values.partitions, ...(values.copies && { copies: values.copies }), settings: { ...chosen, ...settings(values.settings).values } });
      closeForm();
      go(addressOf(values.name));
    },
  });
  call('topic.brokers').then(found => {
    ({ brokers, registered } = found);
    draw();
    draw(); // The replicas have a value now.
  }, () => {});
}
