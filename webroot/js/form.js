// The frame of all forms: a dialog with fields, a picture of the result, a well that says what will
// happen, and one button whose label is the whole command. An error takes the well's place.
import { html, nothing, render } from '/lib/lit-html/lit-html.js';
import { connection, events } from './feed.js';
import { hasLongName } from './parts.js';
import { rights, rightsKnown } from './rights.js';

let box;
let closed = () => {};
let redraw = () => {};

// Without a connection nothing can be sent.
events.addEventListener('state', () => redraw());
rightsKnown.then(() => redraw());

function dialog() {
  if (box) return box;
  box = document.createElement('dialog');
  box.className = 'form';
  box.addEventListener('close', () => {
    box.current = undefined;
    closed();
    if (location.hash) history.replaceState(history.state, '', location.pathname + location.search);
    render(nothing, box);
  });
  document.body.append(box);
  return box;
}

/** Closes the form that is open, if one is. */
export const closeForm = () => box?.close();

/** A labelled control; `control` is an input or a select. */
export const field = (label, control, kind = '') => html`<label class="field ${kind}"><span>${label}</span>${control}</label>`;

/** Two fields beside each other. */
export const two = (...fields) => html`<div class="two">${fields}</div>`;

/** Some values to choose from, as `[value, text]`. */
export const choice = (name, label, list, chosen) => html`<fieldset><legend>${label}</legend><div class="seg fill">${list.map(([value, text]) => html`
  <label><input type="radio" name=${name} value=${value} ?checked=${value === chosen}><span>${text}</span></label>`)}</div></fieldset>`;

/** Options of a `<select>`: texts, or pairs of value and text. */
export const options = (list, chosen) => list.map(one => {
  const [value, text] = Array.isArray(one) ? one : [one, one];
  return html`<option value=${value} ?selected=${value === chosen}>${text}</option>`;
});

/** Why Kafka doesn't take a name for a topic or group, or an empty text. */
export const wrongName = (name, what) => !name ? `The ${what} needs a name.`
  : name.length > 249 ? 'A name has at most 249 characters.'
  : /^\.\.?$/.test(name) || !/^[\w.-]+$/.test(name) ? 'A name has letters, digits, “.”, “_” and “-”.' : '';

/** The first sentence says what did not happen or what will; it is bold, the rest grey. */
function sentences(text) {
  const end = text.search(/[.?](?=\s)/) + 1 || text.length;
  return html`<b>${text.slice(0, end)}</b><br><span class="quiet">${text.slice(end).trim()}</span>`;
}

/**
 * Opens a form.
 *
 * - `title`
 * - `fields(values)`: template of the controls. It is drawn again after each change; initial values
 *   stand in the `value` and `checked` attributes.
 * - `say(values)`: `{ text, go, picture, bad, hard, failed, waits }`. `text` is a template or sentences about what
 *   will happen, `go` the button's label. `bad` says why nothing can be done: shown after the button
 *   was pressed, or at once when `hard` is true. `failed` says what went wrong by itself. `waits` is true
 *   while a preview is on its way.
 * - `send(values)`: carries it out; a promise. What it fails with is shown in the well.
 * - `close()`, optional: the form was closed.
 * - `focus`, optional: name of the control to begin with.
 * - `onlyReads`, optional: true when the form reads records and changes nothing.
 * - `breaks`, optional: true when the button breaks something on purpose.
 *
 * Returns a function that draws the form again, after something outside has changed.
 */
export function openForm(form) {
  const place = dialog();
  if (place.open) closed();
  closed = form.close ?? (() => {});
  let tried = false, failed = '', busy = false;

  const control = () => place.querySelector('form');
  /** What was written, without spaces around it; text areas and passwords keep theirs. */
  const values = () => Object.fromEntries(control() ? [...new FormData(control())].map(([name, value]) => [name, control().elements[name]?.matches?.('textarea, [type=password]') ? value : value.trim()]) : []);

  function draw() {
    if (place.current !== form) return undefined;
    const now = values();
    const said = (form.onlyReads ? rights.records : rights.commands) ? form.say(now) : { ...form.say(now), bad: `Nothing can be changed from here. ${rights.remedy}`, hard: true };
    const bad = failed || said.failed || ((tried || said.hard) && said.bad) || '';
    render(html`<form novalidate @input=${changed} @submit=${submit}>
      <header><h2 class=${hasLongName(form.title) ? 'long' : nothing}>${form.title}</h2><button class="btn bare tiny push" type="button" @click=${closeForm}>Close <kbd>Esc</kbd></button></header>
      <div class="pad">${form.fields(now)}<div class="picture">${said.picture ?? nothing}</div>
        <div class="say ${bad ? 'bad' : ''}" aria-live="polite" aria-busy=${Boolean(said.waits)}>${bad ? sentences(bad) : typeof said.text === 'string' ? sentences(said.text) : said.text}</div></div>
      <footer class="bar"><button class="btn main ${form.breaks ? 'break' : ''}" ?disabled=${busy || Boolean(said.hard) || !connection.live}><span>${said.go}</span></button></footer></form>`, place);
    return said;
  }

  function changed() {
    tried = false;
    failed = '';
    draw();
  }

  async function submit(event) {
    event.preventDefault();
    tried = true;
    failed = '';
    if (draw().bad || busy) return;
    busy = true;
    draw();
    try {
      await form.send(values());
    } catch (refused) {
      failed = refused.message;
    }
    busy = false;
    draw();
  }

  redraw = draw;
  render(nothing, place);
  place.current = form;
  place.setAttribute('aria-label', form.title);
  draw();
  draw(); // Now with the initial values of the controls.
  if (!place.open) place.showModal();
  (place.querySelector(form.focus ? `[name=${form.focus}]` : 'input:not([type=radio]), select, textarea') ?? place).focus();
  return draw;
}
