// Charts of the past: what the producers have counted.
import { html, nothing } from "../lib/lit-html.js";
import { get, optional } from "../api.js";
import { chart } from "./chart.js";
import { card, duration, empty, number } from "./format.js";

/** Age, in the fragment and for the producer → label. */
const RANGES = { "15m": "15 min", "1h": "1 hour", "24h": "24 hours", "7d": "7 days" };
const COLOURS = { submitted: "c0", succeeded: "c1", failed: "c2", retried: "c3", lost: "c4", expired: "c5", revoked: "c6" };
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
  const answers = await Promise.all(questions.map((question) => optional(get("series", { ...question, from }))));
  page.state.series = { asked, at, answers };
  return answers;
}

/** Links that choose the time range of all charts of a page. */
export const ranges = (page) => html`<nav class="tabs" aria-label="Time range">
  ${Object.entries(RANGES).map(([name, label]) =>
    html`<a href=${page.link({ range: name })} aria-current=${name === range(page) ? "true" : nothing}>${label}</a>`)}
</nav>`;

const step = (seconds) => (seconds === 60 ? "minute" : seconds === 3600 ? "hour" : duration(seconds));

/** A card with one of the answers; null if the producer did not answer. */
export function seriesCard(page, title, answer, actions = nothing) {
  if (!answer) return card(title, empty("No numbers", "The producer cannot read them now."), actions);
  const { metric, by, series, others, stepSeconds, ignored } = answer;
  const isCount = metric === "throughput";
  const format = isCount ? number : duration;
  const all = others ? [...series, others] : series;
  const lines = all.map(({ name, values, tasks }, i) => ({
    name: LABELS[name] ?? name,
    colour: by === "outcome" ? COLOURS[name] : `c${i}`,
    values,
    all: isCount ? number(tasks) : `latest ${format(values.findLast((value) => value !== null))}`,
  }));
  const at = (all[0]?.values ?? []).map((_, i) => Date.parse(answer.from) + i * stepSeconds * 1000);
  const charts = (page.state.charts ??= {});
  const note = isCount ? `tasks per ${step(stepSeconds)}` : `95th percentile per ${step(stepSeconds)}, ±20 %`;
  return card(
    title,
    html`<div class="body">
      ${lines.length
        ? chart({ title, lines, at, format, least: isCount ? 2 : 0, state: (charts[title] ??= {}), update: page.update })
        : empty("No tasks in this time", "Choose a longer time range.")}
      ${ignored.length ? html`<p class="muted">The chart ignores these fields of the search: ${ignored.join(", ")}.</p>` : nothing}
    </div>`,
    html`<div class="tools"><span class="muted">${note}</span>${actions}</div>`,
  );
}
