// Creates or changes a connector. The plugin tells the fields, and its errors stand beside them.
// Only changed values are sent, so a hidden secret stays as it is.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { go } from '../app.js';
import { addressOfConnector } from '../connectors.js';
import { call } from '../feed.js';
import { closeForm, field, openForm, options } from '../form.js';
import { plural } from '../format.js';
import { toast } from '../parts.js';
import { rights } from '../rights.js';

const CLASS = 'connector.class';
const HIDDEN = '(hidden)';

/** A value with a hidden part can only be kept, or be replaced as a whole. */
const isMasked = value => value?.includes(HIDDEN);

/** These have controls of their own. */
const isOwn = name => name === 'name' || name === CLASS;

/** Settings from JSON, as Connect takes it, or from lines of the form name=value. Undefined for any other text. */
function parsed(text) {
  if (text.trim().startsWith('{')) {
    try {
      const json = JSON.parse(text);
      return Object.entries(json.config ? { ...json.config, name: json.name ?? json.config.name ?? '' } : json);
    } catch {
      return undefined;
    }
  }
  const lines = text.split('\n').filter(line => !/^\s*(#|$)/.test(line));
  const found = lines.map(line => /^\s*([^=\s]+)\s*=\s*(.*)$/.exec(line));
  return found.every(Boolean) ? found.map(([, name, value]) => [name, value]) : undefined;
}

export function open({ connector }) {
  const isNew = connector === undefined;

  /** The settings as the workers have them, and as the user wants them. */
  let before = new Map();
  let draft = new Map();
  let plugins = [];

  /** The fields in sight, and those behind "More settings". Only a check moves a field, never typing. */
  let first = [];
  let more = [];
  let checks = 0;
  let isChecking = false;
  let hasTried = false;
  let failure = '';

  const nameOf = () => connector ?? draft.get('name')?.trim() ?? '';

  function request() {
    const changed = [...draft].filter(([name, value]) => name !== 'name' && value !== (before.get(name) ?? ''));
    const unset = changed.filter(([, value]) => value === '').map(([name]) => name);
    return {
      connector: nameOf(),
      set: Object.fromEntries(changed.filter(([, value]) => value !== '')),
      ...(isNew ? {} : { unset }),
    };
  }

  function arrange(fields) {
    const known = new Set(fields.map(each => each.name));
    const others = [...draft.keys()]
      .filter(name => !known.has(name))
      .map(name => ({ name, errors: [], choices: [], documentation: '' }));
    const all = [...fields, ...others].filter(each => !isOwn(each.name));
    const isFirst = each => (isNew && each.isImportant) || each.errors.length || draft.get(each.name);
    first = all.filter(isFirst);
    more = all.filter(each => !isFirst(each));
  }

  async function check() {
    const number = ++checks;
    if (!draft.get(CLASS) || !rights.commands) return;
    isChecking = true;
    draw();
    const answer = await call('connector.check', { ...request(), connector: nameOf() || 'new', new: isNew }).catch(
      refused => ({ refused }),
    );
    if (number !== checks) return;
    isChecking = false;
    failure = answer.refused?.message ?? '';
    arrange(answer.fields ?? [...first, ...more]);
    draw();
  }

  function checkOnDemand() {
    hasTried = true;
    return check();
  }

  /** Takes the text of the box into the fields. Returns whether it could. */
  function takeText(box) {
    const settings = parsed(box.value);
    const isValid = settings?.every(([, value]) => typeof value !== 'object');
    failure = isValid
      ? ''
      : 'The added settings can’t be read. Write lines such as tasks.max=2, or a JSON object of texts.';
    if (!isValid) return false;
    const other = isNew ? undefined : settings.find(([name, value]) => name === 'name' && value && value !== connector);
    failure = other ? `These settings are for ${other[1]}. Leave out the name to give them to ${connector}.` : '';
    if (other) return false;
    settings.forEach(([name, value]) => draft.set(name, String(value)));
    box.value = '';
    return true;
  }

  const edit = name => event => {
    draft.set(name, event.target.value || (isMasked(before.get(name)) ? before.get(name) : ''));
    failure = '';
  };

  /** An input would drop the line breaks of a pasted key. */
  const keepLines = name => event => {
    const text = event.clipboardData.getData('text');
    if (!text.trim().includes('\n')) return;
    event.preventDefault();
    draft.set(name, text);
    draw();
  };

  function setting(each, id) {
    const drafted = draft.get(each.name) ?? '';
    const isKept = isMasked(drafted);
    const value = isKept ? '' : drafted;
    const kept = drafted === HIDDEN ? 'hidden, and unchanged' : drafted;
    const errors = hasTried || value ? each.errors : [];
    const isMissing = each.errors.length && !errors.length;
    const hint = each.byDefault ?? (isMissing ? 'required' : nothing);
    const control =
      before.get(each.name)?.includes('\n') || value.includes('\n')
        ? html`<textarea
            rows="3"
            spellcheck="false"
            placeholder=${isKept ? kept : hint}
            aria-describedby=${id}
            .value=${value}
            @input=${edit(each.name)}
          ></textarea>`
        : html`<input
            type=${each.isSecret ? 'password' : 'text'}
            autocomplete=${each.isSecret ? 'new-password' : 'off'}
            spellcheck="false"
            list=${each.choices.length ? `${id}-choices` : nothing}
            placeholder=${isKept ? kept : hint}
            aria-invalid=${errors.length > 0}
            aria-describedby=${id}
            .value=${value}
            @paste=${keepLines(each.name)}
            @input=${edit(each.name)}
          />`;
    return html`<div class="setting">
      ${field(each.name, control, 'tall')}
      ${each.choices.length ? html`<datalist id=${`${id}-choices`}>${options(each.choices)}</datalist>` : nothing}
      <p id=${id} class="small ${errors.length ? 'wrong' : 'quiet'}">
        ${errors.length ? errors.join(' ') : each.documentation}
      </p>
    </div>`;
  }

  function identity() {
    const chosen = draft.get(CLASS) ?? '';
    const known = plugins.map(each => [each.name, `${each.name.split('.').at(-1)}, ${each.type}`]);
    const classes = known.some(([name]) => name === chosen) ? known : [...known, [chosen, chosen || 'Choose']];
    const choose = event => {
      edit(CLASS)(event);
      check();
    };
    return html`${field('Name', html`<input autocomplete="off" spellcheck="false" .value=${draft.get('name') ?? ''} @input=${edit('name')} />`)}
    ${field(
      'Plugin',
      html`<select @change=${choose}>
        ${classes.map(([name, text]) => html`<option value=${name} .selected=${name === chosen}>${text}</option>`)}
      </select>`,
    )}`;
  }

  const box = () => document.querySelector('dialog [name=added]');

  function addAndCheck() {
    if (takeText(box())) checkOnDemand();
    draw();
  }

  const draw = openForm({
    title: isNew ? 'Create a connector' : `Change ${connector}`,
    fields: () =>
      html`${isNew ? identity() : nothing} ${first.map((each, i) => setting(each, `first-${i}`))}
        ${
          more.length
            ? html`<details>
                <summary>More settings</summary>
                <div class="stack">${more.map((each, i) => setting(each, `more-${i}`))}</div>
              </details>`
            : nothing
        }
        ${field('Add settings', html`<textarea name="added" rows="3" spellcheck="false" placeholder="name=value, or JSON" @input=${() => (failure = '')}></textarea>`, 'tall')}
        <div class="bar"><button class="btn" type="button" @click=${addAndCheck}>Check settings</button></div>`,
    say() {
      const wrong = hasTried ? first.filter(each => each.errors.length) : [];
      const usual = isNew
        ? 'The plugin checks the settings first. An empty field has its default.'
        : 'The connector restarts with the new settings. A secret stays unless you type another.';
      const verdict = hasTried ? 'The last check found no error. ' : '';
      return {
        go: isNew ? 'Create it' : 'Save settings',
        waits: isChecking,
        failed:
          failure ||
          (wrong.length
            ? `The plugin refuses ${plural(wrong.length, 'setting')}. See ${wrong.map(each => each.name).join(', ')}.`
            : ''),
        text: isChecking ? 'The plugin is checking the settings.' : verdict + usual,
      };
    },
    async send() {
      if (!takeText(box())) return;
      if (!nameOf() || !draft.get(CLASS))
        throw new Error('Nothing was created. A connector needs a name and a plugin.');
      try {
        const { sentence } = await call(isNew ? 'connector.create' : 'connector.change', request());
        closeForm();
        toast(sentence);
        go(addressOfConnector(nameOf()));
      } catch (refused) {
        if (refused.outcomeUnknown) throw refused;
        await checkOnDemand();
        const wrong = document.querySelector('dialog [aria-invalid=true]');
        if (!wrong) throw refused;
        wrong.focus();
      }
    },
    close: () => checks++,
  });

  async function load() {
    if (isNew) {
      plugins = (await call('connector.plugins')).plugins;
    } else {
      before = new Map(Object.entries((await call('connector', { connector })).settings));
      draft = new Map(before);
      arrange([]);
      await check();
    }
  }

  load()
    .catch(refused => (failure = refused.message))
    .then(() => draw());
}
