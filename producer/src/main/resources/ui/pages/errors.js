// Failures with the same cause, and what operators have decided about them.
import { html, nothing } from "../lib/lit-html.js";
import { get, post } from "../api.js";
import { act } from "../parts/actions.js";
import { start } from "../parts/bulk.js";
import { bars } from "../parts/chart.js";
import { counted, tasksOf } from "../parts/failures.js";
import { chip, empty, exactTime, number, time } from "../parts/format.js";
import { find, HELD } from "../parts/summary.js";
import { figure, table, unseen } from "../parts/table.js";

export const title = () => "Errors";

const TABS = { "": "open", RESOLVED: "resolved", IGNORED: "ignored" };
const DAY = 86_400_000;
const MAX_DAYS = 3_000;
const MAX_HELD_SEARCHES = 20;

const heldOf = (error) => `${HELD} fingerprint:${error.fingerprint}`;

export async function load(page) {
  const [{ errors, total }, held] = await Promise.all([
    get("errors", { status: page.query.get("status") || "OPEN,REGRESSED", task: page.query.get("task"), queue: page.query.get("queue"), order: "count", skip: page.query.get("skip") }),
    find(HELD),
  ]);
  const mayHold = (error) => held?.tasks.some(({ task }) => !held.exact || error.tasks.includes(task));
  for (const error of errors.filter(mayHold).slice(0, MAX_HELD_SEARCHES)) error.held = (await find(heldOf(error)))?.value;
  return { errors, total };
}

/** A row holds still while it is pointed at, so it may lack the latest failures. */
async function requireSeen(error) {
  const now = error.example && (await get("errors", { of: error.example.id })).errors.find((one) => one.fingerprint === error.fingerprint);
  if (now && now.count > error.count) throw new Error(`Not resolved: ${error.type} has happened again since the page showed it.`);
}

const about = (error) => ({ target: `${error.type}${error.example ? ` in ${error.example.task}: ${error.example.message}` : ""}`, etag: error.etag });

const resolve = (page, error) =>
  act(page, {
    ...about(error), title: "Resolve this error?", confirm: "Resolve it", done: `Resolved: ${error.type}`,
    text: "It leaves the list of open errors until it happens again. Its tasks stay failed.",
    send: async (_, seen) => {
      await requireSeen(error);
      return post(["errors", error.fingerprint, "resolve"], {}, seen);
    },
  });

const reopen = (page, error) =>
  act(page, {
    ...about(error), title: "Reopen this error?", text: "It returns to the list of open errors.", confirm: "Reopen it", done: `Open again: ${error.type}`,
    send: (_, seen) => post(["errors", error.fingerprint, "reopen"], {}, seen),
  });

const ignore = (page, error) =>
  act(page, {
    ...about(error), title: "Ignore this error?", confirm: "Ignore",
    text: "It stays out of the list of open errors. Its tasks fail as before.",
    fields: [{ name: "days", pointer: "/until", label: "Days", min: 1, max: MAX_DAYS, hint: "Empty: for good" }],
    send: ({ days }, seen) => post(["errors", error.fingerprint, "ignore"], days.trim() ? { until: new Date(Date.now() + days * DAY) } : {}, seen),
  });

/** When its tasks are deleted, an error has only its type, and a message with a ? for each value. */
const description = (error) => html`<a href=${tasksOf(error)}><b>${error.tasks.join(", ") || error.type}</b></a> ${error.status === "OPEN" ? nothing : chip(error.status)}
  <div class="anywhere">${error.example?.message ?? error.message.replaceAll("?", "…")}</div>
  <span class="sub" title=${error.frames[0] ?? nothing}>${[error.type, error.frames[0]?.split(".").slice(-2).join(".")].filter(Boolean).join(" in ")}${
    error.example ? html` · <a href=${`#/tasks/${error.example.id}`}>latest</a>` : nothing}</span>
  ${error.ignoredUntil ? html`<span class="sub">until ${exactTime(error.ignoredUntil)}</span>` : nothing}`;

function buttons(page, error) {
  const button = (label, action) => html`<button aria-label=${`${label}: ${error.type}`} @click=${action}>${label}</button> `;
  return [
    error.held ? button("Resume held", () => start(page, "resume", heldOf(error))) : nothing,
    page.may("submit") && error.canRunAgain ? button("Run all again", () => start(page, "retry", `fingerprint:${error.fingerprint} state:failed`)) : nothing,
    ["OPEN", "REGRESSED"].includes(error.status)
      ? [button("Resolve", () => resolve(page, error)), button("Ignore", () => ignore(page, error))]
      : button("Reopen", () => reopen(page, error)),
  ];
}

const columns = (page) => ({
  error: { label: "Error", kind: "wide", cell: description },
  hours: { label: "Last 24 h", kind: "fit", cell: (error) => bars(error.hours, "Failures in the last 24 hours") },
  tasks: { ...figure("Failures", (error) => error.count), cell: (error) => html`<b>${counted(error)} ×</b>` },
  last: { ...figure("Last seen", (error) => error.lastSeen), cell: (error) => html`${time(error.lastSeen)}<span class="sub">first: ${time(error.firstSeen)}</span>` },
  ...(page.may("operate") && { actions: { label: unseen("Actions"), kind: "fit", cell: (error) => buttons(page, error) } }),
});

export function view(page, { errors, total }) {
  const status = page.query.get("status") ?? "";
  const skip = Number(page.query.get("skip") ?? 0);
  const href = (one) => `#/errors${one ? `?status=${one}` : ""}`;
  return html`
    <div class="head"><h1>Errors</h1></div>
    <nav class="tabs" aria-label="Status">${Object.entries(TABS).map(([one, label]) =>
      html`<a href=${href(one)} aria-current=${status === one ? "true" : nothing}>${label}</a>`)}</nav>
    <section class="card">${errors.length
      ? table(columns(page), errors, page, "-tasks")
      : empty(`No ${TABS[status] ?? "such"} errors`, "Tasks that fail for good or are held appear here, equal failures as one error.")}</section>
    ${total > errors.length ? html`<div class="head"><span class="muted">${number(skip + 1)} to ${number(skip + errors.length)} of ${number(total)} errors, the most frequent first</span>
      <div class="actions">${skip ? html`<button @click=${() => page.search({ skip: "" })}>First</button>` : nothing}
        ${skip + errors.length < total ? html`<button @click=${() => page.search({ skip: `${skip + errors.length}` })}>More</button>` : nothing}</div></div>` : nothing}
    <p class="muted">
      Each row shows the latest of its failures. These are errors of stored tasks;
      <a href="#/tasks?state=FAILED">failed tasks</a> also lists direct ones, if the producer observes them.</p>`;
}
