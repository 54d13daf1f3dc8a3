// Messages that no worker could run: look, run again, drop.
import { html, nothing } from "../lib/lit-html.js";
import { get, parse, post, remove, url } from "../api.js";
import { act, withId } from "../parts/actions.js";
import { prepare, say } from "../parts/dialogs.js";
import { bytes, code, count, empty, json, number, time, unknown } from "../parts/format.js";
import { keyed } from "../parts/table.js";

export const title = () => "Dead letters";

const PAGE = 50;
const MAX_READ = 10_000; // of a queue

export async function load(page) {
  const [queues, { messages, busy, more }] = await Promise.all([get("queues"), get("dead-letters", { ...Object.fromEntries(page.query), limit: PAGE })]);
  return { queues: queues.filter((queue) => queue.dead > 0), name: page.query.get("queue"), messages, busy, more };
}

/** Both scopes are enough, and a read-only producer refuses both. */
const mayChange = (page) => page.may("operate") || page.may("admin");

/** Asks, sends, and says how many messages it was for. */
const change = (page, question, call, verb) =>
  act(page, { ...question, send: call, done: (answer) => {
    const outdated = verb === "requeued" && answer?.dropped ? `; ${answer.dropped} had run again already, and went without a run` : "";
    const skipped = Object.entries(answer?.skipped ?? {}).map(([reason, messages]) => `; ${messages} skipped: ${reason}`).join("");
    return `${count(answer?.[verb] ?? 1, "message")} ${verb}${outdated}${skipped}`;
  } });

const ONCE = "A stored task that has failed runs as its retry, unless it has run again already.";
const AGAIN = { title: "Run this message again?", text: `It goes ahead of new tasks. ${ONCE}`, confirm: "Run again" };
const UNKNOWN = "This page cannot read the arguments. What you leave empty stays; a message that is not a task needs all fields.";
const LATE = "If the task has already failed for its caller, it stays failed there.";
const DROP = { title: "Drop this message?", text: "It is lost for good.", confirm: "Drop", danger: true };

/** A question that names its message. */
const about = (one, question) =>
  ({ ...question, target: withId(one.task ?? "not a task", one.id ?? one.key) });

const MOST = 1000;
const THESE = {
  requeued: { verb: "Requeue", text: `They go ahead of new tasks. ${ONCE}`, call: (name, parameters) => post(["dead-letters", name, "requeue"], undefined, { parameters }) },
  dropped: { verb: "Drop", text: "They are lost for good.", danger: true, call: (name, parameters) => remove(["dead-letters", name], { parameters }) },
};

/** Requeues or drops what the search finds, also behind the end of this page. It counts first, and takes only what it has counted. */
async function changeThese(page, done) {
  const { verb, text, danger, call } = THESE[done];
  const queue = page.query.get("queue");
  const { reason, task } = Object.fromEntries(new FormData(document.querySelector("form.filters"))); // also if not yet submitted
  const find = (name) => get("dead-letters", { queue: name, reason, task, limit: MOST });
  const read = await prepare(() => find(queue));
  if (!read) return;
  if (read.busy.length) return say(`Another call or program uses the dead letters of ${read.busy.join(", ")}. Try again.`, true);
  const found = read.messages;
  const counted = new Set(found.map((one) => one.key));
  const left = new Set(found.map((one) => one.queue));
  const total = found.length;
  if (!total) return say("No dead letter matches any more");
  const scope = Object.entries({ queue, reason, task }).filter(([, value]) => value).map(([name, value]) => `${name}:${value}`).join(" ");
  const sum = { requeued: 0, dropped: 0, skipped: {} };
  await change(page, {
    title: `${verb} ${total < MOST ? "" : "the oldest "}${count(total, "dead letter")}?`,
    target: html`Filter: <code>${scope || `none; these are all dead letters of the queue ${[...left].join(", ")}`}</code>`,
    text,
    confirm: `${verb} them`,
    danger,
  }, async () => {
    for (const name of left) {
      try {
        // The producer takes the oldest ones, and a colleague may have taken some of those meanwhile.
        const { messages, busy } = await find(name);
        if (busy.length) throw new Error(`Another call or program uses the dead letters of ${name}. Try again.`);
        const limit = messages.filter((one) => counted.has(one.key)).length;
        const { requeued = 0, dropped = 0, skipped = {} } = limit ? await call(name, { reason, task, limit }) : {};
        sum.requeued += requeued;
        sum.dropped += dropped;
        Object.entries(skipped).forEach(([why, messages]) => (sum.skipped[why] = (sum.skipped[why] ?? 0) + messages));
        left.delete(name); // if the next queue fails, a second try must not take more of this one
      } catch (e) {
        sum[done] += e.body?.[done] ?? 0;
        throw e;
      }
    }
    return sum;
  }, done);
}

/** The call in a body of Celery's form [args, kwargs, …]. Of another body, only the producer may know the arguments. */
function call(one) {
  const task = one.task ?? "";
  try {
    const [args, kwargs] = parse(one.body);
    if (task && Array.isArray(args)) return { isKnown: true, task, args: json(args), kwargs: json(kwargs ?? {}) };
  } catch {
    // not JSON, compressed or too long
  }
  return { isKnown: false, task, args: "", kwargs: "" };
}

/**
 * The parts of a call to send, as text, so that large numbers keep their digits. They are the changed ones. If the call
 * before is unknown, they are those that were filled in: an empty field must not replace arguments.
 */
function changes(before, values) {
  const isSent = (part) => (before.isKnown ? values[part] !== before[part] : values[part].trim() !== "");
  const parts = ["task", "args", "kwargs"].filter(isSent);
  return `{${parts.map((part) => `"${part}":${part === "task" ? json(values.task) : values[part]}`).join(",")}}`;
}

async function edit(page, name, one) {
  const path = ["dead-letters", name, one.key];
  const whole = one.truncated ? await prepare(() => get(path)) : one;
  if (!whole) return;
  const before = call(whole);
  const field = (field, label, rows) => ({ name: field, label, rows, value: before[field] });
  await change(page, about(one, { title: "Correct this message, and run it?", text: `${before.isKnown ? "What you do not change stays." : UNKNOWN} ${LATE}`, confirm: "Run it",
    fields: [field("task", "Task"), field("args", "Arguments (JSON list)", 5), field("kwargs", "Keyword arguments (JSON object)", 3)] }),
  (values) => post([...path, "requeue"], changes(before, values)), "requeued");
}

/** Lines of 16 bytes: offset, digits, and the characters of ASCII. */
function hex({ body, bodyBase64 }) {
  const all = body === undefined ? Uint8Array.from(atob(bodyBase64), (one) => one.charCodeAt(0)) : new TextEncoder().encode(body);
  const digits = (value, length) => value.toString(16).padStart(length, "0");
  return Array.from({ length: Math.ceil(all.length / 16) }, (_, line) => {
    const some = [...all.subarray(line * 16, line * 16 + 16)];
    const text = String.fromCharCode(...some).replace(/[^ -~]/g, ".");
    return `${digits(line * 16, 4)}  ${some.map((one) => digits(one, 2)).join(" ").padEnd(47)}  ${text}`;
  }).join("\n");
}

function body(page, name, one) {
  const forms = (page.state.forms ??= {});
  const possible = one.body === undefined ? ["Hex"] : ["Text", "Hex"];
  const form = forms[one.key] ?? possible[0];
  return html`<div class="tabs">${possible.map((label) =>
      html`<button aria-pressed=${label === form} @click=${() => ((forms[one.key] = label), page.update())}>${label}</button>`)}
      <a href=${url(["dead-letters", name, one.key])}>Whole message with headers</a></div>
    <div class=${form.toLowerCase()}>${code(form === "Hex" ? hex(one) : one.body)}</div>
    ${one.truncated ? html`<p class="muted">These are the first 4 kB.</p>` : nothing}`;
}

const message = (page, { queue: name, ...one }) => html`<details class="card">
  <summary class="body"><b>${one.task ?? "not a task"}</b> <span class="chip bad">${one.reason ?? "no reason"}</span>
    <span class="muted">${name} · ${time(one.time)} · ${bytes(one.size)}</span></summary>
  <div class="body grid">
    ${one.detail ? html`<p>${one.detail}</p>` : nothing}
    ${one.redacted ? html`<p class="muted">Your key needs the scope read-args to show this message.</p>` : body(page, name, one)}
    <div class="head"><span class="muted">${one.worker ?? ""} <code>${one.id ?? ""}</code></span>${mayChange(page) ? html`<div class="actions">
      <button @click=${() => change(page, about(one, AGAIN), () => post(["dead-letters", name, one.key, "requeue"]), "requeued")}>Run again</button>
      ${page.may("submit") || page.may("admin") ? html`<button @click=${() => edit(page, name, one)}>Correct and run</button>` : nothing}
      <button @click=${() => change(page, about(one, DROP), () => remove(["dead-letters", name, one.key]), "dropped")}>Drop</button></div>` : nothing}</div>
  </div>
</details>`;

const filters = (page) => html`<form class="filters" role="search" @submit=${(event) => {
  event.preventDefault();
  page.search({ ...Object.fromEntries(new FormData(event.target)), skip: "" });
}}>
  <label>Task<input name="task" .value=${page.query.get("task") ?? ""} /></label>
  <label>Reason<input name="reason" .value=${page.query.get("reason") ?? ""} placeholder="worker-lost" /></label>
  <button>Search</button>
</form>`;

/** One queue has pages. A list of several leads to each of them. */
function pages(page, { queues, messages, more }) {
  const skip = Number(page.query.get("skip") ?? 0);
  const later = (queue) => (messages.every((one) => one.queue === queue)
    ? html`<a class="button" href=${page.link({ queue, skip: `${skip + messages.length}` })}>Later</a>`
    : html`<a class="button" href=${page.link({ queue, skip: "" })}>All of ${queue}</a>`);
  return html`${skip || more.length ? html`<div class="head"><span class="muted">${messages.length ? `${number(skip + 1)} to ${number(skip + messages.length)}, the oldest first` : ""}</span>
      <div class="actions">${skip ? html`<a class="button" href=${page.link({ skip: "" })}>Oldest</a>` : nothing}${more.map(later)}</div></div>` : nothing}
    ${queues.some((queue) => queue.dead > MAX_READ) ? html`<p class="muted">Lists and searches read the oldest ${number(MAX_READ)} of a queue. Requeue or drop those to reach the others.</p>` : nothing}`;
}

function none(page, busy) {
  if (busy.length) return unknown("They show when the other reader has ended.");
  return page.query.get("task") || page.query.get("reason") || page.query.get("skip")
    ? empty("No dead letter matches", "Change the search.")
    : empty("No dead letters", "Messages come here that are not tasks, or that lost too many workers.");
}

export const view = (page, { queues, name, messages, busy, more }) => html`
  <div class="head"><h1>Dead letters</h1>${messages.length && mayChange(page) ? html`<div class="actions">
    <button @click=${() => changeThese(page, "requeued")}>Requeue these</button>
    <button @click=${() => changeThese(page, "dropped")}>Drop these</button></div>` : nothing}</div>
  ${queues.length ? html`<nav class="tabs" aria-label="Queues"><a href="#/dead-letters" aria-current=${name ? nothing : "true"}>all queues</a>${queues.map((queue) =>
    html`<a href=${`#/dead-letters?queue=${encodeURIComponent(queue.name)}`} aria-current=${queue.name === name ? "true" : nothing}>${queue.name} <small>${queue.dead}</small></a>`)}</nav>` : nothing}
  ${filters(page)}
  ${busy.length ? html`<div class="notice"><span>Another call or program uses the dead letters of ${busy.join(", ")}.</span></div>` : nothing}
  ${messages.length ? keyed(messages, (one) => message(page, one))
    : html`<section class="card">${none(page, busy)}</section>`}
  ${pages(page, { queues, messages, more })}`;
