// Charts of the past: what the producers have counted.
import { html, nothing } from "../lib/lit-html.js";
import { get, optional } from "../api.js";
import { chart } from "./chart.js";
import { card, duration, empty, named, number, unknown } from "./format.js";

/** Age, in the fragment and for the producer → label. */
const RANGES = { "15m": "15 min", "1h": "1 hour", "24h": "24 hours", "7d": "7 days" };
/** The outcomes in the order of a stack. Failures stand on the axis, where their heights can be compared. */
const COLOURS = { failed: "c2", expired: "c5", lost: "c4", retried: "c3", revoked: "c6", succeeded: "c1", submitted: "" };
/** Percentiles cannot be added up, so a question with `isInBars` asks for the width of a bar. */
const TIME_STEPS = { "15m": "30s", "1h": "1m", "24h": "5m", "7d": "1h" };
const MOST_BARS = 60;
const LABELS = { revoked: "cancelled" };
const WRITTEN_EVERY = 5000;

const range = (page) => (RANGES[page.query.get("range")] ? page.query.get("range") : "15m");

/** How long answers stay good: until new counts are written, or for a tenth of a long step. */
const freshFor = (answers) => Math.max(WRITTEN_EVERY, Math.min(...answers.map((answer) => (answer?.stepSeconds ?? 0) * 100)));

/** Asks for charts, unless the last answers are so new that hardly anything has changed. */
export async function series(page, questions) {
  const from = range(page); // an age: the browser's clock may differ from the producer's
  const asked = JSON.stringify([from, questions]);
  const last = page.state.series;
  if (last?.asked === asked && Date.now() - last.at < freshFor(last.answers)) return last.answers;
  const at = Date.now();
  const answers = await Promise.all(questions.map(({ isInBars, ...question }) =>
    optional(get("series", { ...question, from, step: isInBars ? TIME_STEPS[from] : "" }))));
  page.state.series = answers.includes(null) ? null : { asked, at, answers };
  return answers;
}

/** Links that choose the time range of all charts of a page. */
export const ranges = (page) => html`<nav class="tabs" aria-label="Time range">
  ${Object.entries(RANGES).map(([name, label]) =>
    html`<a href=${page.link({ range: name })} aria-current=${name === range(page) ? "true" : nothing}>${label}</a>`)}
</nav>`;

const step = (seconds) => (seconds === 60 ? "minute" : seconds === 3600 ? "hour" : duration(seconds));

const noTasks = () => empty("No tasks in this time", "Choose a longer time range.");

/** Adds up neighbouring counts until they are few enough for bars. A bar keeps its time from one answer to the next. */
function widened({ from, stepSeconds, metric }, all) {
  const points = all[0]?.values.length ?? 0;
  const each = metric === "throughput" ? [1, 2, 3, 6, 12].find((some) => points / some <= MOST_BARS + 1) : 1;
  const first = Date.parse(from) / 1000 / stepSeconds;
  const bar = (i) => Math.floor((first + i) / each) - Math.floor(first / each);
  const at = Array.from({ length: points && bar(points - 1) + 1 }, (_, i) => (Math.floor(first / each) + i) * each * stepSeconds * 1000);
  const added = (values) => values.reduce((sums, value, i) => ((sums[bar(i)] += value), sums), at.map(() => 0));
  return { at, seconds: each * stepSeconds, lines: each === 1 ? all : all.map((line) => ({ ...line, values: added(line.values) })) };
}

/** A card with one of the answers; null if the producer did not answer. Times must be of one series. */
export function seriesCard(page, title, answer, actions = nothing) {
  if (!answer) return card(title, unknown(), actions);
  const { metric, by, series, others, ignored } = answer;
  const isCount = metric === "throughput";
  const format = isCount ? number : duration;
  const order = Object.keys(COLOURS);
  const { at, seconds, lines: all } = widened(answer, others ? [...series, others] : series);
  const lines = (by === "outcome" ? all.toSorted((one, other) => order.indexOf(one.name) - order.indexOf(other.name)) : all)
    .map(({ name, values, tasks, p95 }, i) => ({
      name: by === "outcome" ? LABELS[name] ?? name : name,
      colour: by === "outcome" ? COLOURS[name] : `c${i}`,
      values,
      all: isCount ? number(tasks) : format(p95),
    }));
  const charts = (page.state.charts ??= {});
  return card(
    title,
    html`<div class="body">
      ${lines.length ? chart({ title, lines, at, format, least: isCount ? 2 : 0, state: (charts[title] ??= {}), update: page.update }) : noTasks()}
      ${ignored.length ? html`<p class="muted">The chart ignores these fields of the search: ${ignored.join(", ")}.</p>` : nothing}
    </div>`,
    html`<div class="tools"><span class="muted">${isCount ? "" : "p95 "}per ${step(seconds)}</span>${actions}</div>`,
  );
}

/** A card with the times of an answer over its whole range, the slowest first. Names lead to their pages. */
export function timesCard(title, answer, route) {
  if (!answer?.series.length) return card(title, answer ? noTasks() : unknown());
  const rows = [...answer.series.toSorted((one, other) => other.p95 - one.p95), ...(answer.others ? [answer.others] : [])];
  const longest = Math.max(1e-3, ...rows.map(({ p95 }) => p95 ?? 0));
  return card(title, html`<ul class="times">${rows.map((one) => html`<li>
    <span class="anywhere">${one === answer.others ? one.name : named(route, one.name)}</span>
    <svg class="share" aria-hidden="true"><rect class="c0" width=${`${Math.max(1, ((one.p95 ?? 0) / longest) * 100)}%`} height="100%" /></svg>
    <b>${duration(one.p95)}</b></li>`)}</ul>`, html`<span class="muted" title="95 % of the tasks took no longer, ±20 %">p95</span>`);
}
