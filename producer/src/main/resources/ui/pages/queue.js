// One queue: what waits, who works, pause and resume.
import { html, nothing } from "../lib/lit-html.js";
import { get, optional, post } from "../api.js";
import { ask } from "../parts/dialogs.js";
import { caller, card, chip, duration, empty, exactTime, facts, number, quoted, time } from "../parts/format.js";
import { ranges, series, seriesCard } from "../parts/series.js";

export const title = (page) => `Queue ${page.path[1]}`;

export async function load(page) {
  const name = page.path[1];
  const [queue, load, workers, [chart]] = await Promise.all([
    get(["queues", name]),
    optional(get(["queues", name, "load"])),
    optional(get("workers"), []),
    series(page, [{ by: "outcome", q: `queue:${quoted(name)}` }]),
  ]);
  return { queue, load, chart, workers: workers.filter((one) => one.queues.some((share) => share.name === name)) };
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

const share = (worker, queue) => worker.queues.find((one) => one.name === queue.name);

export function view(page, { queue, load, chart, workers }) {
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
        ["Waiting", html`${number(queue.size)}${queue.maxLength ? html` <span class="muted">of at most ${number(queue.maxLength)}</span>` : nothing}`],
        ["In the database", load?.outbox ? number(load.outbox) : null],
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
    ${card("Workers", workers.length ? html`<div class="scroll"><table>
      <thead><tr><th>Worker</th><th>Status</th><th class="number">Running</th><th class="number">Held</th><th class="number">Weight</th></tr></thead>
      <tbody>${workers.map((worker) => html`<tr><td><a href=${`#/workers/${encodeURIComponent(worker.name)}`}>${worker.name}</a></td>
        <td class="fit">${chip(worker.status)}</td><td class="number">${number(share(worker, queue).running)}</td>
        <td class="number">${number(share(worker, queue).held)}</td><td class="number">${share(worker, queue).weight}</td></tr>`)}</tbody></table></div>`
      : empty("No worker takes tasks from this queue", html`Start one with <code>warren.worker.queues=${queue.name}</code>.`))}`;
}
