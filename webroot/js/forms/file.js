// Sends a file of CSV or JSON lines. The whole file is checked before its first row can be sent.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { call } from '../feed.js';
import { fileFields, requestOf, suggestions, withLabels } from '../file-fields.js';
import { detect, pieces } from '../file-pieces.js';
import { closeForm, field, openForm } from '../form.js';
import { count, plural } from '../format.js';
import { toast } from '../parts.js';

const TYPING_MS = 300;
const MAX_WARNINGS = 10;
const PREVIEW_ROWS = 3;
const SHOWN_PROBLEMS = 3;

export function open(query) {
  let file, checkedValues, timer, closed;
  let topics = [];
  const found = {};

  /** Of the present file and fields. A check that is replaced here ends. */
  let check;

  /** The sending of the checked file, once it has begun. */
  let run;

  const draw = openForm({
    title: 'Send a file',
    fields: values =>
      html`<fieldset class="file-fields" ?disabled=${Boolean(run)}>
        ${field('Topic', html`<input name="topic" list="file-topics" autocomplete="off" value=${query.topic ?? ''} />`)}
        ${suggestions('file-topics', topics)}
        ${field('File', html`<input type="file" @click=${forgetFile} @change=${chooseFile} />`, 'tall')}
        ${fileFields(run ? check.values : values, found)}
      </fieldset>`,
    say(values) {
      if (run) return ofRun(run, check);
      scheduleCheck(values);
      return ofCheck(check);
    },
    send() {
      if (run?.done || run?.failure) closeForm();
      else if (run?.going) run.paused = true;
      else sendPieces();
    },
    close() {
      closed = true;
      clearTimeout(timer);
    },
  });

  call('topic.names').then(
    ({ names }) => {
      topics = names;
      draw();
    },
    () => {},
  );

  /** Otherwise the browser reports no change when a corrected file is chosen again. */
  function forgetFile(event) {
    event.target.value = '';
    chooseFile(event);
  }

  function chooseFile({ target }) {
    [file] = target.files;
    checkedValues = undefined;
    draw();
  }

  function scheduleCheck(values) {
    const filled = JSON.stringify(Object.entries(values).filter(([, value]) => value));
    if (filled === checkedValues) return;
    checkedValues = filled;
    clearTimeout(timer);
    check =
      file && values.topic
        ? { file, values, records: 0, percent: 0, preview: [], problems: [], warnings: new Map() }
        : undefined;
    if (check) timer = setTimeout(checkPieces, TYPING_MS, check);
  }

  async function checkPieces(mine) {
    const { values } = mine;
    try {
      const start = await detect(mine.file);
      const subjects = await call('topic.subjects', { topic: values.topic }).catch(refused => {
        if (!values.format) mine.warnings.set(refused.message, 'the topic’s schema is unknown');
        return {};
      });
      if (check !== mine) return;
      Object.assign(found, { detected: start.type, subjects });
      mine.charset = start.charset ?? (values.charset || 'utf-8');
      mine.request = requestOf(values, values.type || start.type, subjects);
      for await (const answer of pieces('file.check', mine)) {
        if (closed || check !== mine) return;
        found.columns = answer.columns;
        addAnswer(mine, answer);
        draw();
      }
    } catch (refused) {
      mine.failure = refused.message;
      draw();
    }
  }

  async function sendPieces() {
    run ??= { answers: pieces('file.send', check), records: 0, line: 1 };
    Object.assign(run, { going: true, paused: false });
    try {
      while (!run.done && !run.paused && !closed) {
        const { value: answer } = await run.answers.next();
        Object.assign(run, { records: run.records + answer.records, line: answer.line, done: answer.last });
        draw();
      }
    } catch (refused) {
      run.failure = refused.message;
    }
    run.going = false;
    if (closed) toast(ofRun(run, check).text);
    draw();
  }
}

function addAnswer(check, { records, percent, preview, problems, warnings, last }) {
  Object.assign(check, { records: check.records + records, percent, problems, done: last });
  check.preview = [...check.preview, ...preview].slice(0, PREVIEW_ROWS);
  for (const { place, text } of warnings) {
    if (!check.warnings.has(text) && check.warnings.size < MAX_WARNINGS) check.warnings.set(text, place);
  }
}

const remark = (place, text) => `${place[0].toUpperCase()}${place.slice(1)}: ${withLabels(text).replace(/\.$/, '')}.`;

function ofCheck(check) {
  const go = 'Send the file';
  if (!check)
    return {
      go,
      bad: 'Nothing was sent. Choose a topic and a file.',
      text: 'Choose a file with CSV or JSON lines. All rows are checked before any row is sent.',
    };
  const problems = check.problems.slice(0, SHOWN_PROBLEMS).map(({ place, text }) => remark(place, text));
  const bad =
    check.failure ||
    (problems.length > 0 && `The file can’t be sent. ${problems.join(' ')}`) ||
    (check.done && !check.records && 'The file has no rows to send.');
  if (bad) return { go, bad, hard: true, picture: picture({ ...check, preview: [] }) };
  if (!check.done)
    return {
      go,
      hard: true,
      waits: true,
      picture: picture(check),
      text: `The file is being checked. ${check.percent}% of it is read.`,
    };
  return {
    go: `Send ${plural(check.records, 'record')} to ${check.values.topic}`,
    picture: picture(check),
    text: `Every row can be sent. ${check.request.format === 'schema' ? 'The values fit the schema.' : 'The values get no schema.'}`,
  };
}

function ofRun(run, check) {
  if (run.done)
    return {
      go: 'Done',
      text: `${plural(run.records, 'record')} sent to ${check.values.topic}. That is the whole file.`,
    };
  const progress = `${count(run.records)} of ${plural(check.records, 'record')} sent${run.records ? `: the rows before line ${run.line}` : ''}.`;
  if (run.failure) {
    const text = `${run.records ? progress : ''} ${withLabels(run.failure)}`.trim();
    return { go: 'Done', text, failed: text };
  }
  return run.going
    ? { go: 'Pause', text: `${progress} Closing this form stops it.` }
    : { go: 'Send the rest', text: `${progress} The other rows are not sent.` };
}

function picture({ preview, warnings }) {
  const remarks = [...warnings].map(([text, place]) => remark(place, text));
  const cell = (text, missing) =>
    text === null ? html`<span class="quiet">${missing}</span>` : html`<code>${text}</code>`;
  const row = ({ place, key, value }) =>
    html`<tr>
      <td>${place.replace('line ', '')}</td>
      <td>${cell(key, 'none')}</td>
      <td>${cell(value, 'tombstone')}</td>
    </tr>`;
  const table = html`<table class="file-preview" aria-label="The first records">
    <thead>
      <tr>
        <th>Line</th>
        <th>Key</th>
        <th>Value</th>
      </tr>
    </thead>
    <tbody>
      ${preview.map(row)}
    </tbody>
  </table>`;
  return [preview.length ? table : nothing, remarks.map(text => html`<p class="file-remark small">${text}</p>`)];
}
