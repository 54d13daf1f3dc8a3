// What runs, what waits, what needs an operator.
import { html, nothing } from "../lib/lit-html.js";
import { get } from "../api.js";
import { directFailures, failuresCard } from "../parts/failures.js";
import { card, chip, count, empty, named, number, short, tile, time, quoted } from "../parts/format.js";
import { loadQueues } from "../parts/queue-state.js";
import { ranges, series, seriesCard, timesCard } from "../parts/series.js";
import { OPEN_FAILURES, tally } from "../parts/summary.js";
import { table } from "../parts/table.js";

export const title = () => "Overview";

export async function load(page) {
  const [summary, charts, queues, direct] = await Promise.all([
    page.summary,
    series(page, [{ by: "outcome" }, { metric: "run", by: "task" }, { metric: "wait", by: "queue" }]),
    loadQueues(),
    directFailures(page),
  ]);
  // Without an overview, a second call tells why.
  return { ...summary, ...(summary.overview ?? (await get("overview"))), charts, queues, direct };
}

const PLACES = { queue: ["Queue", "queues"], worker: ["Worker", "workers"], schedule: ["Schedule", "schedules"], key: ["Key"], limit: ["Limit"] };
const SHOWN_PROBLEMS = 6;

/** The search for the tasks that a problem is about, if it is about tasks. */
function searchOf({ code, kind, name }) {
  const task = name ? ` task:${quoted(name)}` : "";
  return { held: `held:true${task}`, undo: "task:warren.undo state:failed,scheduled", task: `state:${code === "task-unknown" ? "unfinished" : "failed"}${task}` }[kind];
}

function problem(one) {
  const { kind, name, level, detail, remedy, since } = one;
  const [label, page] = PLACES[kind] ?? [];
  const search = searchOf(one);
  const place = search ? html`<a href=${`#/tasks?q=${encodeURIComponent(search)}`}>${name ?? (kind === "undo" ? "Undo" : "Tasks")}</a>: `
    : kind === "job" ? `Job ${name}: `
    : name ? html`${label} <a href=${page ? `#/${page}/${encodeURIComponent(name)}` : "#/limits"}>${name}</a>: ` : nothing;
  return html`<li class="notice ${level === "fail" ? "bad" : ""}"><span class="anywhere">${place}${detail}. <b>${remedy}.</b></span> <span class="since">${time(since)}</span></li>`;
}

function problemList(problems) {
  const more = problems.slice(SHOWN_PROBLEMS);
  return html`<ul class="problems" aria-label="Problems">${problems.slice(0, SHOWN_PROBLEMS).map(problem)}</ul>
    ${more.length ? html`<details><summary>${count(more.length, "more problem")}</summary><ul class="problems">${more.map(problem)}</ul></details>` : nothing}`;
}

const queueColumns = (behind) => ({
  name: { label: "Queue", kind: "anywhere", cell: (one) => html`${named("queues", one.name)} ${one.paused ? chip("PAUSED") : nothing}` },
  size: { label: "In the queue", kind: "number", cell: (one) =>
    html`${number(one.size + one.due)}${one.maxLength ? html`<span class="muted"> / ${number(one.maxLength)}</span>` : nothing}` },
  ...(behind && { behind: { label: "Behind limits", kind: "number", cell: (one) => html`<a href="#/limits">${number(behind(one.name))}</a>` } }),
  consumers: { label: "Consumers", kind: "number", cell: (one) => number(one.consumers) },
});

export function view(page, { tiles, problems, turns, counts, held, openFailures = counts.FAILED, errors, errorCount, direct, charts: [outcomes, run, wait], queues }) {
  const { slots } = tiles;
  const hearsWorkers = !problems.some((one) => one.code === "broker-unavailable");
  const behind = (queue) => turns.find((one) => one.queue === queue)?.tasks ?? 0;
  const allBehind = turns.reduce((sum, one) => sum + one.tasks, 0);
  // Queues also hold direct tasks, which have no row before a worker reports them.
  const backlog = [tiles.waiting && `${number(tiles.waiting)} in queues`, allBehind && `${number(allBehind)} behind limits or keys`, tiles.oldestSeconds && `oldest ${short(tiles.oldestSeconds)}`];
  const retried = (counts.FAILED?.value ?? 0) - (openFailures?.value ?? 0);
  const failures = [errorCount && count(errorCount, "open error"),
    retried > 0 && (openFailures.exact && counts.FAILED.exact ? `${count(retried, "other task")} ran again` : `${tally(counts.FAILED)} in all`)];
  const state = (name, label, more) => tile(tally(counts[name]), label, { href: `#/tasks?state=${name}`, ...more });
  return html`
    <div class="head"><h1>Overview</h1><div class="actions">${ranges(page)}</div></div>
    ${problems.length ? problemList(problems) : nothing}
    <div class="tiles" aria-live="polite">
      ${state("STARTED", "running", hearsWorkers ? { note: `${number(slots.busy)} of ${number(slots.all)} slots busy`, isBad: !slots.all } : { note: "slots are not known" })}
      ${state("QUEUED", "queued", { note: backlog.filter(Boolean).join(", "), isBad: tiles.oldestSeconds > 600 })}
      ${state("SCHEDULED", "scheduled", held?.value ? { note: `${tally(held)} of them held`, isBad: true } : {})}
      ${state("RETRYING", "retrying")}
      ${tile(tally(openFailures), "failed", { href: `#/tasks?q=${encodeURIComponent(OPEN_FAILURES)}`, note: failures.filter(Boolean).join(", "), isBad: tiles.failedLastHour > 0 && openFailures?.value > 0 })}
      ${tile(number(tiles.deadLetters), "dead letters", { href: "#/dead-letters", isBad: tiles.deadLetters > 0 })}
    </div>
    <div class="columns lead">${seriesCard(page, "Tasks", outcomes)} ${failuresCard(errors, direct, "#/errors")}</div>
    <div class="columns lead">
      ${timesCard("Run time", run, "names")}
      <div class="pile">
      ${card("Queues", queues.length ? table(queueColumns(allBehind && behind), queues)
        : empty("No queues", "Neither the settings nor a worker name one."))}
      ${timesCard("Wait time", wait, "queues")}
      </div>
    </div>`;
}
