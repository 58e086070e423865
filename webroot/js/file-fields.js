// The fields of the form that sends a file, and the request that they stand for.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { schemaFields, schemaOf } from './encoding.js';
import { field, options, two } from './form.js';
import { numberFormats } from './messages/query.js';

const TYPES = { csv: 'CSV', jsonl: 'JSON lines', records: 'Exported JSON lines' };
const DELIMITERS = { comma: ',', semicolon: ';', tab: '\t', bar: '|', colon: ':', space: ' ' };
const CHARSETS = [
  'UTF-8',
  'windows-1252',
  'windows-1250',
  'windows-1251',
  'macintosh',
  'UTF-16LE',
  'Shift_JIS',
  'GBK',
  'Big5',
  'EUC-KR',
];

/** The node's messages name the options of gofka produce. */
const LABELS = {
  'allow-old-records': 'Old records: send',
  charset: 'Charset',
  'column-names': 'Column names',
  'date-order': 'Date order',
  'decimal-mark': 'Decimal mark',
  delimiter: 'Delimiter',
  exact: 'Exact CSV',
  'header-line': 'Header line',
  json: `Type: ${TYPES.records}`,
  'json-columns': 'Number or JSON columns',
  jsonl: TYPES.jsonl,
  'key-column': 'Key column',
  'key-format': 'Key as',
  'key-schema': 'Key as: schema',
  'missing-value': 'No value is',
  'skip-columns': 'Skip columns',
  table: 'Columns: fields',
  'time-zone': 'Time zone',
  'value-format': 'Value as',
  'value-schema': 'Value as: schema',
};

export const withLabels = text =>
  text.replace(/(?<=^| )--([a-z-]+)/g, (option, name) => (Object.hasOwn(LABELS, name) ? `“${LABELS[name]}”` : option));

const input = (label, name, hint, list) =>
  field(
    label,
    html`<input name=${name} placeholder=${hint} list=${list ?? nothing} autocomplete="off" spellcheck="false" />`,
  );
const select = (label, name, usual, others) =>
  field(
    label,
    html`<select name=${name}>
      ${options([['', usual], ...others], '')}
    </select>`,
  );

export const suggestions = (id, names) =>
  html`<datalist id=${id}>${names.map(name => html`<option value=${name}></option>`)}</datalist>`;

/** `detected` is the type of the file, `subjects` are the topic's, and `columns` are the header's. */
export function fileFields(values, { detected = 'csv', subjects = {}, columns = [] }) {
  const type = values.type || detected;
  const format = (label, name, subject, others) =>
    select(label, name, subject ? `schema ${subject.subject}` : 'in the file', ['text', 'schema', ...others]);
  return html`
    ${two(select('Type', 'type', `${TYPES[detected]}, detected`, Object.entries(TYPES)), type === 'records' ? nothing : input(LABELS['key-column'], 'keyColumn', 'none', 'file-columns'))}
    ${suggestions('file-columns', columns)}
    ${two(format(LABELS['key-format'], 'keyFormat', subjects.key, ['hex', 'base64', ...numberFormats]), format(LABELS['value-format'], 'format', subjects.value, ['base64']))}
    ${values.keyFormat === 'schema' ? schemaFields('key', values.topic) : nothing}
    ${values.format === 'schema' ? schemaFields('value', values.topic) : nothing}
    <details class="file-options">
      <summary>More options</summary>
      ${type === 'csv' ? csvFields() : nothing}
      ${two(select(LABELS.charset, 'charset', CHARSETS[0], CHARSETS.slice(1)), type === 'jsonl' ? nothing : select(LABELS['missing-value'], 'missingValue', 'an error', ['tombstone', 'empty']))}
      ${type === 'jsonl' ? nothing : select('Old records', 'allowOldRecords', 'an error', ['send'])}
    </details>
  `;
}

const csvFields = () => [
  input(LABELS['column-names'], 'columnNames', 'for a file without a header, such as date, text, amount'),
  input(LABELS['json-columns'], 'jsonColumns', 'such as price, paid'),
  two(input(LABELS['skip-columns'], 'skipColumns', 'none'), input('Cell for null', 'nullText', 'none')),
  two(
    select(LABELS['date-order'], 'dateOrder', 'unknown', [
      ['dmy', 'day first'],
      ['mdy', 'month first'],
    ]),
    input(LABELS['time-zone'], 'timeZone', 'such as UTC'),
  ),
  two(
    select(LABELS.delimiter, 'delimiter', 'detect', Object.keys(DELIMITERS)),
    input(LABELS['header-line'], 'headerLine', 'detect'),
  ),
  two(
    select(LABELS['decimal-mark'], 'decimalMark', 'detect', ['point', 'comma']),
    select('Columns', 'table', 'detect', ['fields']),
  ),
];

/** The fields of `file.check` and `file.send` that are the same for all pieces. */
export function requestOf(values, type, subjects) {
  const names = text => text && text.split(',').filter(name => name.trim());
  // With its version, so that the rows are sent with the schema that has checked them.
  const format = (part, name) =>
    !values[name] && subjects[part]
      ? { [name]: 'schema', [`${part}Version`]: subjects[part].version }
      : { [name]: values[name], ...(values[name] === 'schema' && schemaOf(part, values)) };
  const request = {
    topic: values.topic,
    type,
    keyColumn: type !== 'records' && values.keyColumn,
    missingValue: type !== 'jsonl' && values.missingValue,
    allowOldRecords: Boolean(values.allowOldRecords),
    ...format('key', 'keyFormat'),
    ...format('value', 'format'),
    ...(type === 'csv' && {
      delimiter: DELIMITERS[values.delimiter],
      headerLine: values.headerLine,
      columnNames: values.columnNames && values.columnNames.split(','),
      dateOrder: values.dateOrder,
      timeZone: values.timeZone,
      nullText: values.nullText,
      decimalMark: { point: '.', comma: ',' }[values.decimalMark],
      jsonColumns: names(values.jsonColumns),
      skipColumns: names(values.skipColumns),
      table: Boolean(values.table),
    }),
  };
  return Object.fromEntries(Object.entries(request).filter(([, value]) => value));
}
