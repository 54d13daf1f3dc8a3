// Submit a task by hand.
import { html, nothing } from "../lib/lit-html.js";
import { get, optional, parse, post } from "../api.js";
import { labelled, requireJson } from "../parts/dialogs.js";
import { describe, entered, fields, fill } from "../parts/parameters.js";

export const once = true;
export const title = () => "Run a task";

const JSON_FIELDS = { args: "Arguments (JSON list)", kwargs: "Keyword arguments (JSON object)", options: "Options (JSON object)" };

export async function load(page) {
  const task = page.query.get("task");
  const [known, queues, described] = await Promise.all([
    optional(get("task-names"), { tasks: [] }),
    get("pauses"),
    task ? describe(task) : null,
  ]);
  page.state.described = described;
  return { names: known.tasks, queues };
}

/** The fields follow the name. A task that no worker describes takes JSON. */
async function choose({ target }, page) {
  const task = target.value;
  if (page.state.described) {
    page.state.described = null;
    page.update();
  }
  if (!page.data.names.some((one) => one.name === task)) return;
  const described = await describe(task).catch(() => null);
  const { args, kwargs } = target.form.elements;
  if (target.value !== task) return;
  page.state.isJson ||= Boolean(args?.value || kwargs?.value || document.activeElement === args); // keep what the user has begun
  page.state.described = described;
  page.update();
}

const parametersOf = ({ state }) => (state.isJson ? null : state.described?.parameters);

async function submit(event, page) {
  event.preventDefault();
  const form = new FormData(event.target);
  const parameters = parametersOf(page);
  try {
    for (const [name, label] of Object.entries(JSON_FIELDS)) if (form.get(name)) requireJson(label, form.get(name));
    const { task, queue, args, kwargs, options } = { ...Object.fromEntries(form), ...(parameters && entered(parameters, form)) };
    // As text, so that large numbers keep their digits.
    const place = queue ? `"queue":${JSON.stringify(queue)},` : "";
    const body = `{"task":${JSON.stringify(task)},${place}"args":${args || "[]"},"kwargs":${kwargs || "{}"},"options":${options || "{}"}}`;
    location.hash = `#/tasks/${(await post("tasks", body)).id}`;
  } catch (e) {
    page.state.fault = labelled(e, Object.entries({ task: "Task", queue: "Queue", ...JSON_FIELDS }).map(([name, label]) => ({ name, label })));
    page.update();
  }
}

/** Carries what is entered over to the other form. What that cannot hold stays where it is. */
function switchForm(page, box) {
  const { form, checked } = box;
  const parameters = page.state.described?.parameters;
  const values = new FormData(form);
  const show = (isJson, fault) => {
    Object.assign(page.state, { isJson, fault });
    box.checked = isJson;
    page.update();
  };
  try {
    if (!parameters) return show(checked);
    if (checked) {
      const isBlank = parameters.every((one) => !values.get(`arg.${one.name}`));
      const call = isBlank ? {} : entered(parameters, values, { isDraft: true });
      show(true);
      for (const [name, text] of Object.entries(call)) form.elements[name].value = text;
      return;
    }
    for (const name of ["args", "kwargs"]) if (values.get(name)) requireJson(JSON_FIELDS[name], values.get(name));
    const texts = fill(parameters, parse(values.get("args") || "[]"), parse(values.get("kwargs") || "{}"));
    show(false);
    for (const [name, text] of texts) form.elements[name].value = text;
  } catch (e) {
    show(!checked, e.message);
  }
}

const asJson = html`
  <label>${JSON_FIELDS.args}<textarea name="args" rows="4" placeholder='["the quick brown fox"]' spellcheck="false"></textarea></label>
  <label>${JSON_FIELDS.kwargs}<textarea name="kwargs" rows="2" placeholder="{}" spellcheck="false"></textarea></label>`;

export function view(page, { names, queues }) {
  const parameters = parametersOf(page);
  const itsQueue = queues.find((one) => page.state.described?.queues.includes(one.name));
  return html`
  <div class="head"><h1>Run a task</h1></div>
  <section class="card"><form class="body form" @submit=${(event) => submit(event, page)}>
    <div class="row">
      <label>Task<input name="task" list="names" required autocomplete="off" placeholder="text.word_count"
        .value=${page.query.get("task") ?? ""} @input=${(event) => choose(event, page)} /></label>
      <datalist id="names">${names.map((one) => html`<option value=${one.name}></option>`)}</datalist>
      <label>Queue<select name="queue">${queues.map((one) => html`<option .selected=${one === itsQueue}>${one.name}</option>`)}</select></label>
    </div>
    ${parameters ? html`${fields(parameters)}` : asJson}
    <label class="check"><input type="checkbox" .checked=${Boolean(page.state.isJson)}
      @change=${({ target }) => switchForm(page, target)} /><span>Enter the arguments as JSON</span></label>
    <label>${JSON_FIELDS.options}<textarea name="options" rows="2" placeholder='{"maxRetries": 3, "countdown": 10}' spellcheck="false"></textarea></label>
    ${page.state.fault ? html`<p class="fault" role="alert">${page.state.fault}</p>` : nothing}
    <div class="buttons"><button class="primary">Run</button></div>
  </form></section>`;
}
