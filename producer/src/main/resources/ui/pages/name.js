// All tasks with one name: how many, how well, how fast, when, and within which limits.
import { html, nothing } from "../lib/lit-html.js";
import { get, optional } from "../api.js";
import { directFailures, failuresCard } from "../parts/failures.js";
import { card, count, duration, empty, facts, named, number, quoted, tile, time, unknown } from "../parts/format.js";
import { describe, signature } from "../parts/parameters.js";
import { ranges, series, seriesCard } from "../parts/series.js";
import { everySource } from "../parts/summary.js";
import { table } from "../parts/table.js";
import { columns } from "../parts/task-columns.js";
import { limits } from "./names.js";
import { condition, when } from "./schedules.js";

/** @param {any} page */
export const title = (page) => page.path[1];

/** @param {any} page */
export async function load(page) {
  const name = page.path[1];
  const q = `task:${quoted(name)}`;
  const [[outcomes, run, wait], known, open, direct, found, latest, described] = await Promise.all([
    series(page, [{ by: "outcome", q }, { metric: "run", by: "task", q, isInBars: true }, { metric: "wait", by: "task", q }]),
    optional(get("task-names")),
    optional(get("errors", { status: "OPEN,REGRESSED", task: name, order: "count" })),
    directFailures(page, name),
    optional(get("schedules", { q: name, limit: 100 })),
    get("tasks", { task: name, source: everySource(page), args: page.may("read-args"), limit: 10 }),
    (page.state.described ??= describe(name).catch(/** @returns {null} */ () => null)),
  ]);
  return {
    name, outcomes, run, wait, direct, errors: open?.errors ?? null, tasks: latest.tasks, parameters: described?.parameters,
    haveAnswered: Boolean(known),
    known: known?.tasks.find((/** @type {{name: string}} */ one) => one.name === name),
    schedules: found?.schedules.filter((/** @type {{task: string}} */ one) => one.task === name),
  };
}

/**
 * @param {any} answer a series by outcome, or null
 * @param {string[]} outcomes
 * @returns {number} how many tasks had one of them
 */
function total(answer, outcomes) {
  let sum = 0;
  for (const { name, tasks } of answer?.series ?? []) if (outcomes.includes(name)) sum += tasks;
  return sum;
}

/** @type {Record<string, {label: string, kind?: string, cell: (schedule: any) => unknown}>} */
const SCHEDULE = {
  id: { label: "Schedule", cell: (one) => html`${named("schedules", one.id)}<span class="sub">${one.words ?? when(one)}</span>` },
  status: { label: "Status", kind: "fit", cell: condition },
  next: { label: "Next", kind: "fit", cell: (one) => (one.status === "ACTIVE" ? time(one.nextAt) : nothing) },
};

/** @param {import("./names.js").KnownTask | undefined} known */
function limitsCard(known) {
  if (!known) return card("Limits", empty("No connected worker knows this task", "Workers report its limits."));
  const all = limits(known);
  return card("Limits", html`<div class="body">${all.length ? facts(all) : html`<p class="muted">It has no rate or time limit of its own. Those for all tasks are in the settings of each worker.</p>`}</div>`,
    html`<a href="#/workers">known to ${count(known.workers, "worker")}</a>`);
}

/**
 * @param {any} page
 * @param {Awaited<ReturnType<typeof load>>} data
 */
export function view(page, { name, outcomes, run, wait, errors, direct, haveAnswered, known, schedules, tasks, parameters }) {
  const list = `#/tasks?q=${encodeURIComponent(`task:${quoted(name)}`)}`;
  const finished = total(outcomes, ["succeeded", "failed", "revoked", "expired"]);
  const failed = total(outcomes, ["failed"]);
  const minutes = ((outcomes?.series[0]?.values.length ?? 0) * (outcomes?.stepSeconds ?? 0)) / 60;
  return html`
    <div class="head">
      <div><p class="crumb"><a href="#/names">Task names</a></p><h1>${name}</h1></div>
      <div class="actions">${ranges(page)}</div>
    </div>
    <div class="tiles">
      ${tile(outcomes ? number(minutes && finished / minutes) : "–", "per minute", { href: list, note: outcomes ? `${number(finished)} finished` : "" })}
      ${tile(outcomes ? number(failed) : "–", "failed", { href: `${list}&state=FAILED`, isBad: failed > 0, note: finished ? `${number((failed / finished) * 100)} % of those` : "" })}
      ${tile(duration(run?.series[0]?.p95), "run time, p95")}
      ${tile(duration(wait?.series[0]?.p95), "wait time, p95")}
    </div>
    <div class="columns">${seriesCard(page, "Tasks", outcomes)} ${seriesCard(page, "Run time", run)}</div>
    <div class="columns">
      ${failuresCard(errors, direct, `#/errors?task=${encodeURIComponent(name)}`)}
      <div class="pile">
        ${parameters ? card("Parameters", html`<div class="body">${signature(parameters)}</div>`,
          page.may("submit") ? html`<a href=${`#/try?task=${encodeURIComponent(name)}`}>Run it</a>` : nothing) : nothing}
        ${haveAnswered ? limitsCard(known) : card("Limits", unknown())}
        ${card("Schedules", !schedules ? unknown() : schedules.length ? table(SCHEDULE, schedules) : html`<p class="body muted">No schedule runs it.</p>`)}</div>
    </div>
    ${tasks.length ? card("Latest tasks", table(columns([...(page.may("read-args") ? ["args"] : []), "run", "submitted"]), tasks), html`<a href=${list}>All</a>`) : nothing}`;
}
