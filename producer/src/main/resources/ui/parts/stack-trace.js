// A stack trace in which the user's own code is open, and the frames of the platform are folded.
import { html } from "../lib/lit-html.js";
import { count } from "./format.js";

/** Java writes a loader and a module before the class, such as `java.base/`. */
const JAVA_PLATFORM = /^\s+at (\S*\/)?(java|javax|jdk|sun|org\.springframework|dev\.warren\.(worker|engine|jdbc|client|wire))\./;
const PYTHON_PLATFORM = /^\s+File ".*[/\\](celery|kombu|billiard)[/\\]/;
const PYTHON_SOURCE = /^ {4}/;

/**
 * @param {string} trace as Java or Python prints it
 * @returns {{isPlatform: boolean, frames: number, lines: string[]}[]} its runs of lines
 */
function runs(trace) {
  /** @type {ReturnType<typeof runs>} */
  const all = [];
  let isPlatform = false;
  for (const line of trace.trimEnd().split("\n")) {
    const isFrame = JAVA_PLATFORM.test(line) || PYTHON_PLATFORM.test(line);
    isPlatform = isFrame || (isPlatform && PYTHON_SOURCE.test(line) && !/^\s+at /.test(line));
    if (all.at(-1)?.isPlatform !== isPlatform) all.push({ isPlatform, frames: 0, lines: [] });
    const run = all[all.length - 1];
    run.lines.push(line);
    run.frames += Number(isFrame);
  }
  return all;
}

/** @param {string} trace */
export const stackTrace = (trace) => html`<div class="code trace" tabindex="0" role="region" aria-label="Stack trace">${runs(trace).map(
  ({ isPlatform, frames, lines }) => (isPlatform
    ? html`<details><summary>${count(frames, "frame")} of the platform</summary><pre>${lines.join("\n")}</pre></details>`
    : html`<pre>${lines.join("\n")}</pre>`))}</div>`;
