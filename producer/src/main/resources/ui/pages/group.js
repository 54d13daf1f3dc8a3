import { html, nothing } from "../lib/lit-html.js";
import { get, post } from "../api.js";
import { act, withId } from "../parts/actions.js";
import { brief, card, chip, facts, named, number, time, word } from "../parts/format.js";
import { groupBar } from "../parts/group-bar.js";
import { runFailedAgain } from "../parts/group-retry.js";
import { table } from "../parts/table.js";
import { columns } from "../parts/task-columns.js";

export const title = ({ data, path }) => `Group ${data ? `of ${data.group.task} ` : ""}…${path[1].slice(-6)}`;

const PARTS_AT_ONCE = 100;
const ENOUGH_ITEMS = 100;

/** Only a cancelled part has items that are neither done nor failed. */
const mayHaveFailures = ({ state, group }) => ["FAILED", "EXPIRED"].includes(state) || (group.failed > 0 && group.done > 0);

/** The failed items of some parts, also of running and cancelled ones. Those of a part are read once for each of its states. */
async function failures(page, id) {
  const known = (page.state.failures ??= {});
  const parameters = { group: id, state: "FAILED,EXPIRED,REVOKED,STARTED,RETRYING,QUEUED", cursor: page.query.get("failed") };
  const { tasks, next } = await get("tasks", { ...parameters, limit: PARTS_AT_ONCE });
  const items = [];
  for (const [index, part] of tasks.entries()) {
    if (!mayHaveFailures(part)) continue;
    if (items.length >= ENOUGH_ITEMS) return sorted(items, (await get("tasks", { ...parameters, limit: index })).next);
    const { first, done, items: limit } = part.group;
    const key = `${first} ${done} ${part.state}`;
    known[key] ??= (await get(["groups", id, "results"], { from: first, limit })).filter((item) => ["FAILED", "EXPIRED"].includes(item.state));
    items.push(...known[key]);
  }
  return sorted(items, next);
}

const sorted = (items, next) => ({ items: items.toSorted((one, other) => one.index - other.index), next });

export async function load(page) {
  const id = page.path[1];
  const from = Number(page.query.get("from") ?? 0);
  const group = await get(["groups", id]);
  const [results, parts, failed, open] = await Promise.all([
    get(["groups", id, "results"], { from, limit: 100 }), get("tasks", { group: id, limit: 10 }), group.failed > group.cancelled ? failures(page, id) : { items: [] },
    group.failed && group.finishedAt && get("tasks", { group: id, state: "FAILED,EXPIRED,REVOKED", q: "-is:retried", limit: 1 }),
  ]);
  return { group, results, from, parts, failed, hasRunAgain: open && !open.tasks.length };
}

const cancel = (page, group) =>
  act(page, { title: "Cancel this group?", target: withId(`Group of ${group.task}`, group.id), text: "Parts that have not begun will not begin. The others are interrupted.", confirm: "Cancel the group", danger: true,
    send: () => post(["groups", group.id, "cancel"]) });

const outcome = (item) => (item.error ? `${item.error.type}: ${item.error.message}` : item.result === undefined ? "" : brief(item.result));

const ITEM = {
  index: { label: "Index", kind: "number fit", cell: (item) => number(item.index) },
  state: { label: "State", kind: "fit", cell: (item) => chip(item.state) },
  outcome: { label: "Outcome", kind: "wide anywhere", cell: (item) => html`<code>${outcome(item)}</code>` },
};
const PART = {
  ...columns(["worker", "run"]),
  items: { label: "Items", kind: "number", cell: ({ group }) => `${number(group.first)} to ${number(group.first + group.items - 1)}` },
};

export function view(page, { group, results, from, parts, failed, hasRunAgain }) {
  const last = results.at(-1)?.index ?? from;
  return html`
    <div class="head">
      <div><p class="crumb"><a href="#/groups">Groups</a></p><h1>${group.task}</h1></div>
      ${chip(group.state)}
      <div class="actions">${group.finishedAt || !page.may("cancel") ? nothing : html`<button aria-keyshortcuts="c" @click=${() => cancel(page, group)}>Cancel</button>`}
        ${group.finishedAt && group.failed && !hasRunAgain && page.may("submit")
          ? html`<button class="primary" aria-keyshortcuts="r" @click=${() => runFailedAgain(page, group)}>Run failed items again</button>` : nothing}</div>
    </div>
    ${hasRunAgain ? html`<div class="notice"><span>Its failed items have run again, in <a href="#/groups">a later group</a>.</span></div>` : nothing}
    <section class="card"><div class="body grid">
      <p class="outcomes"><span><b>${number(group.done - group.failed)}</b> succeeded</span>
        ${group.failed > group.cancelled ? html`<span class="bad"><b>${number(group.failed - group.cancelled)}</b> failed</span>` : nothing}
        ${group.cancelled ? html`<span><b>${number(group.cancelled)}</b> cancelled</span>` : nothing}
        ${group.done < group.items ? html`<span><b>${number(group.items - group.done)}</b> to go</span>` : nothing}
        <span class="muted">of ${number(group.items)} items</span></p>
      ${groupBar(group)}
      ${facts([["Id", html`<code>${group.id}</code>`], ["Task", named("names", group.task)], ["Queue", named("queues", group.queue)], ["Submitted", time(group.submittedAt)],
        ["Finished", group.finishedAt ? time(group.finishedAt) : null],
        ["Parts", Object.entries(group.parts).map(([state, parts]) => `${number(parts)} ${word(state)}`).join(", ")]])}
    </div></section>
    ${failed.items.length || failed.next ? card("Failed items", failed.items.length ? table(ITEM, failed.items) : html`<p class="body muted">None in these parts.</p>`,
      failed.next ? html`<a href=${page.link({ failed: failed.next })}>More</a>` : nothing) : nothing}
    ${card("Parts", table(PART, parts.tasks), html`<a href=${`#/tasks?group=${group.id}`}>All parts</a>`)}
    ${card("Items", table(ITEM, results),
      html`<span>${from ? html`<button @click=${() => page.search({ from: `${Math.max(0, from - 100)}` })}>Earlier</button>` : nothing}
        ${last + 1 < group.items ? html`<button @click=${() => page.search({ from: `${last + 1}` })}>Later</button>` : nothing}</span>`)}`;
}
