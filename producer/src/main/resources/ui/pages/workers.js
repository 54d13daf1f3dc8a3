import { html } from "../lib/lit-html.js";
import { get } from "../api.js";
import { bytes, chip, duration, empty, number } from "../parts/format.js";
import { figure, table } from "../parts/table.js";

export const title = () => "Workers";
export const load = async () => ({ workers: await get("workers") });

/** The application's name and version; nothing if the worker does not report them. */
export const application = ({ process: { application: one } }) => (one?.name ? `${one.name} ${one.version ?? ""}`.trim() : "");

const COLUMNS = {
  name: { label: "Worker", kind: "name", by: (one) => `${application(one)} ${one.name}`, cell: (one) =>
    html`<a href=${`#/workers/${encodeURIComponent(one.name)}`}>${application(one) || one.name}</a>
      <span class="sub">${application(one) ? one.name : `${one.kind} ${one.version ?? ""}`}</span>` },
  status: { label: "Status", kind: "fit", by: (one) => one.status, cell: (one) => chip(one.status) },
  slots: { label: "Slots", kind: "fit", by: (one) => one.slots.busy, cell: ({ slots }) =>
    html`<progress max=${slots.all || 1} value=${slots.busy} aria-label="Busy slots"></progress> ${slots.busy} / ${slots.all ?? "?"}` },
  queues: { label: "Queues", cell: (one) => one.queues.map((queue) => queue.name).join(", ") },
  tasks: figure("Tasks", (one) => one.process.processed, number),
  load: figure("Load", (one) => one.process.load[0], number),
  memory: figure("Memory", (one) => one.process.memoryBytes, bytes),
  uptime: figure("Up for", (one) => one.process.uptimeSeconds, duration),
};

export const view = (page, { workers }) => html`
  <div class="head"><h1>Workers</h1></div>
  <section class="card">${workers.length
    ? table(COLUMNS, workers, page)
    : empty("No worker is connected", "Warren's and Celery's workers appear here seconds after their start.")}</section>`;
