// The task names that the workers know.
import { html } from "../lib/lit-html.js";
import { get } from "../api.js";
import { duration, empty, named, number } from "../parts/format.js";
import { figure, table } from "../parts/table.js";

/** @typedef {{name: string, workers: number, limits: Record<string, string[]>}} KnownTask */

export const title = () => "Task names";
export const load = () => get("task-names");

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

const COLUMNS = {
  name: { label: "Task", kind: "name", by: (/** @type {KnownTask} */ one) => one.name, cell: (/** @type {KnownTask} */ one) => named("names", one.name) },
  limits: { label: "Limits", kind: "muted", cell: (/** @type {KnownTask} */ one) => limits(one).map((pair) => pair.join(": ")).join(" · ") || "–" },
  workers: figure("Workers", (/** @type {KnownTask} */ one) => one.workers, number),
};

/**
 * @param {any} page
 * @param {{tasks: KnownTask[]}} data
 */
export const view = (page, { tasks }) => html`
  <div class="head"><h1>Task names</h1></div>
  <section class="card">${tasks.length ? table(COLUMNS, tasks, page) : empty("No worker has answered", "The tasks of connected workers appear here.")}</section>`;
