// Runs the items of a group that have not succeeded again, as a new group.
import { html } from "../lib/lit-html.js";
import { change } from "../api.js";
import { act, withId } from "./actions.js";
import { count } from "./format.js";

/**
 * Asks, and opens the new group.
 * @param {any} page
 * @param {any} group a finished one
 */
export async function runFailedAgain(page, group) {
  const next = await act(page, {
    title: `Run ${count(group.failed, "item")} again?`,
    target: withId(`Group of ${group.task}`, group.id),
    text: "The items that have not succeeded become a new group with the same queue and options. This group keeps its results.",
    confirm: "Run them again",
    send: async () => {
      const { value, isReplayed } = await change("POST", ["groups", group.id, "retry"]);
      if (!isReplayed) return value;
      throw Object.assign(new Error("They have run again already."), {
        words: html`They have run again already, as <a href=${`#/groups/${value.id}`}>another group</a>. Run what has failed there.`,
      });
    },
  });
  if (next?.id) location.hash = `#/groups/${next.id}`;
}
