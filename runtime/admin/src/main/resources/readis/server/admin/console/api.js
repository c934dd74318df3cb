// Asks the server, which answers in JSON, and for its token when it wants one.

import {byId} from './dom.js';

const TOKEN = 'readis-admin-token';
// Time limits in ms. A command's is longer than the server's own, whose message says what became of the command.
const READ_LIMIT = 7000;
const COMMAND_LIMIT = 12000;
let login = null;
// Identifies the run of the server that answered last. A restart changes it.
export let serverRun = null;

// A token has only printable ASCII characters. Any other is wrong, and might make `fetch` throw.
function headers() {
  const token = sessionStorage.getItem(TOKEN) ?? '';
  return /^[!-~]+$/.test(token) ? {Authorization: `Bearer ${token}`} : {};
}

async function send(path, options) {
  const isCommand = options.method === 'POST';
  try {
    const response = await fetch(path, {...options, headers: {...headers(), ...options.headers},
      signal: AbortSignal.timeout(isCommand ? COMMAND_LIMIT : READ_LIMIT)});
    const body = await response.json();
    serverRun = response.headers.get('Readis-Run');
    return {response, body};
  } catch {
    throw new Error('No response from the server.' + (isCommand ? ' The command may have run, or may still take effect.' : ''));
  }
}

// Whether the server refused this one request, as opposed to being unable to serve any.
export const isRefusal = failed => [400, 403, 404].includes(failed.status) && !/^(BUSY|LOADING) /.test(failed.message);

async function answer(path, options) {
  const {response, body} = await send(path, options);
  if (response.status === 401) {
    await askForToken();
    return answer(path, options);
  }
  if (!response.ok) {
    throw Object.assign(new Error(body.error), {status: response.status});
  }
  return body;
}

// One dialog serves all requests that wait for it.
function askForToken() {
  login ??= new Promise(done => {
    const dialog = byId('token-dialog');
    byId('token-error').textContent = sessionStorage.getItem(TOKEN) === null ? '' : 'Incorrect token.';
    byId('token-form').onsubmit = () => {
      sessionStorage.setItem(TOKEN, byId('token').value.trim());
      byId('token').value = '';
    };
    // A browser lets Escape close any dialog. The requests are then repeated, which opens it again.
    dialog.onclose = () => {
      login = null;
      done();
    };
    dialog.oncancel = event => event.preventDefault();
    dialog.showModal();
  });
  return login;
}

export const get = path => answer(path, {});

// Runs a command in that database.
export const run = (line, db = 0) => answer('command', {
  method: 'POST', headers: {'Content-Type': 'application/json'}, body: JSON.stringify({line, db}),
});

// The value of a reply without the types of its parts; maps become objects.
export function plain(reply) {
  switch (reply.type) {
    case 'null': case 'none': return null;
    case 'array': case 'set': return reply.items.map(plain);
    case 'map': return Object.fromEntries(reply.items.map(([key, value]) => [plain(key), plain(value)]));
    case 'integer': case 'double': return Number(reply.value);
    default: return typeof reply.value === 'object' ? reply.value.text : reply.value;
  }
}
