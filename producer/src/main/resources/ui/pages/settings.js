// How this browser shows the console.
import { html } from "../lib/lit-html.js";
import { facts, settings } from "../parts/format.js";

export const once = true;
export const title = () => "Settings";

const change = (name) => (event) => {
  settings.set(name, event.target.value);
  dispatchEvent(new Event("warren-settings"));
};

const choice = (name, label, value, options) => html`<label
  >${label}<select @change=${change(name)}>
    ${Object.entries(options).map(([key, text]) => html`<option value=${key} ?selected=${`${value}` === key}>${text}</option>`)}
  </select></label
>`;

export const view = (page) => html`
  <div class="head"><h1>Settings</h1></div>
  <section class="card narrow">
    <div class="body form">
      ${choice("theme", "Theme", settings.theme, { system: "As the system", light: "Light", dark: "Dark" })}
      ${choice("utc", "Time zone", settings.utc, { false: "Local time", true: "UTC" })}
      ${choice("exactTimes", "Times (a tap on one also switches)", settings.exactTimes, { false: "How long ago", true: "Also the exact time" })}
      ${choice("every", "Refresh", settings.every, { 1: "Every second", 2: "Every 2 s", 5: "Every 5 s", 15: "Every 15 s", 30: "Every 30 s", 60: "Every minute", 0: "Off" })}
      <p class="muted">This browser keeps these settings.</p>
    </div>
  </section>
  ${page.me
    ? html`<section class="card narrow"><header><h2>You</h2></header><div class="body">
        ${facts([["Name", page.me.caller], ["Scopes", page.me.scopes.join(", ")], ["Producer", page.me.version]])}</div></section>`
    : ""}
`;
