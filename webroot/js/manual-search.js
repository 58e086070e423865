// Finds words in the sections of the manual.
import { sections } from './markdown.js';

const EXCERPT_BEFORE = 60;
const EXCERPT_LENGTH = 220;

/** The sections of a page, as `find` takes them. */
export function index(page, text) {
  const all = sections(text);
  return all.map(section => ({
    address: section.level === 1 ? `/manual/${page}` : `/manual/${page}#${section.id}`,
    title: section.level === 1 ? section.title : `${all[0].title} › ${section.title}`,
    text: section.text.trim(),
  }));
}

function excerpt(text, words) {
  const places = words.map(word => text.toLowerCase().indexOf(word)).filter(place => place >= 0);
  const first = places.length ? Math.min(...places) : 0;
  const start = first > EXCERPT_BEFORE ? text.lastIndexOf(' ', first - EXCERPT_BEFORE) + 1 : 0;
  const end = text.indexOf(' ', start + EXCERPT_LENGTH);
  return `${start ? '… ' : ''}${end < 0 ? text.slice(start) : `${text.slice(start, end)} …`}`;
}

/** The sections that have all words of the query. Words in the title count most, and then the words as a phrase. */
export function find(all, query) {
  const words = query.toLowerCase().split(/\s+/).filter(Boolean);
  const has = (text, word) => text.toLowerCase().includes(word);
  const rank = ({ title, text }) => 2 * words.filter(word => has(title, word)).length + has(text, words.join(' '));
  return all
    .filter(({ title, text }) => words.length && words.every(word => has(title, word) || has(text, word)))
    .map(section => ({ ...section, rank: rank(section), excerpt: excerpt(section.text, words) }))
    .sort((a, b) => b.rank - a.rank);
}
