import { html } from "../lib/lit-html.js";
import { gaps, get } from "../api.js";
import { bytes, chip, duration, empty, number, short } from "../parts/format.js";
import { figure, table } from "../parts/table.js";

export const title = () => "Workers";

export async function load(page) {
  const [workers, { overview }] = await Promise.all([get("workers"), page.summary]);
  if (overview?.problems.some((one) => one.code === "broker-unavailable")) gaps.add("the broker is away, so no worker is heard");
  return { workers };
}

/** The application's name and version; nothing if the worker does not report them. */
export const application = ({ process: { application: one } }) => (one?.name ? `${one.name} ${one.version ?? ""}`.trim() : "");

/** The figures of a worker that is not heard are those of its last heartbeat, so they are not shown. */
export const ifOnline = (worker, shown) => (worker.status === "online" ? shown : number(null));

export const status = (worker) =>
  html`${chip(worker.status)}${worker.status === "online" ? "" : html`<span class="sub">last heard ${short(Math.max(1, worker.silentSeconds))} ago</span>`}`;

const reported = (label, by, format) => ({ ...figure(label, by, format), cell: (one) => ifOnline(one, format(by(one))) });

const COLUMNS = {
  name: { label: "Worker", kind: "name", by: (one) => `${application(one)} ${one.name}`, cell: (one) =>
    html`<a href=${`#/workers/${encodeURIComponent(one.name)}`}>${application(one) || one.name}</a>
      <span class="sub">${application(one) ? one.name : `${one.kind} ${one.version ?? ""}`}</span>` },
  status: { label: "Status", kind: "fit", by: (one) => one.status, cell: status },
  slots: { label: "Slots", kind: "fit", by: (one) => one.slots.busy, cell: (one, { slots } = one) =>
    ifOnline(one, html`<progress max=${slots.all || 1} value=${slots.busy} aria-label="Busy slots"></progress> ${slots.busy} / ${slots.all ?? "?"}`) },
  queues: { label: "Queues", cell: (one) => one.queues.map((queue) => queue.name).join(", ") },
  tasks: reported("Tasks", (one) => one.process.processed, number),
  load: reported("Load", (one) => one.process.load[0], number),
  memory: reported("Memory", (one) => one.process.memoryBytes, bytes),
  uptime: reported("Up for", (one) => one.process.uptimeSeconds, duration),
};

export const view = (page, { workers }) => html`
  <div class="head"><h1>Workers</h1></div>
  <section class="card">${workers.length
    ? table(COLUMNS, workers, page)
    : empty("No worker is connected", "Warren's and Celery's workers appear here seconds after their start.")}</section>`;
