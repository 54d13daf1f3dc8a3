// The steps of a task as the rows of a time line. Many steps of one kind are one row.
import { tone, waitOf, word } from "./format.js";

/**
 * @typedef {{type: string, message: string}} Fault
 * @typedef {{id: string, task?: string, state?: string, attempts?: number, waitingFor?: {reason: string}, error?: Fault}} Child
 * @typedef {{name: string, kind: string, state: string, value?: unknown, error?: Fault, child?: Child,
 *   failedTries?: {count: number, since: string, error: Fault}, startedAt: string, endedAt?: string, tryNumber?: number}} Step
 * @typedef {{id: string, task: string, state: string, etag?: string, finishedAt?: string, error?: Fault, stages?: string[],
 *   waitingFor?: {reason: string, signals?: Record<string, object>, signal?: string, choice?: {failed: string, laterSteps: string[]}}}} Task
 *
 * @typedef {object} Row
 * @property {string} name of its step, or of its first one
 * @property {string} label
 * @property {string} kind
 * @property {string} tone
 * @property {string} word
 * @property {number} from when its first try began
 * @property {number} last when its last try began
 * @property {number} to
 * @property {number} tries
 * @property {Step} [step]
 * @property {Row[]} [members] failures first
 */

export const UNDO = "warren.undo";
const FEWEST_FOLDED = 6;
const INDEX = /\[(\d+)\]$/;
const UNNAMED = /^\d+(\[\d+\])?$/;
const URGENCY = ["bad", "warn", "busy", "", "good"];

/** @param {Row} one @param {Row} other */
export const byUrgency = (one, other) => URGENCY.indexOf(one.tone) - URGENCY.indexOf(other.tone);

/**
 * The stages of a workflow have only numbers, so their tasks name them.
 * @param {Step} step
 */
export function labelOf({ name, child }) {
  if (!UNNAMED.test(name)) return name === UNDO ? "undo" : name;
  const index = INDEX.exec(name)?.[1];
  return `${child?.task?.replace(/^warren\./, "") ?? `stage ${parseInt(name)}`}${index ? ` #${Number(index) + 1}` : ""}`;
}

/**
 * @param {Task} task
 * @param {Step} step
 * @returns {string[]} tone and word
 */
function look(task, { kind, state, error, child }) {
  if (child?.state && (state === "WAITING" || child.state !== "SUCCEEDED")) return waitOf(child) ?? [tone(child.state), word(child.state)];
  if (error?.type === "Committing") return ["busy", "committing"];
  if (error && task.state === "RETRYING" && task.error?.message === error.message) return ["warn", "retrying"];
  if (state === "WAITING") return kind === "sleep" ? ["", "sleeping"] : ["busy", "waiting"];
  return [state === "TIMED_OUT" ? "warn" : tone(state), state.toLowerCase().replace("_", " ")];
}

/**
 * @param {Task} task
 * @param {Step} step
 * @returns {Row}
 */
function row(task, step) {
  const { name, kind, state, child, failedTries } = step;
  const [tone, word] = look(task, step);
  const last = Date.parse(step.startedAt);
  const end = step.endedAt ?? (state === "WAITING" ? null : task.finishedAt);
  return {
    name, kind, tone, word, step, last, label: labelOf(step), to: end ? Date.parse(end) : Math.max(last, Date.now()),
    from: failedTries ? Math.min(last, Date.parse(failedTries.since)) : last,
    tries: failedTries ? failedTries.count + Number(state === "SUCCEEDED") : (child?.attempts ?? 1) + (step.tryNumber ?? 1) - 1,
  };
}

/**
 * What the steps of a loop or group share.
 * @param {Row} row
 */
const stem = ({ name, step }) => (INDEX.test(name) ? name.replace(INDEX, "") : step?.child?.task ?? name.replace(/\d+/g, "*"));

/**
 * @param {Row[]} all
 * @returns {Row}
 */
function folded(all) {
  const members = all.toSorted(byUrgency);
  const from = Math.min(...all.map((one) => one.from));
  const tasks = [...new Set(all.map((one) => one.label.replace(/ #\d+$/, "")))];
  const label = UNNAMED.test(all[0].name) ? `${tasks.slice(0, 2).join(", ")}${tasks.length > 2 ? ", …" : ""}` : stem(all[0]);
  return { ...members[0], name: all[0].name, label, members, from, last: from, to: Math.max(...all.map((one) => one.to)), tries: 1, step: undefined };
}

/**
 * @param {Task} task
 * @param {Step[]} steps
 * @returns {Row[]}
 */
export function rowsOf(task, steps) {
  const rows = steps.map((step) => row(task, step));
  /** @type {Map<string, Row[]>} */
  const alike = new Map();
  const key = (/** @type {Row} */ one) => `${one.kind} ${stem(one)}`;
  for (const one of rows) alike.get(key(one))?.push(one) ?? alike.set(key(one), [one]);
  return rows.flatMap((one) => {
    const all = alike.get(key(one)) ?? [];
    return all.length < FEWEST_FOLDED ? [one] : one === all[0] ? [folded(all)] : [];
  });
}

/**
 * How many members have each state, such as "199 ✓" and "1 ✗".
 * @param {Row[]} members
 */
export function tallies(members) {
  return [...new Map(members.map((one) => [one.word, one.tone]))].reverse().map(([word, tone]) => {
    const many = members.filter((one) => one.word === word).length.toLocaleString("en");
    return { tone, title: `${many} ${word}`, text: `${many} ${{ succeeded: "✓", failed: "✗" }[word] ?? word}` };
  });
}
