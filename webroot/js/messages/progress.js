// How far a search or a tail is, above its list.
import { html } from '/lib/lit-html/lit-html.js';
import { count, plural, span } from '../format.js';
import { css } from '../parts.js';
import { isFiltered, isOldestFirst } from './query.js';

/** One strip for each partition shows how far it was read; dark ticks are hits. `on` has `again()` and `steer(change)`. */
export function progress(query, found, begunAt, on, actions) {
  const { state, searched = 0, total = 0, records = 0, strips = [] } = found;
  const shown = Object.keys(found.rows ?? {}).length, isReading = state === 'starting' || state === 'running';
  const gone = searched - records;
  const deleted = found.firstOffset > Number(query.offset || found.firstOffset) ? `Records before offset ${count(found.firstOffset)} were deleted. ` : '';
  if (!isFiltered(query)) return html`<div class="progress plain"><p role="status"><b>${isReading && !shown ? 'Loading records' : !total ? 'No records here' : `${plural(shown, 'record')}${state === 'over' ? '' : `, the ${isOldestFirst(query) ? 'oldest' : 'newest'} of ${count(total)}`}`}</b>
    <span class="quiet">${deleted}${state === 'over' && gone ? `${plural(gone, 'offset')} ${gone === 1 ? 'has' : 'have'} no record: removed by compaction, aborted, or transaction markers.` : isOldestFirst(query) ? 'oldest first' : 'newest first'}</span></p><div class="bar">${actions}</div></div>`;
  const elapsed = (Date.now() - begunAt) / 1000, left = searched ? elapsed * (total - searched) / searched : 0;
  return html`<div class="progress"><div class="scan ${isOldestFirst(query) ? '' : 'back'}" role="img" aria-label=${`${Math.round(100 * searched / (total || 1))} % searched`}>${strips.map((strip, p) => html`<i class=${strip.ticks.length > 20 ? 'many' : ''} data-p=${(query.p ? Number(query.p) : p) % 6} ${css({ '--x': strip.far })}>${strip.ticks.map(tick => html`<u ${css({ '--x': tick / 60 })}></u>`)}</i>`)}</div>
    <p role="status"><b>${isReading && !found.found ? 'Searching' : `${plural(found.found ?? 0, 'record')} found`}</b> <span class="quiet">${state === 'over' ? `${count(records)} searched${gone ? `; ${plural(gone, 'offset')} without a record` : ''}` : !total ? '' : `${count(searched)} of ${count(total)} searched, ${state === 'paused' ? 'stopped' : left > 1 ? `about ${span(left)} left` : 'almost done'}`}${found.found > shown ? `; the first ${count(shown)} are shown` : ''}</span></p>
    <div class="bar">${actions}<button class="btn tiny" type="button" @click=${() => (state === 'over' ? on.again() : on.steer({ paused: state !== 'paused' }))}>${state === 'over' ? 'Repeat' : state === 'paused' ? 'Resume' : 'Stop'}</button></div></div>`;
}

export const tailHead = found => html`<div class="progress plain"><p role="status"><b>${found.state === 'failed' ? found.why : found.found ? plural(found.found, 'new record') : 'Following the topic'}</b> <span class="quiet">${found.skipped ? `${count(found.skipped)} more came too fast to show.` : 'New records appear at the top.'}</span></p></div>`;
