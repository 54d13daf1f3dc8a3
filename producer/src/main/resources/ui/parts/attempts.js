// The attempts of a task as bars on one time axis, which begins at its submission. Gaps are waits.
import { html, nothing } from "../lib/lit-html.js";
import { between, card, chip, duration, exactTime, named, tone } from "./format.js";
import { table } from "./table.js";
import { stateOf } from "./task-columns.js";

const THINNEST = 1; // per cent

export function attemptsCard(task, attempts, isDurable) {
  if (!attempts.length) return nothing;
  const state = (one) => (one.error ? "FAILED" : one === attempts.at(-1) ? task.state : "lost");
  const end = (one) => one.endedAt ?? (state(one) === "STARTED" ? new Date() : null);
  const age = (time) => Math.max(0, between(task.submittedAt, time) ?? 0);
  const length = Math.max(0.001, age(task.finishedAt ?? new Date()), ...attempts.map((one) => age(end(one))));
  const bar = (one) => {
    const begin = age(one.startedAt ?? one.endedAt);
    const x = Math.min(100 - THINNEST, (begin / length) * 100);
    return html`<svg class="span ${tone(state(one))}" role="img" aria-label=${`Began ${duration(begin)} after the submission`}>
      <rect x=${`${x}%`} width=${`${Math.max(THINNEST, (age(end(one)) / length) * 100 - x)}%`} height="100%" rx="3" /></svg>`;
  };
  return card("Attempts", table({
    number: { label: "No.", kind: "number fit", cell: (one) => one.number },
    state: { label: "Outcome", kind: "fit", cell: (one) => (state(one) === task.state ? stateOf(task) : chip(state(one))) },
    worker: { label: "Worker", kind: "name", cell: (one) =>
      html`${named("workers", one.worker)}${one.version ? html` <span class="muted">${one.version}</span>` : nothing}${one.error ? html`<span class="sub">${one.error.type}: ${one.error.message}</span>` : nothing}` },
    bar: { label: html`<span>submitted</span> <span>+ ${duration(length)}</span>`, kind: "axis", cell: bar },
    took: { label: "Took", kind: "number fit", cell: (one) => duration(between(one.startedAt, end(one))) },
    began: { label: "Began", kind: "fit muted", cell: (one) => one.startedAt && exactTime(one.startedAt) },
  }, attempts), isDurable ? html`<span class="muted">each with its last run</span>` : nothing);
}
