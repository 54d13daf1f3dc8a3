// Numbers as pictures. Each chart also has a table of its numbers.
import { html, nothing, svg } from "../lib/lit-html.js";
import { clock, exactTime, number } from "./format.js";

const WIDTH = 600; // the drawing is stretched to its box; texts are outside of it
const HEIGHT = 150;
const TICKS = 4;

/** The smallest of 1, 2, 5, 10, 20 … that is not below a value. */
function ceiling(value) {
  const unit = 10 ** Math.floor(Math.log10(value));
  return [1, 2, 5, 10].find((step) => step * unit >= value * 0.9999) * unit;
}

/** A line with gaps where values are missing. A value between two gaps is a dot. */
function path(values, x, y) {
  const before = (i) => values[i - 1] ?? null;
  return values.map((value, i) => (value === null ? "" : `${before(i) === null ? `M${x(i)},${y(value)}` : ""}L${x(i)},${y(value)}`)).join("");
}

/** The values between two gaps. They need a wider stroke to be seen. */
const alone = (values) => values.map((value, i) => ((values[i - 1] ?? values[i + 1] ?? null) === null ? value : null));

function numbers({ title, lines, at, format }) {
  return html`<div class="scroll numbers" tabindex="0" role="region" aria-label=${`Numbers: ${title}`}><table>
    <thead><tr><th>Time</th>${lines.map(({ name }) => html`<th class="number">${name}</th>`)}</tr></thead>
    <tbody>${at.map((time, i) => ({ time, i })).reverse().map(({ time, i }) =>
      html`<tr><td class="fit">${exactTime(time)}</td>${lines.map(({ values }) => html`<td class="number">${format(values[i])}</td>`)}</tr>`)}</tbody>
  </table></div>`;
}

/**
 * Lines over time, with the values below the pointer in the legend.
 * @param state what the user has chosen in this chart; it outlives a redraw
 * @param lines [{name, colour, values}], one value or null for each time in `at`
 */
export function chart({ title, lines, at, format = number, least = 0, state, update }) {
  const top = ceiling(Math.max(least, 1e-3, ...lines.flatMap(({ values }) => values)));
  const x = (i) => Math.round((i / Math.max(1, at.length - 1)) * WIDTH * 10) / 10;
  const y = (value) => Math.round((HEIGHT - 1 - (value / top) * (HEIGHT - 2)) * 10) / 10;
  const chosen = state.point !== undefined && state.point < at.length ? state.point : null;
  const point = (event) => {
    const box = event.currentTarget.getBoundingClientRect();
    state.point = Math.max(0, Math.min(at.length - 1, Math.round(((event.clientX - box.left) / box.width) * (at.length - 1))));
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
        ${lines.map(({ colour, values }) => svg`<path class=${colour} d=${path(values, x, y)} /><path class="dots ${colour}" d=${path(alone(values), x, y)} />`)}
        ${chosen === null ? nothing : svg`<line class="pointer" x1=${x(chosen)} x2=${x(chosen)} y1="0" y2=${HEIGHT} />`}
      </svg>
      <div class="x" aria-hidden="true">${ticks.map((time) => html`<span>${clock(time, isLong)}</span>`)}</div>
    </div>
    <figcaption class="legend">
      ${lines.map(({ name, colour, values, all }) => html`<span class="entry"><svg viewBox="0 0 10 10" aria-hidden="true"><circle class=${colour} cx="5" cy="5" r="4" /></svg>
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
