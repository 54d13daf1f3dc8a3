// Operations on many tasks: how far they are, and a way to stop them.
import { html, nothing } from "../lib/lit-html.js";
import { get, post } from "../api.js";
import { act } from "../parts/actions.js";
import { title as name } from "../parts/bulk.js";
import { caller, chip, count, empty, number, older, time } from "../parts/format.js";
import { table, unseen } from "../parts/table.js";

export const title = () => "Bulk operations";
export const load = (page) => get("bulk", { limit: 50, cursor: page.query.get("cursor") });

const REASONS = {
  duplicate: "whose unique key another task holds",
  finished: "had finished",
  undo: "undoing a task",
  "runs-with-parent": "run again by their parent",
  "schedule-change": "refused changes of schedules",
  "part-of-group": "parts of groups",
  "not-undone": "whose undo has not succeeded",
  "not-held": "no longer held",
  "needs-choice": "that need a choice",
  "no-such-step": "without that step",
  retried: "had run again",
  "arguments-removed": "without arguments",
};

const DONE = { cancel: "cancelled", retry: "submitted again", delete: "deleted", erase: "erased", resume: "resumed", fail: "failed", abandon: "failed without undo" };

const stop = (page, operation) =>
  act(page, { title: "Stop this operation?", target: name(operation), text: `It has changed ${count(operation.done, "task")} so far. What it changes until it stops stays changed.`, confirm: "Stop it", danger: true,
    send: () => post(["bulk", operation.id, "stop"]) });

const skipped = (operation) =>
  Object.entries(operation.skipped).map(([reason, tasks]) => `${number(tasks)} ${REASONS[reason] ?? reason}`).join(", ");

const description = (operation) => html`<a href=${`#/tasks${operation.filter && `?q=${encodeURIComponent(operation.filter)}`}`}>${name(operation)}</a>
  <span class="sub">by ${caller(operation.caller)}${operation.error ? `: ${operation.error}` : ""}</span>
  ${operation.report?.map((line) => html`<div>${line}</div>`)}`;

function progress(operation) {
  const { value, exact } = operation.matches;
  const handled = operation.done + Object.values(operation.skipped).reduce((sum, tasks) => sum + tasks, 0);
  const left = operation.report ? "" : skipped(operation);
  return html`${operation.state === "RUNNING" && exact
    ? html`<progress max=${Math.max(value, handled, 1)} value=${handled} aria-label="Progress"></progress> ` : nothing}${number(operation.done)}
    ${operation.report ? "" : `of ${number(value)}${exact ? "" : "+"}`} ${DONE[operation.action]}${left ? html`<span class="sub">skipped: ${left}</span>` : nothing}`;
}

const columns = (page) => ({
  state: { label: "State", kind: "fit", cell: (one) => chip(one.state) },
  operation: { label: "Operation", kind: "wide anywhere", cell: description },
  tasks: { label: "Tasks", kind: "nowrap", cell: progress },
  started: { label: "Started", kind: "fit muted", cell: (one) => time(one.startedAt) },
  stop: { label: unseen("Stop"), kind: "fit", cell: (one) =>
    (one.state === "RUNNING" && page.may("operate") ? html`<button @click=${() => stop(page, one)}>Stop</button>` : nothing) },
});

export const view = (page, { operations, next }) => html`
  <div class="head"><h1>Bulk operations</h1></div>
  <section class="card">${operations.length
    ? table(columns(page), operations)
    : empty("No bulk operations yet", html`Filter <a href="#/tasks?state=FAILED">tasks</a>, and cancel, run again or delete all that match.`)}
  </section>
  ${older(page, next)}`;
