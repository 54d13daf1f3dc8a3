// Tables from a description of their columns.
import { html, nothing } from "../lib/lit-html.js";

const compare = (one, other) => (typeof one === "string" ? one.localeCompare(other) : (one ?? -1) - (other ?? -1));

/**
 * @param columns name → {label, cell, kind, by}; `kind` has the classes of the cells, `by` gives the value to sort by
 * @param page its fragment holds the order: `order=name`, or `order=-name` for the largest first
 * @param usual the order if the fragment has none
 */
export function table(columns, rows, page, usual = "") {
  const order = page?.query.get("order") ?? usual;
  const sign = order.startsWith("-") ? -1 : 1;
  const chosen = columns[order.replace(/^-/, "")];
  const sorted = chosen?.by ? rows.toSorted((one, other) => sign * compare(chosen.by(one), chosen.by(other))) : rows;
  const head = ([name, column]) => html`<th class=${column.kind ?? ""}
    aria-sort=${column === chosen ? (sign > 0 ? "ascending" : "descending") : nothing}>${column.by
      ? html`<a href=${page.link({ order: order === `-${name}` ? name : `-${name}` })}>${column.label}</a>` : column.label}</th>`;
  return html`<div class="scroll" tabindex="0"><table>
    <thead><tr>${Object.entries(columns).map(head)}</tr></thead>
    <tbody>${sorted.map((row) => html`<tr>${Object.values(columns).map(({ kind, cell }) => html`<td class=${kind ?? ""}>${cell(row)}</td>`)}</tr>`)}</tbody>
  </table></div>`;
}

/** A column of figures to sort by. */
export const figure = (label, by, format) => ({ label, kind: "number", by, cell: (row) => format(by(row)) });

/** The label of a column that only screen readers need. */
export const unseen = (label) => html`<span class="hidden">${label}</span>`;
