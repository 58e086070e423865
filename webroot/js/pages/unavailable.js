// Stands in for a page that this dashboard lacks, and says why.
import { html, render } from '/lib/lit-html/lit-html.js';
import { gap } from '../gaps.js';
import { health, manual } from '../parts.js';

export const title = 'Not available';

export function open(main) {
  const { why } = gap(document.body.dataset.page);
  const rest = html`${why} ${manual('dashboard#for-any-kafka-cluster')}`;
  render(health(undefined, 'This page is not available here.', rest), main);
}
