// The login of this browser at the node.
import { base, url } from './address.js';

/** The node can't see a path that a proxy has removed, and the cookie is to be sent only below it. */
const PATH = url(`/api/v1/session${base ? `?path=${encodeURIComponent(base)}` : ''}`);

/** `{ required, user, csrf, obstacle }`; without `user` when nobody is logged in. */
export const readSession = () => fetch(PATH).then(answer => answer.json());

/** Fails with the node's sentence. */
export async function logIn(user, password) {
  const answer = await fetch(PATH, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify({ user, password }) })
    .catch(() => { throw new Error('The node does not answer.'); });
  if (!answer.ok) throw new Error((await answer.json()).error.message);
}

export async function logOut() {
  const { csrf = '' } = await readSession();
  await fetch(PATH, { method: 'DELETE', headers: { 'X-Gofka-Csrf': csrf } });
  location.reload();
}

/** When the session has ended, loads the page again: the node then sends the login form. */
export const leaveIfLoggedOut = () => readSession().then(({ required, user }) => required && !user && location.reload(), () => {});
