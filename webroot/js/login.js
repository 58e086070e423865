// The login form. The node sends it in place of any page, which comes when the address is loaded again.
import { here, url } from './address.js';
import { logIn, readSession, singleSignOn } from './session.js';

const LOOK_AGAIN_MS = 2000;

const form = document.querySelector('form');
const refused = document.getElementById('refused');
const provider = document.querySelector('.sso');

function say(text) {
  refused.textContent = text;
  refused.hidden = !text;
}

const leave = () => here() === '/login.html' ? location.replace(url('/')) : location.reload();

form.addEventListener('submit', async event => {
  event.preventDefault();
  const button = form.querySelector('button');
  button.disabled = true;
  try {
    await logIn(form.elements.user.value.trim(), form.elements.password.value);
    if (!(await readSession()).user) throw new Error('The browser did not keep the login. Allow cookies for this page.');
    leave();
  } catch (cause) {
    say(cause.message);
    form.elements.password.select();
    button.disabled = false;
  }
});

document.getElementById('plain').hidden = isSecureContext;

function offerSingleSignOn(refusal, withPasswords) {
  const link = provider.querySelector('a');
  const note = provider.querySelector('.note');
  link.href = singleSignOn(here() === '/login.html' ? '/' : here() + location.search + location.hash);
  note.textContent = refusal ?? '';
  note.hidden = !refusal;
  document.querySelector('h1 .rest').textContent = `With your company account${withPasswords ? ' or a password' : ''}.`;
  form.querySelector('button').classList.remove('main');
  link.focus();
}

// The form is shown only when the node takes a password, so that the browser sends none that would be refused.
async function look() {
  const { required, obstacle, sso, passwords = true, refusal } = await readSession().catch(() => ({ required: true, obstacle: 'The node does not answer.' }));
  if (!required) return leave();
  const note = document.getElementById('obstacle');
  if (note.textContent !== (obstacle ?? '')) note.textContent = obstacle ?? '';
  note.hidden = !obstacle;
  document.querySelector('h1 .rest').hidden = Boolean(obstacle);
  form.hidden = Boolean(obstacle) || !passwords;
  provider.hidden = Boolean(obstacle) || !sso;
  document.querySelector('h1 .said').textContent = obstacle ? 'This page is closed.' : 'Log in.';
  if (obstacle) setTimeout(look, LOOK_AGAIN_MS);
  else if (sso) offerSingleSignOn(refusal, passwords);
  else form.elements.user.focus();
}

look();
