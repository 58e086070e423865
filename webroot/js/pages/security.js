// Users and their groups, what they may do and their quotas, and the question “May ann read orders?”.
import { html, render, nothing } from '/lib/lit-html/lit-html.js';
import { keep } from '../app.js';
import { call, watch } from '../feed.js';
import { count, plural, size } from '../format.js';
import { gap } from '../gaps.js';
import { gapNotes, health, manual, state, toast } from '../parts.js';
import { rights } from '../rights.js';

export const title = 'Security';

const EVERYBODY = 'User:*';
const verbs = {
  all: 'do everything with', alter: 'change', describe_configs: 'see the settings of', alter_configs: 'change the settings of',
  cluster_action: 'act as a broker in', idempotent_write: 'write idempotently to', create_tokens: 'create tokens for',
  describe_tokens: 'see the tokens of', two_phase_commit: 'commit in two phases with',
};
const askable = { topic: ['read', 'write', 'alter', 'delete'], group: ['read', 'delete'] };
const limits = {
  producer_byte_rate: value => `writes up to ${size(value)}/s`,
  consumer_byte_rate: value => `reads up to ${size(value)}/s`,
  request_percentage: value => `up to ${value} % of a thread`,
  controller_mutation_rate: value => `changes up to ${plural(value, 'partition')} a second`,
  connection_creation_rate: value => `opens up to ${plural(value, 'connection')} a second`,
};

const isGroup = principal => principal.startsWith('Group:');
const isUser = principal => principal.startsWith('User:') && principal !== EVERYBODY;
const nameOf = principal => principal === EVERYBODY ? 'everybody' : principal.replace(/^User:/, '');
const listed = names => new Intl.ListFormat('en').format(names);
const quoted = name => name.includes(',') ? `“${name}”` : name;
const verb = operation => verbs[operation] ?? operation;
const same = (one, other) => JSON.stringify(one) === JSON.stringify(other);

function target({ kind, name, prefix }) {
  const word = kind.replace('_', ' ');
  if (kind === 'cluster') return 'the cluster';
  if (prefix) return `every ${word} that starts with “${name}”`;
  return name === '*' ? `every ${word}` : kind === 'topic' ? name : `the ${word} ${name}`;
}

const said = rule => `${rule.allows ? 'may' : 'may not'} ${rule.operation === 'create' && rule.kind === 'cluster' ? 'create topics in' : verb(rule.operation)} ${target(rule)}${rule.host === '*' ? '' : ` from ${rule.host}`}`;

function sentence({ openListeners, authorizer, userCount, ruleCount, users }) {
  if (!openListeners) {
    const rest = 'Super users, listeners without authentication, and users outside SCRAM are not known here.';
    return [authorizer === undefined ? 'The ACLs are not known.' : authorizer ? `The brokers enforce ${plural(ruleCount, 'ACL')}.` : 'The brokers report no authorizer.', rest];
  }
  const supers = users.filter(user => user.super).map(user => nameOf(user.principal));
  return [
    openListeners.length ? `The ${openListeners.length === 1 ? 'listener' : 'listeners'} ${listed(openListeners)} ${openListeners.length === 1 ? 'has' : 'have'} no authentication.` : 'All listeners require authentication.',
    !authorizer ? `${plural(userCount, 'user')}. Without an authorizer, every client may do everything.`
      : supers.length ? `${plural(userCount, 'user')}. ${listed(supers)} ${supers.length === 1 ? 'is a super user' : 'are super users'}; ACLs apply to all others.` : `${plural(userCount, 'user')}. ACLs apply to everybody.`,
  ];
}

const entityOf = entity => Object.entries(entity).reverse().map(([type, name]) => {
  const word = { 'client-id': 'client', ip: 'address' }[type] ?? type;
  return !name ? `default for each ${word}` : type === 'user' ? name : `${word} ${name}`;
}).join(', ');

const quota = ({ entity, limits: set }) => html`<li class="quota"><b>${entityOf(entity)}</b>
  ${Object.entries(set).map(([name, value]) => html`<span class="small">${limits[name]?.(value) ?? `${name}: ${value}`}</span>`)}</li>`;

const userGroup = ({ name, members, more }) => html`<li class="quota"><b>${name}</b>
  <span class="small">${listed(more ? [...members, `${count(more)} more`] : members)}</span></li>`;

const userGroups = ({ userGroups: groups, userGroupCount, groupsClaim }) => html`<section class="panel"><header><h2>User groups</h2>
    <span class="quiet small">${groupsClaim ? 'the groups in tokens count, too' : 'ACLs name them as Group:NAME'}</span></header>
  ${groups.length ? html`<ul class="rows">${groups.map(userGroup)}</ul>` : html`<p class="pad quiet">No user group has members.</p>`}
  ${userGroupCount > groups.length ? html`<p class="pad quiet">These are the first ${count(groups.length)}; gofka user-groups lists all.</p>` : nothing}</section>`;

export function open(main, { query }) {
  let view, answer, refusal, asks = 0, tokenGroups = [];
  const wanted = { who: query.who, may: query.may, kind: query.kind ?? 'topic', thing: query.thing };

  const people = () => view.users.filter(user => isUser(user.principal));

  /** Only a node knows the super users and the user groups, on which the answer to “May ann …?” depends. */
  const canAsk = () => view.authorizer && view.userGroups;

  /** Any name can be typed, because the cluster doesn't know the users of an identity provider. */
  function principalAsked() {
    if (wanted.who === undefined) return (people().find(one => !one.super) ?? people()[0])?.principal ?? '';
    const who = wanted.who.trim();
    return people().find(one => nameOf(one.principal) === who)?.principal ?? (!who || who.includes(':') ? who : `User:${who}`);
  }

  /** What the three fields show: what was chosen, or else their first entries. */
  function question() {
    const things = [...view.topics.map(name => ['topic', name]), ...view.groups.map(name => ['group', name])];
    const [kind, name] = things.find(([type, one]) => type === wanted.kind && one === wanted.thing) ?? things.find(([, one]) => !one.startsWith('__')) ?? [];
    return name && { user: principalAsked(), operation: askable[kind].includes(wanted.may) ? wanted.may : 'read', kind, name };
  }

  async function ask() {
    const asked = canAsk() && question(), number = ++asks;
    const found = asked?.user ? await call('security.may', { ...asked, tokenGroups }).catch(refused => refused) : undefined;
    if (number !== asks) return;
    refusal = found instanceof Error ? found.message : undefined;
    answer = found && !refusal ? { ...found, asked } : undefined;
    draw();
  }

  /** The answer to the earlier question leaves at once, because its button changes a rule. */
  function askAnew() {
    answer = refusal = undefined;
    draw();
    ask();
  }

  function choose({ currentTarget: { elements } }) {
    const [kind, ...name] = elements.thing.value.split(' ');
    Object.assign(wanted, { who: elements.who.value, may: elements.what.value, kind, thing: name.join(' ') });
    keep(wanted);
    askAnew();
  }

  function chooseTokenGroups({ currentTarget: { value } }) {
    tokenGroups = value.split('\n').map(name => name.trim()).filter(Boolean);
    askAnew();
  }

  async function change() {
    const { asked, rule } = answer;
    try {
      await call(rule ? 'acl.delete' : 'acl.create', rule ?? asked);
      toast(rule ? `${nameOf(rule.user)} no longer has the ACL “${said(rule)}”.` : `${nameOf(asked.user)} may now ${verb(asked.operation)} ${asked.name}.`);
    } catch (refused) {
      toast(refused.message);
    }
    ask();
  }

  function answered() {
    const { asked, allowed, rule } = answer, who = nameOf(asked.user), what = `${verb(asked.operation)} ${asked.name}`;
    const why = answer.super ? `${nameOf(answer.superUser)} may do everything.` : rule ? `${nameOf(rule.user)} ${said(rule)}.`
      : allowed ? `No ACL names ${asked.name}, so everybody may.` : `No ACL lets ${who} ${what}.`;
    return html`${state(allowed ? 'ok' : 'bad', allowed ? 'Yes' : 'No')}<p>${why}${answer.userGroups.length ? ` Groups that count: ${listed(answer.userGroups.map(quoted))}.` : ''}${tokenGroups.some(name => name.includes(',')) ? ' A line with commas counts as a single group.' : ''}</p>
      ${view.mayChange && rights.commands && (rule || !allowed) ? html`<button class="btn" type="button" @click=${change}><span class="clip">${rule ? 'Remove that ACL' : `Let ${who} ${what}`}</span></button>` : nothing}`;
  }

  const option = (value, text, chosen) => html`<option value=${value} .selected=${chosen}>${text}</option>`;

  const asking = asked => html`<section class="panel ask">
    <form class="asked" @input=${choose} @submit=${event => event.preventDefault()}><span>May</span>
      <label class="field"><input name="who" aria-label="User" list="known-users" size="14" placeholder="ann, Group:ops" autocomplete="off" autocapitalize="none" spellcheck="false" .value=${wanted.who ?? nameOf(asked.user)}>
        <datalist id="known-users">${people().map(({ principal }) => html`<option value=${nameOf(principal)}></option>`)}</datalist></label>
      <label class="field verb"><select name="what" aria-label="Action">${askable[asked.kind].map(one => option(one, verb(one), one === asked.operation))}</select></label>
      <label class="field"><select name="thing" aria-label="Topic or group">${['topic', 'group'].map(kind => html`<optgroup label="${kind}s">
        ${view[`${kind}s`].map(name => option(`${kind} ${name}`, name, kind === asked.kind && name === asked.name))}</optgroup>`)}</select></label><span>?</span></form>
    <div class="answer" role="status">${answer ? answered() : refusal ? html`<p>${refusal}</p>` : nothing}</div>
    ${view.groupsClaim ? html`<label class="field tall"><span>Groups in the token, one on each line</span><textarea rows="2" autocomplete="off" autocapitalize="none" spellcheck="false" @input=${chooseTokenGroups}></textarea></label>` : nothing}</section>`;

  const rules = user => view.authorizer === undefined ? html`<li class="quiet">its ACLs are not known</li>` : user.super || !view.authorizer ? html`<li>may do everything</li>`
    : !user.rules.length ? html`<li class="quiet">has no ACLs${user.memberOf.length ? ' of its own' : ''}</li>`
    : html`${user.rules.map(rule => html`<li class="${rule.allows ? '' : 'not'} ${same(rule, answer?.rule) ? 'why' : ''}">${said(rule)}</li>`)}
      ${user.more ? html`<li class="quiet">and ${count(user.more)} more: see gofka acls</li>` : nothing}`;

  const kindOf = ({ principal, logins }) => isGroup(principal) ? 'each member' : isUser(principal) ? logins.at(-1) ?? (view.openListeners ? 'no password' : '') : '';

  const row = user => html`<li class="user"><div><b>${nameOf(user.principal)}</b><span class="small">${kindOf(user)}</span></div>
    <ul>${rules(user)}${user.warnings.map(text => html`<li class="note warn">Warning: ${text}.</li>`)}
      ${user.memberOf.length ? html`<li class="quiet">is a member of ${listed(user.memberOf)}</li>` : nothing}</ul></li>`;

  function draw() {
    const asked = canAsk() && question();
    render(html`<section class="hero">${health(undefined, ...sentence(view))}
        <div class="bar actions">${view.mayChange ? html`<a class="btn" href="#user">Add user</a><a class="btn" href="#revoke">Remove user</a>` : nothing}
          ${view.mayChange && canAsk() ? html`<a class="btn" href="#member">Change a user group</a>` : nothing}</div></section>
      ${view.authorizer === false ? nothing : gapNotes('acls')}${gapNotes('users', 'quotas')}
      ${asked ? asking(asked) : nothing}
      <div class="cols">
        <section class="panel"><header><h2>Who may do what</h2><span class="quiet small">${view.authorizer === undefined ? '' : !view.authorizer ? 'no ACLs apply without authorizer.class.name'
          : !canAsk() ? plural(view.ruleCount, 'ACL') : `${plural(view.ruleCount, 'ACL')}; ${view.openWithoutAcls ? 'resources without an ACL are open to all' : 'whatever no ACL allows is denied'}`}</span></header>
          ${view.users.length ? html`<ul class="rows">${view.users.map(row)}</ul>` : html`<p class="pad quiet">${view.openListeners ? 'There are no users.' : 'No user is known.'} ${manual('security#users-and-passwords')}</p>`}
          ${view.userCount > people().length ? html`<p class="pad quiet">These are the first ${count(view.users.length)}; gofka users and gofka acls list all.</p>` : nothing}</section>
        <section class="panel"><header><h2>Quotas</h2><span class="quiet small">per broker</span></header>
          ${view.quotas?.length ? html`<ul class="rows">${view.quotas.map(quota)}</ul>` : html`<p class="pad quiet">${view.quotas ? html`No quota is set. ${manual('security#quotas')}` : gap('quotas') ? 'Not known.' : 'To see them, you need DescribeConfigs on the cluster.'}</p>`}</section>
      </div>
      ${canAsk() ? userGroups(view) : nothing}`, main);
  }

  const stop = watch('security', {}, next => {
    view = next;
    draw();
    ask();
  });
  return () => {
    asks++;
    stop();
  };
}
