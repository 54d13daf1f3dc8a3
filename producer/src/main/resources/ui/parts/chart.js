// Numbers as pictures. Each chart also has a table of its numbers.
import { html, nothing, svg } from "../lib/lit-html.js";
import { clock, exactTime, number } from "./format.js";

const WIDTH = 600; // the drawing is stretched to its box; texts are outside of it
const HEIGHT = 150;
const TICKS = 4;
const THINNEST = 3; // one failure among thousands of tasks is still seen

/** The smallest round number that is not below a value. Its half is round, too. */
function ceiling(value) {
  const unit = 10 ** Math.floor(Math.log10(value));
  return [1, 2, 4, 6, 8, 10].find((step) => step * unit >= value * 0.9999) * unit;
}

function numbers({ title, lines, at, format }) {
  return html`<div class="scroll numbers" tabindex="0" role="region" aria-label=${`Numbers: ${title}`}><table>
    <thead><tr><th>Time</th>${lines.map(({ name }) => html`<th class="number">${name}</th>`)}</tr></thead>
    <tbody>${at.map((time, i) => ({ time, i })).reverse().map(({ time, i }) =>
      html`<tr><td class="fit">${exactTime(time)}</td>${lines.map(({ values }) => html`<td class="number">${format(values[i])}</td>`)}</tr>`)}</tbody>
  </table></div>`;
}

/**
 * Stacked bars over time, with the values below the pointer in the legend.
 * @param state what the user has chosen in this chart; it outlives a redraw
 * @param lines [{name, colour, values}], one value or null for each time in `at`; the first is at the bottom.
 *   One without a colour is only in the legend
 */
export function chart({ title, lines, at, format = number, least = 0, state, update }) {
  const drawn = lines.filter(({ colour }) => colour);
  const top = ceiling(Math.max(least, 2e-3, ...at.map((_, i) => drawn.reduce((sum, { values }) => sum + (values[i] ?? 0), 0))));
  const width = WIDTH / at.length;
  const stack = (i) => {
    let y = HEIGHT;
    return drawn.filter(({ values }) => values[i] !== null && (values[i] || !least)).map(({ colour, values }) => {
      const height = Math.max(THINNEST, (values[i] / top) * HEIGHT);
      return svg`<rect class=${colour} x=${(i + 0.1) * width} width=${width * 0.8} y=${(y -= height)} height=${height} />`;
    });
  };
  const chosen = state.point !== undefined && state.point < at.length ? state.point : null;
  const point = (event) => {
    const box = event.currentTarget.getBoundingClientRect();
    state.point = Math.max(0, Math.min(at.length - 1, Math.floor(((event.clientX - box.left) / box.width) * at.length)));
    update();
  };
  const leave = () => (delete state.point, update());
  const isLong = at.at(-1) - at[0] > 86_400_000;
  const ticks = Array.from({ length: TICKS + 1 }, (_, i) => at[Math.round((i / TICKS) * (at.length - 1))]);
  return html`<figure class="chart" aria-label=${title}>
    <div class="plot">
      <div class="y" aria-hidden="true">${[top, top / 2, 0].map((value) => html`<span>${format(value)}</span>`)}</div>
      <svg viewBox=${`0 0 ${WIDTH} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true" @pointermove=${point} @pointerdown=${point} @pointerleave=${leave}>
        ${[1, HEIGHT / 2, HEIGHT - 1].map((at) => svg`<line class="grid" x1="0" x2=${WIDTH} y1=${at} y2=${at} />`)}
        ${chosen === null ? nothing : svg`<rect class="pointer" x=${chosen * width} width=${width} height=${HEIGHT} />`}
        ${at.map((_, i) => stack(i))}
      </svg>
      <div class="x" aria-hidden="true">${ticks.map((time) => html`<span>${clock(time, isLong)}</span>`)}</div>
    </div>
    <figcaption class="legend">
      ${lines.map(({ name, colour, values, all }) => html`<span class="entry">${colour ? html`<svg viewBox="0 0 10 10" aria-hidden="true"><circle class=${colour} cx="5" cy="5" r="4" /></svg>` : nothing}
        <span>${name}</span> <b>${chosen === null ? all : format(values[chosen])}</b></span>`)}
      <span class="when">${chosen === null ? nothing : exactTime(at[chosen])}</span>
    </figcaption>
    <details ?open=${state.isOpen} @toggle=${(event) => event.target.open !== Boolean(state.isOpen) && ((state.isOpen = event.target.open), update())}>
      <summary>Numbers</summary>${state.isOpen ? numbers({ title, lines, at, format }) : nothing}
    </details>
  </figure>`;
}

/** One bar for each count; the highest one fills the height. */
export function bars(counts, title) {
  const most = Math.max(1, ...counts);
  const height = (value) => (value ? Math.max(2, (value / most) * 24) : 1);
  return html`<svg class="bars" viewBox=${`0 0 ${counts.length * 5} 24`} role="img"
    aria-label=${`${title}: ${number(counts.reduce((sum, one) => sum + one, 0))}, at most ${number(Math.max(...counts))} in an hour`}>
    ${counts.map((one, i) => svg`<rect class=${one ? "some" : ""} x=${i * 5} y=${24 - height(one)} width="4" height=${height(one)} />`)}</svg>`;
}
