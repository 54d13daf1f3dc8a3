// The one way in which the console changes something: a dialog that names its target, and a request that names the state which was shown.
import { html, nothing } from "../lib/lit-html.js";
import { Problem } from "../api.js";
import { ask, say } from "./dialogs.js";

/**
 * @typedef {{headers?: Record<string, string>}} Condition the options of a request
 *
 * @typedef {object} Action
 * @property {string} title
 * @property {unknown} target what it changes, as the operator knows it
 * @property {unknown} text what will happen; or a function of the fields' values
 * @property {string} confirm
 * @property {string} [etag] the state that the page has shown. Leave it out only if the request itself names that state
 * @property {boolean} [mayInsist] whether a second confirmation acts on any state, for a target that never stands still
 * @property {(values: any, seen: Condition) => Promise<any>} send
 * @property {string | ((answer: any) => string)} [done] says what has happened
 * @property {object[]} [fields]
 * @property {boolean} [danger]
 */

/** @param {unknown} e */
export const isConflict = (e) => e instanceof Problem && e.type === "precondition-failed";

/**
 * Asks, sends, and loads the page anew. A button never acts by itself: a second click would meet whatever the first has put in its place.
 *
 * @param {{refresh: () => unknown}} page
 * @param {Action} action
 * @returns {Promise<any>} the answer, or true if there is none; null if the operator has not confirmed
 */
export async function act(page, { title, target, text, confirm, etag, mayInsist, send, done, fields, danger }) {
  /** @type {Condition} */
  let seen = etag ? { headers: { "If-Match": etag } } : {};
  const describe = (/** @type {any} */ values) =>
    html`<p class="target">${target}</p>${(typeof text === "function" ? text(values) : text) || nothing}`;
  const action = async (/** @type {any} */ values) => {
    try {
      const answer = await send(values, seen);
      if (done) say(typeof done === "function" ? done(answer) : done);
      return answer;
    } catch (e) {
      if (!isConflict(e)) throw e;
      if (mayInsist) seen = {};
      page.refresh();
      const advice = mayInsist ? "Confirm again to act in whatever state it is now." : "Close this dialog to see it as it is now.";
      throw new Error(`Nothing is done, because it has changed since the page showed it. ${advice}`, { cause: e });
    }
  };
  const answer = await ask({ title, text: describe, confirm, fields, danger, action });
  if (answer) page.refresh();
  return answer;
}

/**
 * A task or a group as a target.
 * @param {string} name
 * @param {string} id
 */
export const withId = (name, id) => html`${name} <code>${id}</code>`;
