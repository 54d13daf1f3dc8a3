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

/** Refuses what is no whole number in a field's range. An empty field passes unless it has had a value. */
function requireNumber({ label, value, min, max = Infinity }, text) {
  if (!value && !text.trim()) return;
  if (/^\d+$/.test(text.trim()) && Number(text) >= min && Number(text) <= max) return;
  throw new Error(`${label}: enter a whole number ${max === Infinity ? `from ${min} on` : `from ${min} to ${max.toLocaleString("en")}`}${value ? "" : ", or leave it empty"}`);
}

/** Words a refusal, once, with the labels of the fields that it names. */
export function labelled({ body, message }, fields) {
  const errors = body?.parameter ? [{ pointer: `/${body.parameter}`, detail: message.replace(`${body.parameter} `, "") }] : body?.errors;
  return errors?.map(({ pointer, detail }) => {
    const place = (field) => `${field.pointer ?? `/${field.name}`}/`;
    const field = fields.find((one) => `${pointer}/`.startsWith(place(one)));
    return `${field ? `${field.label}: ` : ""}${pointer.slice(field ? place(field).length : 1)} ${detail}`;
  }).join("\n") ?? message;
}

/**
 * Asks before something changes. Fields are {name, label, value, rows, min, max, choices, type, pointer}; one with rows holds JSON, and one with min a whole number.
 * The text may be a function of their values. Without `confirm`, the dialog only informs. It ends with its page.
 * Returns their values, or null if the user cancels. The action may refuse: then its words are shown.
 */
export function ask({ title, text = /** @type {unknown} */ (""), fields = [], confirm, danger = false, action = async (values) => values }) {
  return new Promise((resolve) => {
    let fault = "";
    let isBusy = false;
    let isClosed = false;
    let entered = Object.fromEntries(fields.map(({ name, value = "" }) => [name, value]));
    const leave = () => close(null);
    const close = (result) => {
      if (isClosed) return;
      isClosed = true;
      removeEventListener("hashchange", leave);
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
        for (const one of fields) {
          if (one.rows && (one.value || values[one.name].trim())) requireJson(one.label, values[one.name]);
          if (one.min !== undefined) requireNumber(one, values[one.name]);
        }
        close((await action(values)) ?? true);
      } catch (e) {
        if (isClosed) return say(e.message, true);
        fault = e.words ?? labelled(e, fields);
        isBusy = false;
        draw();
      }
    };
    const field = ({ name, label, value = "", rows, min, choices, type = "text", hint }) => html`<label
      >${label}${rows
        ? html`<textarea name=${name} rows=${rows} .defaultValue=${value} spellcheck="false"></textarea>`
        : choices ? html`<select name=${name}>${["", ...choices].map((one) => html`<option value=${one}>${one}</option>`)}</select>`
        : html`<input name=${name} type=${type} inputmode=${min === undefined ? nothing : "numeric"} .defaultValue=${value} autocomplete="off" />`}${hint
        ? html`<small class="muted">${hint}</small>`
        : nothing}</label
    >`;
    const draw = () =>
      render(
        html`<dialog aria-labelledby="question" @cancel=${(e) => { e.preventDefault(); close(null); }}
          @click=${(e) => { if (e.target.matches("a[href^='#']")) setTimeout(() => close(null)); }}>
          <form class="form" @submit=${submit} @input=${(e) => ((entered = Object.fromEntries(new FormData(e.currentTarget))), draw())}>
            <h2 id="question">${title}</h2>
            ${text ? html`<div class="anywhere">${typeof text === "function" ? text(entered) : text}</div>` : nothing} ${fields.map(field)}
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
    addEventListener("hashchange", leave);
    (dialog.querySelector("input, textarea, select") || dialog.querySelector(".buttons button")).focus();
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

/**
 * Reads what a dialog needs, and says so if that fails.
 * @returns null after a failure, or if the operator has left the page meanwhile
 */
export async function prepare(read) {
  const here = location.hash;
  try {
    const value = await read();
    return location.hash === here ? value ?? true : null;
  } catch (e) {
    say(e.message, true);
    return null;
  }
}
