// What a list can show of a task, and the user's choice of it.
import { html, nothing } from "../lib/lit-html.js";
import { between, chip, count, duration, named, number, quoted, time, waitOf, word } from "./format.js";
import { hasFailedUndo } from "./summary.js";

export function stateOf(task) {
  if (hasFailedUndo(task.id)) return html`<span class="chip bad">${word(task.state)}, undo failed</span>`;
  const wait = waitOf(task);
  return wait ? html`<span class="chip ${wait[0]}">${wait[1]}</span>` : chip(task.state);
}

const MAX_MESSAGE = 200;
const PLANS = { "warren.workflow": "workflow", "warren.undo": "undo", "warren.signal": "signal" };

/** The kind of a task that the engine runs itself, and whose arguments are calls. */
export const planOf = (task) => (Object.hasOwn(PLANS, task.task) ? PLANS[task.task] : null);

/** A workflow is named after its members. */
export const nameOf = (task) => task.stages?.join(" → ") || planOf(task) || task.task || "unknown";

export const kindTag = (task) => (task.stages ? html`<span class="tag">${planOf(task)}</span>` : nothing);

/** Each label leads to the tasks that have it, too. */
export const labels = (all = {}) => Object.entries(all).map(([name, value]) =>
  html`<a class="line" href=${`#/tasks?q=${encodeURIComponent(`label.${name}:${quoted(value)}`)}`}>${name}: ${value}</a>`);

const dueOf = (task) => new Date(Math.max(...[task.calledAt ?? task.submittedAt, task.options?.eta ?? 0].map((one) => new Date(one))));

/** No worker begins a workflow. */
export const startOf = (task) => task.firstStartedAt ?? task.startedAt ?? (task.stages ? new Date(Math.max(dueOf(task), new Date(task.submittedAt))).toISOString() : null);

/** Of a durable task, with its waits. */
export const ranFor = (task) =>
  duration(between(startOf(task), task.finishedAt ?? (task.state === "STARTED" || task.waitingFor || task.firstStartedAt ? new Date() : null)));

/** From the call, or its eta, to the start. */
export const waitedFor = (task) => duration(Math.max(0, between(dueOf(task), startOf(task))));

function waitsUntil({ state, waitingFor: wait, dueAt }) {
  if (state !== "SCHEDULED" || wait?.reason === "repair") return nothing;
  const signal = wait?.signal ?? Object.keys(wait?.signals ?? {}).join(" or ");
  const what = wait?.children ? `for ${number(wait.children)} more` : signal ? `for ${signal}` : wait?.step;
  return html`<span class="sub">${what}${what && dueAt ? ", " : ""}${dueAt ? html`${wait ? "ends" : "due"} ${time(dueAt)}` : nothing}</span>`;
}

/** How far a task is, by its own report. Without a total, there is only a count. */
export const progressOf = ({ current, total, fraction }) => (total > 0
  ? html`<progress max="1" value=${fraction} aria-label="Progress"></progress> ${number(current)} of ${number(total)}`
  : `${number(current)} done`);

const name = (task, { id, state, source, error, progress, parent, group } = task) => html`<a href=${`#/tasks/${id}`}>${nameOf(task)}</a>
  ${kindTag(task)} ${parent ? html`<span class="tag">child</span>` : nothing}
  ${group ? html`<span class="tag">part with ${count(group.items, "item")}</span>` : nothing}
  ${source ? html`<span class="tag" title="Only observed: it went straight to its queue">direct</span>` : nothing}
  ${progress && state === "STARTED" ? html`<span class="sub">${progressOf(progress)}</span>` : nothing}
  ${waitsUntil(task)}
  ${error ? html`<span class="sub">${error.type}: ${error.message.slice(0, MAX_MESSAGE)}${error.message.length > MAX_MESSAGE ? "…" : ""}</span>` : nothing}`;

const ALWAYS = {
  state: { label: "State", kind: "fit", cell: (task) => stateOf(task) },
  task: { label: "Task", kind: "name", cell: name },
};
const OPTIONAL = {
  args: { label: "Arguments", kind: "name", cell: (task) => html`<span class="sub mono">${planOf(task) ? "" : task.argsBrief}</span>` },
  queue: { label: "Queue", kind: "nowrap", cell: (task) => task.queue },
  worker: { label: "Worker", kind: "nowrap", cell: (task) => named("workers", task.worker) },
  labels: { label: "Labels", kind: "nowrap", cell: (task) => labels(task.options?.labels) },
  attempts: { label: "Attempts", kind: "number", cell: (task) => task.attempts || nothing },
  wait: { label: "Waited for", kind: "number", cell: waitedFor },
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
