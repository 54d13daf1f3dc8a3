// A queue as the store and the broker know it, and its pause. The broker may be away.
import { html, nothing } from "../lib/lit-html.js";
import { Problem, get, optional, post } from "../api.js";
import { act } from "./actions.js";
import { caller, exactTime } from "./format.js";

/** @typedef {{name: string, etag: string, paused: {by?: string, reason?: string, until?: string} | null, size?: number, due?: number}} Queue */

const MINUTE = 60_000;
const MAX_MINUTES = 525_600;

/** @returns {Promise<Queue[]>} without the broker's counts while it is away */
export async function loadQueues() {
  const [pauses, counted] = await Promise.all([get("pauses"), optional(get("queues"))]);
  const counts = new Map(counted?.map((/** @type {Queue} */ one) => [one.name, one]));
  return pauses.filter((/** @type {Queue} */ one) => !counted || counts.has(one.name)).map((/** @type {Queue} */ one) => ({ ...counts.get(one.name), ...one }));
}

/**
 * @param {string} name
 * @returns {Promise<Queue>}
 */
export async function loadQueue(name) {
  const [pauses, counts] = await Promise.all([get("pauses"), optional(get(["queues", name]))]);
  const pause = pauses.find((/** @type {Queue} */ one) => one.name === name);
  if (!pause) throw new Problem(404, { title: "No queue of this name is configured, and no worker has consumed one" });
  return { ...counts, ...pause };
}

/**
 * Returns how many tasks are due and have not begun: in `all`, which is null if a part is unknown, and by the `places` where they wait.
 *
 * @param {Queue} queue
 * @param {any} load
 * @param {any} overview
 */
export function waitingIn(queue, load, overview) {
  const places = Object.entries({
    "in the queue": queue.size + queue.due,
    "in workers": load?.backlog - load?.running - load?.waiting - load?.due - load?.outbox - load?.dueWithin60s,
    "in the database": load?.outbox,
    "behind limits or keys": overview ? overview.turns.find((/** @type {{queue: string}} */ one) => one.queue === queue.name)?.tasks ?? 0 : NaN,
  });
  const all = places.reduce((sum, [, tasks]) => sum + tasks, 0);
  return { all: Number.isNaN(all) ? null : all, places: places.filter(([, tasks]) => tasks > 0) };
}

/** @param {string} word */
const outcome = (word) => (/** @type {{pending?: boolean}} */ { pending }) => `${word}${pending ? ". Workers learn of it when the broker is back" : ""}`;

/** @param {string} minutes */
const end = (minutes) => (Number(minutes) >= 1 && Number(minutes) <= MAX_MINUTES ? new Date(Date.now() + Number(minutes) * MINUTE) : undefined);

/**
 * @param {any} page
 * @param {Queue} queue
 */
const pause = (page, { name, etag }) =>
  act(page, {
    title: "Pause this queue?", target: name, etag, confirm: "Pause", done: outcome("Paused"),
    text: (/** @type {{minutes: string}} */ { minutes }) =>
      `Running tasks finish. Others wait until ${end(minutes) ? exactTime(end(minutes)) : "you resume the queue"}, also across restarts.`,
    fields: [{ name: "reason", label: "Reason (others see it)" }, { name: "minutes", pointer: "/until", label: "Minutes", min: 1, max: MAX_MINUTES, hint: "Empty: until you resume it" }],
    send: ({ reason, minutes }, seen) => post(["queues", name, "pause"], { reason: reason || undefined, until: end(minutes) }, seen),
  });

/**
 * @param {any} page
 * @param {Queue} queue
 */
const resume = (page, { name, etag, paused }) =>
  act(page, {
    title: "Resume this queue?", target: name, etag, confirm: "Resume", done: outcome("Resumed"),
    text: `This ends the pause by ${caller(paused.by)}${paused.reason ? ` (${paused.reason})` : ""}. Workers take its tasks again.`,
    send: (_, seen) => post(["queues", name, "resume"], {}, seen),
  });

/**
 * @param {any} page
 * @param {Queue} queue
 */
export const pauseButton = (page, queue) => (!page.may("operate") ? nothing : queue.paused
  ? html`<button class="primary" @click=${() => resume(page, queue)}>Resume</button>`
  : html`<button @click=${() => pause(page, queue)}>Pause</button>`);
