// The fields of the send forms that choose a schema, and their hint. A part is “key” or “value”.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { call } from './feed.js';
import { field, two } from './form.js';

const input = (name, hint, value) => html`<input name=${name} autocomplete="off" spellcheck="false" placeholder=${hint} value=${value ?? ''}>`;

/** `stored` is the schema of a record that is sent again. */
export const schemaFields = (part, topic, stored = {}) => html`${field(`Subject of the ${part}`, input(`${part}Subject`, `${topic || 'TOPIC'}-${part}`, stored.subject))}
  ${two(field('Version', input(`${part}Version`, 'latest', stored.version)), field('Message', input(`${part}Message`, 'for Protobuf', stored.message)))}`;

/** What `record.send` is told of these fields. */
export const schemaOf = (part, values) => Object.fromEntries(['Subject', 'Version', 'Message'].map(name => [part + name, values[part + name]]).filter(([, value]) => value));

/** Returns a function from a topic and the values of a form to a hint, for JSON that no schema encodes. */
export function schemaHints(draw) {
  let asked, subjects = {};
  return (topic, { format, value = '' }) => {
    if (format !== 'json' && !(format === 'text' && value.trimStart().startsWith('{'))) return nothing;
    if (topic !== asked) {
      asked = topic;
      subjects = {};
      if (topic) call('topic.subjects', { topic }).then(found => { if (asked === topic) { subjects = found; draw(); } }, () => {});
    }
    return subjects.value ? html`<p class="quiet small" id="schema-hint">The subject ${subjects.value.subject} has a schema, and its readers can’t read plain JSON. Choose “Schema” to encode the value.</p>` : nothing;
  };
}
