// All schedules, and what they will do within a week.
import { html, nothing } from "../lib/lit-html.js";
import { get } from "../api.js";
import { card, chip, count, empty, exactTime, time } from "../parts/format.js";
import { edit } from "../parts/schedule-form.js";
import { table } from "../parts/table.js";

export const title = () => "Schedules";

const TICKS_SHOWN = 12; // of a day

export async function load(page) {
  const [list, calendar] = await Promise.all([
    get("schedules", { limit: 100, ...Object.fromEntries(page.query) }),
    get(["schedules", "calendar"]),
  ]);
  return { ...list, calendar };
}

/** {cron}, {every} or {at} as the user wrote it. */
export const when = (schedule) =>
  schedule.when.map((one) => one.cron ?? (one.every ? `every ${one.every}${one.afterEnd ? " after the end" : ""}` : `${one.at.length} timestamps`)).join(", ");

/** A schedule whose tasks do not get done is not shown as well. */
export const condition = ({ status, health }) => chip(status === "PAUSED" || health === "OK" ? status : health);

/** The ticks of a week by day; several at one minute are counted. */
function days(ticks) {
  const link = ({ id, tick }) => html`<a class="tick" href=${`#/schedules/${id}`}>${exactTime(tick).split(", ")[1]?.replace(/:\d\d /, " ")} ${id}</a>&ensp;`;
  return [...Map.groupBy(ticks, ({ tick }) => exactTime(tick).split(",")[0])].slice(0, 7).map(([day, ofDay]) => html`<tr><td class="fit nowrap"><b>${day}</b></td><td>
    ${ofDay.slice(0, TICKS_SHOWN).map(link)}
    ${ofDay.length > TICKS_SHOWN ? html`<details><summary class="muted">and ${ofDay.length - TICKS_SHOWN} more</summary>${ofDay.slice(TICKS_SHOWN).map(link)}</details>` : nothing}</td></tr>`);
}

const filters = (page) => html`<form class="filters" role="search" @submit=${(event) => {
  event.preventDefault();
  page.search({ ...Object.fromEntries(new FormData(event.target)), cursor: "" });
}}>
  <label class="grow"><span class="hidden">Part of a name</span><input name="q" .value=${page.query.get("q") ?? ""} placeholder="Search: a part of its name, or of its task's" autocomplete="off" /></label>
  <label><span class="hidden">Status</span><select name="status">${Object.entries({ "": "any status", ACTIVE: "active", PAUSED: "paused", DONE: "done" }).map(([value, label]) =>
    html`<option value=${value} .selected=${value === (page.query.get("status") ?? "")}>${label}</option>`)}</select></label>
  <button>Search</button>
</form>`;

const COLUMNS = {
  id: { label: "Schedule", kind: "name", cell: (one) => html`<a href=${`#/schedules/${one.id}`}>${one.id}</a><span class="sub">${one.task}</span>` },
  status: { label: "Status", kind: "fit", cell: (one) =>
    html`${condition(one)}${one.warnings.length ? html`<span class="sub">${count(one.warnings.length, "warning")}</span>` : nothing}` },
  when: { label: "When", kind: "wide", cell: (one) => html`${one.words ?? html`<code>${when(one)}</code>`}<span class="sub">${one.zone}</span>` },
  last: { label: "Last run", kind: "fit", cell: ({ lastRun }) =>
    (lastRun ? html`${chip(lastRun.state ?? lastRun.outcome)} <span class="muted">${time(lastRun.tick)}</span>` : nothing) },
  next: { label: "Next", kind: "fit", cell: (one) => (one.status === "ACTIVE" ? time(one.nextAt) : nothing) },
};

export const view = (page, { schedules, next, calendar }) => html`
  <div class="head"><h1>Schedules</h1>${page.may("operate", "submit") ? html`<div class="actions"><button class="primary" @click=${() => edit(page)}>New schedule</button></div>` : nothing}</div>
  ${filters(page)}
  <section class="card">${schedules.length
    ? table(COLUMNS, schedules)
    : page.query.size ? empty("No schedule matches", "Change the search.") : empty("No schedules yet", "A schedule runs a task again and again, for example each night at 2:00.")}</section>
  ${next ? html`<div class="head"><div class="actions"><button @click=${() => page.search({ cursor: next })}>More</button></div></div>` : nothing}
  ${calendar.ticks.length ? card("The next 7 days", html`<div class="scroll"><table><tbody>${days(calendar.ticks)}</tbody></table></div>`,
    calendar.frequent?.length ? html`<span class="muted">not shown: ${count(calendar.frequent.length, "schedule")} with several runs an hour</span>` : nothing) : nothing}`;
