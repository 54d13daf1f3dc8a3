// Suggestions for the last term of a search, in the browser's own list.
import { html, render } from "../lib/lit-html.js";
import { get, optional } from "../api.js";
import { quoted } from "./format.js";

const FIELDS = ["task", "queue", "worker", "error", "schedule", "label"];
const PAUSE = 150;
let timer = 0;
let latest = 0;

/** What could stand in place of a term: a value of its field, or the name of a task. */
async function completions(term) {
  const [, minus, field, prefix] = /^(-?)(?:([a-z]+(?:\.[\w.-]+)?):)?"?(.*)$/.exec(term);
  const { values } = await optional(get("suggest", { field: field ?? "task", prefix }), { values: [] });
  const fields = field ? [] : FIELDS.filter((one) => one.startsWith(prefix)).map((one) => `${minus}${one}:`);
  return [...fields, ...values.map((value) => `${minus}${field ?? "task"}:${quoted(value)}`)];
}

/** Handles the input event of a search field that has a list. */
export function suggest({ target }) {
  const { list, value } = target;
  const [before, term] = /^(.*\s)?(\S*)$/.exec(value).slice(1);
  const mine = ++latest;
  clearTimeout(timer);
  timer = setTimeout(async () => {
    const found = term ? await completions(term).catch(() => []) : []; // such as an unknown field
    if (mine === latest) render(found.map((one) => html`<option value=${(before ?? "") + one}></option>`), list);
  }, PAUSE);
}
