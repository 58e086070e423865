// An OpenID provider on 127.0.0.1, made of npm's oidc-provider. IdentityProvider starts it.
// Arguments: the folder of the modules, the port, and for HTTPS a PEM file with key and certificate.
// The library's own pages load fonts from the internet, so this file replaces all of them.
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { text } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';

const [modules, port, pemFile] = process.argv.slice(2);
const { default: Provider } = await import(pathToFileURL(`${modules}/oidc-provider/lib/index.js`));
const issuer = `${pemFile ? 'https' : 'http'}://127.0.0.1:${port}`;
const RESOURCE = 'urn:kafka';
const HOUR = 3600;

const state = {
  groups: { alice: ['payments'], bob: ['shipping'], 'gofka-service': ['services'] },
  blocked: {},
  redirects: {},
  options: { tokenSeconds: HOUR, down: false },
  grants: {},
  refusals: {},
  tokens: [],
};

const page = (title, body) =>
  `<!doctype html><html lang="en"><title>${title}</title><link rel="icon" href="data:,"><h1>${title}</h1>${body}</html>`;
const show = (ctx, title, body = '') => {
  ctx.type = 'html';
  ctx.body = page(title, body);
};
const button = (form, more = '') => `<button type="submit" form="${form}" ${more}>Continue</button>`;
const key = generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' });
const withoutRedirects = { redirect_uris: [], response_types: [] };

const provider = new Provider(issuer, {
  clients: [
    {
      client_id: 'gofka-page',
      client_secret: 'secret-of-the-page',
      grant_types: ['authorization_code', 'refresh_token'],
      redirect_uris: [`${issuer}/unused`],
    },
    {
      client_id: 'gofka-cli',
      token_endpoint_auth_method: 'none',
      grant_types: ['urn:ietf:params:oauth:grant-type:device_code', 'refresh_token'],
      ...withoutRedirects,
    },
    {
      client_id: 'gofka-service',
      client_secret: 'secret-of-the-service',
      grant_types: ['client_credentials'],
      ...withoutRedirects,
    },
  ],
  jwks: { keys: [{ ...key, kid: randomUUID(), use: 'sig', alg: 'RS256' }] },
  cookies: { keys: [randomUUID()], long: { sameSite: 'lax' } },
  claims: { openid: ['sub'], profile: ['preferred_username'] },
  findAccount: (ctx, name) =>
    state.blocked[name] ? undefined : { accountId: name, claims: () => ({ sub: name, preferred_username: name }) },
  extraTokenClaims: (ctx, token) => {
    const name = token.accountId ?? token.clientId;
    return { preferred_username: name, groups: state.groups[name] };
  },
  issueRefreshToken: (ctx, client) => client.grantTypeAllowed('refresh_token'),
  // The second use of a refresh token revokes the whole login.
  rotateRefreshToken: true,
  ttl: {
    AccessToken: () => state.options.tokenSeconds,
    ClientCredentials: () => state.options.tokenSeconds,
    ...Object.fromEntries(
      ['DeviceCode', 'Grant', 'IdToken', 'Interaction', 'RefreshToken', 'Session'].map((kind) => [kind, HOUR]),
    ),
  },
  // By default, only public clients must use PKCE.
  pkce: { required: () => true },
  clientBasedCORS: () => false,
  renderError: (ctx, error) => show(ctx, 'Error', `<p>${error.error}: ${error.error_description}</p>`),
  features: {
    devInteractions: { enabled: false },
    clientCredentials: { enabled: true },
    revocation: { enabled: true },
    resourceIndicators: {
      defaultResource: () => RESOURCE,
      useGrantedResource: () => true,
      getResourceServerInfo: () => ({ audience: 'kafka', scope: 'kafka', accessTokenFormat: 'jwt' }),
    },
    deviceFlow: {
      enabled: true,
      userCodeInputSource: (ctx, form, out, error) =>
        show(ctx, error ? 'Code refused' : 'Enter the code', form + button('op.deviceInputForm')),
      userCodeConfirmSource: (ctx, form) => show(ctx, 'Confirm the device', form + button('op.deviceConfirmForm')),
      successSource: (ctx) => show(ctx, 'Device approved'),
    },
    rpInitiatedLogout: {
      logoutSource: (ctx, form) => show(ctx, 'Log out', form + button('op.logoutForm', 'name="logout" value="yes"')),
      postLogoutSuccessSource: (ctx) => show(ctx, 'Logged out'),
    },
  },
});

// A test learns the address of its page after the provider has started.
provider.Client.prototype.redirectUriAllowed = (url) => url in state.redirects;
provider.Client.prototype.postLogoutRedirectUriAllowed = (url) => url in state.redirects;

const count = (counts, ctx) => {
  const type = ctx.oidc.params?.grant_type;
  counts[type] = (counts[type] ?? 0) + 1;
};
provider.on('grant.success', (ctx) => {
  count(state.grants, ctx);
  state.tokens.push(...[ctx.body.access_token, ctx.body.refresh_token, ctx.body.id_token].filter(Boolean));
});
provider.on('grant.error', (ctx, error) => {
  count(state.refusals, ctx);
  console.log('refused:', error.message, error.error_detail ?? error.error_description);
});
provider.on('server_error', (ctx, error) => console.log(error));

/** Shows the login form, and takes its answer. The provider asks for no consent. */
async function interact(request, response) {
  const { params, prompt, session } = await provider.interactionDetails(request, response);
  const form = new URLSearchParams(await text(request));
  const name = prompt.name === 'login' ? form.get('name') : session.accountId;
  if (form.has('cancel')) {
    return provider.interactionFinished(request, response, { error: 'access_denied' });
  }
  const isKnown = name in state.groups && !state.blocked[name];
  if (prompt.name === 'login' && !(isKnown && form.get('password') === `password-of-${name}`)) {
    const fields = '<input name="name" aria-label="Name"><input name="password" type="password" aria-label="Password">';
    const buttons = '<button>Continue</button><button name="cancel">Cancel</button>';
    response.setHeader('Content-Type', 'text/html');
    return response.end(page('Test provider', `<form method="post">${fields}${buttons}</form>`));
  }
  const grant = new provider.Grant({ accountId: name, clientId: params.client_id });
  grant.addOIDCScope(params.scope ?? 'openid');
  grant.addResourceScope(RESOURCE, 'kafka');
  const result = { login: { accountId: name }, consent: { grantId: await grant.save() } };
  return provider.interactionFinished(request, response, result);
}

/** An access token of a user, as after a login. */
async function accessToken(accountId) {
  const client = await provider.Client.find('gofka-cli');
  const resourceServer = new provider.ResourceServer(RESOURCE, { audience: 'kafka', accessTokenFormat: 'jwt' });
  return new provider.AccessToken({ accountId, client, resourceServer }).save();
}

const library = provider.callback();

async function answer(request, response) {
  const { pathname, searchParams } = new URL(request.url, issuer);
  if (pathname === '/test/state') {
    const changes = JSON.parse((await text(request)) || '{}');
    Object.entries(changes).forEach(([part, values]) => Object.assign(state[part], values));
    response.end(JSON.stringify(state));
  } else if (pathname === '/test/token') {
    response.end(await accessToken(searchParams.get('user')));
  } else if (pathname === '/test/revoked') {
    response.end(String(!(await provider.RefreshToken.find(searchParams.get('token')))));
  } else if (state.options.down) {
    response.writeHead(503).end();
  } else if (pathname.startsWith('/interaction/')) {
    await interact(request, response);
  } else {
    await library(request, response);
  }
}

const listener = (request, response) =>
  answer(request, response).catch((error) => {
    console.log(error);
    response.writeHead(500).end(String(error));
  });
const pem = pemFile && readFileSync(pemFile);
const server = pem ? https.createServer({ key: pem, cert: pem }, listener) : http.createServer(listener);
server.keepAliveTimeout = HOUR * 1000;
server.listen(Number(port), '127.0.0.1');
