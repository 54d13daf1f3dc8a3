// One queue: what waits, who works, pause and resume.
import { html, nothing } from "../lib/lit-html.js";
import { get, optional, post } from "../api.js";
import { ask } from "../parts/dialogs.js";
import { caller, card, chip, duration, empty, exactTime, facts, named, number, quoted, time } from "../parts/format.js";
import { ranges, series, seriesCard } from "../parts/series.js";
import { table } from "../parts/table.js";

export const title = (page) => `Queue ${page.path[1]}`;

/** Returns how many tasks are due and have not begun: in `all`, and by the `places` where they wait. */
export function waitingIn(queue, load, overview) {
  const places = {
    "in the queue": queue.size + queue.due,
    "in workers": load ? load.backlog - load.running - load.waiting - load.due - load.outbox - load.dueWithin60s : 0,
    "in the database": load?.outbox ?? 0,
    "behind limits or keys": overview?.turns.find((one) => one.queue === queue.name)?.tasks ?? 0,
  };
  return { all: Object.values(places).reduce((sum, tasks) => sum + tasks), places: Object.entries(places).filter(([, tasks]) => tasks > 0) };
}

export async function load(page) {
  const name = page.path[1];
  const [{ overview }, queue, load, workers, [chart]] = await Promise.all([
    page.summary,
    get(["queues", name]),
    optional(get(["queues", name, "load"])),
    optional(get("workers"), []),
    series(page, [{ by: "outcome", q: `queue:${quoted(name)}` }]),
  ]);
  return { queue, load, chart, waiting: waitingIn(queue, load, overview), workers: workers.filter((one) => one.queues.some((share) => share.name === name)) };
}

const pause = (page, queue) =>
  ask({ title: `Pause the queue “${queue.name}”?`, text: "Running tasks finish. Others wait until you resume the queue, also across restarts.", confirm: "Pause",
    fields: [{ name: "reason", label: "Reason (others see it)" }, { name: "minutes", label: "Minutes", type: "number", hint: "Empty: until you resume it" }],
    action: ({ reason, minutes }) => post(["queues", queue.name, "pause"],
      { ...(reason && { reason }), ...(minutes && { until: new Date(Date.now() + minutes * 60_000) }) }) }).then((done) => done && page.refresh());

const resume = (page, queue) =>
  ask({ title: `Resume ${queue.name}?`, text: "Workers take its tasks again.", confirm: "Resume",
    action: () => post(["queues", queue.name, "resume"], {}) }).then((done) => done && page.refresh());

export const pauseButton = (page, queue) => (!page.may("operate") ? nothing : queue.paused
  ? html`<button class="primary" @click=${() => resume(page, queue)}>Resume</button>`
  : html`<button @click=${() => pause(page, queue)}>Pause</button>`);

function workerColumns(queue) {
  const share = (label, field) => ({ label, kind: "number", cell: (worker) => number(worker.queues.find((one) => one.name === queue.name)[field]) });
  return {
    name: { label: "Worker", kind: "name", cell: (worker) => named("workers", worker.name) },
    status: { label: "Status", kind: "fit", cell: (worker) => chip(worker.status) },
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
        ["Running", load ? html`${number(load.running)} <span class="muted">of ${number(load.slots.all)} slots</span>` : null],
        ["Oldest waits for", load?.oldestSeconds ? duration(load.oldestSeconds) : null],
        ["A task takes", load?.meanSeconds ? duration(load.meanSeconds) : null],
        ["Per second", load?.rate ? `${number(load.rate.in)} in, ${number(load.rate.out)} out` : null],
        ["Slots to keep up", load ? number(load.wantedSlots) : null],
        ["Consumers", number(queue.consumers)],
        ["Dead letters", queue.dead ? html`<a href=${`#/dead-letters?queue=${encodeURIComponent(queue.name)}`}>${number(queue.dead)}</a>` : "0"],
      ])}</div>`)}
      ${seriesCard(page, "Tasks", chart, ranges(page))}
    </div>
    ${card("Workers", workers.length ? table(workerColumns(queue), workers)
      : empty("No worker takes tasks from this queue", html`Start one with <code>warren.worker.queues=${queue.name}</code>.`))}`;
}
