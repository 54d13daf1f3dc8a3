// The call of a task as code that submits it again.
import { html } from "../lib/lit-html.js";
import { url } from "../api.js";
import { ask, say } from "./dialogs.js";

const text = JSON.stringify; // a text of JSON is one of Java and Python, too
const isObject = (value) => value !== null && typeof value === "object" && !JSON.isRawJSON?.(value);
const members = (object, write) => Object.entries(object).map(([name, value]) => write(text(name), value));

function python(value) {
  if (Array.isArray(value)) return `[${value.map(python).join(", ")}]`;
  if (isObject(value)) return `{${members(value, (name, one) => `${name}: ${python(one)}`).join(", ")}}`;
  return { null: "None", true: "True", false: "False" }[text(value)] ?? text(value);
}

/** Java has literals only for simple values; Jackson reads the others. */
function java(value) {
  const written = text(value);
  if (/^(".*|true|false|-?\d{1,9}(\.\d{1,6})?)$/s.test(written)) return written;
  return /^-?\d/.test(written) ? `new BigDecimal("${written}")` : `JsonMapper.shared().readTree(${text(written)})`;
}

const LANGUAGES = {
  curl: ({ task, args, kwargs, queue }, needsKey) => [
    `curl -s ${url("tasks")} -H 'Content-Type: application/json'`,
    ...(needsKey ? ['-H "Authorization: Bearer $WARREN_TOKEN"'] : []),
    `-d '${text({ task, args, kwargs, queue }).replaceAll("'", "'\\''")}'`,
  ].join(" \\\n  "),
  Java: ({ task, args, kwargs, queue }) => `warren.pool(${text(queue)}).applyAsync(
    TaskRef.of(${text(task)}, Object.class)
        .with(${args.map(java).join(", ")})${members(kwargs, (name, one) => `\n        .kwarg(${name}, ${java(one)})`).join("")});`,
  Python: ({ task, args, kwargs, queue }) => `app.send_task(${text(task)}, args=${python(args)}, kwargs=${python(kwargs)},
    queue=kombu.Queue(${text(queue)}, no_declare=True))`,
};

/** Browsers offer the clipboard only on HTTPS and localhost. Elsewhere the selected text is left to the user. */
async function copy({ target }) {
  const source = target.closest("section").querySelector("pre");
  getSelection().selectAllChildren(source);
  try {
    await navigator.clipboard.writeText(source.textContent);
    say("Copied");
  } catch {
    say("The code is selected. Copy it with your keyboard");
  }
}

export const showCode = (task, needsKey) => ask({
  title: "Submit this call from code",
  text: html`<div class="form">${Object.entries(LANGUAGES).map(([name, write]) => html`<section>
    <div class="head"><b>${name}</b><div class="actions"><button type="button" class="quiet" @click=${copy}>Copy as ${name}</button></div></div>
    <pre class="code" tabindex="0">${write(task, needsKey)}</pre></section>`)}</div>`,
});
