// Where the boxes of subtopologies stand, and the operators in them. All numbers are pixels.

export const OPERATOR_HEIGHT = 62;
export const HEADER = 36;
export const BETWEEN = 32;

const WIDEST = 200;
const NARROWEST = 76;
const AROUND_TEXT = 22;
const GAP_X = 26;
const GAP_Y = 20;
const PAD_X = 18;
const PAD_TOP = 14;
const PAD_BOTTOM = 16;

/** The two lines of a label: what the operator does, and the rest. A topic that is read has only its name. */
export const lines = ({ label }) => (label.includes(' ') ? [label.slice(0, label.indexOf(' ')), label.slice(label.indexOf(' ') + 1)] : [label]);

const ruler = document.createElement('canvas').getContext('2d');

function textWidth(text, weight) {
  ruler.font = `${weight} .8125rem ${getComputedStyle(document.body).fontFamily}`;
  return Math.ceil(ruler.measureText(text).width);
}

const widthOf = operator => Math.min(WIDEST, Math.max(NARROWEST, ...lines(operator).map((line, i) => textWidth(line, i ? 400 : 600) + AROUND_TEXT)));

/**
 * Gives each operator a column, one behind its last input, and a row. A row is one chain: an operator goes on in the
 * row of an input that nothing has followed yet. So a row is free to the left and to the right of its chain.
 */
function grid(operators) {
  const places = new Map();
  const rows = [];
  for (const operator of operators) {
    const inputs = [...new Set(operator.inputs)].map(id => places.get(id)).filter(Boolean);
    const place = { operator, inputs, column: Math.max(-1, ...inputs.map(input => input.column)) + 1 };
    place.chain = inputs.find(input => input.chain.at(-1) === input)?.chain;
    if (!place.chain) {
      place.chain = [];
      // A branch stands right below the row that it leaves, and below the branches that leave that row no earlier.
      let at = inputs.length ? rows.indexOf(inputs[0].chain) + 1 : rows.length;
      while (inputs.length && at < rows.length && rows[at][0].column >= place.column) at++;
      rows.splice(at, 0, place.chain);
    }
    place.chain.push(place);
    places.set(operator.id, place);
  }
  rows.forEach((chain, row) => chain.forEach(place => { place.row = row; }));
  return [...places.values()];
}

/** The points of an edge that crosses no operator: along the row of one of its ends, or else between two rows. */
function route(from, to) {
  const start = [from.x + from.width, from.middle];
  const end = [to.x, to.middle];
  if (to.column === from.column + 1 || (from.chain === to.chain && from.chain[from.chain.indexOf(from) + 1] === to)) return [start, end];
  const y = from.chain.at(-1) === from ? from.middle : to.chain[0] === to ? to.middle : from.y + OPERATOR_HEIGHT + GAP_Y / 4;
  return [start, [start[0] + GAP_X, y], [to.x - GAP_X, y], end];
}

function box(subtopology) {
  const places = grid(subtopology.operators);
  const widths = [];
  places.forEach(({ column, operator }) => { widths[column] = Math.max(widths[column] ?? 0, widthOf(operator)); });
  const lefts = [PAD_X];
  widths.forEach(width => lefts.push(lefts.at(-1) + width + GAP_X));
  for (const place of places) {
    const y = PAD_TOP + place.row * (OPERATOR_HEIGHT + GAP_Y);
    Object.assign(place, { x: lefts[place.column], y, middle: y + OPERATOR_HEIGHT / 2, width: widths[place.column] });
  }
  return {
    subtopology,
    places,
    edges: places.flatMap(place => place.inputs.map(input => route(input, place))),
    /** The parts, within the box, of lines to the boxes beside it; and those lines from the box on its left. */
    stubs: [],
    links: [],
    width: lefts.at(-1) - GAP_X + PAD_X,
    height: Math.max(...places.map(place => place.y)) + OPERATOR_HEIGHT + PAD_BOTTOM,
  };
}

/**
 * Rows of boxes that fit into `room`; a box that is wider has a row for itself. A topic that leads to the next box of a
 * row is a line. Any other would cross boxes, so its two ends get the same number: `out` and `in`.
 */
export function shelves(subtopologies, room) {
  const all = [];
  let used = Infinity;
  for (const one of subtopologies.map(box)) {
    used += BETWEEN + one.width;
    if (used > room) {
      all.push([]);
      used = one.width;
    }
    one.left = all.at(-1).at(-1);
    all.at(-1).push(one);
  }
  const ends = all.flat().flatMap(one => one.places.map(place => [one, place]));
  const readers = new Map(ends.filter(([, place]) => place.operator.reads).map(end => [end[1].operator.reads, end]));
  let number = 0;
  for (const [one, writer] of ends) {
    const [next, reader] = readers.get(writer.operator.writes) ?? [];
    if (next?.left === one && writer.chain.at(-1) === writer) {
      one.stubs.push([[writer.x + writer.width, writer.middle], [one.width, writer.middle]]);
      next.stubs.push([[0, reader.middle], [reader.x, reader.middle]]);
      next.links.push([[0, HEADER + writer.middle], [BETWEEN, HEADER + reader.middle]]);
    } else if (reader) {
      writer.out = reader.in ??= ++number;
    }
  }
  return all;
}
