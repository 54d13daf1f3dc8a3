// Each task name with its rate, its failures and its backlog.
import { html } from "../lib/lit-html.js";
import { get, optional } from "../api.js";
import { duration, empty, named, number, quoted, time } from "../parts/format.js";
import { ranges, series } from "../parts/series.js";
import { figure, table } from "../parts/table.js";

/** @typedef {{name: string, workers: number, limits: Record<string, string[]>}} KnownTask */

export const title = () => "Task names";

const MOST_NAMES = 500;

/** @param {any} page */
export async function load(page) {
  const question = { by: "task", limit: MOST_NAMES, isInBars: true };
  const [known, counted, [finished, failed]] = await Promise.all([
    get("task-names"),
    optional(get(["task-names", "versions"])),
    series(page, [question, { ...question, q: "state:failed" }]),
  ]);
  return { known: known.tasks, backlog: counted?.tasks, finished, failed };
}

/** @type {(text: string) => string} */
const seconds = (text) => duration(Number(text));

/** @type {Record<string, [string, (text: string) => string]>} */
const LIMITS = { rate_limit: ["Rate limit", String], soft_time_limit: ["Soft time limit", seconds], time_limit: ["Time limit", seconds], max_retries: ["Retries", String] };

/**
 * @param {KnownTask} task
 * @returns {[string, string][]} label and value of each limit; several values if the workers differ
 */
export const limits = (task) =>
  Object.entries(LIMITS).flatMap(([name, [label, format]]) => (task.limits[name] ? [[label, task.limits[name].map(format).join(" or ")]] : []));

/** @typedef {KnownTask & {perMinute: number, finished: number, failed: number, unfinished: number, oldest?: string}} Name */

/**
 * The names that workers know, and those that have had tasks.
 * @param {Awaited<ReturnType<typeof load>>} data
 * @returns {Name[]}
 */
function names({ known, backlog, finished, failed }) {
  /** @type {Map<string, Name>} */
  const all = new Map();
  const of = (/** @type {string} */ name) => {
    const one = all.get(name) ?? { name, workers: 0, limits: {}, perMinute: 0, finished: 0, failed: 0, unfinished: 0 };
    all.set(name, one);
    return one;
  };
  for (const one of known) Object.assign(of(one.name), one);
  for (const { name, tasks, values } of finished?.series ?? []) Object.assign(of(name), { finished: tasks, perMinute: (tasks * 60) / (values.length * finished.stepSeconds) });
  for (const { name, tasks } of failed?.series ?? []) of(name).failed = tasks;
  for (const { task, unfinished, planned, oldestAt } of backlog ?? []) {
    if (unfinished === planned) continue;
    const one = of(task || "other");
    one.unfinished += unfinished - planned;
    if (!one.oldest || Date.parse(oldestAt) < Date.parse(one.oldest)) one.oldest = oldestAt;
  }
  return [...all.values()].toSorted((one, other) => other.unfinished - one.unfinished || other.finished - one.finished);
}

const none = html`<span class="muted">0</span>`;

/** @type {(one: Name, terms: string) => string} */
const tasksOf = (one, terms) => `#/tasks?q=${encodeURIComponent(`task:${quoted(one.name)} ${terms}`)}`;

/** @type {Record<string, {label: string, kind: string, by: (one: Name) => unknown, cell: (one: Name) => unknown}>} */
const COLUMNS = {
  name: { label: "Task", kind: "name", by: (one) => one.name, cell: (one) =>
    html`${named("names", one.name)}<span class="sub">${limits(one).map((pair) => pair.join(": ")).join(" · ")}</span>` },
  rate: figure("Per minute", (/** @type {Name} */ one) => one.perMinute, (/** @type {number} */ rate) => (!rate ? none : rate < 0.01 ? "< 0.01" : number(rate))),
  failed: { label: "Failed", kind: "number", by: (one) => one.failed, cell: (one) => (one.failed
    ? html`<a class="failed" href=${tasksOf(one, "state:failed")}>${number(one.failed)}</a><span class="sub">${number((one.failed / Math.max(one.failed, one.finished)) * 100)} %</span>`
    : none) },
  backlog: { label: "Backlog", kind: "number", by: (one) => one.unfinished, cell: (one) => (one.unfinished
    ? html`<a href=${tasksOf(one, "state:unfinished")}>${number(one.unfinished)}</a><span class="sub" title="The oldest">${time(one.oldest)}</span>`
    : none) },
  workers: figure("Workers", (/** @type {Name} */ one) => one.workers, (/** @type {number} */ many) => (many ? number(many) : none)),
};

/**
 * @param {any} page
 * @param {Awaited<ReturnType<typeof load>>} data
 */
export function view(page, data) {
  const all = names(data);
  const unread = Object.entries({ rate: data.finished, failed: data.failed, backlog: data.backlog }).filter(([, answer]) => !answer);
  const columns = { ...COLUMNS, ...Object.fromEntries(unread.map(([name]) => [name, { ...COLUMNS[name], cell: () => number(null) }])) };
  return html`
    <div class="head"><h1>Task names</h1><div class="actions">${ranges(page)}</div></div>
    <section class="card names">${all.length ? table(columns, all, page, "-failed") : empty("No worker has answered", "The tasks of connected workers appear here.")}</section>`;
}
