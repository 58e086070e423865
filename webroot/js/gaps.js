// What the cluster doesn't tell, and the features that this page lacks. The page of a node has no gaps.
// Each view brings the gaps with its figures, so a page is drawn again when they change.

let gaps = {};

/** Takes the gaps from the state of a view, or from the answer to `me`. */
export function noteGaps(state) {
  gaps = state.gaps ?? {};
}

/**
 * `{ kind, why }` for a part such as `groups`, or a feature such as `flow`; undefined if nothing is missing.
 * `kind` is pending, partial, failed, forbidden or unsupported.
 */
export const gap = name => gaps[name];

/** Whether the login lacks a permission. The brokers may then also hide topics, without saying so. */
export const isRestricted = () => Object.values(gaps).some(({ kind }) => kind === 'forbidden');

/** The gap that outdates the whole page. */
export const outage = () => gaps.metadata;

const featureOfForm = { move: 'moves', remove: 'moves', producer: 'chaos', group: 'chaos', register: 'schemas' };

/** Whether a form depends on a feature that the page may lack. */
export const isOptionalForm = form => form in featureOfForm;

/** Why a form can't be used. */
export const gapOfForm = form => gaps[featureOfForm[form]];
