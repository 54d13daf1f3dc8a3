// Questions and short notes.
import { html, nothing, render } from "../lib/lit-html.js";

const place = document.getElementById("dialogs");

export const isOpen = () => Boolean(place.querySelector("dialog[open]"));

/** Refuses a text that is not one JSON value, and names its field. */
export function requireJson(label, text) {
  try {
    JSON.parse(text);
  } catch (e) {
    throw new Error(`${label}: ${text.trim() ? e.message : "it must not be empty"}`, { cause: e });
  }
}

/** Words a refusal with the labels of the fields that it names. */
function labelled({ body, message }, fields) {
  const errors = body?.parameter ? [{ pointer: `/${body.parameter}`, detail: message.replace(`${body.parameter} `, "") }] : body?.errors;
  return errors?.map(({ pointer, detail }) => {
    const place = (field) => `${field.pointer ?? `/${field.name}`}/`;
    const field = fields.find((one) => `${pointer}/`.startsWith(place(one)));
    return `${field ? `${field.label}: ` : ""}${pointer.slice(field ? place(field).length : 1)} ${detail}`;
  }).join("\n") ?? message;
}

/**
 * Asks before something changes. Fields are {name, label, value, rows, type, pointer}; one with rows holds JSON. Without `confirm`, the dialog only informs.
 * Returns their values, or null if the user cancels. The action may refuse: then its words are shown.
 */
export function ask({ title, text = "", fields = [], confirm, danger = false, action = async (values) => values }) {
  return new Promise((resolve) => {
    let fault = "";
    let isBusy = false;
    let isClosed = false;
    const close = (result) => {
      if (isClosed) return;
      isClosed = true;
      place.querySelector("dialog")?.close();
      render(nothing, place);
      resolve(result);
    };
    const submit = async (event) => {
      event.preventDefault();
      const values = Object.fromEntries(new FormData(event.target));
      isBusy = true;
      draw();
      try {
        for (const { name, label, value, rows } of fields) if (rows && (value || values[name].trim())) requireJson(label, values[name]);
        close((await action(values)) ?? true);
      } catch (e) {
        if (isClosed) return say(e.message, true);
        fault = e.words ?? labelled(e, fields);
        isBusy = false;
        draw();
      }
    };
    const field = ({ name, label, value = "", rows, type = "text", hint }) => html`<label
      >${label}${rows
        ? html`<textarea name=${name} rows=${rows} .defaultValue=${value} spellcheck="false"></textarea>`
        : html`<input name=${name} type=${type} .defaultValue=${value} autocomplete="off" />`}${hint
        ? html`<small class="muted">${hint}</small>`
        : nothing}</label
    >`;
    const draw = () =>
      render(
        html`<dialog aria-labelledby="question" @cancel=${(e) => { e.preventDefault(); close(null); }}
          @click=${(e) => { if (e.target.matches("a[href^='#']")) setTimeout(() => close(null)); }}>
          <form class="form" @submit=${submit}>
            <h2 id="question">${title}</h2>
            ${text ? html`<div class="anywhere">${text}</div>` : nothing} ${fields.map(field)}
            ${fault ? html`<p class="fault" role="alert">${fault}</p>` : nothing}
            <div class="buttons">
              <button type="button" @click=${() => close(null)}>${!confirm ? "Close" : confirm.startsWith("Cancel") ? "Go back" : "Cancel"}</button>
              ${confirm ? html`<button class=${danger ? "danger" : "primary"} ?disabled=${isBusy}>${confirm}</button>` : nothing}
            </div>
          </form>
        </dialog>`,
        place,
      );
    draw();
    const dialog = place.querySelector("dialog");
    dialog.showModal();
    (dialog.querySelector("input, textarea") || dialog.querySelector(".buttons button")).focus();
  });
}

const toasts = document.getElementById("toasts");

/** Says what has happened; errors stay for longer. */
export function say(text, isBad = false) {
  const toast = document.createElement("div");
  toast.className = isBad ? "toast bad" : "toast";
  toast.textContent = text;
  toasts.append(toast);
  setTimeout(() => toast.remove(), isBad ? 9000 : 4000);
}

/** Runs an action and says how it ended; without words for success, only a failure. */
export async function attempt(done, action) {
  try {
    await action();
    if (done) say(done);
    return true;
  } catch (e) {
    say(e.message, true);
    return false;
  }
}
