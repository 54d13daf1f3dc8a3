// Failures with the same cause, in a few lines.
import { html, nothing } from "../lib/lit-html.js";
import { get, optional } from "../api.js";
import { card, chip, empty, number, quoted, time, unknown } from "./format.js";
import { everySource } from "./summary.js";

/** @typedef {{task: string, type: string, message: string, count: number, isMore: boolean, last: string, href: string, mark?: unknown}} Failure */

const MOST_COUNTED = 10_000;
const LATEST_DIRECT = 100;
const SHOWN = 4;

/**
 * The failed and the held tasks of an error.
 * @param {{fingerprint: string}} error
 */
export const tasksOf = (error) => `#/tasks?q=fingerprint:${error.fingerprint}`;

/** @param {{count: number}} error */
export const counted = (error) => `${number(error.count)}${error.count === MOST_COUNTED ? "+" : ""}`;

/**
 * The producer groups the failures of stored tasks only. This groups the latest direct ones by name and type.
 * @param {any} page
 * @param {string} [name] only of the tasks with this name
 * @returns {Promise<Failure[]>}
 */
export async function directFailures(page, name) {
  if (everySource(page) !== "all") return [];
  const found = await optional(get("tasks", { state: "FAILED", source: "observed", task: name, limit: LATEST_DIRECT }));
  /** @type {Map<string, Failure>} */
  const groups = new Map();
  for (const { task, error, finishedAt } of found?.tasks ?? []) {
    const q = [task && `task:${quoted(task)}`, error?.type && `error:${quoted(error.type)}`].filter(Boolean).join(" ");
    const group = groups.get(q) ?? {
      task: task || "unknown", type: error?.type ?? "", message: error?.message ?? "", count: 0, isMore: Boolean(found.next), last: finishedAt,
      href: `#/tasks?state=FAILED&source=observed&q=${encodeURIComponent(q)}`, mark: html`<span class="tag">direct</span>`,
    };
    groups.set(q, { ...group, count: group.count + 1, last: Date.parse(finishedAt) > Date.parse(group.last) ? finishedAt : group.last });
  }
  return [...groups.values()];
}

/**
 * @param {any} error
 * @returns {Failure}
 */
const stored = (error) => ({
  task: error.example?.task ?? error.type, type: error.type, message: error.example?.message ?? error.message,
  count: error.count, isMore: error.count === MOST_COUNTED, last: error.lastSeen, href: tasksOf(error),
  mark: error.status === "REGRESSED" ? chip(error.status) : nothing,
});

/**
 * The most frequent failures.
 * @param {any[] | null} errors the open errors; null if the producer cannot read them
 * @param {Failure[]} direct
 * @param {string} href where all of them are
 */
export function failuresCard(errors, direct, href) {
  const all = [...(errors ?? []).map(stored), ...direct].sort((one, other) => other.count - one.count || Date.parse(other.last) - Date.parse(one.last));
  const none = errors ? empty("No open errors", "Equal failures appear here as one line.") : unknown();
  return card("Failures", all.length
    ? html`<ul class="failures">${all.slice(0, SHOWN).map((one) => html`<li>
        <div><a href=${one.href}>${one.task}</a> ${one.mark}<span class="sub" title=${one.type}>${one.message || one.type}</span></div>
        <div class="right"><b>${number(one.count)}${one.isMore ? "+" : ""} ×</b><span class="sub">${time(one.last)}</span></div></li>`)}</ul>`
    : none, html`<a href=${href}>All errors</a>`);
}
