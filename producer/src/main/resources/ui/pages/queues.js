// All queues: what waits, how fast it moves, who works.
import { html, nothing } from "../lib/lit-html.js";
import { get, optional } from "../api.js";
import { chip, empty, named, number, short } from "../parts/format.js";
import { loadQueues, pauseButton, waitingIn } from "../parts/queue-state.js";
import { figure, table, unseen } from "../parts/table.js";

export const title = () => "Queues";

const withLoad = async (queue) => ({ ...queue, load: await optional(get(["queues", queue.name, "load"])) });

export async function load(page) {
  const [queues, { overview }] = await Promise.all([loadQueues().then((all) => Promise.all(all.map(withLoad))), page.summary]);
  return { queues: queues.map((one) => ({ ...one, waiting: waitingIn(one, one.load, overview).all })) };
}

const bound = (one) => (one.maxLength
  ? html`<progress class=${one.full ? "full" : ""} max=${one.maxLength} value=${one.size} aria-label="How full it is"></progress> ${number(one.maxLength)}`
  : html`<span class="muted">${one.size === undefined ? "–" : "none"}</span>`);

const columns = (page) => ({
  name: { label: "Queue", kind: "name", by: (one) => one.name, cell: (one) => html`${named("queues", one.name)} ${one.paused ? chip("PAUSED") : nothing}` },
  waiting: figure("Waiting", (one) => one.waiting, number),
  bound: { label: "Max. length", kind: "fit", cell: bound },
  oldest: figure("Oldest", (one) => one.load?.oldestSeconds, short),
  in: figure("In/s", (one) => one.load?.rate?.in, number),
  out: figure("Out/s", (one) => one.load?.rate?.out, number),
  busy: { ...figure("Busy", (one) => one.load?.running), cell: ({ load }) => `${number(load?.running)} / ${number(load?.slots.all)}` },
  due: figure("Due", (one) => one.due, number),
  dead: { ...figure("Dead", (one) => one.dead), cell: (one) =>
    (one.dead ? html`<a href=${`#/dead-letters?queue=${encodeURIComponent(one.name)}`}>${number(one.dead)}</a>` : number(one.dead)) },
  consumers: figure("Consumers", (one) => one.consumers, number),
  actions: { label: unseen("Actions"), kind: "fit", cell: (one) => pauseButton(page, one) },
});

export const view = (page, { queues }) => html`
  <div class="head"><h1>Queues</h1></div>
  <section class="card">${queues.length
    ? table(columns(page), queues, page)
    : empty("No queues", "Neither the settings nor a worker name one.")}</section>
  <p class="muted">The list has the queues of the settings, and those that workers have reported.
    Due tasks were delayed or retried, and go first. Each slot of a worker is a consumer.</p>`;
