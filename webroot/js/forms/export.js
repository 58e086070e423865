// Writes all records of a result into a file. The node sends it in pieces.
import { call } from '../feed.js';
import { choice, openForm } from '../form.js';
import { count, plural, size } from '../format.js';
import { leftOut } from '../messages/absent.js';
import { fileName, save } from '../record.js';

/** The browser keeps the file until it is complete. */
const MOST_BYTES = 200_000_000;
const FORMATS = { jsonl: 'JSON lines', csv: 'CSV', 'csv-exact': 'Exact CSV' };
const NO_SCHEMAS = 'Some records were searched and written as bytes.';

export function open({ topic, query }) {
  let run, closed = false;

  const draw = openForm({
    title: 'Export records',
    onlyReads: true,
    fields: () => choice('format', 'Format', Object.entries(FORMATS), 'jsonl'),
    say: ({ format }) => ({
      go: run?.going ? 'Stop and save' : `Export as ${FORMATS[format]}`,
      failed: run?.format === format && run?.problem,
      text: run?.going ? `${plural(run.records, 'record')} so far. That is ${size(run.bytes)}.`
        : run && run.format === format ? `${plural(run.records, 'record')} ${run.records === 1 ? 'is' : 'are'} in the file. ${run.remark || `That is the whole result, ${size(run.bytes)}.`}${run.inexact ? ` ${run.inexact} To send the records again, choose “Exact CSV”.` : ''}`
        : `The whole result is exported, up to ${size(MOST_BYTES)}. Partition by partition, the oldest first, with full values. ${format === 'csv' ? 'The file has the chosen columns, or else all parts of a record.' : `“Send file” and ${format === 'jsonl' ? 'gofka produce --json' : 'gofka produce --csv'} read the file.`}`,
    }),
    send({ format }) {
      if (run?.going) run.stopped = true;
      else write(format);
    },
    close() { closed = true; },
  });

  async function write(format) {
    const pieces = [];
    let rest;
    run = { format, going: true, records: 0, bytes: 0, remark: '' };
    try {
      while (rest !== '' && run.bytes < MOST_BYTES && !run.stopped && !closed) {
        const step = await call('records.export', { topic, query, format, ranges: rest });
        pieces.push(new Blob([step.text]));
        run.bytes += pieces.at(-1).size;
        run.records += step.records;
        run.remark += leftOut(step);
        if ((step.registry || step.misfit) && !run.remark.includes(NO_SCHEMAS)) run.remark += `${NO_SCHEMAS} ${step.registry ?? step.misfit} `;
        run.inexact ??= step.inexact;
        rest = step.rest;
        draw();
      }
    } catch (refused) {
      run.problem = `${pieces.length ? `The file has only ${plural(run.records, 'record')}. ${endOf(rest)}` : 'Nothing was exported.'} ${refused.message}`;
    }
    if (rest && !run.stopped && !run.problem) run.problem = `The export stopped at its limit of ${size(MOST_BYTES)}, after ${plural(run.records, 'record')}. ${endOf(rest)} Choose fewer records, or use gofka consume. ${run.remark}`;
    if (rest) run.remark += endOf(rest);
    if (pieces.length && !closed) save(new Blob(pieces), fileName(topic, `${run.remark ? '-incomplete' : ''}.${format === 'jsonl' ? format : 'csv'}`));
    run.going = false;
    draw();
  }
}

function endOf(rest) {
  const [partition, offset] = rest.split(/[:-]/);
  return `It ends before offset ${count(offset)} of partition ${partition}.`;
}
