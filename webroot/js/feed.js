// The connection to the node: views that the page watches, and calls that it sends.
//
// Frames are those of the Vert.x event bus bridge. A view's state comes whole, with a number, then
// as changes with the next numbers. When one is missing, the whole state is asked for again.
import { url } from './address.js';
import { NumberedState } from './changes.js';
import { leaveIfLoggedOut } from './session.js';
import { noteGaps } from './gaps.js';

const PING_MS = 1_000;
const RETRY_MS = 1_000;
const LOST_MS = 2_000;
const ANSWER_MS = 60_000;

const text = new TextDecoder();

let socket;
let nextReply = 1;
let heardAt = Date.now();
let ahead = 0;
const replies = new Map();
const views = new Map();

/**
 * Events: `connected`, each time that there is a new connection; `state`, when the connection is lost or found again, see {@link connection}; `pause`, when live
 * updates pause or go on, see {@link live}; `step`, for one step while they pause; `refused`, with the message
 * in `detail`, when a view is refused that has no `fail` of its own.
 */
export const events = new EventTarget();

/** Whether there is news from the node, and since when not (milliseconds since 1970, by this computer's clock). */
export const connection = { live: true, since: Date.now() };

/** Whether live updates pause, and how many changes have come since then. */
export const live = { paused: false, waiting: 0 };

const NO_ANSWER = 504;

/** What the node refused, in words for the user. `failureCode` is the HTTP API's status, and `code` its error code, where the node tells them. */
export class Refused extends Error {
  constructor(message, { failureCode, code } = {}) {
    super(message);
    this.code = code;
    this.outcomeUnknown = failureCode === NO_ANSWER;
  }
}

/** The time in milliseconds since 1970 by the node's clock, to compare with the times in views. */
export const now = () => Date.now() + ahead;

/** Some proxies let no WebSocket through. SockJS uses plain requests there, which cost more. */
let plainRequests = false;

async function openSocket() {
  if (plainRequests) {
    await import('/lib/sockjs-client/dist/sockjs.min.js');
    return new window.SockJS(url('/live'), null, { transports: ['xhr-streaming', 'xhr-polling'] });
  }
  const scheme = location.protocol === 'https:' ? 'wss' : 'ws';
  const opened = new WebSocket(`${scheme}://${location.host}${url('/live/websocket')}`);
  opened.binaryType = 'arraybuffer';
  return opened;
}

/** After a WebSocket that never opened: whether the node answers plain requests all the same. */
const answersRequests = () => fetch(url('/live/info')).then(answer => answer.ok, () => false);

let connecting = false;

/** Calls that wait for the page's first connection; undefined once that connection has opened or failed. */
let earlyCalls = [];

function releaseEarlyCalls() {
  earlyCalls?.forEach(release => release());
  earlyCalls = undefined;
}

async function connect() {
  if (document.hidden || connecting || socket?.readyState <= WebSocket.OPEN) return;
  connecting = true;
  let wasOpen = false;
  try {
    socket = await openSocket();
  } catch { // The node is gone, and with it the file of SockJS.
    releaseEarlyCalls();
    setTimeout(connect, RETRY_MS);
    return;
  } finally {
    connecting = false;
  }
  socket.onopen = () => {
    wasOpen = true;
    releaseEarlyCalls();
    readClock();
    views.forEach(open);
    events.dispatchEvent(new Event('connected'));
  };
  socket.onmessage = message => receive(JSON.parse(typeof message.data === 'string' ? message.data : text.decode(message.data)));
  socket.onclose = async () => {
    replies.forEach(reply => {
      clearTimeout(reply.late);
      reply.reject(new Refused('The connection to the node was lost. Nobody knows whether this was done.', { failureCode: NO_ANSWER }));
    });
    replies.clear();
    leaveIfLoggedOut();
    if (!wasOpen) plainRequests = !plainRequests && await answersRequests();
    if (!plainRequests) releaseEarlyCalls();
    setTimeout(connect, RETRY_MS);
  };
}

function readClock() {
  const asked = Date.now();
  call('clock').then(({ now: theirs }) => {
    const answered = Date.now();
    ahead = Math.round(Number(theirs) - (asked + answered) / 2);
  }, () => {});
}

function tell(isLive) {
  if (connection.live === isLive) return;
  connection.live = isLive;
  connection.since = isLive ? Date.now() : heardAt;
  events.dispatchEvent(new Event('state'));
}

function write(frame) {
  if (socket?.readyState === WebSocket.OPEN) socket.send(JSON.stringify(frame));
}

function receive(frame) {
  heardAt = Date.now();
  tell(true);
  const reply = replies.get(frame.address);
  if (reply) {
    replies.delete(frame.address);
    clearTimeout(reply.late);
    if (frame.type === 'err') reply.reject(new Refused(frame.message, frame));
    else reply.resolve(frame.body);
    return;
  }
  const view = views.get(frame.address);
  if (!view) return;
  view.refused = frame.type === 'err';
  if (view.refused) view.fail(new Refused(frame.message ?? 'This view is not available.', frame));
  else if (frame.type === 'rec') change(view, frame.body);
}

function request(address, body) {
  return new Promise((resolve, reject) => {
    if (socket?.readyState !== WebSocket.OPEN) {
      reject(new Refused('There is no connection to the node. Nothing was done.'));
      return;
    }
    const replyAddress = `reply-${nextReply++}`;
    const late = setTimeout(() => {
      replies.delete(replyAddress);
      reject(new Refused('The node did not answer for a minute. Nobody knows whether this was done.', { failureCode: NO_ANSWER }));
    }, ANSWER_MS);
    replies.set(replyAddress, { resolve, reject, late });
    write({ type: 'send', address, replyAddress, headers: {}, body });
  });
}

/** Sends a call, and gives its answer. Fails with {@link Refused}. */
export async function call(name, body = {}) {
  if (earlyCalls) await new Promise(release => earlyCalls.push(release));
  return request(`dashboard.call.${name}`, body);
}

// A message has what has changed, or the whole state, or why there is no state now.
function change(view, body) {
  if (body.failed) {
    view.numbered.restart();
    view.fail(new Refused(body.failed));
    return;
  }
  if (body.state) {
    if (view.numbered.whole(body)) show(view);
    else refresh(view);
    return;
  }
  const found = view.numbered.change(body);
  if (found === 'gap') refresh(view);
  else if (found === 'new') show(view);
}

function refresh(view) {
  view.numbered.restart();
  request('dashboard.snapshot', { view: view.address }).then(whole => {
    if (views.get(view.address) === view) change(view, whole);
  }, cause => {
    if (connection.live && !view.refused && views.get(view.address) === view) view.fail(cause);
  });
}

function show(view) {
  noteGaps(view.numbered.state);
  for (const watcher of view.watchers) {
    if (live.paused && watcher.drawn && !watcher.always) {
      live.waiting++;
    } else {
      watcher.drawn = true;
      watcher.show(view.numbered.state);
    }
  }
}

function open(view) {
  if (document.hidden) return;
  view.refused = false; // The reason of a refusal stays in sight when the snapshot fails after it.
  write({ type: 'register', address: view.address, headers: {} });
  refresh(view);
}

/**
 * Watches a view until the returned function is called. `show` gets the whole state, each time that it changes;
 * it must not alter it. It isn't called while live updates pause, unless `always` is set. `fail` gets a
 * {@link Refused} when the node refuses the view; without it the page shows the message.
 */
export function watch(name, query, show, fail = refused, { always = false } = {}) {
  const asked = new URLSearchParams(Object.entries(query).filter(([, value]) => value !== undefined && value !== '')).toString();
  const address = `dashboard.view.${name}${asked && '?'}${asked}`;
  const known = views.get(address);
  const watcher = { show, fail, always, drawn: false };
  if (known) {
    known.watchers.add(watcher);
    if (known.numbered.state) {
      watcher.drawn = true;
      show(known.numbered.state);
    }
  } else {
    const view = {
      address,
      numbered: new NumberedState(),
      watchers: new Set([watcher]),
      fail: cause => view.watchers.forEach(one => one.fail(cause)),
    };
    views.set(address, view);
    if (socket?.readyState === WebSocket.OPEN) open(view);
  }
  return () => {
    const view = views.get(address);
    if (!view?.watchers.delete(watcher) || view.watchers.size) return;
    views.delete(address);
    write({ type: 'unregister', address, headers: {} });
  };
}

function refused(cause) {
  events.dispatchEvent(new CustomEvent('refused', { detail: cause }));
}

function drawWaiting() {
  live.waiting = 0;
  for (const view of views.values()) {
    if (view.numbered.state) view.watchers.forEach(watcher => watcher.always || watcher.show(view.numbered.state));
  }
}

/** Pauses live updates, or lets them go on. */
export function pause(on) {
  if (live.paused === on) return;
  live.paused = on;
  events.dispatchEvent(new Event('pause'));
  if (!on) drawWaiting();
}

/** While live updates pause: shows the state as it is now, once. */
export function step() {
  if (!live.paused) return;
  drawWaiting();
  events.dispatchEvent(new Event('step'));
}

/** A tab that nobody sees costs the cluster nothing: its views are closed until it is looked at again. */
document.addEventListener('visibilitychange', () => {
  if (document.hidden) {
    views.forEach(view => write({ type: 'unregister', address: view.address, headers: {} }));
    return;
  }
  heardAt = Date.now();
  if (socket?.readyState === WebSocket.OPEN) views.forEach(open);
  else connect();
});

setInterval(() => {
  if (document.hidden) return;
  write({ type: 'ping' });
  if (Date.now() - heardAt > LOST_MS) tell(false);
}, PING_MS);
connect();
