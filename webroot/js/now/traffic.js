// The chart of the last 15 minutes: one bar for 5 seconds, in above the line and out below it.
import { html, svg } from '/lib/lit-html/lit-html.js';
import { count, megabytes, size } from '../format.js';

const STEPS = 180;
const HEIGHT = 38;

/** The next of 1, 2, 5, 10, 20 … so that the scale seldom changes. */
export function scaleFor(most) {
  if (most <= 0) return 1;
  const ten = 10 ** Math.floor(Math.log10(most));
  return [1, 2, 5, 10].map(step => step * ten).find(step => step >= most);
}

/** Paths of the bars, for steps that are numbered since 1970; `last` is the newest one. */
export function bars(steps, last) {
  const known = Object.entries(steps).filter(([step]) => last - step < STEPS && step <= last);
  const scale = scaleFor(Math.max(0, ...known.flatMap(([, bytes]) => bytes)));
  let above = '', below = '';
  for (const [step, [inBytes, outBytes]] of known) {
    const x = (STEPS - 1 - (last - step)) * 10;
    const [up, down] = [inBytes, outBytes].map(bytes => (bytes ? Math.max(1, bytes / scale * HEIGHT) : 0).toFixed(1));
    above += `M${x} 40v-${up}h10v${up}z`;
    below += `M${x} 44v${down}h10v-${down}z`;
  }
  return { above, below, scale };
}

/** A rate as a large figure: number and unit. */
function figure(bytes) {
  if (bytes === undefined) return ['–', 'MB/s'];
  if (bytes >= 1e5 || !bytes) return [megabytes(bytes), 'MB/s'];
  const [number, unit] = size(bytes).split('\u00a0');
  return [number, `${unit}/s`];
}

/** The panel, from the part `traffic` of the view `now`. */
export function traffic({ in: inBytes, out: outBytes, p99, steps }) {
  const last = Math.max(0, ...Object.keys(steps).map(Number));
  const { above, below, scale } = bars(steps, last);
  const one = (label, key, [number, unit]) => html`<dl class="fig"><dt>${key}${label}</dt><dd>${number} <small>${unit}</small></dd></dl>`;
  return html`<section class="panel traffic" aria-label="Traffic in the last 15 minutes">
    ${one('In', html`<i class="key"></i>`, figure(inBytes))}
    ${one('Out', html`<i class="key out"></i>`, figure(outBytes))}
    ${one('Produce p99', '', p99 ? [p99 < 100 ? p99.toFixed(1) : count(p99), 'ms'] : ['–', 'ms'])}
    <figure class="chartbox">
      <svg class="chart" viewBox="0 0 1800 84" preserveAspectRatio="none" role="img" aria-label="Bytes in and out each second, in the last 15 minutes">${svg`<path class="in" d=${above}/><path class="out" d=${below}/><path class="zero" d="M0 42H1800" vector-effect="non-scaling-stroke"/>`}</svg>
      <figcaption><span>15 min ago</span><span class="scale">${Object.values(steps).some(([a, b]) => a || b) ? `scale: ${size(scale)}/s` : ''}</span><span>now</span></figcaption>
    </figure>
  </section>`;
}
