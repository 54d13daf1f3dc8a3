// Ends all that a page holds when its sign-in ends, also in another tab.
import { get } from "../api.js";

const CHECK_EVERY = 5000;

const otherTabs = new BroadcastChannel("warren-session");

/** Whether the last document of this tab has lost its sign-in. */
export const hasEnded = Boolean(history.state?.sessionEnded);
if (hasEnded) history.replaceState(null, "");

/** Only a new document has none of the data, caches and dialogs of the old one. */
export function forgetAll() {
  document.body.replaceChildren();
  history.replaceState({ sessionEnded: true }, "");
  location.reload();
}

/** Tells the other tabs that this one has signed in or out. */
export const announce = () => otherTabs.postMessage(null);

/** @param {{caller: string, scopes: string[]} | null} me */
const identity = (me) => JSON.stringify([me?.caller, me?.scopes]);

/**
 * Compares the caller with the one whose data the page has, also while the page does not refresh.
 *
 * @param {{me: any}} page
 * @param {() => void} onSignIn is called if the page has had no caller so far
 * @returns {() => Promise<void>} compares them now
 */
export function watchSession(page, onSignIn) {
  async function check() {
    const me = await get("me").catch((e) => (e.status === 401 ? null : page.me));
    if (identity(me) === identity(page.me)) return;
    if (page.me) forgetAll();
    else onSignIn();
  }
  otherTabs.addEventListener("message", check);
  document.addEventListener("visibilitychange", () => document.hidden || check());
  setInterval(() => document.hidden || !page.me || check(), CHECK_EVERY);
  return check;
}
