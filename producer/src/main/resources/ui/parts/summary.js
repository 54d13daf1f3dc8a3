// The numbers that navigation, overview and task list share. They are read once, so that they agree.
import { get, optional } from "../api.js";

/**
 * @typedef {{value: number, exact: boolean}} Count
 * @typedef {{overview: any, counts: Record<string, Count>, errors: any[] | null, errorCount?: number, openFailures?: Count, held?: Count}} Summary
 */

const ERRORS_FRESH_FOR = 15_000;
const COMPACT = new Intl.NumberFormat("en", { notation: "compact" });

/** @type {{at: number, failed: number | undefined, errors: any[] | null, errorCount?: number, openFailures?: Count} | null} */
let known = null;

/** @type {Set<string>} */
let notUndone = new Set();

export const OPEN_FAILURES = "state:failed -is:retried";
export const HELD = "state:scheduled held:true";

/**
 * Whether a task is among the latest whose undo is held, or has failed and not run again.
 * @param {string} id
 */
export const hasFailedUndo = (id) => notUndone.has(id);

/**
 * The first page of a search.
 * @param {string} q
 * @returns {Promise<Count & {tasks: any[]} | undefined>}
 */
export async function find(q, source = "rest") {
  const found = await optional(get("tasks", { q, source }));
  return found ? { tasks: found.tasks, value: found.tasks.length, exact: !found.next } : undefined;
}

/**
 * Direct tasks are known only if the producer observes them.
 * @param {any} page
 * @returns {"all" | "rest"}
 */
export const everySource = (page) => (page.me?.features?.observe === "tasks" ? "all" : "rest");

/** After a change by the user. */
export function forgetErrors() {
  known = null;
}

/**
 * Errors cost the database most. They are read again when the number of failed tasks changes, or after a while.
 * @param {any} page
 * @returns {Promise<Summary>}
 */
export async function summarize(page) {
  const [overview, counts] = await Promise.all([
    optional(get("overview")),
    optional(get(["tasks", "counts"], { source: everySource(page) }), {}),
  ]);
  const has = (/** @type {string} */ code) => overview?.problems.some((/** @type {{code: string}} */ one) => one.code === code);
  const [held, ...undos] = await Promise.all([
    has("tasks-held") ? find(HELD) : undefined,
    has("tasks-held") ? find(`task:warren.undo ${HELD}`) : undefined,
    has("undo-failed") ? find(`task:warren.undo ${OPEN_FAILURES}`) : undefined,
  ]);
  notUndone = new Set(undos.flatMap((found) => found?.tasks ?? []).map((undo) => undo.parent));
  const failed = counts.FAILED?.value;
  if (!known?.errors || known.failed !== failed || Date.now() - known.at >= ERRORS_FRESH_FOR) {
    const [open, openFailures] = await Promise.all([
      optional(get("errors", { status: "OPEN,REGRESSED", order: "count" })),
      failed ? find(OPEN_FAILURES, everySource(page)) : undefined,
    ]);
    known = { at: Date.now(), failed, errors: open?.errors ?? null, errorCount: open?.total, openFailures };
  }
  return { overview, counts, held, errors: known.errors, errorCount: known.errorCount, openFailures: known.openFailures };
}

/**
 * A number of tasks, which is an estimate above 10,000.
 * @param {Count | undefined} count
 * @returns {string}
 */
export function tally(count) {
  if (!count) return "–";
  if (!count.exact && count.value > 10_000) return `≈${COMPACT.format(count.value)}`;
  return `${count.value.toLocaleString("en")}${count.exact ? "" : "+"}`;
}

/**
 * What stands beside a page's name in the navigation; nothing if there is nothing to count.
 * @param {string} route
 * @param {Summary | null} summary
 * @returns {{text: string, meaning: string, tone: string} | null}
 */
export function badge(route, summary) {
  if (!summary) return null;
  const { overview, counts, errorCount } = summary;
  /** @type {Record<string, [number | undefined, string, string]>} */
  const badges = {
    "": [overview?.problems.length, "problems", "warn"],
    tasks: [counts.STARTED?.value, "running", "busy"],
    errors: [errorCount, "open", "bad"],
    queues: [overview?.tiles.waiting, "messages wait", ""],
    "dead-letters": [overview?.tiles.deadLetters, "messages", "bad"],
  };
  const [value, meaning, tone] = badges[route] ?? [0, "", ""];
  return value ? { text: COMPACT.format(value), meaning, tone } : null;
}
