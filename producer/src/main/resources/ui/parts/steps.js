// The steps of a durable task as a time line, and its children as a graph.
import { html, nothing, svg } from "../lib/lit-html.js";
import { post } from "../api.js";
import { ask, attempt } from "./dialogs.js";
import { between, brief, card, chip, duration, exactTime, FINAL, json, tone, word } from "./format.js";
import { example } from "./parameters.js";
import { table } from "./table.js";

/**
 * @typedef {{id: string, task?: string, state?: string, hasSteps: boolean}} Child
 * @typedef {{name: string, kind: string, state: string, value?: unknown, error?: {type: string, message: string},
 *   child?: Child, startedAt: string, endedAt?: string}} Step
 * @typedef {{id: string, task: string, state: string, finishedAt?: string, waitingFor?: {reason: string, signals?: Record<string, object>, signal?: string}}} Task
 * @typedef {{steps: Step[], next?: string, warnings?: string[], signals?: {name: string, setAside?: string}[], retryKeeps?: string[]}} Steps
 * @typedef {{may: (scope: string) => boolean, refresh: () => void}} Page
 */

const THINNEST = 1; // per cent
const MOST_ROWS = 200;
const MOST_NAMES = 8;
const MOST_NODES = 12; // of a column
const NODE = { width: 170, height: 38, right: 46, below: 10 };

/** @type {Record<string, string>} */
const LOOKS = { WAITING: "SCHEDULED", TIMED_OUT: "EXPIRED", ABANDONED: "REVOKED", ARMED: "QUEUED", UNUSED: "REVOKED" };

/** @param {Step} step */
const look = (step) => step.child?.state ?? LOOKS[step.state] ?? step.state;

/**
 * @param {Page} page
 * @param {Task} task
 */
export function sendSignal(page, task) {
  const [awaited, schema] = Object.entries(task.waitingFor?.signals ?? {})[0] ?? [task.waitingFor?.signal ?? "", {}];
  const sample = json(example(schema) ?? true);
  return ask({
    title: "Send a signal?",
    text: "The task's next wait for this signal takes it.",
    confirm: "Send the signal",
    fields: [
      { name: "name", label: "Name", value: awaited },
      { name: "value", label: "Value (JSON)", value: sample, rows: Math.min(12, sample.split("\n").length + 2) },
    ],
    action: ({ name, value }) => {
      if (!name) throw new Error("A signal needs a name.");
      return post("signals", value, { parameters: { to: task.id, name } });
    },
  }).then((done) => done && page.refresh());
}

/** @param {string[]} names */
const listed = (names) => (names.length > MOST_NAMES ? `${names.slice(0, MOST_NAMES).join(", ")} and ${names.length - MOST_NAMES} more` : names.join(", "));

/**
 * What the end of a task will undo, as a sentence; empty if nothing.
 * @param {Steps | null} answer
 */
export function willUndo(answer) {
  const armed = (answer?.steps ?? []).filter((step) => step.state === "ARMED").map((step) => step.name).reverse();
  return armed.length ? `These undo calls will run: ${listed(armed)}.` : "";
}

/**
 * What a plain retry keeps and repeats, as a sentence; empty for a task without steps.
 * @param {Steps | null} answer
 */
export function willRepeat(answer) {
  const kept = answer?.retryKeeps;
  if (!kept) return "";
  const again = answer.steps.filter((step) => ["step", "child"].includes(step.kind) && step.name !== "warren.undo" && !kept.includes(step.name));
  return `With the same arguments it keeps ${listed(kept) || "no step"}, and repeats ${listed(again.map((step) => step.name)) || "none"}.`;
}

/**
 * The buttons of a held task.
 * @param {Page} page
 * @param {Task} task
 * @param {Steps | null} answer
 */
export function repairButtons(page, task, answer) {
  if (task.waitingFor?.reason !== "repair" || !page.may("operate")) return nothing;
  const undone = willUndo(answer);
  const resume = () => attempt("It goes on", () => post(["tasks", task.id, "resume"])).then(page.refresh);
  const fail = (/** @type {boolean} */ undo) => ask({
    title: "Fail this task?",
    text: undo && undone ? undone : "Its steps stay as they are: no undo call runs.",
    confirm: "Fail the task",
    danger: true,
    action: () => post(["tasks", task.id, "fail"], undefined, { parameters: { undo } }),
  }).then((done) => done && page.refresh());
  return html`${page.may("cancel") ? html`<button @click=${() => fail(true)}>Fail</button>
    ${undone ? html`<button @click=${() => fail(false)}>Fail without undo</button>` : nothing}` : nothing}
    <button class="primary" @click=${resume}>Resume</button>`;
}

/** @param {Steps} answer */
export const stepNotices = ({ warnings = [], signals = [] }) => [
  ...warnings.map((warning) => `Warning: ${warning}`),
  ...signals.filter((one) => one.setAside).slice(-MOST_NAMES).map((one) => `Signal ${one.name} is set aside: ${one.setAside}`),
  ...(signals.some((one) => !one.setAside) ? [`No wait has taken these signals: ${listed(signals.filter((one) => !one.setAside).map((one) => one.name))}.`] : []),
].map((text) => html`<div class="notice"><span class="anywhere">${text}</span></div>`);

/**
 * @param {Task} task
 * @param {Step} step
 * @param {boolean} isUndone
 */
async function retryFrom(task, step, isUndone) {
  const next = await ask({
    title: `Run again from ${step.name}?`,
    text: `A new task keeps the steps before this one.${isUndone ? " This task was undone, and those steps do not run again." : ""}`,
    confirm: "Run again",
    danger: isUndone,
    action: () => post(["tasks", task.id, "retry"], JSON.stringify({ from: step.name })),
  });
  if (next?.id) location.hash = `#/tasks/${next.id}`;
}

/**
 * @param {Page} page
 * @param {Task} task
 * @param {{steps: Step[], next?: string}} answer
 */
export function stepsCard(page, task, { steps, next }) {
  if (!steps.length) return nothing;
  const now = new Date().toISOString();
  const end = (/** @type {Step} */ step) => step.endedAt ?? (step.state === "WAITING" ? now : task.finishedAt);
  const age = (/** @type {string | undefined} */ time) => Math.max(0, between(steps[0].startedAt, time) ?? 0);
  const length = Math.max(0.001, ...steps.map((step) => age(end(step))));
  const isUndone = steps.some((step) => step.name === "warren.undo");
  const mayRetry = FINAL.has(task.state) && page.may("submit");
  const bar = (/** @type {Step} */ step) => {
    const x = Math.min(100 - THINNEST, (age(step.startedAt) / length) * 100);
    return html`<svg class="span ${tone(look(step))}" role="img" aria-label=${`Began at ${exactTime(step.startedAt)}`}>
      <rect x=${`${x}%`} width=${`${Math.max(THINNEST, (age(end(step)) / length) * 100 - x)}%`} height="100%" rx="3" /></svg>`;
  };
  const note = (/** @type {Step} */ step) =>
    step.error ? `${step.error.type}: ${step.error.message}` : step.value === undefined || step.value === null ? "" : brief(step.value);
  const state = (/** @type {Step} */ step) =>
    step.child?.state || !LOOKS[step.state] ? chip(look(step)) : html`<span class="chip ${tone(look(step))}">${step.state.toLowerCase().replace("_", " ")}</span>`;
  const rows = table({
    name: { label: "Step", kind: "name", cell: (/** @type {Step} */ step) =>
      html`${step.child?.task ? html`<a href=${`#/tasks/${step.child.id}`}>${step.name}</a>` : step.name}<span class="sub">${note(step)}</span>` },
    kind: { label: "Kind", kind: "fit muted", cell: (/** @type {Step} */ step) => step.kind },
    state: { label: "State", kind: "fit", cell: state },
    bar: { label: html`<span>first step</span> <span>+ ${duration(length)}</span>`, kind: "axis", cell: bar },
    took: { label: "Took", kind: "number fit", cell: (/** @type {Step} */ step) => duration(between(step.startedAt, end(step))) },
    ...(mayRetry && { retry: { label: "Retry", kind: "fit", cell: (/** @type {Step} */ step) =>
      step.name === "warren.undo" ? nothing : html`<button @click=${() => retryFrom(task, step, isUndone)}>From here</button>` } }),
  }, steps.slice(0, MOST_ROWS));
  const isCut = next || steps.length > MOST_ROWS;
  return card("Steps", html`${rows}${isCut ? html`<p class="body muted">These are the first steps. <code>./warren task steps ${task.id}</code> lists all.</p>` : nothing}`);
}

/**
 * A child that began after all children of a column had ended begins the next one.
 * @param {Step[]} children
 */
function columnsOf(children) {
  /** @type {Step[][]} */
  const columns = [];
  for (const step of children) {
    const last = columns.at(-1);
    if (last?.some((other) => !other.endedAt || (between(other.endedAt, step.startedAt) ?? 0) < 0)) last.push(step);
    else columns.push([step]);
  }
  return columns;
}

/**
 * @param {Task} task
 * @param {{steps: Step[]}} answer
 */
export function childrenCard(task, { steps }) {
  const children = steps.filter((step) => step.child).slice(0, MOST_ROWS);
  if (!children.length) return nothing;
  const cut = (/** @type {string} */ text) => (text.length > 24 ? `${text.slice(0, 23)}…` : text);
  const nodes = (/** @type {Step[]} */ column) => [
    ...column.slice(0, MOST_NODES).map((step) => ({ title: step.name, below: `${word(look(step))} · ${step.child?.task ?? "pruned"}`, state: look(step), id: step.child?.id })),
    ...(column.length > MOST_NODES ? [{ title: `${column.length - MOST_NODES} more`, below: "", state: "", id: task.id }] : []),
  ];
  const columns = [[{ title: task.task, below: word(task.state), state: task.state, id: task.id }], ...columnsOf(children).map(nodes)];
  const height = Math.max(...columns.map((column) => column.length)) * (NODE.height + NODE.below);
  const drawn = columns.flatMap((column, i) => column.map((node, j) => {
    const x = i * (NODE.width + NODE.right) + 1;
    const y = height / 2 + (j - column.length / 2) * (NODE.height + NODE.below) + NODE.below / 2;
    const edge = (/** @type {number} */ from, /** @type {number} */ to) =>
      svg`<path d=${`M${from} ${y + NODE.height / 2} C${(from + to) / 2} ${y + NODE.height / 2} ${(from + to) / 2} ${height / 2} ${to} ${height / 2}`} />`;
    return svg`${i > 0 ? edge(x, x - NODE.right / 2) : nothing}${i < columns.length - 1 ? edge(x + NODE.width, x + NODE.width + NODE.right / 2) : nothing}
      <a href=${`#/tasks/${node.id}`}><title>${node.title}: ${node.below}</title>
        <rect class=${tone(node.state)} x=${x} y=${y} width=${NODE.width} height=${NODE.height} rx="6" />
        <text x=${x + 8} y=${y + 16}>${cut(node.title)}</text><text class="below" x=${x + 8} y=${y + 31}>${cut(node.below)}</text></a>`;
  }));
  return card("Children", html`<div class="body graph"><svg width=${columns.length * (NODE.width + NODE.right)} height=${height}>${drawn}</svg></div>`);
}
