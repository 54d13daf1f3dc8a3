// How far a group is, and how much of it has failed.
import { html } from "../lib/lit-html.js";

const THINNEST = 1.5; // per cent: one failure among 100,000 items is still seen

/** @param {{items: number, done: number, failed: number, cancelled: number}} group its failed items include the cancelled ones */
export function groupBar({ items, done, failed, cancelled }) {
  const bad = failed > cancelled ? Math.max(THINNEST, ((failed - cancelled) / items) * 100) : 0;
  const good = Math.max(0, (items ? ((done - cancelled) / items) * 100 : 100) - bad);
  return html`<svg class="share" role="img" aria-label=${`${done - failed} succeeded and ${failed - cancelled} failed of ${items} items`}>
    <rect class="c1" width=${`${good}%`} height="100%" /><rect class="c2" x=${`${good}%`} width=${`${bad}%`} height="100%" /></svg>`;
}
