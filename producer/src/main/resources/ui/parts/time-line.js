// The steps of a durable task or a workflow on one time axis.
import { html, nothing } from "../lib/lit-html.js";
import { get, optional } from "../api.js";
import { brief, card, code, duration, exactTime, FINAL, json, number } from "./format.js";
import { rowsOf, tallies, UNDO } from "./step-rows.js";
import { retryFrom } from "./steps.js";
import { unseen } from "./table.js";

/**
 * @typedef {import("./step-rows.js").Row} Row
 * @typedef {import("./step-rows.js").Task} Task
 * @typedef {import("./steps.js").Steps} Steps
 */

const THINNEST = 0.8; // per cent
const ROWS_AT_EACH_END = 60;
const FAILURES_SHOWN = 5;
const MEMBERS_SHOWN = 50;
const LONGEST_VALUE = 48;
const MANY_STEPS_FRESH_FOR = 15_000;

/**
 * All steps, so that no failure is missed, and those of the task's undo. Only the first page has values.
 * @param {any} page
 * @param {Task} task
 * @returns {Promise<Steps | null>}
 */
export async function loadSteps(page, { id, state }) {
  const known = page.state.steps;
  if (known?.state === state && Date.now() - known.at < MANY_STEPS_FRESH_FOR) return known.answer;
  const answer = await optional(get(["tasks", id, "steps"]));
  for (let cursor = answer?.next; cursor; ) {
    const more = await get(["tasks", id, "steps"], { cursor, values: false });
    answer.steps.push(...more.steps);
    answer.retryKeeps?.push(...(more.retryKeeps ?? []));
    cursor = more.next;
  }
  const undo = answer?.steps.find((/** @type {{name: string}} */ step) => step.name === UNDO)?.child;
  if (undo?.task) answer.undone = (await optional(get(["tasks", undo.id, "steps"])))?.steps;
  if (answer?.next && page.path[1] === id) page.state.steps = { state, at: Date.now(), answer };
  return answer;
}

/** @param {import("./step-rows.js").Fault} fault */
const said = ({ type, message }) => html`<span title=${type}>${type.split(".").at(-1)}</span>: ${message}`;

/**
 * What a step has thrown and returned.
 * @param {Row} row
 */
function notes({ step, word }) {
  if (!step) return nothing;
  const error = step.error ?? step.child?.error;
  const value = step.value ?? null;
  const short = brief(value, LONGEST_VALUE);
  return html`${error && word !== "committing" ? html`<span class="sub bad">${said(error)}</span>` : nothing}
    ${step.failedTries && !error ? html`<span class="sub warn">earlier: ${said(step.failedTries.error)}</span>` : nothing}
    ${value === null ? nothing : short.length > LONGEST_VALUE
      ? html`<details><summary class="mono muted">${short}</summary>${code(json(value))}</details>`
      : html`<span class="sub mono">${short}</span>`}`;
}

/**
 * @param {any} page
 * @param {Task} task
 * @param {Steps} answer
 */
export function timeLine(page, task, { steps, undone = [] }) {
  if (!steps.length) return nothing;
  // An undo call is shown where it has run.
  const rows = rowsOf(task, steps.filter((step) => step.kind !== "undo" || !undone.some((run) => run.name === step.name)));
  const undoRows = rowsOf(task, undone).map((row) => ({ ...row, kind: "undo" }));
  const begin = Math.min(...rows.map((row) => row.from));
  const length = Math.max(1, ...rows.map((row) => row.to - begin));
  const mayRetry = FINAL.has(task.state) && page.may("submit");
  /** @type {Set<string>} */
  const open = (page.state.open ??= new Set());

  /** @type {(from: number, to: number) => string[]} x and width */
  const place = (from, to) => {
    const x = Math.min(100 - THINNEST, ((from - begin) / length) * 100);
    return [`${x}%`, `${Math.max(THINNEST, ((to - begin) / length) * 100 - x)}%`];
  };
  const bar = (/** @type {Row} */ row) => {
    const [[x, width], [triedX, triedWidth]] = [place(row.last, row.to), place(row.from, row.last)];
    return html`<svg class="span ${row.tone} ${row.kind}" role="img" aria-label=${`Began at ${exactTime(row.from)}`}>
      <rect class="tried" x=${triedX} width=${row.from < row.last ? triedWidth : 0} height="100%" rx="3" /><rect x=${x} width=${width} height="100%" rx="3" /></svg>`;
  };
  const toggle = (/** @type {Row} */ row) => {
    if (!open.delete(row.name)) open.add(row.name);
    page.update();
  };
  const name = (/** @type {Row} */ row) =>
    row.members ? html`<button class="link fold" aria-expanded=${open.has(row.name)} @click=${() => toggle(row)}>${row.label}</button>`
    : row.step?.child?.task ? html`<a href=${`#/tasks/${row.step.child.id}`}>${row.label}</a>` : html`<b>${row.label}</b>`;
  const kind = (/** @type {Row} */ { members, kind, step, label }) => {
    const called = step?.child?.task;
    return members ? `${number(members.length)} ${kind === "child" ? "children" : `${kind}s`}` : !called || called === UNDO || label.startsWith(called) ? "" : called.replace(/^warren\./, "");
  };
  const line = (/** @type {Row} */ row, isBelow = false) => html`<tr class="${row.tone} ${isBelow ? "below" : ""}">
    <td class="what">${name(row)} <span class="muted kind">${kind(row) || (["step", "child"].includes(row.kind) ? "" : row.kind)}</span>
      ${row.tries > 1 ? html`<span class="tag">${row.tries} tries</span>` : nothing}${notes(row)}</td>
    <td class="fit">${row.members
      ? tallies(row.members).map((one) => html`<b class="tally ${one.tone}" title=${one.title}>${one.text}</b> `)
      : html`<span class="chip ${row.tone}">${row.word}</span>`}</td>
    <td class="axis" title=${exactTime(row.from)}>${bar(row)}</td>
    <td class="number fit muted">${row.step?.kind === "undo" ? nothing : duration((row.to - row.from) / 1000)}</td>
    ${mayRetry ? html`<td class="fit again">${isBelow || row.name === UNDO ? nothing
      : html`<button class="quiet" title="Run the task again from this step" @click=${() => retryFrom(page, task, row, steps)}>From here</button>`}</td>` : nothing}</tr>`;
  const gap = (/** @type {unknown} */ text) => html`<tr class="below gap"><td colspan="5" class="muted">${text}</td></tr>`;
  const lines = (/** @type {Row} */ row, isBelow = false) => {
    const { members = [] } = row;
    const failed = members.filter((one) => one.tone === "bad");
    const [all, most] = open.has(row.name) ? [members, MEMBERS_SHOWN] : [failed, FAILURES_SHOWN];
    const more = `${number(all.length - most)} more`;
    return [line(row, isBelow), all.slice(0, most).map((one) => line(one, true)), all.length <= most ? nothing
      : gap(row.kind === "child" ? html`<a href=${`#/tasks?q=parent:${task.id}${all === failed ? "&state=FAILED" : ""}`}>${more}</a>` : more)];
  };
  const isShown = (/** @type {Row} */ row, /** @type {number} */ i) => i < ROWS_AT_EACH_END || i >= rows.length - ROWS_AT_EACH_END || row.tone === "bad";
  return card("Time line", html`<table class="time-line">
    <thead><tr><th>Step</th><th>State</th>
      <th class="axis"><div><span>0</span><span>${duration(length / 2000)}</span><span>${duration(length / 1000)}</span></div></th>
      <th class="number">Took</th>${mayRetry ? html`<th>${unseen("Run again")}</th>` : nothing}</tr></thead>
    <tbody>${rows.map((row, i) => (isShown(row, i) ? lines(row)
      : isShown(rows[i - 1], i - 1) ? gap(html`<code>./warren task steps ${task.id}</code> lists the steps in between.`) : nothing))}
      ${undoRows.map((row) => lines(row, true))}</tbody></table>`, html`<span class="muted">began ${exactTime(begin)}</span>`);
}
