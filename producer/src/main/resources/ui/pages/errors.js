// Failures with the same cause, and what operators have decided about them.
import { html, nothing } from "../lib/lit-html.js";
import { get, post } from "../api.js";
import { ask, attempt } from "../parts/dialogs.js";
import { start } from "../parts/bulk.js";
import { bars } from "../parts/chart.js";
import { chip, empty, exactTime, number, time } from "../parts/format.js";
import { figure, table, unseen } from "../parts/table.js";

export const title = () => "Errors";

const TABS = { "": "open", RESOLVED: "resolved", IGNORED: "ignored" };
const MOST_COUNTED = 10_000;
const DAY = 86_400_000;

export const load = (page) =>
  get("errors", { status: page.query.get("status") || "OPEN,REGRESSED", task: page.query.get("task"), queue: page.query.get("queue") });

/** The failed tasks of a group. */
export const tasksOf = (error) => `#/tasks?state=FAILED&q=fingerprint:${error.fingerprint}`;
export const counted = (error) => `${number(error.count)}${error.count === MOST_COUNTED ? "+" : ""}`;

const decide = (page, error, action, done) =>
  attempt(done, () => post(["errors", error.fingerprint, action], {})).then(page.refresh);

const ignore = (page, error) =>
  ask({
    title: `Ignore ${error.type}?`,
    text: "It stays out of the list of open errors. Its tasks fail as before.",
    confirm: "Ignore",
    fields: [{ name: "days", label: "Days", type: "number", hint: "Empty: for good" }],
    action: ({ days }) =>
      post(["errors", error.fingerprint, "ignore"], days ? { until: new Date(Date.now() + days * DAY).toISOString() } : {}),
  }).then((done) => done && page.refresh());

const description = (error) => html`<a href=${tasksOf(error)}>${error.type}</a> ${error.status === "OPEN" ? nothing : chip(error.status)}
  <div class="anywhere">${error.message}</div>
  <span class="sub">${[error.tasks.join(", "), error.frames[0], error.workers.join(", ")].filter(Boolean).join(" · ")}</span>
  ${error.ignoredUntil ? html`<span class="sub">until ${exactTime(error.ignoredUntil)}</span>` : nothing}`;

function buttons(page, error) {
  const button = (label, action) => html`<button aria-label=${`${label}: ${error.type}`} @click=${action}>${label}</button> `;
  return [
    page.may("submit") && error.count ? button("Run all again", () => start("retry", `fingerprint:${error.fingerprint} state:failed`)) : nothing,
    ["OPEN", "REGRESSED"].includes(error.status)
      ? [button("Resolve", () => decide(page, error, "resolve", "Resolved")), button("Ignore", () => ignore(page, error))]
      : button("Reopen", () => decide(page, error, "reopen", "Open again")),
  ];
}

const columns = (page) => ({
  error: { label: "Error", kind: "wide", cell: description },
  hours: { label: "Last 24 h", kind: "fit", cell: (error) => bars(error.hours, "Failures in the last 24 hours") },
  tasks: { ...figure("Tasks", (error) => error.count), cell: counted },
  first: figure("First seen", (error) => error.firstSeen, time),
  last: figure("Last seen", (error) => error.lastSeen, time),
  ...(page.may("operate") && { actions: { label: unseen("Actions"), kind: "fit", cell: (error) => buttons(page, error) } }),
});

export function view(page, { errors }) {
  const status = page.query.get("status") ?? "";
  const href = (one) => `#/errors${one ? `?status=${one}` : ""}`;
  return html`
    <div class="head"><h1>Errors</h1></div>
    <nav class="tabs" aria-label="Status">${Object.entries(TABS).map(([one, label]) =>
      html`<a href=${href(one)} aria-current=${status === one ? "true" : nothing}>${label}</a>`)}</nav>
    <section class="card">${errors.length
      ? table(columns(page), errors, page)
      : empty(`No ${TABS[status] ?? "such"} errors`, "Tasks that fail for good appear here, equal failures as one error.")}</section>
    <p class="muted">A ? stands for a value that may differ between failures. These are errors of tasks that were submitted over REST;
      <a href="#/tasks?state=FAILED">failed tasks</a> also lists those of other programs, if the producer observes them.</p>`;
}
