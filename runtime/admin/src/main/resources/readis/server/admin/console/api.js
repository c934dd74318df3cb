// Asks the server, which answers in JSON, and for its token when it wants one.

import {byId} from './dom.js';

const TOKEN = 'readis-admin-token';
let login = null;

function headers() {
  const token = sessionStorage.getItem(TOKEN);
  return token ? {Authorization: `Bearer ${token}`} : {};
}

async function answer(path, options) {
  const response = await fetch(path, {...options, headers: {...headers(), ...options.headers}});
  const body = await response.json();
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
    byId('token-error').textContent = sessionStorage.getItem(TOKEN) ? 'Incorrect token.' : '';
    byId('token-form').onsubmit = () => {
      sessionStorage.setItem(TOKEN, byId('token').value.trim());
      byId('token').value = '';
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
