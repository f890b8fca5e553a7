// Logins. A link carries its token in the URL's fragment, which is never sent to a server.
import { html } from './preact.js';
import { live, send, update } from './api.js';

/** The token of a link, until the cluster has accepted or refused it. */
let offered = null;

/** Takes the token of a login link out of the URL, so that the URL is safe to share. Returns whether there was one. */
export function takeLoginLink() {
  const [, token, page = '/'] = /^#login=([^/]*)(\/.*)?$/.exec(location.hash) ?? [];
  if (live.linkRefusal) update({ linkRefusal: null });
  if (token === undefined) return false;
  offered = token;
  location.replace(`#${page}`);
  return true;
}

/** Stores the token of a link once the cluster has accepted it, so that a broken link does not end a login. */
export async function checkOfferedLogin(signal) {
  if (offered === null) return;
  try {
    await send('caller', { login: offered, signal });
    localStorage.login = offered;
  } catch (error) {
    if (!(error.status < 429)) throw error;
    update({ linkRefusal: error });
  }
  offered = null;
}

export function logOut() {
  delete localStorage.login;
  location.reload();
}

/**
 * Links to this view at another master, whose `origin` must come from the cluster's status. The browser keeps a login for each
 * origin, so a click takes the token along. The address of the link has none, because users copy it.
 */
export function LinkToMaster({ origin }) {
  const follow = (event) => {
    if (!localStorage.login || event.button > 1) return;
    event.preventDefault();
    const opensTab = event.button === 1 || event.ctrlKey || event.metaKey || event.shiftKey;
    open(`${origin}/#login=${localStorage.login}/${location.hash.replace(/^#\/?/, '')}`, opensTab ? '_blank' : '_self', 'noopener');
  };
  return html`<a href="${origin}/${location.hash}" onClick=${follow} onAuxClick=${follow}>${origin}</a>`;
}
