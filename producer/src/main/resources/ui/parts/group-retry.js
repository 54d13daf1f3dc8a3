// Submits the items of a group that have not succeeded, as a new group.
import { html } from "../lib/lit-html.js";
import { change, get } from "../api.js";
import { ask } from "./dialogs.js";
import { count } from "./format.js";

/**
 * @param {string} id of a group
 * @returns {Promise<any[]>} its parts with items that have not succeeded, in the order of the items
 */
async function failedParts(id) {
  const parts = [];
  let cursor;
  do {
    const found = await get("tasks", { group: id, state: "FAILED,EXPIRED,REVOKED", limit: 100, cursor });
    parts.push(...found.tasks);
    cursor = found.next;
  } while (cursor);
  return parts.sort((one, other) => one.group.first - other.group.first);
}

/**
 * @param {any} group a finished one
 * @param {boolean} isRepeat whether the user knows that the items have run again before
 * @returns {Promise<{value: {id: string}, isReplayed: boolean}>} the new group, or the one of the first time
 */
async function submit(group, isRepeat) {
  const parts = await failedParts(group.id);
  const items = [];
  for (const { id, group: { first, items: limit } } of parts) {
    const [{ args }, results] = await Promise.all([get(["tasks", id, "arguments"]), get(["groups", group.id, "results"], { from: first, limit })]);
    for (const { index, state } of results) if (!["SUCCEEDED", "REMOVED"].includes(state)) items.push(args[index - first]);
  }
  if (items.length !== group.failed) throw new Error(`The producer still has ${items.length} of the ${group.failed} failed items. Submit them anew.`);
  if (JSON.stringify(items).includes('"[secret]"')) throw new Error("The items have secrets, which this page does not get. Submit them anew.");
  const options = { ...parts[0].options, eta: undefined, expires: undefined };
  const { task, queue, chunkSize } = group;
  const headers = isRepeat ? {} : { "Idempotency-Key": `again-${group.id}` }; // finds the group of an earlier click, also a colleague's
  return change("POST", "groups", { task, queue, chunkSize, star: Boolean(parts[0].group.star), options, items }, { headers });
}

/**
 * Asks, and opens the new group.
 * @param {any} group a finished one
 */
export async function runFailedAgain(group) {
  let isRepeat = false;
  const next = await ask({
    title: `Run ${count(group.failed, "item")} again?`,
    text: "They become a new group with the same queue, limits and labels, but without custom headers. This group stays as it is.",
    confirm: "Run them again",
    action: async () => {
      const { value, isReplayed } = await submit(group, isRepeat);
      if (isRepeat || !isReplayed) return value;
      isRepeat = true;
      throw Object.assign(new Error("They have run again already."), {
        words: html`They have run again already, as <a href=${`#/groups/${value.id}`}>another group</a>. Confirm again to repeat them all the same.`,
      });
    },
  });
  if (next?.id) location.hash = `#/groups/${next.id}`;
}
