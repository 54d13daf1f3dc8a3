// One worker: what it runs now, and the commands that it obeys.
import { html, nothing } from "../lib/lit-html.js";
import { get, post } from "../api.js";
import { act } from "../parts/actions.js";
import { bytes, card, chip, duration, empty, facts, isoDuration, named, number, quoted, short, time, unknown } from "../parts/format.js";
import { table } from "../parts/table.js";
import { application, ifOnline } from "./workers.js";

export const title = (page) => `Worker ${page.path[1]}`;
export const load = (page) => get(["workers", page.path[1]]);

const number1 = { name: "n", label: "How many", value: "1", min: 1 };
const taskName = { name: "task_name", label: "Task" };
const seconds = (name, label) => ({ name, label, value: "0", min: 0, hint: "0: the worker's own limit" });
const COMMANDS = {
  pool_grow: { label: "More slots", text: "It runs more tasks at a time, until it restarts.", fields: [number1] },
  pool_shrink: { label: "Fewer slots", text: "It runs fewer tasks at a time, until it restarts.", fields: [number1] },
  add_consumer: { label: "Add a queue", text: "It also takes the tasks of that queue, until it restarts.", fields: [{ name: "queue", label: "Queue" }] },
  cancel_consumer: { label: "Leave a queue", text: "It takes no more tasks of that queue, until it restarts.", fields: [{ name: "queue", label: "Queue" }] },
  rate_limit: { label: "Limit a rate", text: "This worker starts that task no more often, until it restarts.", fields: [taskName, { name: "rate_limit", label: "Rate", hint: "Such as 10/s or 100/m. 0 removes the limit" }] },
  time_limit: { label: "Set time limits", text: "They hold for that task in this worker, until it restarts.", fields: [taskName, seconds("soft", "Soft time limit in seconds"), seconds("hard", "Time limit in seconds")] },
  shutdown: { label: "Stop", text: "It finishes what runs, and stops. Whatever started it may start it again.", danger: true },
};

const send = (page, worker, command) => {
  const { label, text, fields = [], danger } = COMMANDS[command];
  return act(page, { title: `${label}?`, target: `Worker ${worker.name}`, etag: worker.etag, text, fields, danger, confirm: label,
    done: (answer) => answer?.answer?.ok ?? "Done",
    send: (values, seen) => {
      const typed = fields.map(({ name, min }) => [name, min === undefined ? values[name] : Number(values[name])]);
      return post(["workers", worker.name, "commands"], { command, arguments: Object.fromEntries(typed) }, seen);
    } });
};

const HELD = {
  task: { label: "Task", kind: "name", cell: (task) => html`<a href=${`#/tasks/${task.id}`}>${task.task}</a><span class="sub mono">${task.args ?? task.id}</span>` },
  queue: { label: "Queue", cell: (task) => task.queue },
};
const RUNNING = { ...HELD, started: { label: "Started", kind: "fit muted", cell: (task) => time(task.startedAt) } };

function plain(value) {
  if (Array.isArray(value)) return value.map((one) => (typeof one === "object" ? JSON.stringify(one) : one)).join(", ");
  return isoDuration(typeof value === "object" ? JSON.stringify(value) : `${value}`);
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
  ${worker.live ? nothing : html`<div class="notice"><span>It does not answer now. Its last heartbeat came ${short(Math.max(1, worker.silentSeconds))} ago.${worker.status === "online" ? " Without RabbitMQ, only the console of its own instance can ask a worker." : nothing}</span></div>`}
  <div class="columns">
    ${card("Process", html`<div class="body">${facts([
      ["Name", worker.name],
      ["Slots", ifOnline(worker, `${worker.slots.busy} of ${worker.slots.all ?? "?"} busy`)],
      ["Queues", worker.queues.map((queue) => `${queue.name}${queue.weight > 1 ? ` (weight ${queue.weight})` : ""}`).join(", ")],
      ["Tasks since start", ifOnline(worker, number(worker.process.processed))],
      ["Memory", ifOnline(worker, bytes(worker.process.memoryBytes))],
      ["Up for", ifOnline(worker, duration(worker.process.uptimeSeconds))],
      ["Load of its machine", ifOnline(worker, worker.process.load.join("  "))],
      ["Clock differs by", `${worker.process.clockSkewSeconds} s`],
      ["Host, process", `${worker.process.host}, ${worker.process.pid ?? "?"}`],
      ["Runs on", `${worker.kind} ${worker.version ?? ""}`],
    ])}</div>`)}
    ${card("Running", worker.live?.running.length ? table(RUNNING, worker.live.running) : worker.live ? empty("Nothing runs", "It waits for tasks.")
      : unknown(html`Only the worker can tell. <a href=${`#/tasks?state=STARTED&q=${encodeURIComponent(`worker:${quoted(worker.name)}`)}`}>These tasks</a> have begun there, and not ended.`))}
  </div>
  ${worker.live?.reserved.length ? card("Waiting in this worker", table(HELD, worker.live.reserved)) : nothing}
  ${worker.live ? html`
    ${card(`Tasks that it knows (${worker.live.tasks.length})`, html`<div class="body links">${worker.live.tasks.map((name) => named("names", name))}</div>`)}
    ${card("Settings", html`<div class="dense">${table(SETTING, Object.entries(worker.live.settings))}</div>`)}` : nothing}`;
