// Who has changed what, and when.
import { html, nothing } from "../lib/lit-html.js";
import { get } from "../api.js";
import { empty, number, older, time } from "../parts/format.js";
import { table } from "../parts/table.js";

export const title = () => "Audit";
export const load = (page) => get("audit", { ...Object.fromEntries(page.query), limit: 100 });

const link = (name, value) => html`<a href=${`#/audit?${name}=${encodeURIComponent(value)}`}>${value}</a>`;

const COLUMNS = {
  when: { label: "When", kind: "fit muted", cell: (change) => time(change.at) },
  caller: { label: "Caller", cell: (change) => (change.caller === null ? "a caller without a name" : link("caller", change.caller)) },
  action: { label: "Action", kind: "nowrap", cell: (change) =>
    html`${link("action", change.action)}${change.status < 400 ? nothing : html` <span class="chip bad">status ${change.status}</span>`}` },
  subject: { label: "Subject", kind: "wide anywhere", cell: (change) => html`${change.subject}${change.parameters ? html`<span class="sub">${change.parameters}</span>` : nothing}` },
  count: { label: "Count", kind: "number", cell: (change) => number(change.count) },
};

export const view = (page, { changes, next }) => html`
  <div class="head"><h1>Audit</h1>${["caller", "action"].some((name) => page.query.get(name))
    ? html`<div class="actions"><a class="button" href="#/audit">Show all changes</a></div>` : nothing}</div>
  <section class="card">${changes.length
    ? table(COLUMNS, changes)
    : empty("No changes", "What callers cancel, pause, requeue or command appears here for 90 days.")}</section>
  ${older(page, next)}`;
