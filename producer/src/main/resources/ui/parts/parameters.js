// The parameters of a task, as its workers describe them: arguments by name, and a field for each.
import { html, nothing } from "../lib/lit-html.js";
import { get, optional, parse } from "../api.js";
import { code, facts, json } from "./format.js";

/**
 * @typedef {object} Schema
 * @property {string} [type]
 * @property {string} [format]
 * @property {string} [contentEncoding]
 * @property {string[]} [enum]
 * @property {Schema} [items]
 * @property {Record<string, Schema>} [properties]
 *
 * @typedef {{name: string, kind: "required" | "optional" | "rest" | "keywords", schema: Schema}} Parameter
 * @typedef {{task: string, queues: string[], parameters?: Parameter[] | null}} Described
 */

/**
 * @param {string} task
 * @returns {Promise<Described | null>} without parameters if no worker describes the task
 */
export const describe = (task) => optional(get(["task-names", "parameters"], { task }));

/**
 * @param {Schema} schema
 * @returns {string}
 */
function typeOf({ type, format, contentEncoding, items, properties, enum: values }) {
  if (values) return values.join(" | ");
  if (items) return `list of ${typeOf(items)}`;
  if (properties) return `{${Object.keys(properties).join(", ")}}`;
  return format ?? contentEncoding ?? type ?? "any JSON";
}

/** @param {Parameter} parameter */
const inWords = ({ kind, schema }) =>
  ({ required: typeOf(schema), optional: `${typeOf(schema)}, optional`, rest: `list of ${typeOf(schema)}, optional`, keywords: "other keyword arguments" })[kind];

/** @param {Parameter[]} parameters */
export const signature = (parameters) =>
  (parameters.length ? facts(parameters.map((one) => [one.name, inWords(one)])) : html`<p class="muted">It takes no arguments.</p>`);

/**
 * @param {Parameter[]} parameters
 * @param {{args: unknown[], kwargs?: Record<string, unknown> | null}} call
 * @param {string} whole the address of all arguments
 * @returns {unknown} null if there are no arguments, or more than parameters
 */
export function byName(parameters, { args, kwargs }, whole) {
  const fixed = parameters.filter(({ kind }) => kind === "required" || kind === "optional");
  const rest = parameters.find(({ kind }) => kind === "rest");
  if (args.length > fixed.length && !rest) return null;
  const pairs = [
    ...args.slice(0, fixed.length).map((value, index) => [fixed[index].name, value]),
    ...(rest && args.length > fixed.length ? [[rest.name, args.slice(fixed.length)]] : []),
    ...Object.entries(kwargs ?? {}),
  ];
  return pairs.length ? html`<div class="arguments">${facts(pairs.map(([name, value]) => [name, code(json(value), whole)]))}</div>` : null;
}

/** @type {Record<string, unknown>} */
const EXAMPLES = { string: "", integer: 0, number: 0, boolean: false, object: {}, array: [] };

/**
 * @param {Schema} schema
 * @returns {unknown} a value of its shape
 */
export function example({ type = "", items, properties, enum: values }) {
  if (items) return [example(items)];
  if (properties) return Object.fromEntries(Object.entries(properties).map(([name, one]) => [name, example(one)]));
  return values?.[0] ?? EXAMPLES[type] ?? null;
}

/** @param {Parameter} parameter */
const isText = ({ kind, schema }) => kind !== "rest" && schema.type === "string";

/** @param {Parameter} parameter */
function control(parameter) {
  const { kind, schema } = parameter;
  const name = `arg.${parameter.name}`;
  const isRequired = kind === "required";
  const shape = kind === "rest" ? { items: schema } : schema;
  const choices = shape.enum ?? (shape.type === "boolean" ? ["true", "false"] : null);
  if (choices) {
    return html`<select name=${name} ?required=${isRequired}>${["", ...choices].map((one) => html`<option value=${one}>${one}</option>`)}</select>`;
  }
  if (shape.type === "integer" || shape.type === "number") return html`<input name=${name} ?required=${isRequired} autocomplete="off" />`;
  if (isText(parameter)) return html`<textarea name=${name} rows="1" spellcheck="false"></textarea>`;
  const sample = json(example(shape));
  return html`<textarea name=${name} rows=${Math.min(12, Math.max(2, sample.split("\n").length))} spellcheck="false" ?required=${isRequired}
    placeholder=${sample === "null" ? nothing : sample} .defaultValue=${isRequired && shape.type ? sample : ""}></textarea>`;
}

/** @param {Parameter[]} parameters */
export const fields = (parameters) => (parameters.length
  ? parameters.map((one) => html`<label><span>${one.name} <span class="muted">${inWords(one)}</span></span>${control(one)}</label>`)
  : signature(parameters));

/** @type {Record<string, string>} by kind, or else by type */
const WANTED = { rest: "a JSON list", keywords: "a JSON object", integer: "a whole number", number: "a number" };

/**
 * @param {Parameter} parameter
 * @param {string} text
 * @returns {any} numbers keep their digits
 */
function valueOf(parameter, text) {
  if (isText(parameter)) return text;
  const { name, kind, schema } = parameter;
  const wrong = () => new Error(`${name}: that is not ${WANTED[kind] ?? WANTED[schema.type ?? ""] ?? "JSON"}`);
  let value;
  try {
    value = parse(text);
  } catch {
    throw wrong();
  }
  const isWrong = kind === "rest" ? !Array.isArray(value)
    : kind === "keywords" ? !text.trim().startsWith("{")
    : schema.type === "integer" && !/^(-?\d+|null)$/.test(text.trim());
  if (isWrong) throw wrong();
  return value;
}

/**
 * The arguments in a form with {@link fields}: by position until one is left out, then by name.
 *
 * @param {Parameter[]} parameters
 * @param {FormData} form
 * @param {{isDraft?: boolean}} [options] a draft may lack required values
 * @returns {{args: string, kwargs: string}} as JSON
 * @throws {Error} if a field has no value of its type
 */
export function entered(parameters, form, { isDraft } = {}) {
  const args = [];
  const named = [];
  let omitted = null;
  for (const one of parameters) {
    const text = String(form.get(`arg.${one.name}`) ?? "");
    if (text === "" && (isDraft || one.kind !== "required")) omitted ??= one.name;
    else if (one.kind === "keywords") named.push(...Object.entries(valueOf(one, text)));
    else if (one.kind === "rest" && omitted) throw new Error(`${one.name} follows ${omitted}, so ${omitted} needs a value, too`);
    else if (one.kind === "rest") args.push(...valueOf(one, text));
    else if (omitted) named.push([one.name, valueOf(one, text)]);
    else args.push(valueOf(one, text));
  }
  return { args: JSON.stringify(args), kwargs: JSON.stringify(Object.fromEntries(named)) };
}

/**
 * Returns the names and texts of the {@link fields} that hold a call.
 *
 * @param {Parameter[]} parameters
 * @param {unknown} args
 * @param {any} kwargs
 * @returns {[string, string][]}
 * @throws {Error} if the fields cannot hold it
 */
export function fill(parameters, args, kwargs) {
  const unfit = new Error("These arguments do not fit the task's fields, so they stay as JSON.");
  if (!Array.isArray(args) || !JSON.stringify(kwargs).startsWith("{")) throw unfit;
  const left = [...args];
  const named = new Map(Object.entries(kwargs));
  const take = (/** @type {Parameter} */ { name, kind }) => {
    if (kind === "rest") return left.length ? left.splice(0) : undefined;
    if (kind !== "keywords" && left.length) return left.shift();
    const value = kind === "keywords" ? named.size && Object.fromEntries(named) || undefined : named.get(name);
    if (kind === "keywords") named.clear();
    named.delete(name);
    return value;
  };
  const values = parameters.map((one) => /** @type {const} */ ([one, take(one)])).filter(([, value]) => value !== undefined);
  const isUnfit = (/** @type {Parameter} */ one, /** @type {any} */ value) =>
    (isText(one) && typeof value !== "string") || (one.kind !== "rest" && (one.schema.enum?.includes(value) === false || (one.schema.type === "boolean" && typeof value !== "boolean")));
  if (left.length || named.size || values.some(([one, value]) => isUnfit(one, value))) throw unfit;
  return values.map(([one, value]) => [`arg.${one.name}`, isText(one) ? value : json(value)]);
}
