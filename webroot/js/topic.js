// What the pages about topics share.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { ago, NB, plural, short, span } from './format.js';
import { gap } from './gaps.js';

export const addressOf = (topic, rest = '') => `/topics/${encodeURIComponent(topic)}${rest}`;

/** 7 days, 12 h. */
const duration = ms => (ms % 86_400_000 === 0 && ms > 0 ? `${ms / 86_400_000}${NB}${ms === 86_400_000 ? 'day' : 'days'}` : span(ms / 1000));

/** A topic's retention for a table: 7 days; unlimited; compacted; 7 days, compacted. */
export const kept = ({ keptMs, byKey }) => (keptMs === undefined ? 'not disclosed' : keptMs < 0 ? byKey ? 'compacted' : 'unlimited' : duration(keptMs) + (byKey ? ', compacted' : ''));

/** The same for a sentence: retention 7 days; compacted. */
export const retention = topic => (topic.byKey && topic.keptMs < 0 ? kept(topic) : `retention ${kept(topic)}`);

/** Tabs of a topic's pages. */
export const tabs = (topic, current) => html`<nav class="tabs" aria-label="Parts of the topic">
  ${[['', 'Overview'], ['/messages', 'Messages']].map(([path, name]) => html`<a href=${addressOf(topic, path)} aria-current=${name === current ? 'page' : nothing}>${name}</a>`)}
  <a href=${withQuery('/schemas', { topic })}>Schemas</a></nav>`;

/** An address of the dashboard with these values in its query; those that are empty are left out. */
export function withQuery(path, values) {
  const query = new URLSearchParams(Object.entries(values).filter(([, value]) => value !== undefined && value !== ''));
  return `${path}${query.size ? '?' : ''}${query}`;
}

/** The button that opens the form, unless only the cluster or a mirror writes to the topic. */
export const sendButton = (name, { internal, mirror }, kind = '') => (internal || mirror ? nothing : html`<a class="btn" href=${withQuery('#file', { topic: name })}>Send file</a><a class="btn ${kind}" href=${withQuery('#send', { topic: name })}>Send message</a>`);

export const flowButton = name => (gap('flow') ? nothing : html`<a class="btn" href=${withQuery('/flow', { topic: name })}>Watch the flow</a>`);

/** Why a topic may be missing. */
export const whyMissing = () => (gap('internals') ? 'It was deleted, or never created, or your login may not describe it.' : 'It was deleted, or never created.');

/** How far a mirrored topic is behind its source: 1.2 M records, 48 s behind. Empty when that isn't known. */
export const mirrorLag = ({ records, seconds }) => [records === undefined ? '' : records < 10_000 ? plural(records, 'offset') : `${short(records)}${NB}offsets`, seconds === undefined ? '' : ago(seconds)].filter(Boolean).join(', ').replace(/.$/, '$& behind');

/** The state of a mirrored topic, without the reason of a stop. */
export const mirrorState = ({ level, state }) => (level === 'bad' ? 'stopped' : state);

/** What is wrong with a topic, in two parts like the sentence of a page; `undefined` when it is well. */
export function trouble(name, { level, partitions, leaderless, underReplicated }) {
  if (level === 'bad') return [`${name} has partitions without a leader.`, `Nobody can read or write ${leaderless === partitions ? 'it' : 'them'}. The page Doctor names the cause.`];
  return level === 'warn' ? [name, `${plural(underReplicated, 'partition')} under-replicated.`] : undefined;
}
