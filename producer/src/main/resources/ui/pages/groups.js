import { html, nothing } from "../lib/lit-html.js";
import { get } from "../api.js";
import { chip, empty, number, older, time } from "../parts/format.js";
import { groupBar } from "../parts/group-bar.js";
import { table } from "../parts/table.js";

export const title = () => "Groups";
export const load = (page) => get("groups", { limit: 50, cursor: page.query.get("cursor") });

const COLUMNS = {
  state: { label: "State", kind: "fit", cell: (group) => chip(group.state) },
  task: { label: "Task", kind: "name", cell: (group) => html`<a href=${`#/groups/${group.id}`}>${group.task}</a><span class="sub">${group.queue}</span>` },
  progress: { label: "Progress", kind: "fit", cell: groupBar },
  items: { label: "Items", kind: "number", cell: (group) => number(group.items) },
  failed: { label: "Failed", kind: "number", cell: (group) => group.failed - group.cancelled || nothing },
  submitted: { label: "Submitted", kind: "fit muted", cell: (group) => time(group.submittedAt) },
};

export const view = (page, { groups, next }) => html`
  <div class="head"><h1>Groups</h1></div>
  <section class="card">${groups.length
    ? table(COLUMNS, groups)
    : empty("No groups yet", "A group calls one task with each of up to 100,000 items: POST /api/v1/groups")}
  </section>
  ${older(page, next)}`;
