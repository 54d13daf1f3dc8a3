// The limits with their use, and the keys whose tasks wait.
import { html, nothing } from "../lib/lit-html.js";
import { get, getTagged, remove } from "../api.js";
import { act, withId } from "../parts/actions.js";
import { chart } from "../parts/chart.js";
import { create, replace } from "../parts/conflicts.js";
import { prepare } from "../parts/dialogs.js";
import { card, chip, count, empty, named, number, time } from "../parts/format.js";
import { OPEN_FAILURES } from "../parts/summary.js";
import { table, unseen } from "../parts/table.js";
import { keyLink, limitLink, limitLinks, retry, searchLink, skip } from "../parts/turns.js";

/**
 * @typedef {{concurrent?: number, rate?: string, burst?: number}} Rule
 * @typedef {{concurrent?: number, perSecond?: number}} Value
 * @typedef {Value & {why: string, refusedAt?: string, history?: (Value & {at: string})[]}} Present
 * @typedef {Rule & {name: string, perKey?: Rule, admitted: number, waiting: number, closedUntil?: string, beforePause?: Rule, present: Present}} Limit
 * @typedef {{queue: string, key: string, limits: string[], inOrder: boolean, waiting: number, stoppedBy: string, stoppedAt: string, isPaused?: boolean}} Key
 * @typedef {(definition: object) => Promise<unknown>} Save
 * @typedef {Omit<import("../parts/actions.js").Action, "target">} Question
 * @typedef {{query: URLSearchParams, may: (...scopes: string[]) => boolean, refresh: () => void, update: () => void, state: Record<string, any>, summary: Promise<import("../parts/summary.js").Summary>}} Page
 */

export const title = () => "Limits and keys";

const MAX_KEYS = 50; // of a list
const BARS = 60;
const MIN_BAR_MILLIS = 5000;

/** @param {Page} page */
export async function load(page) {
  const [{ limits }, stopped, { overview }] = await Promise.all([get("limits"), get("keys", { stopped: true }), page.summary]);
  const chosen = page.query.get("under");
  const under = limits.find((/** @type {Limit} */ one) => one.name === chosen)?.name; // it may have been deleted
  const [{ keys }, shown] = await Promise.all([get("keys", { under }), under && get(["limits", under])]);
  for (const one of keys) one.isPaused = overview?.problems.some((/** @type {any} */ { code, name }) => code === "key-paused" && name === one.key);
  return { limits, under, shown, stopped: stopped.keys, keys: keys.filter((/** @type {Key} */ one) => one.waiting > 0) };
}

/**
 * The producer refuses what is no number, and names the field.
 *
 * @param {string[]} texts concurrent, rate and burst
 */
function ruleOf(...texts) {
  const [concurrent, rate, burst] = texts.map((text) => text.trim()).map((text) => (/^\d+$/.test(text) ? Number(text) : text || undefined));
  return { concurrent, rate, burst };
}

/** @param {Limit} limit */
const definition = ({ concurrent, rate, burst, perKey }) => ({ concurrent, rate, burst, perKey });

/**
 * Asks about a limit as it is now, and lets the question save over only that.
 *
 * @param {Page} page
 * @param {Limit} limit
 * @param {(limit: Limit, save: Save) => Question} question
 */
async function change(page, { name }, question) {
  const seen = await prepare(() => getTagged(["limits", name]));
  return seen && act(page, { ...question(seen.value, (body) => replace(["limits", name], seen, definition, body)), target: `Limit ${name}` });
}

/**
 * @param {Limit} [limit] none for a new one
 * @param {Save} [save] none for a new one
 * @returns {Question}
 */
const edit = (limit, save) =>
  ({
    title: limit ? "Change this limit?" : "Create a limit?",
    text: "An empty field sets no bound. 0 pauses.",
    confirm: "Save",
    fields: [
      ...(limit ? [] : [{ name: "name", label: "Name" }]),
      { name: "concurrent", label: "Tasks at a time", value: limit?.concurrent },
      { name: "rate", label: "Rate", hint: "Such as 100/s or 5/m", value: limit?.rate },
      { name: "burst", label: "Burst", hint: "Empty: never more than the rate", value: limit?.burst },
      { name: "keyConcurrent", pointer: "/perKey/concurrent", label: "Tasks at a time for each key", value: limit?.perKey?.concurrent },
      { name: "keyRate", pointer: "/perKey/rate", label: "Rate for each key", value: limit?.perKey?.rate },
      { name: "keyBurst", pointer: "/perKey/burst", label: "Burst for each key", value: limit?.perKey?.burst },
    ],
    send: async (given) => {
      const name = limit?.name ?? given.name.trim();
      if (!name) throw new Error("The limit needs a name.");
      const perKey = ruleOf(given.keyConcurrent, given.keyRate, given.keyBurst);
      const body = { ...ruleOf(given.concurrent, given.rate, given.burst), perKey };
      return save ? save(body) : create(["limits", name], body);
    },
  });

/** @type {(limit: Limit, save: Save) => Question} */
const pause = ({ concurrent, rate, burst, perKey }, save) =>
  ({
    title: "Pause this limit?",
    text: `Its tasks at a time go from ${concurrent ?? "any number"} to 0. Admitted tasks still run. Resume restores the number.`,
    confirm: "Pause it",
    send: () => save({ concurrent: 0, rate, burst, perKey }),
  });

/** @type {(limit: Limit, save: Save) => Question} */
const resume = ({ concurrent, rate, burst, perKey, waiting, beforePause }, save) =>
  ({
    title: "Resume this limit?",
    text: `Its tasks at a time go back to ${(beforePause ?? { concurrent }).concurrent ?? "any number"}. It has ${count(waiting, "waiting task")}.`,
    confirm: "Resume it",
    send: () => save({ concurrent: (beforePause ?? { concurrent }).concurrent, rate, burst, perKey }),
  });

/**
 * @param {Page} page
 * @param {Limit} limit
 */
async function drop(page, { name }) {
  const read = await prepare(() => Promise.all([getTagged(["limits", name]), get(["limits", name, "users"])]));
  if (!read) return null;
  const [{ value, tag }, { schedules }] = read;
  return act(page, {
    title: "Delete this limit?",
    target: `Limit ${name}`,
    etag: tag,
    text: html`${count(value.waiting, "waiting task")} will run without it. New tasks that name it are refused.
      ${schedules.length ? html`<p>These schedules name it, and will fire without it: ${schedules.map((/** @type {string} */ id, /** @type {number} */ i) => html`${i ? ", " : ""}${named("schedules", id)}`)}.</p>` : nothing}`,
    confirm: "Delete it",
    danger: true,
    send: (_, seen) => remove(["limits", name], seen),
  });
}

/**
 * @param {Page} page
 * @param {Key} key
 */
const runAgain = (page, { key, stoppedBy }) =>
  act(page, {
    title: "Run the failed task again?",
    target: withId(`Key ${key}, task`, stoppedBy),
    text: `It becomes a new task with the same arguments, and goes before the other tasks of key ${key}.`,
    confirm: "Run it again",
    send: () => retry(stoppedBy),
  });

/**
 * @param {Page} page
 * @param {string} scope
 * @param {string} label
 * @param {() => Promise<unknown>} question
 */
const button = (page, scope, label, question) =>
  (page.may(scope) ? html`<button @click=${question}>${label}</button> ` : nothing);

/** @param {Rule} [rule] */
const isZero = (rule) => rule?.concurrent === 0 || Number.parseFloat(rule?.rate ?? "") === 0;

/** @param {Limit} limit */
const isPaused = (limit) => isZero(limit) || isZero(limit.perKey);

/** @param {Rule} rule */
const words = ({ concurrent, rate, burst }) =>
  [concurrent !== undefined && `${number(concurrent)} at a time`, rate, burst && `burst ${number(burst)}`].filter(Boolean).join(", ") || "–";

/** @param {Limit} limit */
function allowed({ present: { concurrent, perSecond, why, refusedAt } }) {
  if (why === "ceiling") return html`<span class="muted">its ceiling</span>`;
  const numbers = words({ concurrent, rate: perSecond === undefined ? undefined : `${perSecond}/s` });
  return html`${why === "probing" ? "one probe at a time" : numbers}<span class="sub">refused ${time(refusedAt)}</span>`;
}

/**
 * Charts one number of a limit since its first change of the last hour.
 *
 * @param {Page} page
 * @param {Limit} limit
 * @param {keyof Value} field
 * @param {string} name
 */
function valueCard(page, { name: limit, present: { history = [], ...now } }, field, name) {
  if (!history.some((one) => one[field] !== undefined)) return nothing;
  const first = Date.parse(history[0].at);
  const step = MIN_BAR_MILLIS * Math.max(1, Math.ceil((Date.now() - first) / BARS / MIN_BAR_MILLIS));
  const at = Array.from({ length: BARS }, (_, i) => (Math.floor(Date.now() / step) - BARS + 1 + i) * step);
  const values = at.map((begin) => history.findLast((one) => Date.parse(one.at) < begin + step)?.[field] ?? null);
  const title = `${name} under ${limit}`;
  const lines = [{ name, colour: "c0", values, all: number(now[field]) }];
  return card(title, html`<div class="body">${chart({ title, lines, at, least: 2, state: (page.state[field] ??= {}), update: page.update })}</div>`);
}

/** @param {Limit} limit */
const use = ({ admitted, concurrent }) => (concurrent
  ? html`<progress max=${concurrent} value=${admitted} aria-label="Permits in use"></progress> ${number(admitted)} / ${number(concurrent)}`
  : number(admitted));

/**
 * @param {Page} page
 * @returns {Record<string, {label: unknown, kind?: string, by?: (one: Limit) => unknown, cell: (one: Limit) => unknown}>}
 */
const limitColumns = (page) => ({
  name: { label: "Limit", kind: "name", by: (one) => one.name, cell: (one) => html`${limitLink(one.name)} ${isPaused(one) ? chip("PAUSED") : nothing}` },
  admitted: { label: "Admitted", kind: "fit nowrap", by: (one) => one.admitted, cell: (one) => use(one) },
  waiting: { label: "Waiting", kind: "number", by: (one) => one.waiting, cell: (one) =>
    html`<a href=${searchLink(`limit:${one.name} waiting:turn`)}>${number(one.waiting)}</a>` },
  total: { label: "Ceiling", cell: (one) => html`${words(one)}${one.closedUntil ? html`<span class="sub">opens ${time(one.closedUntil)}</span>` : nothing}` },
  present: { label: "Now", cell: allowed },
  perKey: { label: "For each key", cell: (one) => words(one.perKey ?? {}) },
  actions: { label: unseen("Actions"), kind: "fit nowrap", cell: (one) => [
    button(page, "operate", "Change", () => change(page, one, edit)),
    isPaused(one) ? nothing : button(page, "operate", "Pause", () => change(page, one, pause)),
    one.beforePause ? button(page, "operate", "Resume", () => change(page, one, resume)) : nothing,
    button(page, "operate", "Delete", () => drop(page, one)),
  ] },
});

/** @type {Record<string, {label: unknown, kind?: string, cell: (one: Key) => unknown}>} */
const KEY_COLUMNS = {
  key: { label: "Key", kind: "name", cell: (one) =>
    html`${one.key ? keyLink(one.key) : html`<span class="muted">no key</span>`} ${one.isPaused ? chip("PAUSED") : nothing}${one.inOrder ? html`<span class="sub">in order</span>` : nothing}` },
  queue: { label: "Queue", kind: "name", cell: (one) => named("queues", one.queue) },
  limits: { label: "Limits", cell: (one) => limitLinks(one.limits) },
  waiting: { label: "Waiting", kind: "number", cell: (one) => number(one.waiting) },
};

/**
 * @param {Page} page
 * @returns {typeof KEY_COLUMNS}
 */
const stoppedColumns = (page) => ({
  ...KEY_COLUMNS,
  limits: { label: "Stopped at", kind: "nowrap", cell: (one) => html`<a href=${`#/tasks/${one.stoppedBy}`}>a failed task</a>, ${time(one.stoppedAt)}` },
  actions: { label: unseen("Actions"), kind: "fit nowrap", cell: (one) => [
    button(page, "submit", "Run again", () => runAgain(page, one)),
    button(page, "operate", "Skip", () => skip(page, one.stoppedBy, one.key)),
  ] },
});

/**
 * @param {Page} page
 * @param {{limits: Limit[], under?: string, shown?: Limit, stopped: Key[], keys: Key[]}} data
 */
export const view = (page, { limits, under, shown, stopped, keys }) => html`
  <div class="head"><h1>Limits and keys</h1><div class="actions">${button(page, "operate", "New limit", () => act(page, { ...edit(), target: "A new limit" }))}</div></div>
  ${stopped.length ? card("Stopped keys", table(stoppedColumns(page), stopped), stopped.length < MAX_KEYS ? nothing : html`<span class="muted">the first ${MAX_KEYS}; <a href=${searchLink(OPEN_FAILURES)}>all failed tasks</a></span>`) : nothing}
  ${card("Limits", limits.length
    ? table(limitColumns(page), limits, page)
    : empty("No limits yet", "A limit bounds how many tasks run at a time, or start in a time, over all workers."))}
  ${shown ? [valueCard(page, shown, "concurrent", "Tasks at a time"), valueCard(page, shown, "perSecond", "Rate per second")] : nothing}
  ${card(under ? `Longest backlogs under ${under}` : "Longest backlogs",
    keys.length ? table(KEY_COLUMNS, keys) : empty("No task waits for its turn", "Tasks with a key or a limit wait here."),
    html`<span>${under ? html`<a href="#/limits">All keys</a> · ` : nothing}<a href=${searchLink(`${under ? `limit:${under} ` : ""}waiting:turn`)}>All tasks that wait</a></span>`)}`;
