// Keyboard shortcuts. None works while the user types or holds a modifier.
import { html } from "../lib/lit-html.js";
import { ask, isOpen } from "./dialogs.js";
import { facts } from "./format.js";

const PAGES = { o: "", t: "tasks", n: "names", e: "errors", g: "groups", q: "queues", l: "limits", w: "workers", s: "schedules", d: "dead-letters", b: "bulk", r: "try" };
const MEANINGS = {
  g: html`then a page: ${Object.entries(PAGES).map(([key, name]) => html`<span class="nowrap"><kbd>${key}</kbd> ${name || "overview"}</span> `)}`,
  "/": "search",
  j: "next row",
  k: "previous row",
  Enter: "open the row",
  x: "choose the row",
  c: "cancel the task, or the chosen tasks",
  r: "run the task again, or the chosen tasks",
  p: "pause or continue the refresh",
  Esc: "close a dialog; leave a field or a row",
  "?": "this list",
};

export const help = () => ask({ title: "Keyboard shortcuts", text: facts(Object.entries(MEANINGS).map(([key, text]) => [html`<kbd>${key}</kbd>`, text])) });

const row = () => document.activeElement.closest("tr, details.card");
const choose = () => row()?.querySelector("input[type=checkbox]")?.click();

/** The focus marks the row, so Enter and screen readers need nothing more. */
function move(by) {
  const rows = [...document.querySelectorAll("main tbody tr:has(a), main details.card")];
  rows[Math.max(0, rows.indexOf(row()) + by)]?.querySelector("a, summary").focus();
}

/** Presses the button that has this key. If no task of a list is chosen, the key means the task of the row. */
function press(key) {
  if (!document.querySelector("main td :checked")) choose();
  document.querySelector(`main [aria-keyshortcuts="${key}"]`)?.click();
}

function leave() {
  document.querySelector(".menu[open]")?.removeAttribute("open");
  document.querySelector("main").focus({ preventScroll: true });
}

export function listen({ pause }) {
  const search = () => document.querySelector("main form input")?.focus();
  const actions = { "/": search, j: () => move(1), k: () => move(-1), x: choose, c: press, r: press, p: pause, "?": help };
  let isGo = false;
  addEventListener("keydown", (event) => {
    const { key, target } = event;
    if (isOpen() || event.ctrlKey || event.metaKey || event.altKey) return;
    if (key === "Escape") leave();
    if (target.closest?.("input:not([type=checkbox]), textarea, select")) return;
    if (isGo && key in PAGES) location.hash = `#/${PAGES[key]}`;
    else if (key in actions) {
      event.preventDefault(); // or a field that gets the focus would receive the key
      actions[key](key);
    }
    isGo = !isGo && key === "g";
  });
}
