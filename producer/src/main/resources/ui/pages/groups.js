import { html, nothing } from "../lib/lit-html.js";
import { get } from "../api.js";
import { chip, empty, number, older, time } from "../parts/format.js";
import { groupBar } from "../parts/group-bar.js";

export const title = () => "Groups";
export const load = (page) => get("groups", { limit: 50, cursor: page.query.get("cursor") });

export const view = (page, { groups, next }) => html`
  <div class="head"><h1>Groups</h1></div>
  <section class="card">${groups.length
    ? html`<div class="scroll"><table>
        <thead><tr><th>State</th><th>Task</th><th>Progress</th><th class="number">Items</th><th class="number">Failed</th><th>Submitted</th></tr></thead>
        <tbody>${groups.map((group) => html`<tr>
          <td class="fit">${chip(group.state)}</td>
          <td><a href=${`#/groups/${group.id}`}>${group.task}</a><span class="sub">${group.queue}</span></td>
          <td class="fit">${groupBar(group)}</td>
          <td class="number">${number(group.items)}</td><td class="number">${group.failed || nothing}</td>
          <td class="fit muted">${time(group.submittedAt)}</td></tr>`)}</tbody></table></div>`
    : empty("No groups yet", "A group calls one task with each of up to 100,000 items: POST /api/v1/groups")}
  </section>
  ${older(page, next)}`;
