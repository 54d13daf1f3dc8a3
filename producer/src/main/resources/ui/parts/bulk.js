// Cancel, run again or delete all tasks that match a filter.
import { html, nothing } from "../lib/lit-html.js";
import { post } from "../api.js";
import { act } from "./actions.js";
import { ask, prepare, say } from "./dialogs.js";
import { count, duration, quoted, settings } from "./format.js";

const ACTIONS = {
  cancel: { label: "Cancel all", verb: "Cancel", after: "", text: "Tasks that run are interrupted. The others do not begin.", scopes: ["operate", "cancel"], danger: true },
  retry: { label: "Run all again", verb: "Run", after: " again", text: "Each one becomes a new task with the same arguments. The old ones stay. Tasks that have already run again are left out.", scopes: ["operate", "submit"] },
  delete: { label: "Delete all", verb: "Delete", after: "", text: "Their arguments, results and errors are lost for good.", scopes: ["operate", "cancel"], danger: true },
  erase: { label: "Erase all", verb: "Erase", after: "", text: "This also removes their children, undo calls, retries, dead letters and blobs, and reports what it could not remove.", scopes: ["operate", "cancel"], danger: true },
  resume: { label: "Resume all", verb: "Resume", after: "", text: "Each held task goes on behind its last recorded step. One that has begun steps after its failure stays held.", scopes: ["operate"], isRepair: true },
  from: { label: "Resume all from a step", verb: "Resume", after: "", text: "In each held task, that step and all later ones run again.", scopes: ["operate"], isRepair: true, order: { action: "resume" }, fields: [{ name: "from", label: "Step" }] },
  keep: { label: "Resume all and keep later steps", verb: "Resume", after: "", text: "Each held task repeats its failure. The steps that have followed it do not run again.", scopes: ["operate"], isRepair: true, order: { action: "resume", keep: true } },
  fail: { label: "Fail all", verb: "Fail", after: "", text: "Each held task fails, and its undo calls run.", scopes: ["operate", "cancel"], danger: true, isRepair: true },
  abandon: { label: "Fail all without undo", verb: "Fail", after: " without undo", text: "Each held task fails, and no undo call runs.", scopes: ["operate", "cancel"], danger: true, isRepair: true },
};
export const UNFINISHED = ["SCHEDULED", "QUEUED", "STARTED", "RETRYING"];

export const title = ({ action, filter }) => `${ACTIONS[action].verb}${ACTIONS[action].after}: ${filter || "all tasks"}`;

/** A search whose dates are in the time zone that the console shows. */
export const zoned = (q) =>
  q && !settings.utc && /(^|\s)-?(submitted|started|finished|due|since):\S*\d{4}-\d\d-\d\d/i.test(q) && !/(^|\s)zone:/i.test(q)
    ? `${q} zone:${Intl.DateTimeFormat().resolvedOptions().timeZone}`
    : q;

/** The filter of a list of tasks as one search. */
export function search(query) {
  const term = (name) => query.get(name) && `${name}:${quoted(query.get(name))}`;
  const state = query.get("state") && `state:${query.get("state").toLowerCase()}`;
  return [state, term("task"), term("queue"), term("group"), zoned(query.get("q"))].filter(Boolean).join(" ");
}

/** Counts first, and begins only when the user has seen the number. */
export async function start(page, action, filter) {
  const { label, verb, after, text, danger, fields } = ACTIONS[action];
  const order = { action, filter, ...ACTIONS[action].order };
  const found = await prepare(() => post("bulk", { ...order, dryRun: true }));
  if (!found) return;
  const { value, exact } = found.matches;
  if (!value && exact && action !== "erase") return say(`${label}: no stored task matches${action === "retry" ? ", or all have run again" : ""}`);
  const tasks = value || exact ? `${exact ? "" : "more than "}${count(value, "task")}` : "all tasks that a longer search finds";
  const outcomes = found.forecast?.outcomes ?? {};
  const ofGroups = outcomes["part-of-group"] ? "Failed items run again on the page of their group." : "";
  if (action === "retry" && found.forecast?.exact && !outcomes.resumed && !outcomes.anew) {
    return ask({ title: "None of these tasks can run again here", text: `${found.forecast.text} ${ofGroups}` });
  }
  const operation = await act(page, {
    title: `${verb} ${tasks}${after}?`,
    target: html`Filter: <code>${filter}</code>`,
    text: html`${text} This applies only to stored tasks.
      ${found.forecast ? html`<p><b>${found.forecast.text}</b> ${ofGroups}</p>` : nothing}
      ${value > 100 ? `This takes ${exact ? "about" : "more than"} ${duration(value / 100)}; you can stop it.` : nothing}`,
    confirm: `${verb} them${after}`,
    danger,
    fields,
    send: (values) => post("bulk", { ...order, ...values, token: found.token }),
  });
  if (operation) location.hash = "#/bulk";
}

/** Buttons for the tasks of a list; only finished tasks can run again, and only with a chosen state. */
export function buttons(page) {
  const { query } = page;
  const state = query.get("state");
  const hasState = state || /(^|\s)state:/i.test(query.get("q") ?? "");
  const isOfHeld = /(^|\s)held:true/i.test(query.get("q") ?? "");
  const isOfSomebody = !state && /(^|\s)(label\.|key:|args?[.:]|kwargs\.)/i.test(query.get("q") ?? "");
  const fitting = Object.keys(ACTIONS).filter((action) =>
    page.may(...ACTIONS[action].scopes) && (action === "erase" ? isOfSomebody : ACTIONS[action].isRepair ? isOfHeld : action === "cancel" ? !state || UNFINISHED.includes(state) : hasState && !UNFINISHED.includes(state)));
  return search(query) && fitting.length
    ? html`<span class="muted">All that match:</span> ${fitting.map((action) =>
        html`<button @click=${() => start(page, action, search(query))}>${ACTIONS[action].label}</button>`)}`
    : nothing;
}
