// What this page may do with the cluster, as the node says.
import { call, events } from './feed.js';
import { noteGaps } from './gaps.js';

/** `records`: whether it shows records; `commands`: whether it may change anything; `remedy`: how to allow it, when it may not; `chaos`: whether it may break things. */
export const rights = { records: true, commands: true, chaos: false, remedy: '' };

const ask = () => call('me').then(answer => {
  Object.assign(rights, answer);
  noteGaps(answer);
}, () => {});

/** Settles when the rights and the gaps are known, or the node doesn't answer. */
export const rightsKnown = ask();

/** Asks again each time that a connection is there: another node can have other settings. */
events.addEventListener('connected', ask);
