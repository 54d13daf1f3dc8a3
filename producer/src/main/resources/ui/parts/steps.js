// What an operator can do with a durable task, and its children as a graph.
import { html, nothing, svg } from "../lib/lit-html.js";
import { post } from "../api.js";
import { act, withId } from "./actions.js";
import { card, json, tone, waitOf, word } from "./format.js";
import { example } from "./parameters.js";
import { byUrgency, labelOf, rowsOf, tallies, UNDO } from "./step-rows.js";
import { nameOf } from "./task-columns.js";
import { retry } from "./turns.js";

/**
 * @typedef {import("./step-rows.js").Step} Step
 * @typedef {import("./step-rows.js").Row} Row
 * @typedef {import("./step-rows.js").Task} Task
 * @typedef {{steps: Step[], undone?: Step[], warnings?: string[], signals?: {name: string, setAside?: string}[], retryKeeps?: string[]}} Steps
 * @typedef {{failed: string, laterSteps: string[]}} Choice
 * @typedef {{may: (scope: string) => boolean, refresh: () => void}} Page
 */

const MOST_NAMES = 8;
const MOST_NODES = 8; // of a column
const MOST_COLUMNS = 50;
const FAILED_NODES = 3; // beside the node of their group
const NODE = { width: 170, height: 38, right: 46, below: 10 };

/** @param {Task} task */
export const targetOf = (task) => withId(nameOf(task), task.id);

/**
 * @param {Page} page
 * @param {Task} task
 */
export function sendSignal(page, task) {
  const [awaited, schema] = Object.entries(task.waitingFor?.signals ?? {})[0] ?? [task.waitingFor?.signal ?? "", {}];
  const sample = json(example(schema) ?? true);
  return act(page, {
    title: "Send a signal?",
    target: targetOf(task),
    etag: task.etag,
    mayInsist: true,
    text: "The task's next wait for this signal takes it.",
    confirm: "Send the signal",
    fields: [
      { name: "name", label: "Name", value: awaited },
      { name: "value", label: "Value (JSON)", value: sample, rows: Math.min(12, sample.split("\n").length + 2) },
    ],
    send: ({ name, value }, seen) => {
      if (!name) throw new Error("A signal needs a name.");
      return post("signals", value, { parameters: { to: task.id, name }, ...seen });
    },
  });
}

/** @param {string[]} names */
const listed = (names) => (names.length > MOST_NAMES ? `${names.slice(0, MOST_NAMES).join(", ")} and ${names.length - MOST_NAMES} more` : names.join(", "));

/**
 * What the end of a task will undo, as a sentence; empty if nothing.
 * @param {Steps | null} answer
 */
export function willUndo(answer) {
  if (!answer) return "Its steps cannot be read now. If it has undo calls, they will run.";
  const armed = answer.steps.filter((step) => step.state === "ARMED").map((step) => step.name).reverse();
  return armed.length ? `These undo calls will run: ${listed(armed)}.` : "";
}

/**
 * What a plain retry keeps and repeats, as a sentence; empty for a task without steps.
 * @param {Steps | null} answer
 */
export function willRepeat(answer) {
  const kept = answer?.retryKeeps;
  if (!kept) return "";
  const again = answer.steps.filter((step) => ["step", "child"].includes(step.kind) && step.name !== UNDO && !kept.includes(step.name));
  const same = answer.steps.filter((step) => kept.includes(step.name));
  return `With the same arguments it keeps ${listed(same.map(labelOf)) || "no step"}, and repeats ${listed(again.map(labelOf)) || "none"}.`;
}

/**
 * Offers the failed step and those before it. A later one would leave the failure as it is.
 *
 * @param {Choice} choice
 * @param {Steps | null} answer
 */
function resumeFrom({ failed, laterSteps }, answer) {
  const recorded = (answer?.steps ?? []).filter((step) => step.kind !== "undo" && step.name !== UNDO).map((step) => step.name);
  const names = recorded.includes(failed) ? recorded : [failed, ...laterSteps];
  const advice = laterSteps.length ? "Choose the step that was reversed, such as a lock." : `Choose ${failed} if an undo call has reversed it. It then gets a new idempotency key.`;
  return {
    title: "Resume from a step?",
    text: (/** @type {{from: string}} */ { from }) =>
      `${advice} ${from ? `These steps run again, and their undo calls are dropped: ${listed(names.slice(names.indexOf(from)))}.` : "It and all later ones run again."}`,
    fields: [{ name: "from", label: "Step", choices: names.slice(0, names.indexOf(failed) + 1).reverse(), hint: "The newest first" }],
    parameters: (/** @type {{from: string}} */ { from }) => {
      if (!from) throw new Error("Choose a step.");
      return { from };
    },
  };
}

/** @param {Choice} choice */
const resumeKeeping = ({ failed, laterSteps }) => ({
  title: "Resume and keep the later steps?",
  text: laterSteps.length === 0 ? `${failed} runs again, with its earlier idempotency key.`
    : `${failed} runs again. These steps have followed its failure, and do not run again: ${listed(laterSteps)}.`,
  parameters: () => ({ keep: true }),
});

const RESUME = { title: "Resume this task?", text: "It goes on behind its last recorded step, and tries what has failed again.", parameters: () => ({}) };

/**
 * The buttons of a held task.
 * @param {Page} page
 * @param {Task} task
 * @param {Steps | null} answer
 */
export function repairButtons(page, task, answer) {
  if (task.waitingFor?.reason !== "repair" || !page.may("operate")) return nothing;
  const undone = willUndo(answer);
  const { choice } = task.waitingFor;
  const about = { target: targetOf(task), etag: task.etag };
  const resume = (/** @type {{title: string, text: unknown, fields?: object[], parameters: (values: any) => object}} */ { parameters, ...question }) => act(page, {
    ...question, ...about, confirm: "Resume it", done: "It goes on",
    send: (values, seen) => post(["tasks", task.id, "resume"], undefined, { parameters: parameters(values), ...seen }),
  });
  const choices = choice && html`<button @click=${() => resume(resumeFrom(choice, answer))}>Resume from a step</button>
    <button @click=${() => resume(resumeKeeping(choice))}>Resume and keep later steps</button>`;
  const fail = (/** @type {boolean} */ undo) => act(page, {
    ...about,
    title: "Fail this task?",
    text: undo && undone ? undone : "Its steps stay as they are: no undo call runs.",
    confirm: "Fail the task",
    danger: true,
    send: (_, seen) => post(["tasks", task.id, "fail"], undefined, { parameters: { undo }, ...seen }),
  });
  return html`${page.may("cancel") ? html`<button @click=${() => fail(true)}>Fail</button>
    ${undone ? html`<button @click=${() => fail(false)}>Fail without undo</button>` : nothing}` : nothing}
    ${choices ?? html`<button class="primary" @click=${() => resume(RESUME)}>Resume</button>`}`;
}

/** @param {Steps} answer */
export const stepNotices = ({ warnings = [], signals = [] }) => [
  ...warnings.map((warning) => `Warning: ${warning}`),
  ...signals.filter((one) => one.setAside).slice(-MOST_NAMES).map((one) => `Signal ${one.name} is set aside: ${one.setAside}`),
  ...(signals.some((one) => !one.setAside) ? [`No wait has taken these signals: ${listed(signals.filter((one) => !one.setAside).map((one) => one.name))}.`] : []),
].map((text) => html`<div class="notice"><span class="anywhere">${text}</span></div>`);

/**
 * @param {Page} page
 * @param {Task} task
 * @param {Row} row
 * @param {Step[]} steps
 */
export async function retryFrom(page, task, row, steps) {
  const isUndone = steps.some((step) => step.name === UNDO);
  const next = await act(page, {
    title: `Run again from ${row.label}?`,
    target: targetOf(task),
    text: `A new task keeps the steps before this one.${isUndone ? " This task was undone, and those steps do not run again." : ""}`,
    confirm: "Run again",
    danger: isUndone,
    send: () => retry(task.id, JSON.stringify({ from: row.name })),
  });
  if (next?.id) location.hash = `#/tasks/${next.id}`;
}

/**
 * A child that began after all children of a column had ended begins the next one.
 * @param {Row[]} children
 */
function columnsOf(children) {
  /** @type {Row[][]} */
  const columns = [];
  for (const row of children) {
    const last = columns.at(-1);
    if (last?.some((other) => other.to > row.from)) last.push(row);
    else columns.push([row]);
  }
  return columns;
}

/**
 * @param {Task} task
 * @param {{steps: Step[]}} answer
 */
export function childrenCard(task, { steps }) {
  const children = rowsOf(task, steps).filter((row) => row.kind === "child" && row.name !== UNDO);
  if (children.length < 2) return nothing; // the time line says it all
  const all = `#/tasks?q=parent:${task.id}`;
  const cut = (/** @type {string} */ text) => (text.length > 24 ? `${text.slice(0, 23)}…` : text);
  const node = (/** @type {Row} */ { label, tone, word, members, step }) => ({
    title: label, tone, href: step?.child?.task ? `#/tasks/${step.child.id}` : all, below: members ? tallies(members).map((one) => one.text).join(" ") : word,
  });
  const nodes = (/** @type {Row[]} */ column) => {
    const rows = column.flatMap((row) => [...(row.members ?? []).filter((one) => one.tone === "bad").slice(0, FAILED_NODES), row]).toSorted(byUrgency);
    return [...rows.slice(0, MOST_NODES).map(node), ...(rows.length > MOST_NODES ? [{ title: `${rows.length - MOST_NODES} more`, below: "", tone: "", href: all }] : [])];
  };
  const [ownTone, below] = waitOf(task) ?? [tone(task.state), word(task.state)];
  const columns = [
    [{ title: task.task.replace(/^warren\./, ""), below, tone: ownTone, href: `#/tasks/${task.id}` }],
    ...columnsOf(children).slice(0, MOST_COLUMNS).map(nodes),
  ];
  const height = Math.max(...columns.map((column) => column.length)) * (NODE.height + NODE.below);
  const drawn = columns.flatMap((column, i) => column.map((node, j) => {
    const x = i * (NODE.width + NODE.right) + 1;
    const y = height / 2 + (j - column.length / 2) * (NODE.height + NODE.below) + NODE.below / 2;
    const edge = (/** @type {number} */ from, /** @type {number} */ to) =>
      svg`<path d=${`M${from} ${y + NODE.height / 2} C${(from + to) / 2} ${y + NODE.height / 2} ${(from + to) / 2} ${height / 2} ${to} ${height / 2}`} />`;
    return svg`${i > 0 ? edge(x, x - NODE.right / 2) : nothing}${i < columns.length - 1 ? edge(x + NODE.width, x + NODE.width + NODE.right / 2) : nothing}
      <a href=${node.href}><title>${node.title}: ${node.below}</title>
        <rect class=${node.tone} x=${x} y=${y} width=${NODE.width} height=${NODE.height} rx="6" />
        <text x=${x + 8} y=${y + 16}>${cut(node.title)}</text><text class="below" x=${x + 8} y=${y + 31}>${cut(node.below)}</text></a>`;
  }));
  return card("Children", html`<div class="body graph"><svg width=${columns.length * (NODE.width + NODE.right)} height=${height}>${drawn}</svg></div>`,
    html`<a href=${all}>As a list</a>`);
}
