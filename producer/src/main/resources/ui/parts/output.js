// The values that a task has published, and the ends of its streams.
import { html, nothing } from "../lib/lit-html.js";
import { gaps, get } from "../api.js";
import { brief, card, facts } from "./format.js";

const MOST_STREAMS = 5;
const MOST_CHUNKS = 200;

/**
 * @typedef {{ name: string, isCut: boolean, chunks: unknown[] }} Tail
 * @typedef {{ values: { name: string, value: unknown }[], streams: Tail[] }} Output
 */

/**
 * @param {string} id
 * @param {{ name: string, offset: number }} stream
 * @returns {Promise<Tail>}
 */
async function tail(id, { name, offset }) {
  const after = Math.max(0, offset - MOST_CHUNKS);
  /** @type {{ events: { value?: unknown }[], next: number }} */
  const page = await get(["tasks", id, "streams", name], { after });
  return { name, isCut: after > 0 || page.next < offset, chunks: page.events.flatMap((event) => ("value" in event ? [event.value] : [])) };
}

/**
 * Null if the store has removed them, or cannot be read now.
 * @param {string} id
 * @returns {Promise<Output | null>}
 */
export async function loadOutput(id) {
  try {
    /** @type {{ values: Output["values"], streams: { name: string, offset: number }[] }} */
    const { values, streams } = await get(["tasks", id, "output"]);
    return { values, streams: await Promise.all(streams.slice(0, MOST_STREAMS).map((stream) => tail(id, stream))) };
  } catch (/** @type {any} */ e) {
    if (![403, 404, 410].includes(e.status)) gaps.add(e.message);
    return null;
  }
}

/** @param {unknown} chunk */
const line = (chunk) => `${typeof chunk === "string" ? chunk.replace(/\n$/, "") : JSON.stringify(chunk)}\n`;

/** @param {Output | null} output */
export function outputCard(output) {
  if (!output || output.values.length + output.streams.length === 0) return nothing;
  return card("Values and streams", html`<div class="body grid">
    ${facts(output.values.map(({ name, value }) => [name, html`<code>${brief(value, 1000)}</code>`]))}
    ${output.streams.map(({ name, isCut, chunks }) => html`<p><b>${name}</b>${isCut ? html` <span class="muted">some of its latest chunks</span>` : nothing}</p>
      <div class="log" tabindex="0"><pre class="code">${chunks.map(line).join("")}</pre></div>`)}</div>`);
}
