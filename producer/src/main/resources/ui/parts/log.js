// What the attempts of a task have logged. While one runs, its new lines are read once a second.
import { html, nothing } from "../lib/lit-html.js";
import { get } from "../api.js";
import { card, settings } from "./format.js";

const PAUSE = 1000;
const MOST_LINES = 1000;
const MOST_ATTEMPTS = 10; // as many as the producer keeps
const TONES = { WARN: "warn", ERROR: "bad" };

/** Reads new lines of an attempt. A worker that refuses to show them is not asked again; after a failure, the next try follows. */
async function read(page, id, number) {
  const { state } = page;
  const logs = (state.logs ??= {});
  const last = () => logs[number]?.lines.at(-1)?.seq ?? 0;
  let next;
  try {
    next = await get(["tasks", id, "log"], { attempt: number, after: last() });
  } catch (e) {
    next = { running: true, lines: [], fault: e.message };
  }
  const before = logs[number];
  const fresh = next.lines.filter((line) => line.seq > last()); // another call may have read them
  logs[number] = { ...next, lines: [...(before?.lines ?? []), ...fresh].slice(-MOST_LINES), truncated: before?.truncated || next.truncated };
  if (page.state !== state) return; // the user is on another page
  if (next.running && !next.unavailable) readLater(page, id, number);
  page.update();
}

function readLater(page, id, number) {
  const { state } = page;
  clearTimeout(state.logTimer);
  state.logTimer = setTimeout(() => page.state === state && (page.isLive() ? read : readLater)(page, id, number), PAUSE);
}

/** Reads the log of the latest attempt, unless that is done or under way. */
export function watchLog(page, task) {
  const newest = Math.max(0, ...Object.keys(page.state.logs ?? {}));
  if (newest > task.attempts) page.state.logs = {}; // a part of a group continues with other items
  const log = page.state.logs?.[task.attempts];
  const isRunning = task.state === "STARTED";
  if (task.attempts && page.may("read-args") && (!log || (log.running && !isRunning))) read(page, task.id, task.attempts);
}

function clockTime() {
  const format = new Intl.DateTimeFormat("en-GB", {
    hour: "2-digit", minute: "2-digit", second: "2-digit", fractionalSecondDigits: 3, ...(settings.utc && { timeZone: "UTC" }),
  });
  return (iso) => format.format(new Date(iso));
}

const hint = (text) => html`<p class="muted">${text}</p>`;

function content(log) {
  if (!log) return hint("Loading…");
  if (!log.lines.length) {
    if (log.unavailable || log.fault) return hint(`The log is not available while the task runs: ${log.unavailable ?? log.fault}`);
    return log.running
      ? hint("It has logged nothing yet.")
      : hint("This attempt has no log. Workers keep INFO and above for failed attempts, and for all attempts with warren.worker.capture-logs=all.");
  }
  const time = clockTime();
  return html`${log.truncated ? hint("Older lines are missing.") : nothing}${log.fault ? hint(`New lines may be missing: ${log.fault}`) : nothing}
    <div class="log" tabindex="0"><pre class="code">${log.lines.map((line) =>
      html`<span class=${TONES[line.level] ?? ""}>${`${time(line.at)} ${line.level.padEnd(5)} ${line.logger}: ${line.text}\n`}</span>`)}</pre></div>`;
}

/** The logs, the latest attempt first. Those of earlier attempts are read when the user opens them. */
export function logs(page, task, attempts) {
  const numbers = attempts.map((one) => one.number).slice(-MOST_ATTEMPTS).reverse();
  if (!numbers.length || !page.may("read-args")) return nothing;
  const all = page.state.logs ?? {};
  const open = (number) => (event) => event.target.open && !all[number] && read(page, task.id, number);
  return card("Log", html`<div class="body grid">${numbers.length === 1
    ? content(all[numbers[0]])
    : numbers.map((number, i) => html`<details ?open=${i === 0} @toggle=${open(number)}>
        <summary>Attempt ${number}</summary>${content(all[number])}</details>`)}</div>`);
}
