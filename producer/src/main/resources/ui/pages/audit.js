// Who has changed what, and when.
import { html, nothing } from "../lib/lit-html.js";
import { get } from "../api.js";
import { empty, number, older, time } from "../parts/format.js";

export const title = () => "Audit";
export const load = (page) => get("audit", { ...Object.fromEntries(page.query), limit: 100 });

const link = (name, value) => html`<a href=${`#/audit?${name}=${encodeURIComponent(value)}`}>${value}</a>`;

const row = (change) => html`<tr>
  <td class="fit muted">${time(change.at)}</td>
  <td>${change.caller === null ? "a caller without a name" : link("caller", change.caller)}</td>
  <td class="nowrap">${link("action", change.action)}${change.status < 400 ? nothing : html` <span class="chip bad">status ${change.status}</span>`}</td>
  <td class="wide anywhere">${change.subject}${change.parameters ? html`<span class="sub">${change.parameters}</span>` : nothing}</td>
  <td class="number">${number(change.count)}</td>
</tr>`;

export const view = (page, { changes, next }) => html`
  <div class="head"><h1>Audit</h1>${["caller", "action"].some((name) => page.query.get(name))
    ? html`<div class="actions"><a class="button" href="#/audit">Show all changes</a></div>` : nothing}</div>
  <section class="card">${changes.length
    ? html`<div class="scroll"><table>
        <thead><tr><th>When</th><th>Caller</th><th>Action</th><th>Subject</th><th class="number">Count</th></tr></thead>
        <tbody>${changes.map(row)}</tbody></table></div>`
    : empty("No changes", "What callers cancel, pause, requeue or command appears here for 90 days.")}</section>
  ${older(page, next)}`;
