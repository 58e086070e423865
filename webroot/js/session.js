// The login of this browser at the node.
import { base, url } from './address.js';

/** The node can't see a path that a proxy has removed, and the cookie is to be sent only below it. */
const PATH = url(`/api/v1/session${base ? `?path=${encodeURIComponent(base)}` : ''}`);

/**
 * `{ required, user, csrf, obstacle }`; without `user` when nobody is logged in. A node with single sign-on then adds `sso`,
 * `passwords` (whether any user has a password) and `refusal` (why the last login at the provider has failed).
 */
export const readSession = () => fetch(PATH).then(answer => answer.json());

/** The logout closes the socket. A reload must not stop the browser on its way to the provider. */
let loggingOut = false;
addEventListener('pageshow', () => { loggingOut = false; });

/** Fails with the node's sentence. */
export async function logIn(user, password) {
  const answer = await fetch(PATH, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify({ user, password }) })
    .catch(() => { throw new Error('The node does not answer.'); });
  if (!answer.ok) throw new Error((await answer.json()).error.message);
}

/** Where a login by single sign-on begins that ends at `next`, an address within the dashboard. */
export const singleSignOn = next => `${location.origin}${url('/login/start')}?${new URLSearchParams({ page: location.origin + base, next })}`;

export async function logOut() {
  const { csrf = '' } = await readSession();
  loggingOut = true;
  try {
    const { logout } = await fetch(PATH, { method: 'DELETE', headers: { 'X-Gofka-Csrf': csrf } }).then(answer => answer.json());
    if (logout) location.assign(logout);
    else location.reload();
  } catch (cause) {
    loggingOut = false;
    throw cause;
  }
}

/** When the session has ended, loads the page again: the node then sends the login form. */
export const leaveIfLoggedOut = () => readSession().then(({ required, user }) => required && !user && !loggingOut && location.reload(), () => {});
