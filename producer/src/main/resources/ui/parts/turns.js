// Flow control of one task: its options, why it waits for its turn, and what lets its key go on.
import { html, nothing } from "../lib/lit-html.js";
import { Problem, post } from "../api.js";
import { act, withId } from "./actions.js";
import { count, isoDuration, number, quoted, time, word } from "./format.js";

/**
 * @typedef {object} Options
 * @property {string} [key]
 * @property {number} [weight]
 * @property {number} [cost]
 * @property {boolean | "strict"} [inOrder]
 * @property {string[]} [limits]
 * @property {{key?: string, until?: string, within?: string}} [unique]
 * @property {{key: string, quiet: string, longest: string}} [debounce]
 *
 * @typedef {{limit: string, key?: string, admitted: number, until?: string, task: string, state: string, ahead: number}} Reason
 */

/** @param {string} search */
export const searchLink = (search) => `#/tasks?q=${encodeURIComponent(search)}`;

/** @param {string} [key] */
export const keyLink = (key = "") => html`<a href=${searchLink(`key:${quoted(key)}`)}>${key}</a>`;

/** @param {string} name */
export const limitLink = (name) => html`<a href=${`#/limits?under=${encodeURIComponent(name)}`}>${name}</a>`;

/** @param {string[]} names */
export const limitLinks = (names) => names.map((name, index) => html`${index ? ", " : ""}${limitLink(name)}`);

/** @param {Options} options */
export const turnFacts = ({ key, weight, cost, inOrder, limits, unique, debounce }) => [
  ["Key", key ? html`${keyLink(key)}${weight ? `, weight ${weight}` : ""}` : null],
  ["Order", inOrder === "strict" ? "strict: a final failure stops the key" : inOrder ? "one task of the key at a time" : null],
  ["Limits", limits ? limitLinks(limits) : null],
  ["Cost", cost ? number(cost) : null],
  ["Unique", unique && html`by ${unique.key ? html`<code>${unique.key}</code>` : "its arguments"}, ${unique.within ? `for ${isoDuration(unique.within)}` : `until it has ${unique.until}`}`],
  ["Debounce", debounce && html`by <code>${debounce.key}</code>, after ${isoDuration(debounce.quiet)} without a call, at the latest after ${isoDuration(debounce.longest)}`],
];

/** @param {Reason} reason */
const gate = ({ limit, key }) => html`Limit ${limitLink(limit)}${key ? html`, for key ${keyLink(key)},` : nothing}`;

/** @type {Record<string, (reason: Reason) => unknown>} */
export const TURN_REASONS = {
  "limit-full": (one) => html`${gate(one)} has no free permit: ${count(one.admitted, "task holds one", "tasks hold one")}.`,
  "limit-probing": (one) => html`${gate(one)} reopens after a refusal, and waits for its latest tasks to get through.`,
  "limit-paused": (one) => html`${gate(one)} is paused.`,
  "limit-rate": (one) => (one.until
    ? html`${gate(one)} waits for its rate, or a task has closed it. It opens ${time(one.until)}.`
    : html`${gate(one)} waits until the tasks of its burst have started.`),
  "key-order": (one) => html`<a href=${`#/tasks/${one.task}`}>An earlier task</a> of key ${keyLink(one.key)} is ${word(one.state)}.`,
  "key-stopped": (one) => html`Key ${keyLink(one.key)} has stopped at <a href=${`#/tasks/${one.task}`}>a failed task</a>. Run that task again, or skip it.`,
  turn: (one) => `It waits in the database for its turn${one.ahead ? `, behind ${number(one.ahead)} of its ${one.key ? "key" : "kind"}` : ""}.`,
};

/**
 * The request names the failure: another one would have another id.
 *
 * @param {any} page
 * @param {string} id of the failed task
 * @param {string} key
 */
export const skip = (page, id, key) =>
  act(page, {
    title: "Skip the failed task?",
    target: withId(`Key ${key}, task`, id),
    text: `It stays failed, and the next task of key ${key} runs without it.`,
    confirm: "Skip it",
    danger: true,
    send: () => post(["tasks", id, "skip"]),
  });

/** @type {WeakMap<object, Set<string>>} the tasks of which a dialog has said that they have run again */
const warnings = new WeakMap();

/** A warning counts only while its dialog is open. */
function warned() {
  const dialog = document.querySelector("dialog") ?? {};
  const ids = warnings.get(dialog) ?? new Set();
  warnings.set(dialog, ids);
  return ids;
}

/**
 * Explains that a task has run again already. The next try in the same dialog repeats it.
 *
 * @param {string} id
 * @param {string} retriedAs
 */
function earlierRetry(id, retriedAs) {
  const advice = "Confirm again to repeat it all the same.";
  warned().add(id);
  return Object.assign(new Error(`It has run again already. ${advice}`), {
    words: html`It has run again already, as <a href=${`#/tasks/${retriedAs}`}>another task</a>. ${advice}`,
  });
}

/**
 * Runs a task again. A refusal may have `words`, which link to the task that is in the way.
 *
 * @param {string} id
 * @param {string} [body] other arguments
 */
export async function retry(id, body) {
  const isConfirmed = warned().delete(id);
  try {
    return await post(["tasks", id, "retry"], body, { parameters: isConfirmed ? {} : { unlessRetried: true } });
  } catch (e) {
    if (e instanceof Problem && e.type === "already-retried") throw earlierRetry(id, e.body.retriedAs);
    const holder = e instanceof Problem && e.type === "duplicate" && /[0-9a-f-]{36}/.exec(e.message)?.[0];
    if (!holder) throw e;
    throw Object.assign(e, {
      words: html`It does not run again, because <a href=${`#/tasks/${holder}`}>another task</a> holds its unique key. Wait for that task, or cancel it.`,
    });
  }
}
