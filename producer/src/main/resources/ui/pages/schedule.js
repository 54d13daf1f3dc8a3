// One schedule: next ticks, past runs, pause, run now.
import { html, nothing } from "../lib/lit-html.js";
import { change, gaps, get, getTagged, post, remove } from "../api.js";
import { act } from "../parts/actions.js";
import { UNFINISHED } from "../parts/bulk.js";
import { ask } from "../parts/dialogs.js";
import { card, chip, code, count, empty, exactTime, facts, json, older, settings, time, tone, unknown, word } from "../parts/format.js";
import { definition, edit } from "../parts/schedule-form.js";
import { table } from "../parts/table.js";
import { condition, when } from "./schedules.js";

export const title = (page) => `Schedule ${page.path[1]}`;

export async function load(page) {
  const id = page.path[1];
  const [{ value, tag }, { runs, next, etag }] = await Promise.all([getTagged(["schedules", id]), get(["schedules", id, "runs"], { limit: 60, cursor: page.query.get("cursor") })]);
  const schedule = { ...value, etag: tag, etagOfRuns: etag };
  // The next ticks change only when a tick has passed or somebody has edited the schedule.
  const version = `${schedule.updatedAt} ${schedule.nextTick}`;
  if (page.state.version !== version && schedule.status !== "DONE") {
    page.state.preview = await post(["schedules", "preview"], { ...definition(schedule), id, n: 10 })
      .catch((e) => (e.type === "never-fires" ? { ticks: [] } : (gaps.add(e.message), null)));
    page.state.version = page.state.preview ? version : null;
  }
  return { schedule, runs, next };
}

const about = ({ id, etag }) => ({ target: `Schedule ${id}`, etag });

const pause = (page, schedule) =>
  act(page, { ...about(schedule), title: "Pause this schedule?", text: "Its ticks do not fire until you resume it.", confirm: "Pause", fields: [{ name: "note", label: "Reason (others see it)" }],
    send: ({ note }, seen) => post(["schedules", schedule.id, "pause"], note ? { note } : {}, seen) });

const resume = (page, schedule) =>
  act(page, { ...about(schedule), title: "Resume this schedule?", confirm: "Resume", done: "Resumed",
    text: `This ends its pause${schedule.note ? ` (${schedule.note})` : ""}. The ticks of the pause do not fire.`,
    send: (_, seen) => post(["schedules", schedule.id, "resume"], {}, seen) });

const reset = (page, schedule) =>
  act(page, { ...about(schedule), title: "Return to the code?", confirm: "Return to it", done: "As in the code",
    text: `The changes that were made here are lost: ${schedule.differs.join(", ")}.`,
    send: (_, seen) => post(["schedules", schedule.id, "reset"], undefined, seen) });

const runNow = (page, schedule, runs) =>
  act(page, { ...about(schedule), etag: schedule.etagOfRuns, title: "Run this schedule now?", confirm: "Run it",
    text: runs.some((run) => UNFINISHED.includes(run.state)) ? "An earlier run has not finished. This one runs beside it." : "This run is in addition to its ticks.",
    done: ({ value: task, isReplayed }) => `Task …${task.id.slice(-6)} ${isReplayed ? "had been submitted by your last try" : "is submitted"}`,
    send: (_, seen) => change("POST", ["schedules", schedule.id, "run"], undefined, seen) });

const drop = (page, schedule) =>
  act(page, { ...about(schedule), title: "Delete this schedule?", text: "It fires no more. Tasks that it has submitted stay.", confirm: "Delete", danger: true,
    send: (_, seen) => remove(["schedules", schedule.id], seen) }).then((done) => done && (location.hash = "#/schedules"));

/** Counts first, and submits only when the user has seen the number. */
async function backfill(page, schedule) {
  const { id } = schedule;
  const timeZone = settings.utc ? "UTC" : Intl.DateTimeFormat().resolvedOptions().timeZone;
  const field = (name, label, daysAgo) => ({ name, label: `${label} (${timeZone})`, type: "datetime-local",
    value: new Date(Date.now() - daysAgo * 86_400_000).toLocaleString("sv", { timeZone }).slice(0, 16) });
  const instant = (text) => new Date(text + (settings.utc ? "Z" : "")).toJSON();
  const range = await ask({ title: `Run past ticks of ${id}`, text: "This only counts them. Nothing runs yet.", confirm: "Count them", fields: [field("from", "From", 1), field("to", "To", 0)],
    action: async (values) => {
      const [from, to] = [values.from, values.to].map(instant);
      if (!from || !to) throw new Error(`${from ? "To" : "From"}: enter a day and a time`);
      return { from, to, found: await post(["schedules", id, "backfill"], { from, to, dryRun: true }) };
    } });
  if (!range) return;
  const { from, to, found } = range;
  act(page, { ...about(schedule), title: `Run ${count(found.toRun, "tick")}?`, confirm: "Run them",
    text: `From ${exactTime(from)} to ${exactTime(to)}. Ticks that have run are left out. The others run in turn, unless overlap is allow.`,
    done: ({ submitted }) => `${count(submitted, "task")} submitted`,
    send: (_, seen) => post(["schedules", id, "backfill"], { from, to }, seen) });
}

const bars = (runs) => html`<div class="runs" role="img" aria-label=${`Last runs: ${runs.map((run) => word(run.state ?? run.outcome)).join(", ")}`}>
  ${runs.toReversed().map((run) => html`<i class=${tone(run.state ?? run.outcome)} title=${`${exactTime(run.tick)}: ${word(run.state ?? run.outcome)}`}></i>`)}</div>`;

const RUN = {
  tick: { label: "Tick", kind: "nowrap", cell: (run) => exactTime(run.tick) },
  outcome: { label: "Outcome", cell: (run) =>
    html`${chip(run.outcome)} ${run.count > 1 ? html`<span class="muted">${run.count} ticks</span>` : nothing} ${run.reason ? html`<span class="muted">${run.reason}</span>` : nothing}` },
  task: { label: "Task", cell: (run) => (run.task ? html`<a href=${`#/tasks/${run.task}`}>${run.state ? word(run.state) : "task"}</a>` : nothing) },
};

export function view(page, { schedule, runs, next }) {
  const { preview } = page.state;
  return html`
    <div class="head">
      <div><p class="crumb"><a href="#/schedules">Schedules</a></p><h1>${schedule.id}</h1></div>${condition(schedule)}
      <div class="actions">
        ${page.may("operate", "submit") ? html`<button @click=${() => runNow(page, schedule, runs)}>Run now</button>
          <button @click=${() => backfill(page, schedule)}>Run past ticks</button>
          <button ?disabled=${schedule.redacted} title=${schedule.redacted ? "Your key needs the scope read-args" : nothing}
            @click=${() => edit(page, schedule.id)}>Edit</button>` : nothing}
        ${page.may("operate") ? html`${schedule.status === "PAUSED"
          ? html`<button class="primary" @click=${() => resume(page, schedule)}>Resume</button>`
          : html`<button ?disabled=${schedule.status === "DONE"} @click=${() => pause(page, schedule)}>Pause</button>`}
          <button @click=${() => drop(page, schedule)}>Delete</button>` : nothing}
      </div>
    </div>
    ${schedule.problem ? html`<div class="notice"><span>${schedule.problem}</span></div>` : nothing}
    ${schedule.note ? html`<div class="notice"><span>${schedule.note}</span></div>` : nothing}
    ${schedule.differs.length ? html`<div class="notice"><span>${schedule.differs.join(", ")}: changed here, not in the code.
      ${page.may("operate") ? html`<a href="#" @click=${(e) => (e.preventDefault(), reset(page, schedule))}>Return to the code</a>` : nothing}</span></div>` : nothing}
    <div class="columns">
      ${card("Schedule", html`<div class="body">${facts([
        ["When", html`${schedule.words ?? nothing} <code>${when(schedule)}</code>`], ["Time zone", schedule.zone], ["Dialect", schedule.dialect], ["Task", schedule.task],
        ["Queue", schedule.queue], ["Arguments", schedule.args ? html`<code>${JSON.stringify(schedule.args)}</code>` : null],
        ["Missed ticks", schedule.catchUp], ["If one still runs", schedule.overlap], ["Fired", schedule.fired],
        ["Comes from", schedule.origin === "code" ? "the code of workers" : "the REST API"],
      ])}</div>`)}
      ${card("Next", html`<div class="body grid">${schedule.status === "PAUSED" ? html`<p class="muted">When it is resumed:</p>` : nothing}
        ${schedule.status === "DONE" || preview?.ticks.length === 0 ? html`<p class="muted">No further tick.</p>` : !preview ? unknown()
          : preview.ticks.map((tick) => html`<div>${exactTime(tick.tick)} <span class="muted">${time(tick.fireAt)}</span></div>`)}
        ${(preview?.warnings ?? []).map((text) => html`<p class="notice">${text}</p>`)}</div>`)}
    </div>
    ${card("Runs", runs.length ? html`<div class="body">${bars(runs)}</div>${table(RUN, runs)}` : empty("It has not run yet", "Runs appear here, also those that were missed."))}
    ${older(page, next)}
    ${schedule.kwargs && Object.keys(schedule.kwargs).length ? card("Keyword arguments", html`<div class="body">${code(json(schedule.kwargs))}</div>`) : nothing}`;
}
