// One worker: what it runs now, and the commands that it obeys.
import { html, nothing } from "../lib/lit-html.js";
import { get, post } from "../api.js";
import { ask, say } from "../parts/dialogs.js";
import { bytes, card, chip, duration, empty, facts, named, number, time } from "../parts/format.js";
import { table } from "../parts/table.js";
import { application } from "./workers.js";

export const title = (page) => `Worker ${page.path[1]}`;
export const load = (page) => get(["workers", page.path[1]]);

const number1 = { name: "n", label: "How many", value: "1", type: "number" };
const taskName = { name: "task_name", label: "Task" };
const seconds = (name, label) => ({ name, label, value: "0", type: "number", hint: "0: the worker's own limit" });
const COMMANDS = {
  pool_grow: { label: "More slots", text: "It runs more tasks at a time, until it restarts.", fields: [number1] },
  pool_shrink: { label: "Fewer slots", text: "It runs fewer tasks at a time, until it restarts.", fields: [number1] },
  add_consumer: { label: "Add a queue", fields: [{ name: "queue", label: "Queue" }] },
  cancel_consumer: { label: "Leave a queue", fields: [{ name: "queue", label: "Queue" }] },
  rate_limit: { label: "Limit a rate", fields: [taskName, { name: "rate_limit", label: "Rate", hint: "Such as 10/s or 100/m. 0 removes the limit" }] },
  time_limit: { label: "Set time limits", fields: [taskName, seconds("soft", "Soft time limit in seconds"), seconds("hard", "Time limit in seconds")] },
  shutdown: { label: "Stop", text: "It finishes what runs, and stops. Whatever started it may start it again.", danger: true },
};

const send = (page, worker, command) => {
  const { label, text, fields = [], danger } = COMMANDS[command];
  return ask({ title: `${label}: ${worker.name}`, text, fields, danger, confirm: label,
    action: async (values) => {
      const typed = fields.map(({ name, type }) => [name, type === "number" ? Number(values[name]) : values[name]]);
      const answer = await post(["workers", worker.name, "commands"], { command, arguments: Object.fromEntries(typed) });
      say(answer?.answer?.ok ?? "Done");
      return true;
    } }).then((done) => done && page.refresh());
};

const HELD = {
  task: { label: "Task", kind: "name", cell: (task) => html`<a href=${`#/tasks/${task.id}`}>${task.task}</a><span class="sub mono">${task.args ?? task.id}</span>` },
  queue: { label: "Queue", cell: (task) => task.queue },
};
const RUNNING = { ...HELD, started: { label: "Started", kind: "fit muted", cell: (task) => time(task.startedAt) } };

function plain(value) {
  if (Array.isArray(value)) return value.map((one) => (typeof one === "object" ? JSON.stringify(one) : one)).join(", ");
  const text = typeof value === "object" ? JSON.stringify(value) : `${value}`;
  const [isTime, hours = 0, minutes = 0, secs = 0] = /^PT(?=\d)(?:(\d+)H)?(?:(\d+)M)?(?:([\d.]+)S)?$/.exec(text) ?? [];
  return isTime ? html`<span title=${text}>${duration(hours * 3600 + minutes * 60 + Number(secs))}</span>` : text;
}

const SETTING = {
  name: { label: "Setting", kind: "name", cell: ([name]) => html`<code>${name}</code>` },
  value: { label: "Value", kind: "anywhere", cell: ([, value]) => (value === null ? html`<span class="muted">not set</span>` : plain(value)) },
};

export const view = (page, worker) => html`
  <div class="head">
    <div><p class="crumb"><a href="#/workers">Workers</a></p><h1>${application(worker) || worker.name}</h1></div>
    ${chip(worker.status)} ${worker.slots.draining ? html`<span class="chip warn">stops</span>` : nothing}
    <div class="actions">${(worker.live?.commands ?? []).filter((one) => COMMANDS[one] && page.may("admin")).map((one) =>
      html`<button @click=${() => send(page, worker, one)}>${COMMANDS[one].label}</button>`)}</div>
  </div>
  ${worker.live ? nothing : html`<div class="notice"><span>It does not answer now. The page shows its last heartbeat.${worker.status === "online" ? " Without RabbitMQ, only the console of its own instance can ask a worker." : nothing}</span></div>`}
  <div class="columns">
    ${card("Process", html`<div class="body">${facts([
      ["Name", worker.name],
      ["Slots", `${worker.slots.busy} of ${worker.slots.all ?? "?"} busy`],
      ["Queues", worker.queues.map((queue) => `${queue.name}${queue.weight > 1 ? ` (weight ${queue.weight})` : ""}`).join(", ")],
      ["Tasks since start", number(worker.process.processed)],
      ["Memory", bytes(worker.process.memoryBytes)],
      ["Up for", duration(worker.process.uptimeSeconds)],
      ["Load of its machine", worker.process.load.join("  ")],
      ["Clock differs by", `${worker.process.clockSkewSeconds} s`],
      ["Host, process", `${worker.process.host}, ${worker.process.pid ?? "?"}`],
      ["Runs on", `${worker.kind} ${worker.version ?? ""}`],
    ])}</div>`)}
    ${card("Running", worker.live?.running.length ? table(RUNNING, worker.live.running) : empty("Nothing runs", "It waits for tasks."))}
  </div>
  ${worker.live?.reserved.length ? card("Waiting in this worker", table(HELD, worker.live.reserved)) : nothing}
  ${worker.live ? html`
    ${card(`Tasks that it knows (${worker.live.tasks.length})`, html`<div class="body links">${worker.live.tasks.map((name) => named("names", name))}</div>`)}
    ${card("Settings", html`<div class="dense">${table(SETTING, Object.entries(worker.live.settings))}</div>`)}` : nothing}`;
