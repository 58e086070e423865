// Faults made on purpose: what, where and how long; ready scenarios; and the story of how the cluster recovers.
import { html, nothing, render, svg } from '/lib/lit-html/lit-html.js';
import { go, keep } from '../app.js';
import { chaos, remaining, undoAll } from '../dock.js';
import { call, connection, watch } from '../feed.js';
import { count, moment, plural, span } from '../format.js';
import { css, glyph, manual, note, ring, sentences, toast } from '../parts.js';

export const title = 'Chaos';

/** Kinds of faults: name, the command for a node, and what happens. `needs` is what a node must have for it; `destroys` limits it to a demo's brokers. */
const kinds = {
  kill: { name: 'Kill', say: node => `Kill ${node}`, what: 'The process gets SIGKILL, and restarts when the fault ends.', needs: 'processes', out: true },
  pause: { name: 'Pause', say: node => `Pause ${node}`, what: 'The process gets SIGSTOP: it stops answering, and keeps its memory.', needs: 'processes', out: true },
  fence: { name: 'Fence', say: node => `Fence ${node}`, what: 'The node sends no heartbeats and gets no new metadata, but still answers clients.', out: true },
  'cut-link': { name: 'Cut links', say: node => `Cut the links of ${node}`, what: 'All traffic between this node and the other nodes is blocked.', link: true, out: true },
  'slow-link': { name: 'Slow links', say: node => `Slow the links of ${node}`, what: 'Traffic between this node and the other nodes is delayed by 200 ms.', link: true },
  'slow-disk': { name: 'Slow disk', say: node => `Slow the disk of ${node}`, what: 'Each write takes 300 ms longer.' },
  'full-disk': { name: 'Fill disk', say: node => `Fill the disk of ${node}`, what: 'New records are refused as if no space were left.' },
  'hang-disk': { name: 'Hang disk', say: node => `Hang the disk of ${node}`, what: 'Writes and syncs block. The node notices that after 15 s, and recovers a minute after the fault ends.', out: true, usualSeconds: 30 },
  'lose-disk': { name: 'Lose disk', say: node => `Lose the disk of ${node}`, what: 'The broker is killed, and its files are deleted. It starts empty, and copies its replicas again.', expect: 'Records without another replica are lost.', needs: 'processes', destroys: true },
  'damage-record': { name: 'Damage record', say: node => `Damage a record of ${node}`, what: 'A bit flips in a segment file. A scrub finds the batch, and the broker repairs it from another replica.', needs: 'processes', destroys: true, once: true },
  election: { name: 'Force election', say: () => 'Force an election', what: 'The active controller steps down, and the controllers elect a new leader.', needs: 'active', once: true },
};
const durations = [[5, '5 s'], [10, '10 s'], [30, '30 s'], [60, '1 min'], [0, 'Until undo']];
const DRAW_MS = 250;
const lower = name => name[0].toLowerCase() + name.slice(1);

export function open(main, { query }) {
  let state, scenarios = [], failure = '', refused = '', busy = false, table = query.table !== undefined;
  let node = query.node, kind = query.kind in kinds ? query.kind : 'kill', seconds = kinds[kind].usualSeconds ?? 10, other = '', way = 'both';

  const stop = watch('chaos', { story: query.story }, now => { state = now; draw(); }, cause => { failure = cause.message; draw(); });
  const timer = setInterval(() => state && Object.keys(chaos.faults).length && draw(), DRAW_MS);
  call('scenarios.list').then(found => { scenarios = Object.entries(found.scenarios); draw(); }, cause => { failure ||= cause.message; draw(); });

  function draw() {
    if (failure && !state) {
      const [said, rest] = sentences(failure);
      render(html`<h1 class="health" data-level="bad">${glyph('bad')}<span class="told"><span class="said">${said}</span> <span class="rest">${rest}</span></span></h1>`, main);
    } else if (state) render(page(), main);
  }

  // ---- the form

  const nodes = () => Object.entries(state.nodes);
  const target = () => {
    const all = nodes();
    return all.find(([name, one]) => name === node || String(one.id) === node) ?? [...all].sort(([, a], [, b]) => b.leads - a.leads)[0];
  };
  const can = (id, one) => !one.lost && (!kinds[id].destroys || one.role === 'broker') && (kinds[id].needs ? one[kinds[id].needs] : true) && (kinds[id].needs === 'processes' || one.allowed);

  function chosenKind(one) {
    return can(kind, one) ? kind : Object.keys(kinds).find(id => can(id, one)) ?? kind;
  }

  const small = one => one.lost ? 'no answer' : one.role === 'controller' ? (one.active ? '★ active' : 'voter') : `leads ${one.leads}${one.active ? ' ★' : ''}`;

  function form() {
    const [name, one] = target() ?? [];
    if (!one) return html`<p class="pad quiet">No node is registered yet.</p>`;
    const id = chosenKind(one), chosen = kinds[id], label = lower(one.name);
    const long = chosen.once ? '' : seconds ? ` for ${durations.find(([s]) => s === seconds)[1]}` : ' until I undo it';
    const possible = can(id, one);
    const usual = one.role === 'controller' ? 'Expect no change for clients.' : chosen.out ? 'Expect new leaders, and no lost record with acks=all.' : chosen.once ? 'Expect no change for clients.' : 'Expect slower answers and no lost record.';
    return html`<form class="panel breaker" @submit=${event => begin(event, name, id, one)}><header><h2>Break something</h2></header><div class="pad">
      <fieldset><legend>Node</legend><div class="targets">${nodes().sort(([, a], [, b]) => (a.role === b.role ? a.id - b.id : a.role === 'controller' ? -1 : 1)).map(([value, each]) => html`
        <label class="pick ${each.role === 'controller' ? 'ctlr' : 'brk'}"><input type="radio" name="node" .checked=${value === name} ?disabled=${Boolean(each.lost)} @change=${() => { node = value; refused = ''; draw(); }}><span><b>${each.name}</b><small>${small(each)}</small></span></label>`)}</div></fieldset>
      <fieldset><legend>Fault</legend><div class="kinds">${Object.entries(kinds).map(([value, each]) => html`
        <label class="pick"><input type="radio" name="kind" .checked=${value === id} ?disabled=${!can(value, one)} @change=${() => { kind = value; seconds = each.usualSeconds ?? seconds; refused = ''; draw(); }}><span><b>${each.name}</b></span></label>`)}</div>
        <div class="explain" role="status"><p>${refused ? note('bad', ...sentences(refused)) : html`${chosen.what} ${chosen.link ? nothing : chosen.expect ?? usual}`}</p>${chosen.link && !refused ? links(name) : nothing}</div></fieldset>
      ${chosen.once ? nothing : html`<fieldset><legend>Duration</legend><div class="seg fill" role="group" aria-label="Duration">${durations.map(([value, text]) => html`<button type="button" aria-pressed=${value === seconds} @click=${() => { seconds = value; draw(); }}>${text}</button>`)}</div></fieldset>`}
      <button class="btn break main" id="go" ?disabled=${busy || !possible || !connection.live}>${chosen.say(label)}${long}</button>
      ${nodes().some(([, each]) => each.processes) ? nothing : html`<p class="small quiet">Killing, pausing and destroying data need <code>gofka demo</code>.</p>`}</div></form>`;
  }

  const links = name => html`<label class="field tinyfield"><span>To</span><select aria-label="Links to" @change=${event => { other = event.target.value; }}><option value="">all nodes</option>${nodes().filter(([value]) => value !== name).map(([value, each]) => html`<option value=${value} ?selected=${value === other}>${lower(each.name)}</option>`)}</select></label>
    <label class="field tinyfield"><span>Direction</span><select aria-label="Direction" @change=${event => { way = event.target.value; }}>${[['both', 'both'], ['out', 'outgoing'], ['in', 'incoming']].map(([value, text]) => html`<option value=${value} ?selected=${value === way}>${text}</option>`)}</select></label>`;

  async function command(name, body) {
    busy = true;
    refused = '';
    draw();
    try {
      await call(name, body);
      if (query.story) go('/chaos');
    } catch (cause) {
      refused = cause.message;
    }
    busy = false;
    draw();
  }

  function begin(event, name, id, one) {
    event.preventDefault();
    command('faults.begin', { kind: id, node: name, ...(kinds[id].once ? {} : { seconds }), ...(kinds[id].link ? { way, ...(other && other !== name ? { other } : {}) } : {}), ...(one.role === 'controller' && id === 'fence' ? { role: 'controller' } : {}) });
  }

  // ---- the head

  function head() {
    const faults = Object.values(chaos.faults), story = state.story;
    if (faults.length) {
      const last = faults.reduce((a, b) => (remaining(b).left > remaining(a).left ? b : a)), rest = remaining(last);
      return sentence('fault', faults.length === 1 ? `${last.text}, on purpose.` : `${plural(faults.length, 'fault')} at once, on purpose.`,
        Number.isFinite(rest.left) ? `${faults.length === 1 ? 'The fault ends' : 'The last fault ends'} in ${Math.ceil(rest.left)}\u00a0s.` : 'The fault lasts until you undo it.', html`<span class="slot">${ring(rest)}</span>`);
    }
    const silent = nodes().filter(([, one]) => one.silent).map(([, one]) => one.name);
    // A finished story doesn't know what has happened since.
    if (silent.length && (!story || story.outcome)) return sentence('warn', silent.length === 1 ? `${silent[0]} doesn’t answer.` : `${count(silent.length)} nodes don’t answer.`, 'No injected fault is running.');
    if (!story) return sentence('ok', 'Nothing is broken.', state.allowed ? 'Pick a node and a fault, and watch how the cluster recovers.' : 'Faults are switched off.');
    return sentence(levels[story.outcome] ?? 'warn', story.said, story.rest);
  }

  const levels = { recovered: 'ok', unchecked: 'ok', lost: 'bad', broken: 'bad' };
  const sentence = (level, said, rest, mark) => html`<h1 class="health big" data-level=${level}>${mark ?? html`<span class="slot">${glyph(level)}</span>`}<span class="told"><span class="said">${said}</span> <span class="rest">${rest}</span></span><span class="nonews"></span></h1>`;

  // ---- the story

  const figure = (name, value, unit, kindOf = '', remark = '') => html`<div><dt>${name}</dt><dd class=${value === undefined ? 'wait' : kindOf}>${value === undefined ? '–' : html`${value}${unit ? html` <small>${unit}</small>` : nothing}`}</dd><dd class="remark">${value === undefined ? '' : remark}</dd></div>`;
  const secondsOf = ms => (ms === undefined ? undefined : (ms / 1000).toFixed(1));

  /** A finished story in which no node was broken has no times. */
  const hasTimes = story => !story?.outcome || ['noticed', 'leaders', 'full'].some(name => story.figures?.[name] !== undefined);

  function figures(story) {
    const f = story?.figures ?? {};
    return html`<dl class="figures">${hasTimes(story) ? html`${figure('Noticed after', secondsOf(f.noticed), 's')}${figure('New leaders after', secondsOf(f.leaders), 's')}${figure('All in sync after', secondsOf(f.full), 's')}` : nothing}
      ${figure('Records lost', f.lost === undefined ? undefined : count(f.lost), '', story?.outcome === 'lost' ? 'bad' : 'good', 'of those checked')}${figure('Worst produce p99', f.p99 ? count(f.p99) : undefined, 'ms', '', f.p99Before ? `before: ${count(Math.max(1, f.p99Before))} ms` : '')}</dl>`;
  }

  const linesOf = story => Object.values(story?.lines ?? {});

  function curve(story) {
    const { from = 0, step = 250, bars = [] } = story?.curve ?? {};
    const lines = linesOf(story), last = Math.max(from + step * bars.length, ...lines.map(line => line.at), 15_000);
    const width = last - from, x = at => Math.min(1, Math.max(0, (at - from) / width)), top = Math.max(1, ...bars);
    const path = bars.map((value, i) => `M${(800 * x(from + i * step) + 1).toFixed(1)} 148V${(148 - value / top * 122).toFixed(1)}h${Math.max(1, 800 * step / width - 2).toFixed(1)}V148z`).join('');
    const marks = [];
    lines.forEach((line, i) => {
      const near = marks.at(-1);
      if (near && x(line.at) - near.x < (innerWidth < 640 ? 0.17 : 0.085)) near.last = i + 1;
      else marks.push({ x: x(line.at), level: line.level, first: i + 1, last: i + 1 });
    });
    const every = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1800, 3600].find(s => width / 1000 / s <= 6) ?? 7200;
    const ticks = Array.from({ length: Math.floor((last - 500) / 1000 / every) + 1 }, (_, i) => i * every);
    return html`<figure class="during"><figcaption class="small quiet">Records acknowledged a second</figcaption>
      ${(story?.faults ?? []).map(([begun, ended]) => html`<div class="band" ${css({ '--x': x(begun), '--w': x(ended ?? from + step * bars.length) - x(begun) })}></div>`)}
      <svg viewBox="0 0 800 150" preserveAspectRatio="none" role="img" aria-label="Records acknowledged a second, with the time of the fault; at most ${count(top)}"><path class="acked" d=${path}/><path class="floor" d="M0 148H800"/></svg>
      <div class="marks" aria-hidden="true">${marks.map(mark => html`<span class="no ${mark.level === 'fault' ? 'fault' : ''}" ${css({ '--x': mark.x })}>${mark.first === mark.last ? mark.first : `${mark.first}–${mark.last}`}</span>`)}</div>
      <div class="ticks" aria-hidden="true">${ticks.map(s => html`<span ${css({ '--x': x(s * 1000) })}>${s ? span(s).replace('.0', '').replace(/(min)\u00a00\u00a0s$/, '$1') : 'fault'}</span>`)}</div></figure>`;
  }

  /** The same numbers as in the curve, for reading. */
  function numbers(story) {
    const { from = 0, step = 250, bars = [] } = story?.curve ?? {}, each = Math.max(1, Math.round(1000 / step));
    const rows = [];
    for (let i = 0; i < bars.length; i += each) rows.push([from + i * step, bars.slice(i, i + each).reduce((a, b) => a + b, 0) / Math.min(each, bars.length - i)]);
    return html`<div class="scroll"><table><caption class="small quiet">Records acknowledged a second</caption><thead><tr><th>Second</th><th class="num">Records</th><th>Fault</th></tr></thead><tbody>
      ${rows.map(([at, value]) => html`<tr><td class="num t">${(at / 1000).toFixed(1)}</td><td class="num t">${count(value)}</td><td>${story.faults.some(([begun, ended = Infinity]) => at >= begun && at < ended) ? 'runs' : ''}</td></tr>`)}</tbody></table></div>`;
  }

  const lines = story => html`<ol class="story" tabindex="0" aria-live="polite">${linesOf(story).length ? linesOf(story).map((line, i) => html`<li><span class="no ${line.level}">${i + 1}</span><time>${(line.at / 1000).toFixed(1)}&nbsp;s</time><span>${line.text}</span></li>`)
    : html`<li class="later"><span class="no">1</span><time>0.0&nbsp;s</time><span>The first line appears when you break something.</span></li>`}</ol>`;

  function save(story) {
    const f = story.figures, known = (value, unit) => (value === undefined ? '–' : `${value} ${unit}`.trim());
    const text = [`${story.title}, ${new Date(story.at).toISOString()}`, '', `${story.said} ${story.rest}`, '',
      ...(hasTimes(story) ? [`Noticed after       ${known(secondsOf(f.noticed), 's')}`, `New leaders after   ${known(secondsOf(f.leaders), 's')}`, `All in sync after   ${known(secondsOf(f.full), 's')}`] : []),
      `Records lost        ${known(f.lost, '')}`, `Worst produce p99   ${known(f.p99, 'ms')}, before ${f.p99Before} ms`, '',
      ...linesOf(story).map((line, i) => `${String(i + 1).padStart(3)}  ${(line.at / 1000).toFixed(1).padStart(7)} s  ${line.text}`), ''].join('\n');
    const link = document.createElement('a');
    link.href = URL.createObjectURL(new Blob([text], { type: 'text/plain' }));
    link.download = `gofka-${new Date(story.at).toISOString().slice(0, 19).replaceAll(':', '')}.txt`;
    link.click();
    URL.revokeObjectURL(link.href);
    toast('The report is saved as a text file.');
  }

  function toggle() {
    table = !table;
    keep({ table: table ? '1' : '' });
    draw();
  }

  const recovery = story => html`<section class="panel recovery"><header><h2>How the cluster recovers</h2><span class="quiet small" id="case">${story ? lower(story.title) : 'no fault has run yet'}</span>
      <button class="btn bare tiny push" type="button" data-table aria-pressed=${table} ?disabled=${!story} @click=${toggle}>${table ? 'Picture' : 'Table'} <kbd>T</kbd></button><button class="btn bare tiny" type="button" id="save" ?disabled=${!story} @click=${() => save(story)}>Save report</button></header>
    ${figures(story)}${table && story ? numbers(story) : curve(story)}${lines(story)}</section>`;

  const earlier = () => Object.entries(state.earlier).sort(([, a], [, b]) => b.at - a.at);
  const outcomes = { recovered: ['ok', 'no checked record lost'], unchecked: ['info', 'over, records not checked'], lost: ['bad', 'records lost'], broken: ['bad', 'not recovered'] };

  const page = () => html`
    <section class="hero">${head()}<div class="bar actions"><button class="btn ${Object.keys(chaos.faults).length ? 'break main' : ''}" type="button" id="undo" ?disabled=${!Object.keys(chaos.faults).length || !connection.live} @click=${undoAll}>Undo all</button></div></section>
    ${state.allowed ? nothing : html`<p class="note warn"><span><b>Faults are switched off here.</b> Set <code>chaos.enabled: true</code> in the node’s configuration. Killing and pausing need <code>gofka demo</code>. ${manual('dashboard#break-it-on-purpose')}</span></p>`}
    <div class="cols left"><div class="stack">${state.allowed ? form() : html`<section class="panel"><header><h2>Break something</h2></header><p class="pad quiet">No node of this cluster may be broken.</p></section>`}
    <section class="panel"><header><h2>Ready scenarios</h2><span class="quiet small push pr">in a shell: <code>gofka chaos run</code></span></header>
      <ul class="scenes">${scenarios.map(([word, scene]) => html`<li title=${scene.meaning}><span>${scene.title}</span><button class="btn tiny" type="button" ?disabled=${busy || !state.allowed || !connection.live} aria-label="Run: ${scene.title}" @click=${() => command('scenarios.run', { scenario: word })}>Run</button></li>`)}</ul></section>
    ${earlier().length > 1 ? html`<section class="panel"><header><h2>Earlier reports</h2></header><ul class="tales">${earlier().map(([id, tale]) => html`<li><a href="/chaos?story=${encodeURIComponent(id)}" aria-current=${state.story?.id === id ? 'true' : nothing}>${tale.title}</a> <span class="quiet">${moment(tale.at)}</span>
      <span class="state ${(outcomes[tale.outcome] ?? ['info'])[0]}">${(outcomes[tale.outcome] ?? ['', 'in progress'])[1]}</span></li>`)}</ul></section>` : nothing}</div>${recovery(state.story)}</div>`;

  return () => {
    stop();
    clearInterval(timer);
  };
}
