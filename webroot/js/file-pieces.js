// Hands a file to the node in pieces, so that neither the page nor the node holds all of it.
import { call } from './feed.js';

const PIECE_BYTES = 128 * 1024;
const START_BYTES = 4096;

/** The node takes messages of 2 MiB. */
const MAX_REQUEST_BYTES = 1_900_000;

async function bytesOf(file, from, length) {
  try {
    return new Uint8Array(await file.slice(from, from + length).arrayBuffer());
  } catch (cause) {
    throw new Error('The file can’t be read. If it has changed, choose it again.', { cause });
  }
}

/** What the start of a file says: `{ type, charset }`. Only a byte order mark gives a charset. */
export async function detect(file) {
  const start = await bytesOf(file, 0, START_BYTES);
  const charset = { 0xefbb: 'utf-8', 0xfffe: 'utf-16le', 0xfeff: 'utf-16be' }[start[0] * 256 + start[1]];
  const text = new TextDecoder(charset).decode(start);
  if (text.startsWith('PK\x03\x04')) throw new Error('This is a workbook or a ZIP archive. Save the sheet as CSV.');
  if (/^\s*\{\s*"topic"\s*:.*"offset"\s*:/.test(text)) return { type: 'records', charset };
  return { type: /^\s*\{/.test(text) || /\.(nd)?jsonl?$/i.test(file.name) ? 'jsonl' : 'csv', charset };
}

function decode(decoder, bytes, stream) {
  try {
    return decoder.decode(bytes, { stream });
  } catch (cause) {
    throw new Error(
      `The file is not in ${decoder.encoding.toUpperCase()}. Choose its “Charset” under “More options”.`,
      { cause },
    );
  }
}

/**
 * Makes the call `file.check` or `file.send` for each piece, and yields its answer with `last`, and
 * with the `percent` of the file that is read.
 */
export async function* pieces(name, { file, charset, request }) {
  const decoder = new TextDecoder(charset, { fatal: true });
  let next = { text: '', line: 1 };
  let readBytes = 0;
  let needsText = true;
  for (let last = false; !last;) {
    if (needsText) {
      const bytes = await bytesOf(file, readBytes, PIECE_BYTES);
      readBytes += PIECE_BYTES;
      next.text += decode(decoder, bytes, readBytes < file.size);
    }
    const body = { ...request, ...next, more: readBytes < file.size };
    if (new Blob([JSON.stringify(body)]).size > MAX_REQUEST_BYTES) {
      throw new Error(
        `The row in line ${next.line} is too long for this page. Look for a quote that is never closed, or use gofka produce.`,
      );
    }
    const answer = await call(name, body);
    const { rest, line, columns, delimiter } = answer;
    needsText = body.more && (rest.length < PIECE_BYTES || line === next.line);
    next = { text: rest, line, columns, delimiter };
    last = answer.problems.length > 0 || (!body.more && !rest);
    yield { ...answer, last, percent: Math.min(100, Math.floor((100 * readBytes) / file.size)) };
  }
}
