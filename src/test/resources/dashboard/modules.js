// Tests of the dashboard's modules that need no page. Run in a browser by ModulesIT, as the body of a function.
const [format, changes, steady, traffic, parts] = await Promise.all(
  ['format', 'changes', 'steady', 'now/traffic', 'parts'].map(name => import(`/js/${name}.js`)));
const lit = await import('/lib/lit-html/lit-html.js');

const { shellCommand } = await import('/js/shell-command.js');
const { markdown } = await import('/js/markdown.js');
const { index, find } = await import('/js/manual-search.js');

const { progress } = await import('/js/messages/progress.js');

const tests = {};
const plain = value => typeof value === 'string' ? value.replaceAll('\u00a0', ' ') : value;
const equal = (expected, actual) => {
  const [a, b] = [expected, actual].map(value => JSON.stringify(value, (_, one) => typeof one === 'bigint' ? `${one}n` : plain(one)));
  if (a !== b) throw new Error(`expected ${a}, but was ${b}`);
};

tests['numbers above 2^53 are shown exactly'] = () => {
  equal('9,007,199,254,740,993', format.count('9007199254740993'));
  equal('9,223,372,036,854,775,807', format.count('9223372036854775807'));
  equal(2, format.minus('9007199254740995', '9007199254740993'));
  equal('1,234', format.count(1234.4));
};

tests['sizes and numbers stay short'] = () => {
  equal(['0 bytes', '1 byte', '999 bytes', '1 kB', '1.5 kB', '12 MB', '1 GB'], [0, 1, 999, 1000, 1500, 12_345_678, 999_960_000].map(format.size).map(plain));
  equal(['9,999', '10.0 k', '123 k', '1.5 M'], [9999, 10_000, 123_456, 1_500_000].map(format.short).map(plain));
  equal(['1 topic', '0 topics', '1,000 topics'], [1, 0, 1000].map(n => plain(format.plural(n, 'topic'))));
};

tests['spans have two parts at most'] = () => {
  equal(['0.2 s', '10 s', '42 s', '1 min 0 s', '3 min 10 s', '12 min', '9 h 5 min', '2 days'], [0.2, 9.96, 42, 60, 190, 750, 32_700, 172_800].map(format.span).map(plain));
  equal(['0 s', '59 s', '1 min', '1 h', '47 h', '2 days'], [-3, 59.9, 60, 3600, 170_000, 172_800].map(format.ago).map(plain));
};

tests['the full form of a time has date and zone'] = () => {
  const at = new Date(2025, 2, 9, 9, 4, 31, 18).getTime(), own = Date.prototype.getTimezoneOffset;
  const zoneAt = minutesWest => {
    Date.prototype.getTimezoneOffset = () => minutesWest;
    try {
      return format.moment(at, true);
    } finally {
      Date.prototype.getTimezoneOffset = own;
    }
  };
  equal(['UTC', 'UTC+1', 'UTC+5:45', 'UTC-3:30'].map(zone => `2025-03-09 09:04:31.018 ${zone}`), [0, -60, -345, 210].map(zoneAt));
  equal('9000000000000000 ms since 1970', format.moment(9e15));
};

tests['a listed time has its date unless that is today'] = () => {
  const shown = ms => {
    const place = document.createElement('p');
    lit.render(parts.listedTime(ms), place);
    return place.textContent;
  };
  const today = Date.now(), before = today - 2 * 86_400_000;
  equal([format.clock(today), true], [shown(today), shown(before).startsWith(`${format.date(before)} `)]);
};

tests['a patch changes, adds and removes, and leaves its arguments alone'] = () => {
  const before = { a: { b: 1, c: 2 }, list: [1, 2], gone: 1 };
  const after = changes.merge(before, { a: { b: 3 }, list: [3], gone: null, fresh: { deep: { x: 1 } } });
  equal({ a: { b: 3, c: 2 }, list: [3], fresh: { deep: { x: 1 } } }, after);
  equal({ a: { b: 1, c: 2 }, list: [1, 2], gone: 1 }, before);
  equal({ a: { x: 1 } }, changes.merge({ a: 5 }, { a: { x: 1 } }));
};

const changed = (number, value) => ({ number, change: { value } });

tests['changes follow the whole state by their numbers'] = () => {
  const view = new changes.NumberedState();
  equal(true, view.whole({ number: 5, state: { value: 5 } }));
  equal('old', view.change(changed(5, 0)));
  equal('new', view.change(changed(6, 6)));
  equal({ value: 6 }, view.state);
};

tests['a missing change is noticed, and the whole state mends it'] = () => {
  const view = new changes.NumberedState();
  view.whole({ number: 1, state: { value: 1 } });
  equal('gap', view.change(changed(3, 3)));
  equal({ value: 1 }, view.state);
  view.restart();
  equal('old', view.change(changed(4, 4)));
  equal(true, view.whole({ number: 3, state: { value: 3 } }));
  equal({ value: 4 }, view.state);
};

tests['changes that come before the whole state are not lost'] = () => {
  const view = new changes.NumberedState();
  [1, 2, 3, 4].forEach(number => view.change(changed(number, number)));
  equal(true, view.whole({ number: 2, state: { value: 2 } }));
  equal({ value: 4 }, view.state);
};

tests['a gap among the early changes is noticed'] = () => {
  const view = new changes.NumberedState();
  view.change(changed(4, 4));
  equal(false, view.whole({ number: 2, state: { value: 2 } }));
};

tests['rows stay while they are held, and their values go on'] = () => {
  const rows = new steady.SteadyRows(), key = row => row.id;
  const show = (list, held) => rows.arrange(list.map(([id, n]) => ({ id, n })), key, held).map(row => `${row.id}${row.n}`).join(' ');
  equal('a1 b1', show([['a', 1], ['b', 1]], false));
  equal('a2 b2', show([['c', 1], ['b', 2], ['a', 2]], true));
  equal(1, rows.waiting);
  rows.release();
  equal('c1 b2 a2', show([['c', 1], ['b', 2], ['a', 2]], true));
  equal(0, rows.waiting);
  equal('b3', show([['b', 3]], false));
};

tests['the chart has a scale of 1, 2 and 5, and leaves gaps where nothing was measured'] = () => {
  equal([1, 1, 2, 5, 10, 2_000_000], [0, 1, 1.5, 2.1, 9, 1_234_567].map(traffic.scaleFor));
  const { above, scale } = traffic.bars({ 200: [50, 0], 202: [100, 0], 22: [900, 0] }, 202);
  equal(100, scale);
  equal(['1770', '1790'], [...above.matchAll(/M(\d+) /g)].map(found => found[1]));
};

tests['names in sentences become links'] = () => {
  const links = template => typeof template === 'string' ? template : template.strings.reduce((text, part, i) => text + part + (i < template.values.length ? links(template.values[i]) : ''), '');
  equal('Broker 3 leads <a href=/topics/orders>orders</a>-2 again', links(parts.linked('Broker 3 leads orders-2 again', { topic: 'orders' })));
  equal('pre-orders is new', links(parts.linked('pre-orders is new', { topic: 'orders' })));
};

tests['the manual is drawn from Markdown, and other markup stays text'] = () => {
  const box = document.createElement('div');
  lit.render(markdown([
    "## What's new?", '**[a](groups.md#assignors)** [b](../pom.xml) <img src=x>', '- c\n  d\n- `*e*`',
    '| f |\n| --- |\n| `g \\| h` |', '```sh\n# i\n\nj\n```'].join('\n\n')), box);
  const texts = selector => [...box.querySelectorAll(selector)].map(each => each.textContent.trim());
  equal(["What's new?"], texts('h2#whats-new'));
  equal(['a b <img src=x>'], texts('p'));
  equal(['/manual/groups#assignors'], [...box.querySelectorAll('a')].map(link => link.getAttribute('href')));
  equal(['c\n  d', '*e*', 'g | h', '# i\n\nj'], texts('li, td, pre'));
};

tests['the manual shows its drawings, but no screenshots and no comments'] = () => {
  const box = document.createElement('div');
  lit.render(markdown('a<!-- b -->![c](images/cluster.svg)![d](images/dashboard.png)![e](../mark.svg)'), box);
  equal('a', box.textContent.trim());
  equal(['c /manual/images/cluster.svg'], [...box.querySelectorAll('img')].map(each => `${each.alt} ${each.getAttribute('src')}`));
};

tests['a link to a script stays text, and so do a number sign and code in two backticks'] = () => {
  const box = document.createElement('div');
  lit.render(markdown('#4f2a [a](javascript:b) [c](data:d) ``e`f`` `g`\n## h'), box);
  equal(['P #4f2a a c e`f g', 'CODE e`f', 'CODE g', 'H2 h'], [...box.querySelectorAll('*')].map(each => `${each.tagName} ${each.textContent.trim()}`));
};

tests['the search of the manual finds the sections with all words, and prefers headings'] = () => {
  const all = [
    ...index('a', '# Quotas\n\nA **rate** for [each user](rate.md).\n\n## Users\n\n```sh\n# no heading\n```\n<!-- hidden -->'),
    ...index('b', '# Other\n\n## User rate\n\n| `a.b` | c |\n| --- | --- |')];
  const found = query => find(all, query).map(hit => `${hit.address} ${hit.title}: ${hit.excerpt}`);
  equal(['/manual/b#user-rate Other › User rate: a.b c', '/manual/a Quotas: A rate for each user.'], found(' RATE user '));
  equal(['/manual/a#users Quotas › Users: # no heading'], found('quotas heading'));
  equal([[], [], []], ['rate.md', 'hidden', ' '].map(found));
};

tests['a value in a command is one word, and no option'] = () => {
  equal('echo hello | kcat -t -a -P', shellCommand`echo hello | kcat -t ${'-a'} -P`);
  equal(String.raw`gofka groups 'it'\''s $(id)-x'`, shellCommand`gofka groups ${"it's $(id)"}-x`);
  equal('gofka print --topic=-t --json -- -a b', shellCommand`gofka print ${'-a'} b --topic ${'-t'} --json`);
  equal('gofka groups "$(printf \'a\\033\\047\')${IFS#??}"', shellCommand`gofka groups ${"a\x1b'\n"}`);
};

tests['a list that loads counts no records'] = () => {
  const said = (query, state) => {
    const box = document.createElement('div');
    lit.render(progress(query, { state, total: 500, rows: {}, found: 0 }, Date.now(), {}, ''), box);
    return box.querySelector('b').textContent;
  };
  equal(['Loading records', 'Loading records'], ['starting', 'running'].map(state => said({}, state)));
  equal(['Searching', 'Searching', '0 records found'], ['starting', 'running', 'over'].map(state => said({ q: 'a' }, state)));
};

const results = {};
for (const [name, test] of Object.entries(tests)) {
  try {
    test();
    results[name] = '';
  } catch (failure) {
    results[name] = String(failure.message);
  }
}
return results;
