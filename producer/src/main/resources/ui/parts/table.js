// Tables from a description of their columns.
import { html, nothing } from "../lib/lit-html.js";
import { repeat } from "../lib/directives/repeat.js";

const compare = (one, other) => (typeof one === "string" ? one.localeCompare(other) : (one ?? -1) - (other ?? -1));

const identity = (row) => row.id ?? row.fingerprint ?? row.key ?? row.name ?? row.index;

/** Draws rows so that each element, with its focus and its state, stays with its row. Rows without an identity keep their order. */
export function keyed(rows, template) {
  const seen = new Map();
  const key = (row) => {
    const id = identity(row);
    seen.set(id, (seen.get(id) ?? 0) + 1);
    return `${seen.get(id)} ${id}`;
  };
  return repeat(rows, key, template);
}

/**
 * A narrow window shows each row as a block, in which the cells have their labels.
 *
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
  const data = ({ kind, label, cell }, row) => html`<td class=${kind ?? ""} data-label=${typeof label === "string" ? label : nothing}>${cell(row)}</td>`;
  return html`<div class="scroll wraps" tabindex="0"><table>
    <thead><tr>${Object.entries(columns).map(head)}</tr></thead>
    <tbody>${keyed(sorted, (row) => html`<tr>${Object.values(columns).map((column) => data(column, row))}</tr>`)}</tbody>
  </table></div>`;
}

/** A column of figures to sort by. */
export const figure = (label, by, format) => ({ label, kind: "number", by, cell: (row) => format(by(row)) });

/** The label of a column that only screen readers need. */
export const unseen = (label) => html`<span class="hidden">${label}</span>`;
