// Saves a definition only over the version that the user has seen.
import { getTagged, put } from "../api.js";
import { isConflict } from "./actions.js";
import { brief } from "./format.js";

/**
 * Creates something, unless its name is taken.
 *
 * @param {string[]} parts its path, which ends with its name
 * @param {object | string} body
 */
export async function create(parts, body) {
  try {
    return await put(parts, body, { headers: { "If-None-Match": "*" } });
  } catch (e) {
    throw isConflict(e) ? new Error(`${parts.at(-1)} exists already. Choose another name, or change the one in the list.`) : e;
  }
}

/**
 * Replaces something, unless its definition has changed since it was read. The refusal lists the changes.
 *
 * @param {string[]} parts its path
 * @param {{value: any, tag?: string}} seen what getTagged has returned
 * @param {(value: any) => Record<string, unknown>} definition picks the fields that the body replaces
 * @param {object | string} body
 * @returns {Promise<any>}
 */
export async function replace(parts, seen, definition, body) {
  try {
    return await put(parts, body, { headers: { "If-Match": seen.tag } });
  } catch (e) {
    if (!isConflict(e)) throw e;
    const current = await getTagged(parts);
    if (current.tag === seen.tag) throw e;
    const [before, now] = [definition(seen.value), definition(current.value)];
    const changes = Object.keys({ ...before, ...now })
      .filter((name) => JSON.stringify(before[name]) !== JSON.stringify(now[name]))
      .map((name) => `${name}: ${brief(before[name]) || "not set"} is now ${brief(now[name]) || "not set"}`);
    if (!changes.length) return replace(parts, current, definition, body); // a pause also changes the tag
    throw new Error(["Nothing is saved, because it has changed meanwhile:", ...changes, "Open this dialog again to start from that."].join("\n"), { cause: e });
  }
}
