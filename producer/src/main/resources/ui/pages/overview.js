// What runs, what waits, what needs an operator.
import { html, nothing } from "../lib/lit-html.js";
import { get, optional } from "../api.js";
import { directFailures, failuresCard } from "../parts/failures.js";
import { card, chip, count, empty, named, number, short, tile, time, quoted } from "../parts/format.js";
import { ranges, series, seriesCard, timesCard } from "../parts/series.js";
import { tally } from "../parts/summary.js";

export const title = () => "Overview";

export async function load(page) {
  const [summary, charts, queues, direct] = await Promise.all([
    page.summary,
    series(page, [{ by: "outcome" }, { metric: "run", by: "task" }, { metric: "wait", by: "queue" }]),
    optional(get("queues"), []),
    directFailures(page),
  ]);
  // Without an overview, a second call tells why.
  return { ...summary, ...(summary.overview ?? (await get("overview"))), charts, queues, direct };
}

const PLACES = { queue: ["Queue", "queues"], worker: ["Worker", "workers"], schedule: ["Schedule", "schedules"], key: ["Key"] };

function problem({ kind, name, detail, since }) {
  const [label, page] = PLACES[kind] ?? [];
  const search = { held: `held:true task:${quoted(name ?? "")}`, undo: "task:warren.undo state:failed,scheduled" }[kind];
  const place = search ? html`<a href=${`#/tasks?q=${encodeURIComponent(search)}`}>${name ?? "Undo"}</a>: `
    : name ? html`${label} <a href=${kind === "key" ? "#/limits" : `#/${page}/${encodeURIComponent(name)}`}>${name}</a>: ` : nothing;
  return html`<li class="notice"><span>${place}${detail}.</span> <span class="since">${time(since)}</span></li>`;
}

export function view(page, { tiles, problems, counts, errors, direct, charts: [outcomes, run, wait], queues }) {
  const { slots } = tiles;
  // Queues also hold direct tasks, which have no row before a worker reports them.
  const backlog = [tiles.waiting && `${number(tiles.waiting)} in queues`, tiles.oldestSeconds && `oldest ${short(tiles.oldestSeconds)}`];
  const state = (name, label, more) => tile(tally(counts[name]), label, { href: `#/tasks?state=${name}`, ...more });
  return html`
    <div class="head"><h1>Overview</h1><div class="actions">${ranges(page)}</div></div>
    ${problems.length ? html`<ul class="problems" aria-label="Problems">${problems.map(problem)}</ul>` : nothing}
    <div class="tiles" aria-live="polite">
      ${state("STARTED", "running", { note: `${number(slots.busy)} of ${number(slots.all)} slots busy`, isBad: !slots.all })}
      ${state("QUEUED", "queued", { note: backlog.filter(Boolean).join(", "), isBad: tiles.oldestSeconds > 600 })}
      ${state("SCHEDULED", "scheduled")}
      ${state("RETRYING", "retrying")}
      ${state("FAILED", "failed", { note: errors?.length ? count(errors.length, "open error") : "", isBad: tiles.failedLastHour > 0 })}
      ${tile(number(tiles.deadLetters), "dead letters", { href: "#/dead-letters", isBad: tiles.deadLetters > 0 })}
    </div>
    <div class="columns lead">${seriesCard(page, "Tasks", outcomes)} ${failuresCard(errors, direct, "#/errors")}</div>
    <div class="columns lead">
      ${timesCard("Run time", run, "names")}
      <div class="pile">
      ${card("Queues", queues.length ? html`<div class="scroll"><table>
        <thead><tr><th>Queue</th><th class="number">Waiting</th><th class="number">Consumers</th></tr></thead>
        <tbody>${queues.map((one) => html`<tr>
          <td class="anywhere">${named("queues", one.name)} ${one.paused ? chip("PAUSED") : nothing}</td>
          <td class="number">${number(one.size + one.due)}${one.maxLength ? html`<span class="muted"> / ${number(one.maxLength)}</span>` : nothing}</td>
          <td class="number">${number(one.consumers)}</td></tr>`)}</tbody></table></div>`
        : empty("The broker is away", "Queues appear when it answers."))}
      ${timesCard("Wait time", wait, "queues")}
      </div>
    </div>`;
}
