// One task: what it got, what became of it, why it waits.
import { html, nothing } from "../lib/lit-html.js";
import { events, get, optional, post, url } from "../api.js";
import { act } from "../parts/actions.js";
import { attemptsCard } from "../parts/attempts.js";
import { showCode } from "../parts/copy.js";
import { prepare } from "../parts/dialogs.js";
import { counted, tasksOf } from "../parts/failures.js";
import { between, brief, caller, FINAL, card, code, count, duration, exactTime, facts, json, named, number, time } from "../parts/format.js";
import { logs, watchLog } from "../parts/log.js";
import { loadOutput, outputCard } from "../parts/output.js";
import { byName, describe, signature } from "../parts/parameters.js";
import { stackTrace } from "../parts/stack-trace.js";
import { rowsOf } from "../parts/step-rows.js";
import { childrenCard, repairButtons, sendSignal, stepNotices, targetOf, willRepeat, willUndo } from "../parts/steps.js";
import { table } from "../parts/table.js";
import { columns, kindTag, labels, nameOf, planOf, progressOf, ranFor, startOf, stateOf, waitedFor } from "../parts/task-columns.js";
import { loadSteps, timeLine } from "../parts/time-line.js";
import { TURN_REASONS, retry, skip, turnFacts } from "../parts/turns.js";

export const title = ({ data, path }) => `${data ? nameOf(data.task) : "Task"} …${path[1].slice(-6)}`;

const CALLS_SHOWN = 5; // of a stage
const ROWS_IN_SIGHT = 10;

let stream = null;

// A browser has six connections to a host, so only a visible page keeps one.
for (const event of ["hashchange", "visibilitychange"]) addEventListener(event, () => stream?.abort());

/** Shows each change at once. If the stream breaks, the next refresh opens another one. */
function follow(page, id) {
  if (stream || !page.isLive() || page.path[1] !== id) return;
  stream = new AbortController();
  events(["tasks", id, "events"], stream.signal, (task) => {
    const shown = page.data?.task;
    if (shown?.id !== id || !page.isLive()) return;
    if (shown.state !== task.state || shown.attempts !== task.attempts) page.refresh();
    page.data.task = { ...task, args: shown.args, kwargs: shown.kwargs };
    page.update();
  }).catch(() => {}).finally(() => (stream = null));
}

/** Asks once, and the page does not wait: its arguments are readable without their names. */
function askForNames(page, name) {
  const { state } = page;
  state.asked ??= describe(name).catch(() => null).then((described) => {
    state.parameters = described?.parameters;
    page.update();
  });
}

export async function load(page) {
  const id = page.path[1];
  // Arguments never change, and only some callers may read them.
  page.state.call ??= optional(get(["tasks", id, "arguments"])).catch((e) => {
    page.state.call = null; // the next load asks again
    throw e;
  });
  const [task, call] = await Promise.all([get(["tasks", id]), page.state.call]);
  const isOwn = task.source !== "observed";
  const isFinal = FINAL.has(task.state);
  if (isOwn && !planOf(task) && page.path[1] === id) watchLog(page, task);
  if (call && task.task && !planOf(task) && !task.group && page.path[1] === id) askForNames(page, task.task);
  const [all, why, errors, related, stopped, steps, output] = await Promise.all([
    isOwn ? optional(get(["tasks", id, "attempts"])) : null,
    isFinal ? null : optional(get(["tasks", id, "why"])),
    isOwn && (task.state === "FAILED" || task.waitingFor?.reason === "repair") ? optional(get("errors", { of: id })) : null,
    optional(get(["tasks", id, "related"])),
    task.state === "FAILED" && task.options?.inOrder === "strict" ? optional(get("keys", { stopped: true })) : null,
    isOwn && !task.group ? loadSteps(page, task) : null,
    isOwn && !task.group ? loadOutput(id) : null,
  ]);
  if (isOwn && !isFinal) follow(page, id);
  return { task: { ...task, ...call }, attempts: all?.attempts ?? [], why, same: errors?.errors[0], related, steps, output, stops: stopped?.keys.find((one) => one.stoppedBy === task.id) };
}

const runNow = (page, task) =>
  act(page, {
    title: "Run this task now?", target: targetOf(task), etag: task.etag, confirm: "Run it now", done: "It is due now",
    text: html`Its wait would end ${time(task.dueAt)}.${task.state === "RETRYING" ? " This is its next attempt, and counts as that retry." : ""}`,
    send: (_, seen) => post(["tasks", task.id, "resume"], undefined, { parameters: { now: true }, ...seen }),
  });

async function runAgain(page, task) {
  const hasArguments = task.args !== undefined && task.args !== null && !planOf(task);
  const next = await act(page, {
    title: "Run this task again?",
    target: targetOf(task),
    text: `${hasArguments ? "Change its arguments if they were wrong." : "It becomes a new task with the same arguments."} ${willRepeat(page.data.steps)}`.trim(),
    confirm: "Run again",
    fields: hasArguments
      ? [
          { name: "args", label: "Arguments (JSON list)", value: json(task.args), rows: 5 },
          { name: "kwargs", label: "Keyword arguments (JSON object)", value: json(task.kwargs ?? {}), rows: 3 },
        ]
      : [],
    send: ({ args, kwargs }) => {
      const isSame = !hasArguments || (args === json(task.args) && kwargs === json(task.kwargs ?? {}));
      // As text, so that large numbers keep their digits.
      return retry(task.id, isSame ? undefined : `{"args":${args},"kwargs":${kwargs}}`);
    },
  });
  if (next?.id) location.hash = `#/tasks/${next.id}`;
}

const cancel = (page, task) =>
  act(page, {
    title: "Cancel this task?",
    target: targetOf(task),
    etag: task.etag,
    mayInsist: true,
    text: `${task.state === "STARTED" ? "It runs. Its worker is asked to interrupt it." : task.waitingFor ? "It will not go on." : "It will not begin."} ${task.source === "observed" || task.group ? "" : willUndo(page.data.steps)}`.trim(),
    confirm: "Cancel the task",
    danger: true,
    send: (_, seen) => post(["tasks", task.id, "cancel"], undefined, seen),
  });

/** The stack changes all the time: it is read when the user asks. */
const showStack = (page, task) =>
  prepare(async () => {
    page.state.stack = await get(["tasks", task.id, "stack"]);
    page.update();
  });

const stack = ({ worker, runs }) =>
  card("Stack", html`<div class="body grid">${runs.map((one) =>
    html`<p><b>${one.thread || "virtual thread"}</b> <span class="muted">${one.state} · ${worker} · ${time(one.at)}</span></p>${code(one.frames.join("\n") || "no frames")}`)}</div>`);

const REASONS = {
  ...TURN_REASONS,
  running: (one) => `It started on ${one.worker ?? "a worker"}${one.runningFor ? `, ${duration(one.runningFor)} ago` : ""}.`,
  scheduled: (one) => html`It is scheduled: due ${time(one.dueAt)}.`,
  sleeping: (one) => html`It sleeps in step ${one.step}, and wakes ${time(one.dueAt)}.`,
  "awaits-signal": (one) => html`It waits for the signal <code>${one.signals?.join(" or ") ?? one.signal}</code>${one.dueAt ? html`, and gives up ${time(one.dueAt)}` : nothing}.`,
  held: (one) => (one.laterSteps ? `It is held: ${one.detail}.` : "It is held, and keeps all its steps. It goes on when another build is deployed, or when you resume it."),
  "awaits-children": (one) => `It waits for ${number(one.children)} more of its children.`,
  "retry-wait": (one) => html`It waits for its next attempt, ${time(one.dueAt)}.`,
  paused: (one) => `Its queue is paused${one.by ? ` by ${caller(one.by)}` : ""}${one.reason ? `: ${one.reason}` : ""}.`,
  "broker-unavailable": () => "The producer cannot reach the broker.",
  "broker-blocked": () => "The broker is short of memory or disk.",
  "queue-missing": () => "Its queue does not exist on the broker.",
  "queue-full": (one) => `Its queue is full${one.maxLength ? ` (${number(one.maxLength)} tasks)` : ""}.`,
  outbox: (one) => `It waits in the database; ${number(one.ahead ?? 0)} older tasks go first.`,
  "no-consumer": () => "No worker takes tasks from its queue.",
  "task-unknown": () => "No worker of its queue knows a task with this name.",
  position: (one) => html`About ${number(one.ahead ?? 0)} tasks are ahead of it.${one.expectedStart ? html` At the recent rate, it starts ${time(one.expectedStart)}.` : nothing}`,
  busy: (one) => html`All ${one.slots ?? ""} slots of its queue are busy.${(one.longest ?? []).map(({ id, task, seconds }) =>
    html` <a href=${`#/tasks/${id}`}>${task}</a> has been running for ${duration(seconds)}.`)}`,
  prefetched: (one) => `Worker ${one.worker ?? ""} has received it.`,
  "put-off": () => "A limit or a delay of a worker holds it back.",
  searching: () => "It was not heard of for a while. The producer searches for it.",
};

function reasons({ reasons: all }, isBrief) {
  // The notices of the steps list the signals.
  const lines = all.filter((one) => !(isBrief && one.code.startsWith("signal-"))).map((one) => html`<p>${REASONS[one.code]?.(one) ?? one.detail ?? one.code}</p>`);
  return isBrief ? html`<div class="why">${lines}</div>` : card(all[0].code === "running" ? "Where it runs" : "Why it waits", html`<div class="body grid">${lines}</div>`);
}

/** The arguments of a workflow, as the calls that they stand for. */
function stages(plan) {
  const written = (one, takes) => `${one?.task}(${[
    ...(takes ? ["‹result before›"] : []),
    ...[one?.args ?? []].flat().map((value) => (planOf(one) ? "…" : brief(value))),
    ...Object.entries(one?.kwargs ?? {}).map(([name, value]) => `${name}=${brief(value)}`),
  ].join(", ")})`;
  return facts(plan.map((stage, i) => {
    const calls = [stage?.calls ?? stage?.call].flat();
    const more = calls.length > CALLS_SHOWN ? [`and ${number(calls.length - CALLS_SHOWN)} more`] : [];
    return [`${stage?.name ?? i + 1}`, code([...calls.slice(0, CALLS_SHOWN).map((one) => written(one, stage?.takes)), ...more].join("\n"))];
  }));
}

/** Values of a direct task are texts, as Python writes them. */
const text = (task, value) => (task.source === "observed" && value ? value : json(value));

function call(page, task) {
  if (!task.args) {
    return html`<p class="muted">${page.may("read-args") ? "The producer does not have them." : "Your key needs the scope read-args to show arguments and logs."}</p>`;
  }
  if (planOf(task) && planOf(task) !== "signal" && Array.isArray(task.args)) return html`<div class="arguments">${stages(task.args)}</div>`;
  const whole = url(["tasks", task.id, "arguments"]);
  const kwargs = text(task, task.kwargs);
  const { parameters } = page.state;
  return (parameters && Array.isArray(task.args) && byName(parameters, task, whole))
    || html`${code(text(task, task.args), whole)}${task.kwargs && kwargs !== "{}" ? code(kwargs, whole) : nothing}
      ${parameters ? html`<p class="muted">Its parameters:</p>${signature(parameters)}` : nothing}`;
}

function failure({ state, error }, same, isBrief) {
  return html`<div class="failure">${card(state === "FAILED" ? "Error" : "Last error", html`<div class="body grid">
    <p><b class="message">${error.message || error.type}</b>${error.message ? html`<span class="muted">${error.type}</span>` : nothing}</p>
    ${!error.trace ? nothing : isBrief ? html`<details><summary class="muted">Stack trace</summary>${stackTrace(error.trace)}</details>` : stackTrace(error.trace)}</div>`,
    same ? html`<a href=${tasksOf(same)}>same error: ${counted(same)} ×</a>` : nothing)}</div>`;
}

function result(task) {
  if (task.resultRemoved) return card("Result", html`<div class="body muted">The producer has removed it to save space.</div>`);
  return task.state === "SUCCEEDED" && !task.group ? card("Result", html`<div class="body">${code(text(task, task.result ?? null), url(["tasks", task.id]))}</div>`) : nothing;
}

const KINDS = { retryOf: "original", retries: "run again as", group: "same group", schedule: "same schedule", trace: "same trace" };

/** The tasks that belong to this one. A chain is the list of its root's tasks. */
function relatedCard(task, related) {
  const { root, parent, children } = related;
  const step = ({ id }) => (id === task.id ? "this task" : id === parent?.id ? "parent" : children.some((one) => one.id === id) ? "child" : "same root");
  const steps = [...new Map([...root, parent, ...children].filter(Boolean).map((one) => [one.id, one])).values()];
  const isChain = steps.length > 1;
  const rows = isChain
    ? steps.map((one) => ({ ...one, relation: step(one) }))
    : Object.entries(KINDS).flatMap(([kind, relation]) => [related[kind] ?? []].flat().map((one) => ({ ...one, relation })));
  const shown = { ...columns(["run", "submitted"]), relation: { label: "Relation", kind: "fit muted", cell: (one) => one.relation } };
  return rows.length ? card(isChain ? "Chain" : "Related tasks", table(shown, rows)) : nothing;
}

function trace(page, id) {
  const place = page.me?.features?.traceUrl;
  return place ? html`<a href=${place.replaceAll("{traceId}", id)}><code>${id}</code></a>` : html`<code>${id}</code>`;
}

/** The time line and the graph. The task's error comes first, unless the first rows show it. */
function flow(page, task, steps, same) {
  const { error, state } = task;
  const isShown = state === "REVOKED" || rowsOf(task, steps.steps).slice(0, ROWS_IN_SIGHT).flatMap((row) => row.members?.[0] ?? row)
    .some(({ step }) => step.error?.message && error?.message.includes(step.error.message));
  const fault = error ? failure(task, same, true) : nothing;
  return html`${isShown ? nothing : fault} ${timeLine(page, task, steps)} ${isShown ? fault : nothing} ${childrenCard(task, steps)}`;
}

export function view(page, { task, attempts, why, same, related, stops, steps, output }) {
  const isFinal = FINAL.has(task.state);
  const isObserved = task.source === "observed";
  const hasSteps = steps?.steps.length > 0;
  const isPlan = Boolean(planOf(task));
  const isOfCelery = !isObserved && !isPlan && !task.worker && task.state === "SUCCEEDED";
  const { progress } = task;
  return html`
    <div class="head">
      <div><p class="crumb"><a href="#/tasks">Tasks</a>${task.parent ? html` / <a href=${`#/tasks/${task.parent}`}>its parent</a>` : nothing}${
        task.task && !isPlan ? html` / ${named("names", task.task)}` : nothing}</p><h1>${nameOf(task)} ${kindTag(task)}</h1></div>
      ${stateOf(task)}
      <div class="actions">
        ${isObserved || task.group || !task.args ? nothing : html`<button @click=${() => showCode(task, page.isSignedIn())}>Copy as code</button>`}
        ${task.state === "STARTED" && !isObserved && page.may("operate") ? html`<button @click=${() => showStack(page, task)}>Show stack</button>` : nothing}
        ${!isFinal && hasSteps && !isPlan && page.may("submit") ? html`<button @click=${() => sendSignal(page, task)}>Send a signal</button>` : nothing}
        ${isFinal || !page.may("cancel") ? nothing : html`<button aria-keyshortcuts="c" @click=${() => cancel(page, task)}>Cancel</button>`}
        ${repairButtons(page, task, steps)}
        ${!isObserved && page.may("operate") && why?.reasons.some((one) => ["scheduled", "retry-wait"].includes(one.code)) ? html`<button @click=${() => runNow(page, task)}>Run now</button>` : nothing}
        ${stops && page.may("operate") ? html`<button @click=${() => skip(page, task.id, stops.key)}>Skip</button>` : nothing}
        ${isFinal && !task.group && !isObserved && page.may("submit") ? html`<button class="primary" aria-keyshortcuts="r" @click=${() => runAgain(page, task)}>Run again</button>` : nothing}
      </div>
    </div>
    ${stops ? html`<div class="notice"><span class="anywhere">It has stopped key <a href="#/limits">${stops.key}</a>, with ${count(stops.waiting, "waiting task")}. Run it again, or skip it.</span></div>` : nothing}
    ${steps ? stepNotices(steps) : nothing}
    ${why?.state === task.state && hasSteps ? reasons(why, true) : nothing}
    ${task.error && !hasSteps ? failure(task, same) : nothing}
    ${progress ? html`<div>${progressOf(progress)}</div>` : nothing}
    ${why?.state === task.state && !hasSteps ? reasons(why) : nothing}
    ${hasSteps ? flow(page, task, steps, same) : nothing}
    ${page.state.stack && !isFinal ? stack(page.state.stack) : nothing}
    <div class="columns">
      ${card("Task", html`<div class="body">${facts([
        ["Id", html`<code>${task.messageId ?? task.id}</code>`],
        ["Kind", isObserved ? "direct (only observed); only its sender can run it again" : "stored"],
        ["Queue", isObserved ? task.queue : named("queues", task.queue)],
        ["Group", task.group ? html`<a href=${`#/groups/${task.group.id}`}>${task.group.id}</a>` : null],
        ["Parent", task.parent ? html`<a href=${`#/tasks/${task.parent}`}>${task.parent}</a>` : null],
        ["Retry of", task.retryOf ? html`<a href=${`#/tasks/${task.retryOf}`}>${task.retryOf}</a>` : null],
        ["Schedule", task.schedule ? html`<a href=${`#/schedules/${encodeURIComponent(task.schedule)}`}>${task.schedule}</a>, ${exactTime(task.scheduledFor)}` : null],
        ["Submitted", task.calledAt
          ? html`${time(task.calledAt)}<span class="sub">An engine learned of it ${duration(between(task.calledAt, task.submittedAt))} later, if the caller's clock is right.</span>`
          : time(task.submittedAt)],
        ["Due", task.dueAt ? time(task.dueAt) : null],
        ["Started", startOf(task) ? time(startOf(task)) : null],
        ["Finished", task.finishedAt ? time(task.finishedAt) : null],
        ["Waited for", task.startedAt && (task.attempts === 1 || task.firstStartedAt) ? waitedFor(task) : null],
        ["Ran for", startOf(task) ? `${ranFor(task)}${hasSteps ? ", with its waits" : ""}` : null],
        ["Worker", isOfCelery ? html`<span class="muted">Not reported. A worker of Celery needs <code>task_track_started</code>, or a producer that observes tasks.</span>` : named("workers", task.worker)],
        ["Application", [steps?.application, steps?.version].filter(Boolean).join(" ") || null],
        [task.task === "warren.undo" ? "Held" : "Continued", steps?.round ? count(steps.round, "time") : null],
        ["Trace", task.traceId ? trace(page, task.traceId) : null],
        ["Labels", task.options?.labels ? labels(task.options.labels) : null],
        ...turnFacts(task.options ?? {}),
        ["Options", task.options ? html`<code>${JSON.stringify(task.options)}</code>` : null],
      ])}</div>`)}
      ${card(isPlan ? "Calls" : "Arguments", html`<div class="body grid">${call(page, task)}</div>`)}
    </div>
    ${result(task)} ${outputCard(output)} 
    ${isPlan || (hasSteps && attempts.length < 2) ? nothing : attemptsCard(task, attempts, hasSteps)} ${isPlan ? nothing : logs(page, task, attempts)} ${related ? relatedCard(task, related) : nothing}`;
}
