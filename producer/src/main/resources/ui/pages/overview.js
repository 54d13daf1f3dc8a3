// What runs, what waits, what needs an operator.
import { html, nothing } from "../lib/lit-html.js";
import { get, optional } from "../api.js";
import { card, chip, empty, number, short, time } from "../parts/format.js";
import { ranges, series, seriesCard } from "../parts/series.js";

export const title = () => "Overview";

const CHARTS = { "Tasks": { by: "outcome" }, "Run time": { metric: "run", by: "task" }, "Wait time": { metric: "wait", by: "queue" } };

export async function load(page) {
  const [overview, charts, queues, failed] = await Promise.all([
    get("overview"),
    series(page, Object.values(CHARTS)),
    optional(get("queues"), []),
    get("tasks", { state: "FAILED", source: "all", limit: 8 }),
  ]);
  return { ...overview, charts, queues, failed: failed.tasks };
}

const PLACES = { queue: ["Queue", "queues"], worker: ["Worker", "workers"], schedule: ["Schedule", "schedules"] };

function problem({ kind, name, detail, since }) {
  const [label, page] = PLACES[kind] ?? [];
  const place = name ? html`${label} <a href=${`#/${page}/${encodeURIComponent(name)}`}>${name}</a>: ` : nothing;
  return html`<li class="notice"><span>${place}${detail}.</span> <span class="since">${time(since)}</span></li>`;
}

const tile = (value, label, href, isBad) => html`<a class="tile ${isBad ? "bad" : ""}" href=${href}><b>${value}</b><span>${label}</span></a>`;

export function view(page, { tiles, problems, charts, queues, failed }) {
  const { slots } = tiles;
  return html`
    <div class="head"><h1>Overview</h1><div class="actions">${ranges(page)}</div></div>
    ${problems.length ? html`<ul class="problems" aria-label="Problems">${problems.map(problem)}</ul>` : nothing}
    <div class="tiles" aria-live="polite">
      ${tile(number(tiles.running), "running", "#/tasks?state=STARTED")}
      ${tile(html`${number(slots.busy)}<small> / ${number(slots.all)}</small>`, "slots busy", "#/workers", !slots.all)}
      ${tile(number(tiles.waiting), "waiting", "#/queues")}
      ${tile(short(tiles.oldestSeconds), "longest wait", "#/tasks?state=QUEUED", tiles.oldestSeconds > 600)}
      ${tile(number(tiles.scheduled), "scheduled", "#/tasks?state=SCHEDULED")}
      ${tile(number(tiles.failedLastHour), "failed in 1 hour", "#/tasks?state=FAILED&q=finished:<1h", tiles.failedLastHour > 0)}
      ${tile(number(tiles.deadLetters), "dead letters", "#/dead-letters", tiles.deadLetters > 0)}
    </div>
    <div class="columns charts">${Object.keys(CHARTS).map((name, i) => seriesCard(page, name, charts[i]))}</div>
    <div class="columns">
      ${card("Queues", queues.length ? html`<div class="scroll"><table>
        <thead><tr><th>Queue</th><th class="number">Waiting</th><th class="number">Consumers</th></tr></thead>
        <tbody>${queues.map((one) => html`<tr>
          <td><a href=${`#/queues/${encodeURIComponent(one.name)}`}>${one.name}</a> ${one.paused ? chip("PAUSED") : nothing}</td>
          <td class="number">${number(one.size + one.due)}${one.maxLength ? html`<span class="muted"> / ${number(one.maxLength)}</span>` : nothing}</td>
          <td class="number">${number(one.consumers)}</td></tr>`)}</tbody></table></div>`
        : empty("The broker is away", "Queues appear when it answers."))}
      ${card("Latest failures", failed.length ? html`<div class="scroll"><table>
        <tbody>${failed.map((task) => html`<tr>
          <td><a href=${`#/tasks/${task.id}`}>${task.task}</a><span class="sub">${task.error?.type}: ${task.error?.message}</span></td>
          <td class="fit muted">${time(task.finishedAt)}</td></tr>`)}</tbody></table></div>`
        : empty("No task has failed", "Failed tasks appear here, with their error."),
        html`<a href="#/tasks?state=FAILED">All</a>`)}
    </div>`;
}
