// Values as people read them.
import { html, nothing } from "../lib/lit-html.js";

export const settings = {
  get utc() {
    return localStorage.getItem("warren.utc") === "true";
  },
  get exactTimes() {
    return localStorage.getItem("warren.exactTimes") === "true";
  },
  get every() {
    return Number(localStorage.getItem("warren.every") ?? 2);
  },
  get theme() {
    return localStorage.getItem("warren.theme") || "system";
  },
  set: (name, value) => localStorage.setItem(`warren.${name}`, value),
};

const STATES = {
  SCHEDULED: ["", "scheduled"],
  QUEUED: ["", "queued"],
  PENDING: ["", "waits"],
  STARTED: ["busy", "running"],
  RUNNING: ["busy", "running"],
  RETRYING: ["warn", "retrying"],
  SUCCEEDED: ["good", "succeeded"],
  FAILED: ["bad", "failed"],
  REVOKED: ["", "cancelled"],
  EXPIRED: ["warn", "expired"],
  ACTIVE: ["good", "active"],
  FAILING: ["bad", "failing"],
  STALLED: ["warn", "stalled"],
  PAUSED: ["warn", "paused"],
  DONE: ["good", "done"],
  STOPPED: ["warn", "stopped"],
  FIRED: ["good", "fired"],
  MANUAL: ["busy", "run by hand"],
  MISSED: ["bad", "missed"],
  SKIPPED: ["warn", "skipped"],
  BUFFERED: ["warn", "waits"],
  DUPLICATE: ["", "ran before"],
  OPEN: ["bad", "open"],
  REGRESSED: ["bad", "came back"],
  IGNORED: ["", "ignored"],
  RESOLVED: ["good", "resolved"],
  online: ["good", "online"],
  silent: ["bad", "silent"],
  offline: ["", "offline"],
};

export const FINAL = new Set(["SUCCEEDED", "FAILED", "REVOKED", "EXPIRED"]);

export const word = (state) => (STATES[state] || ["", state])[1];
export const tone = (state) => (STATES[state] || [""])[0];
export const chip = (state) => html`<span class="chip ${tone(state)}">${word(state)}</span>`;

const WAITS = { sleep: ["", "sleeping"], signal: ["warn", "awaits signal"], children: ["busy", "awaits children"], repair: ["bad", "held"] };

/** Tone and word of what a scheduled task waits for; null for a task in another state. */
export const waitOf = (task) => (task.state === "SCHEDULED" ? WAITS[task.waitingFor?.reason] ?? ["", "delayed"] : null);

const NUMBER = new Intl.NumberFormat("en", { maximumFractionDigits: 2 });
export const number = (value) => (value === null || value === undefined || Number.isNaN(value) ? "–" : NUMBER.format(value));
export const count = (value, one, many = `${one}s`) => `${number(value)} ${value === 1 ? one : many}`;

export function bytes(value) {
  if (value === null || value === undefined) return "–";
  const unit = Math.min(3, Math.floor(Math.log2(Math.max(value, 1)) / 10));
  return `${(value / 1024 ** unit).toFixed(unit && value / 1024 ** unit < 100 ? 1 : 0)} ${["B", "kB", "MB", "GB"][unit]}`;
}

/** Seconds in the two largest units that matter: 75 is "1 min 15 s". */
export function duration(seconds) {
  if (seconds === null || seconds === undefined || Number.isNaN(seconds)) return "–";
  if (seconds < 1) return `${Math.round(seconds * 1000)} ms`;
  if (seconds < 10) return `${Number(seconds.toFixed(1))} s`;
  const units = [[86400, "d"], [3600, "h"], [60, "min"], [1, "s"]];
  const first = units.findIndex(([size]) => seconds >= size);
  return units
    .slice(first, first + 2)
    .map(([size, name], i) => [Math.floor((i ? seconds % units[first][0] : seconds) / size), name])
    .filter(([value], i) => i === 0 || value)
    .map(([value, name]) => `${value} ${name}`)
    .join(" ");
}

export const between = (from, to) => (from && to ? (new Date(to) - new Date(from)) / 1000 : undefined);

export function exactTime(iso) {
  const options = { dateStyle: "medium", timeStyle: "long", ...(settings.utc && { timeZone: "UTC" }) };
  return new Intl.DateTimeFormat("en-GB", options).format(new Date(iso));
}

/** The time of day; with the day if a chart is long. */
export const clock = (time, isLong) =>
  new Intl.DateTimeFormat("en-GB", {
    ...(isLong ? { day: "numeric", month: "short" } : { hour: "2-digit", minute: "2-digit" }),
    ...(settings.utc && { timeZone: "UTC" }),
  }).format(time);

/** How long ago, or in how long. Lists of facts also show the exact time; other places do after a tap on any time. */
export function time(iso) {
  if (!iso) return html`<span class="muted">–</span>`;
  const seconds = (Date.now() - new Date(iso)) / 1000;
  const near = Math.abs(seconds) < 5;
  const text = near ? "now" : seconds > 0 ? `${short(seconds)} ago` : `in ${short(-seconds)}`;
  const exact = exactTime(iso);
  return html`<time datetime=${iso} title=${exact}>${text}<span class="exact"> (${exact})</span></time>`;
}

/** Whole seconds, in two units. */
export const short = (seconds) => duration(seconds && Math.round(seconds));

/** An ISO duration such as PT1M30S in words; any other text as it is. */
export function isoDuration(text) {
  const [isTime, hours = 0, minutes = 0, seconds = 0] = /^PT(?=\d)(?:(\d+)H)?(?:(\d+)M)?(?:([\d.]+)S)?$/.exec(text) ?? [];
  return isTime ? duration(hours * 3600 + minutes * 60 + Number(seconds)) : text;
}

/** JSON text for people; numbers keep all their digits. */
export const json = (value) => JSON.stringify(value, null, 2) ?? "";
export const brief = (value, length = 120) => {
  const text = JSON.stringify(value, (name, part) => (part?.__warren_codecs__ ? "[encoded]" : part)) ?? "";
  return text.length > length ? `${text.slice(0, length)}…` : text;
};

const LONGEST_CODE = 256 * 1024;

/** A text or a value. A long one is cut; `whole` is the address of all of it. */
export function code(value, whole) {
  const text = typeof value === "string" ? value : json(value);
  return html`<pre class="code" tabindex="0">${text.slice(0, LONGEST_CODE)}</pre>${text.length > LONGEST_CODE
    ? html`<p class="muted">These are the first 256 kB. ${whole ? html`<a href=${whole}>Open the whole value</a>` : nothing}</p>`
    : nothing}`;
}

/** A link to the page of a queue, worker, schedule or task name. */
export const named = (route, name) => (name ? html`<a href=${`#/${route}/${encodeURIComponent(name)}`}>${name}</a>` : null);

/** A value as a search needs it. */
export const quoted = (value) => (/[\s,"]/.test(value) ? `"${value.replace(/["\\]/g, "\\$&")}"` : value);

export const facts = (pairs) =>
  html`<dl class="facts">${pairs.map(([name, value]) =>
    value === undefined || value === null || value === "" ? nothing : html`<dt>${name}</dt><dd>${value}</dd>`,
  )}</dl>`;

export const empty = (title, text) => html`<div class="empty"><b>${title}</b><span>${text}</span></div>`;
/** Stands for a list or a figure that could not be read. It is not an empty one. */
export const unknown = (why = "The producer cannot read this now.") => empty("Not known", why);
export const older = (page, cursor) =>
  cursor ? html`<div class="head"><div class="actions"><button @click=${() => page.search({ cursor })}>Older</button></div></div>` : nothing;
export const card = (title, body, actions = nothing) =>
  html`<section class="card"><header><h2>${title}</h2>${actions}</header>${body}</section>`;

/** A large figure; with `href` it leads to what it counts. */
export function tile(value, label, { href = "", isBad = false, note = "" } = {}) {
  const content = html`<b>${value}</b><span>${label}</span>${note ? html`<span class="note">${note}</span>` : nothing}`;
  return href ? html`<a class="tile ${isBad ? "bad" : ""}" href=${href}>${content}</a>` : html`<div class="tile">${content}</div>`;
}

/** The name of all callers of a producer that has no keys. */
export const LOOPBACK = "loopback";
export const caller = (name) => (name === LOOPBACK ? "a local user" : name || "a caller without a name");
