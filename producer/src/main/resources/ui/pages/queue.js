// One queue: what waits, who works, pause and resume.
import { html, nothing } from "../lib/lit-html.js";
import { get, optional } from "../api.js";
import { caller, card, chip, duration, empty, exactTime, facts, named, number, quoted, time, unknown } from "../parts/format.js";
import { loadQueue, pauseButton, waitingIn } from "../parts/queue-state.js";
import { ranges, series, seriesCard } from "../parts/series.js";
import { table } from "../parts/table.js";
import { ifOnline, status } from "./workers.js";

export const title = (page) => `Queue ${page.path[1]}`;

export async function load(page) {
  const name = page.path[1];
  const [{ overview }, queue, load, workers, [chart]] = await Promise.all([
    page.summary,
    loadQueue(name),
    optional(get(["queues", name, "load"])),
    optional(get("workers")),
    series(page, [{ by: "outcome", q: `queue:${quoted(name)}` }]),
  ]);
  return { queue, load, chart, waiting: waitingIn(queue, load, overview), workers: workers?.filter((one) => one.queues.some((share) => share.name === name)) };
}

function workerColumns(queue) {
  const share = (label, field) => ({ label, kind: "number", cell: (worker) => ifOnline(worker, number(worker.queues.find((one) => one.name === queue.name)[field])) });
  return {
    name: { label: "Worker", kind: "name", cell: (worker) => named("workers", worker.name) },
    status: { label: "Status", kind: "fit", cell: status },
    running: share("Running", "running"),
    held: share("Held", "held"),
    weight: share("Weight", "weight"),
  };
}

export function view(page, { queue, load, chart, waiting, workers }) {
  return html`
    <div class="head">
      <div><p class="crumb"><a href="#/queues">Queues</a></p><h1>${queue.name}</h1></div>
      ${queue.paused ? chip("PAUSED") : nothing} ${queue.full ? html`<span class="chip bad">full</span>` : nothing}
      <div class="actions">
        <a class="button" href=${`#/tasks?queue=${encodeURIComponent(queue.name)}`}>Tasks</a>
        ${pauseButton(page, queue)}
      </div>
    </div>
    ${queue.paused ? html`<div class="notice"><span>Paused ${time(queue.paused.since)} by ${caller(queue.paused.by)}${
      queue.paused.reason ? `: ${queue.paused.reason}` : ""}${queue.paused.until ? `, until ${exactTime(queue.paused.until)}` : ""}.</span></div>` : nothing}
    <div class="columns">
      ${card("Now", html`<div class="body">${facts([
        ["Waiting", html`${number(waiting.all)}<span class="sub">${waiting.places.map(([place, tasks]) => `${number(tasks)} ${place}`).join(", ")}</span>`],
        ["Max. length", queue.maxLength ? number(queue.maxLength) : null],
        ["Due", number(queue.due)],
        ["Running", load ? html`${number(load.running)} <span class="muted">of ${number(load.slots.all)} slots</span>` : number(null)],
        ["Oldest waits for", load?.oldestSeconds ? duration(load.oldestSeconds) : null],
        ["A task takes", load?.meanSeconds ? duration(load.meanSeconds) : null],
        ["Per second", load?.rate ? `${number(load.rate.in)} in, ${number(load.rate.out)} out` : null],
        ["Slots to keep up", load ? number(load.wantedSlots) : null],
        ["Consumers", number(queue.consumers)],
        ["Dead letters", queue.dead ? html`<a href=${`#/dead-letters?queue=${encodeURIComponent(queue.name)}`}>${number(queue.dead)}</a>` : number(queue.dead)],
      ])}</div>`)}
      ${seriesCard(page, "Tasks", chart, ranges(page))}
    </div>
    ${card("Workers", !workers ? unknown() : workers.length ? table(workerColumns(queue), workers)
      : empty("No worker takes tasks from this queue", html`Start one with <code>warren.worker.queues=${queue.name}</code>.`))}`;
}
