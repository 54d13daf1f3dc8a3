// What a list can show of a task, and the user's choice of it.
import { html, nothing } from "../lib/lit-html.js";
import { between, chip, duration, named, number, quoted, time, tone } from "./format.js";

/** A held task is scheduled, but needs somebody. */
export const stateOf = (task) => (task.waitingFor?.reason === "repair" ? html`<span class="chip ${tone("FAILED")}">held</span>` : chip(task.state));

/** Each label leads to the tasks that have it, too. */
export const labels = (all = {}) => Object.entries(all).map(([name, value]) =>
  html`<a class="line" href=${`#/tasks?q=${encodeURIComponent(`label.${name}:${quoted(value)}`)}`}>${name}: ${value}</a>`);

export const ranFor = (task) => duration(between(task.startedAt, task.finishedAt ?? (task.state === "STARTED" ? new Date() : null)));

/** How far a task is, by its own report. Without a total, there is only a count. */
export const progressOf = ({ current, total, fraction }) => (total > 0
  ? html`<progress max="1" value=${fraction} aria-label="Progress"></progress> ${number(current)} of ${number(total)}`
  : `${number(current)} done`);

const name = ({ id, task, state, source, error, progress }) => html`<a href=${`#/tasks/${id}`}>${task || "unknown"}</a>
  ${source ? html`<span class="tag" title="Only observed: it went straight to its queue">direct</span>` : nothing}
  ${progress && state === "STARTED" ? html`<span class="sub">${progressOf(progress)}</span>` : nothing}
  ${error ? html`<span class="sub">${error.type}: ${error.message.slice(0, 200)}</span>` : nothing}`;

const ALWAYS = {
  state: { label: "State", kind: "fit", cell: (task) => stateOf(task) },
  task: { label: "Task", kind: "name", cell: name },
};
const OPTIONAL = {
  args: { label: "Arguments", kind: "name", cell: (task) => html`<span class="sub mono">${task.argsBrief}</span>` },
  queue: { label: "Queue", kind: "nowrap", cell: (task) => task.queue },
  worker: { label: "Worker", kind: "nowrap", cell: (task) => named("workers", task.worker) },
  labels: { label: "Labels", kind: "nowrap", cell: (task) => labels(task.options?.labels) },
  attempts: { label: "Attempts", kind: "number", cell: (task) => task.attempts || nothing },
  wait: { label: "Waited for", kind: "number", cell: (task) => duration(Math.max(0, between(task.options?.eta ?? task.submittedAt, task.startedAt))) },
  run: { label: "Ran for", kind: "number", cell: ranFor },
  submitted: { label: "Submitted", kind: "fit muted", cell: (task) => time(task.submittedAt) },
  finished: { label: "Finished", kind: "fit muted", cell: (task) => time(task.finishedAt) },
  id: { label: "Id", kind: "fit", cell: (task) => html`<code>${task.id}</code>` },
};
const USUAL = "args,queue,run,submitted";

/** State, name, and these columns. */
export const columns = (names) => ({ ...ALWAYS, ...Object.fromEntries(names.map((one) => [one, OPTIONAL[one]])) });

const permitted = (page) => Object.keys(OPTIONAL).filter((one) => one !== "args" || page.may("read-args"));

/** The columns that the fragment names. */
export const chosenColumns = (page) => permitted(page).filter((one) => (page.query.get("columns") ?? USUAL).split(",").includes(one));

export function chooser(page) {
  const chosen = chosenColumns(page);
  const change = (event) => page.search({ columns: new FormData(event.currentTarget).getAll("column").join(",") || "none" });
  return html`<details class="menu"><summary class="button">Columns</summary><form @change=${change}>${permitted(page).map((one) =>
    html`<label class="check"><input type="checkbox" name="column" value=${one} .checked=${chosen.includes(one)} /><span>${OPTIONAL[one].label}</span></label>`)}</form></details>`;
}
