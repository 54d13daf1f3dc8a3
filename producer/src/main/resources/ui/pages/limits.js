// The limits with their use, and the keys whose tasks wait.
import { html, nothing } from "../lib/lit-html.js";
import { get, put, remove } from "../api.js";
import { ask } from "../parts/dialogs.js";
import { card, chip, count, empty, named, number, time } from "../parts/format.js";
import { table, unseen } from "../parts/table.js";
import { keyLink, limitLink, limitLinks, retry, searchLink, skip } from "../parts/turns.js";

/**
 * @typedef {{concurrent?: number, rate?: string, burst?: number}} Rule
 * @typedef {Rule & {name: string, perKey?: Rule, admitted: number, waiting: number, closedUntil?: string, beforePause?: Rule}} Limit
 * @typedef {{queue: string, key: string, limits: string[], inOrder: boolean, waiting: number, stoppedBy: string, stoppedAt: string}} Key
 * @typedef {{query: URLSearchParams, may: (...scopes: string[]) => boolean, refresh: () => void}} Page
 */

export const title = () => "Limits and keys";

/** @param {Page} page */
export async function load(page) {
  const [{ limits }, stopped] = await Promise.all([get("limits"), get("keys", { stopped: true })]);
  const chosen = page.query.get("under");
  const under = limits.find((/** @type {Limit} */ one) => one.name === chosen)?.name; // it may have been deleted
  const { keys } = await get("keys", { under });
  return { limits, under, stopped: stopped.keys, keys: keys.filter((/** @type {Key} */ one) => one.waiting > 0) };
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

/**
 * @param {Limit[]} all
 * @param {Limit} [limit] none for a new one
 */
const edit = (all, limit) =>
  ask({
    title: limit ? `Change ${limit.name}` : "New limit",
    text: "An empty field sets no bound. 0 pauses.",
    confirm: "Save",
    fields: [
      ...(limit ? [] : [{ name: "name", label: "Name" }]),
      { name: "concurrent", label: "Tasks at a time", value: limit?.concurrent },
      { name: "rate", label: "Rate, as 100/s or 5/m", value: limit?.rate },
      { name: "burst", label: "Burst; by default the starts of one second", value: limit?.burst },
      { name: "keyConcurrent", label: "Tasks at a time for each key", value: limit?.perKey?.concurrent },
      { name: "keyRate", label: "Rate for each key", value: limit?.perKey?.rate },
      { name: "keyBurst", label: "Burst for each key", value: limit?.perKey?.burst },
    ],
    action: async (given) => {
      const name = limit?.name ?? given.name.trim();
      if (!name) throw new Error("The limit needs a name.");
      if (!limit && all.some((one) => one.name === name)) throw new Error(`Limit ${name} exists. Change it in the list.`);
      const perKey = ruleOf(given.keyConcurrent, given.keyRate, given.keyBurst);
      return put(["limits", name], { ...ruleOf(given.concurrent, given.rate, given.burst), perKey });
    },
  });

/** @param {Limit} limit */
const pause = ({ name, concurrent, rate, burst, perKey }) =>
  ask({
    title: `Pause ${name}?`,
    text: `Its tasks at a time go from ${concurrent ?? "any number"} to 0. Admitted tasks still run. Resume restores the number.`,
    confirm: "Pause it",
    action: () => put(["limits", name], { concurrent: 0, rate, burst, perKey }),
  });

/** @param {Limit} limit */
const resume = ({ name, rate, burst, perKey, waiting, beforePause }) =>
  ask({
    title: `Resume ${name}?`,
    text: `Its tasks at a time go back to ${beforePause?.concurrent ?? "any number"}. It has ${count(waiting, "waiting task")}.`,
    confirm: "Resume it",
    action: () => put(["limits", name], { concurrent: beforePause?.concurrent, rate, burst, perKey }),
  });

/** @param {Limit} limit */
const drop = ({ name, waiting }) =>
  ask({
    title: `Delete ${name}?`,
    text: `${count(waiting, "waiting task")} will run without it. New tasks that name it are refused.`,
    confirm: "Delete it",
    danger: true,
    action: () => remove(["limits", name]),
  });

/** @param {Key} key */
const runAgain = ({ key, stoppedBy }) =>
  ask({
    title: "Run the failed task again?",
    text: `It becomes a new task with the same arguments, and goes before the other tasks of key ${key}.`,
    confirm: "Run it again",
    action: () => retry(stoppedBy),
  });

/**
 * @param {Page} page
 * @param {string} scope
 * @param {string} label
 * @param {() => Promise<unknown>} question
 */
const button = (page, scope, label, question) =>
  (page.may(scope) ? html`<button @click=${async () => (await question()) && page.refresh()}>${label}</button> ` : nothing);

/**
 * A narrow table has no head, so a figure says what it is.
 *
 * @param {string} text
 */
const unit = (text) => html`<span class="unit"> ${text}</span>`;

/** @param {unknown} rows */
const wrapping = (rows) => html`<div class="wraps">${rows}</div>`;

/** @param {Rule} [rule] */
const isZero = (rule) => rule?.concurrent === 0 || Number.parseFloat(rule?.rate ?? "") === 0;

/** @param {Limit} limit */
const isPaused = (limit) => isZero(limit) || isZero(limit.perKey);

/** @param {Rule} rule */
const words = ({ concurrent, rate, burst }) =>
  [concurrent !== undefined && `${number(concurrent)} at a time`, rate, burst && `burst ${number(burst)}`].filter(Boolean).join(", ") || "–";

/** @param {Limit} limit */
const use = ({ admitted, concurrent }) => (concurrent
  ? html`<progress max=${concurrent} value=${admitted} aria-label="Permits in use"></progress> ${number(admitted)} / ${number(concurrent)}`
  : number(admitted));

/**
 * @param {Page} page
 * @param {Limit[]} all
 * @returns {Record<string, {label: unknown, kind?: string, by?: (one: Limit) => unknown, cell: (one: Limit) => unknown}>}
 */
const limitColumns = (page, all) => ({
  name: { label: "Limit", kind: "name", by: (one) => one.name, cell: (one) => html`${limitLink(one.name)} ${isPaused(one) ? chip("PAUSED") : nothing}` },
  admitted: { label: "Admitted", kind: "fit nowrap", by: (one) => one.admitted, cell: (one) => [use(one), unit("admitted")] },
  waiting: { label: "Waiting", kind: "number", by: (one) => one.waiting, cell: (one) =>
    html`<a href=${searchLink(`limit:${one.name} waiting:turn`)}>${number(one.waiting)}${unit("waiting")}</a>` },
  total: { label: "In total", cell: (one) => html`${words(one)}${one.closedUntil ? html`<span class="sub">opens ${time(one.closedUntil)}</span>` : nothing}` },
  perKey: { label: "For each key", cell: (one) => [words(one.perKey ?? {}), unit("for each key")] },
  actions: { label: unseen("Actions"), kind: "fit nowrap", cell: (one) => [
    button(page, "operate", "Change", () => edit(all, one)),
    isPaused(one) ? nothing : button(page, "operate", "Pause", () => pause(one)),
    one.beforePause ? button(page, "operate", "Resume", () => resume(one)) : nothing,
    button(page, "operate", "Delete", () => drop(one)),
  ] },
});

/** @type {Record<string, {label: unknown, kind?: string, cell: (one: Key) => unknown}>} */
const KEY_COLUMNS = {
  key: { label: "Key", kind: "name", cell: (one) =>
    html`${one.key ? keyLink(one.key) : html`<span class="muted">no key</span>`}${one.inOrder ? html`<span class="sub">in order</span>` : nothing}` },
  queue: { label: "Queue", kind: "name", cell: (one) => named("queues", one.queue) },
  limits: { label: "Limits", cell: (one) => limitLinks(one.limits) },
  waiting: { label: "Waiting", kind: "number", cell: (one) => [number(one.waiting), unit("waiting")] },
};

/**
 * @param {Page} page
 * @returns {typeof KEY_COLUMNS}
 */
const stoppedColumns = (page) => ({
  ...KEY_COLUMNS,
  limits: { label: "Stopped at", kind: "nowrap", cell: (one) => html`<a href=${`#/tasks/${one.stoppedBy}`}>a failed task</a>, ${time(one.stoppedAt)}` },
  actions: { label: unseen("Actions"), kind: "fit nowrap", cell: (one) => [
    button(page, "submit", "Run again", () => runAgain(one)),
    button(page, "operate", "Skip", () => skip(one.stoppedBy, one.key)),
  ] },
});

/**
 * @param {Page} page
 * @param {{limits: Limit[], under?: string, stopped: Key[], keys: Key[]}} data
 */
export const view = (page, { limits, under, stopped, keys }) => html`
  <div class="head"><h1>Limits and keys</h1><div class="actions">${button(page, "operate", "New limit", () => edit(limits))}</div></div>
  ${stopped.length ? card("Stopped keys", wrapping(table(stoppedColumns(page), stopped))) : nothing}
  ${card("Limits", limits.length
    ? wrapping(table(limitColumns(page, limits), limits, page))
    : empty("No limits yet", "A limit bounds how many tasks run at a time, or start in a time, over all workers."))}
  ${card(under ? `Longest backlogs under ${under}` : "Longest backlogs",
    keys.length ? wrapping(table(KEY_COLUMNS, keys)) : empty("No task waits for its turn", "Tasks with a key or a limit wait here."),
    under ? html`<a href="#/limits">All keys</a>` : nothing)}`;
