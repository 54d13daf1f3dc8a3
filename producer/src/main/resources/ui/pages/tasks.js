// Find tasks, and cancel or run again the chosen ones.
import { html, nothing } from "../lib/lit-html.js";
import { get, optional, post } from "../api.js";
import { act, withId } from "../parts/actions.js";
import { buttons, search, zoned } from "../parts/bulk.js";
import { ask, say } from "../parts/dialogs.js";
import { suggest } from "../parts/suggest.js";
import { FINAL, card, count, empty, facts, time, word } from "../parts/format.js";
import { ranges, series, seriesCard } from "../parts/series.js";
import { everySource, tally } from "../parts/summary.js";
import { table, unseen } from "../parts/table.js";
import { chooser, chosenColumns, columns, nameOf } from "../parts/task-columns.js";
import { retry } from "../parts/turns.js";

export const title = () => "Tasks";

const STATES = ["QUEUED", "SCHEDULED", "STARTED", "RETRYING", "SUCCEEDED", "FAILED", "REVOKED", "EXPIRED"];
const EXAMPLES = {
  mail: "a part of the task's name; an id finds its task",
  "task:mail.*,sms.*": "* matches any text, a comma means or; also queue, worker, error, schedule",
  "-queue:slow": "a minus leaves out",
  "args.0:7": "an argument; also kwargs.user.id:123 and args.1:>9.5",
  "label.customer:4711": "a label",
  "submitted:<2h": "within the last 2 hours; also started, finished, due",
  "finished:2026-01-31": "on that day, in the time zone that the console shows",
  "run:>30s": "run time; also wait, and ranges such as 1s..5s",
  "held:true": "also application, version, parent",
  "key:tenant-7": "also limit, and waiting: turn, sleep, signal, children, delay",
  "-is:retried": "leaves out what has run again; also is:root",
  "attempts:>1": "also retries",
  "state:unfinished": "also group, trace, fingerprint",
};
const SOURCES = { all: "stored and direct", rest: "stored", observed: "direct (only observed)" };

const observes = (page) => everySource(page) === "all";
const sourceOf = (page) => page.query.get("source") ?? everySource(page);
const hasChart = (page) => page.query.get("chart") === "on";
const isLive = (page) => page.query.get("live") !== "off";

const WAITS = { delay: "delayed", sleep: "sleeping", signal: "awaits signal", children: "awaits children", repair: "held" };

/** A link or a search finds all that it names. The plain list has only the tasks without a parent. */
const hasChildren = ({ query }) =>
  (query.has("children") ? query.get("children") === "on" : ["q", "state", "task", "queue", "group"].some((name) => query.get(name)));

/** The parameters of the page, with its switches as terms of the search. */
function narrowed(page) {
  const query = new URLSearchParams(page.query);
  const wait = query.get("waiting");
  const waiting = wait === "repair" ? "held:true" : Object.hasOwn(WAITS, wait) && `waiting:${wait}`;
  query.set("q", [query.get("q"), waiting, !hasChildren(page) && "is:root"].filter(Boolean).join(" "));
  return query;
}

/** Rows must not move away below the user's choice. */
const isHeld = (page) => !isLive(page) || page.state.chosen.size > 0;

async function list(page) {
  const { state } = page;
  const { range, columns, live, chart, children, waiting, ...filter } = Object.fromEntries(narrowed(page));
  const parameters = { ...filter, ...(filter.q && { q: zoned(filter.q) }), source: sourceOf(page), args: chosenColumns(page).includes("args"), limit: 50 };
  const asked = JSON.stringify(parameters);
  const stays = () => state.list?.asked === asked && isHeld(page);
  if (stays()) return state.list;
  const found = await get("tasks", parameters);
  if (stays()) return state.list;
  state.chosen.clear();
  return (state.list = { ...found, asked });
}

export async function load(page) {
  page.state.chosen ??= new Set();
  const q = search(page.query);
  const by = /(^|\s)state:(failed|succeeded|revoked|cancell?ed|expired)/i.test(q) ? "task" : "outcome"; // one outcome is one colour
  try {
    const [found, counts, [chart, waitChart]] = await Promise.all([
      list(page),
      sourceOf(page) === everySource(page) ? page.summary.then((all) => all.counts) : optional(get(["tasks", "counts"], { source: sourceOf(page) }), {}),
      hasChart(page) ? series(page, [{ by, q }, ...(/(^|\s)key:/i.test(q) ? [{ metric: "wait", by: "queue", limit: 1, q, isInBars: true }] : [])]) : [],
    ]);
    return { ...found, counts, chart, waitChart };
  } catch (e) {
    if (![403, 422].includes(e.status) || !page.query.get("q")) throw e;
    return { tasks: [], counts: {}, wrong: e.message }; // the form stays, so that the user can correct the search
  }
}

const counted = (entry) => (entry ? html` <small>${tally(entry)}</small>` : nothing);

const isFiltered = (page) => ["q", "task", "queue", "group"].some((name) => page.query.get(name));

/** The numbers are of all tasks, so a search hides them. */
function tabs(page, counts) {
  const state = page.query.get("state") ?? "";
  const href = (value) => page.link({ state: value, cursor: "", waiting: "", children: hasChildren(page) ? "on" : "off" });
  return html`<nav class="tabs states" aria-label="States" aria-live="polite" title="The numbers include children">
    <a href=${href("")} aria-current=${state ? nothing : "true"}>all</a>
    ${STATES.map((one) => html`<a href=${href(one)} aria-current=${state === one ? "true" : nothing}>${word(one)}${counted(!isFiltered(page) && counts[one])}</a>`)}
  </nav>`;
}

const waits = (page) => html`<nav class="tabs states" aria-label="What they wait for">${Object.entries({ "": "any wait", ...WAITS }).map(([waiting, label]) =>
  html`<a href=${page.link({ waiting, cursor: "" })} aria-current=${(page.query.get("waiting") ?? "") === waiting ? "true" : nothing}>${label}</a>`)}</nav>`;

function source(page) {
  const chosen = sourceOf(page);
  return observes(page) || chosen !== "rest"
    ? html`<label><span class="hidden">Kind of task</span><select name="source" @change=${(event) => page.search({ source: event.target.value, cursor: "" })}>
        ${Object.entries(SOURCES).map(([value, name]) => html`<option value=${value} ?selected=${value === chosen}>${name}</option>`)}</select></label>`
    : nothing;
}

const help = () => ask({ title: "A task must match all terms", text: facts(Object.entries(EXAMPLES).map(([term, text]) => [html`<code>${term}</code>`, text])) });

function filters(page) {
  const submit = (event) => {
    event.preventDefault();
    page.search({ ...Object.fromEntries(new FormData(event.target)), cursor: "", children: "" });
  };
  return html`<form class="filters" @submit=${submit} role="search">
    <label class="grow"><span class="hidden">Search</span><input name="q" .value=${page.query.get("q") ?? ""} placeholder="Search: mail error:*Timeout* submitted:<2h"
      list="suggestions" autocomplete="off" @input=${suggest} /></label><datalist id="suggestions"></datalist>
    <label class="short"><span class="hidden">Queue</span><input name="queue" placeholder="Queue" .value=${page.query.get("queue") ?? ""} /></label>
    ${source(page)}
    <button>Search</button>
    <button type="button" class="quiet" @click=${help}>Examples</button>
    ${isFiltered(page)
      ? html`<button type="button" class="quiet" @click=${() => page.search({ q: "", task: "", queue: "", group: "", cursor: "" })}>Clear</button>`
      : nothing}
  </form>`;
}

/** One request for each task: those that have changed meanwhile refuse, and are counted. */
async function each(page, tasks, verb, call) {
  const answers = await Promise.allSettled(tasks.map((task) => call(task)));
  const refused = answers.filter((answer) => answer.status === "rejected");
  page.state.list = null;
  say(`${count(answers.length - refused.length, "task")} ${verb}${refused.length ? `; ${refused.length} refused: ${refused[0].reason.message}` : ""}`, refused.length > 0);
  return true;
}

const NAMED = 5;

const targets = (tasks) => [
  ...tasks.slice(0, NAMED).map((task) => html`${withId(nameOf(task), task.id)}<br />`),
  tasks.length > NAMED ? `and ${tasks.length - NAMED} more` : nothing,
];

function actions(page, tasks) {
  const chosen = tasks.filter((task) => page.state.chosen.has(task.id));
  if (!chosen.length) return tasks.length && sourceOf(page) !== "observed" ? buttons({ ...page, query: narrowed(page) }) : nothing;
  const running = chosen.filter((task) => !FINAL.has(task.state));
  const ended = chosen.filter((task) => FINAL.has(task.state) && task.source !== "observed");
  return html`<span class="muted">${chosen.length} chosen</span>
    ${page.may("cancel") ? html`<button aria-keyshortcuts="c" ?disabled=${!running.length} @click=${() =>
      act(page, { title: `Cancel ${count(running.length, "task")}?`, target: targets(running), text: "Each one is cancelled unless it has finished. One that runs is interrupted.", confirm: "Cancel them", danger: true,
        send: () => each(page, running, "cancelled", (task) => post(["tasks", task.id, "cancel"])) })}>Cancel</button>` : nothing}
    ${page.may("submit") ? html`<button aria-keyshortcuts="r" ?disabled=${!ended.length} @click=${() =>
      act(page, { title: `Run ${count(ended.length, "task")} again?`, target: targets(ended), text: "Each one becomes a new task with the same arguments.", confirm: "Run again",
        send: () => each(page, ended, "submitted again", (task) => retry(task.id)) })}>Run again</button>` : nothing}`;
}

function choice(page, task) {
  const { chosen } = page.state;
  const toggle = (event) => {
    event.target.checked ? chosen.add(task.id) : chosen.delete(task.id);
    page.update();
  };
  return html`<input type="checkbox" aria-label=${`Choose ${task.id}`} .checked=${chosen.has(task.id)} @change=${toggle} />`;
}

function none(page, { searchedTo, wrong }) {
  if (wrong) return html`<div role="alert">${empty("Correct the search", wrong)}</div>`;
  if (searchedTo) return empty("No task matches yet", "The search can go on with older tasks.");
  if (search(page.query) && !hasChildren(page)) return empty("No root task matches", html`<a href=${page.link({ children: "on" })}>Include children</a>`);
  if (search(page.query)) return empty("No task matches", "Change the filter, or choose another state.");
  return empty("No tasks yet", sourceOf(page) === "observed"
    ? "Tasks that go straight to a queue appear here while they run."
    : html`<a href="#/try">Run the first one</a>, or send it with <code>POST /api/v1/tasks</code>.`);
}

const tools = (page, tasks) => html`<div class="tools">
  ${actions(page, tasks)}
  <label class="check"><input type="checkbox" role="switch" .checked=${isLive(page)}
    @change=${(event) => page.search({ live: event.target.checked ? "" : "off" })} /><span>Live${isLive(page) && isHeld(page) ? ", after your choice" : ""}</span></label>
  <label class="check"><input type="checkbox" .checked=${hasChildren(page)}
    @change=${(event) => page.search({ children: event.target.checked ? "on" : "off", cursor: "" })} /><span>Children</span></label>
  <label class="check"><input type="checkbox" .checked=${hasChart(page)}
    @change=${(event) => page.search({ chart: event.target.checked ? "on" : "" })} /><span>Chart</span></label>
  ${chooser(page)}</div>`;

export function view(page, data) {
  const { tasks, next, searchedTo, counts, chart, dropped, warnings = [], wrong } = data;
  const shown = { choice: { label: unseen("Choose"), kind: "fit choice", cell: (task) => choice(page, task) }, ...columns(chosenColumns(page)) };
  return html`
    <div class="pile">
      <div class="head"><h1>Tasks</h1>${tabs(page, counts)}</div>
      ${page.query.get("state") === "SCHEDULED" ? waits(page) : nothing}
      ${filters(page)}
    </div>
    ${wrong || !hasChart(page) ? nothing : html`<div class="low">${seriesCard(page, observes(page) ? "Stored and direct tasks over time" : "Tasks over time", chart, ranges(page))}</div>`}
    ${data.waitChart ? html`<div class="low">${seriesCard(page, "Wait time", data.waitChart)}</div>` : nothing}
    ${warnings.map((text) => html`<p class="muted">${text}.</p>`)}
    ${card(hasChildren(page) ? "Newest first" : html`Newest first <span class="muted">without children</span>`, tasks.length ? table(shown, tasks) : none(page, data), tools(page, tasks))}
    <div class="head">
      ${page.query.get("cursor") ? html`<a class="button" href="#/tasks" @click=${(e) => (e.preventDefault(), page.search({ cursor: "" }))}>Newest</a>` : nothing}
      ${next ? html`<div class="actions">
        ${searchedTo ? html`<span class="muted">Searched back to ${time(searchedTo)}</span>` : nothing}
        <button @click=${() => page.search({ cursor: next })}>${searchedTo ? "Search on" : "Older"}</button></div>` : nothing}
    </div>
    ${dropped && sourceOf(page) === "observed" ? html`<p class="muted">Direct tasks are listed as far as their events arrive: ${count(dropped, "task")} did not get a row. They run all the same.</p>` : nothing}`;
}
