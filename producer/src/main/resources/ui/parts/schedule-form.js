// Creates or changes a schedule.
import { getTagged } from "../api.js";
import { act } from "./actions.js";
import { create, replace } from "./conflicts.js";
import { prepare } from "./dialogs.js";
import { json } from "./format.js";

const DEFINITION = ["when", "except", "zone", "dialect", "start", "end", "limit", "jitter", "catchUp", "catchUpWindow", "overlap",
  "pauseAfterFailures", "task", "args", "kwargs", "queue", "options"];

/** The fields of a view that a PUT takes. */
export const definition = (schedule) =>
  Object.fromEntries(DEFINITION.filter((name) => schedule[name] !== undefined && schedule[name] !== null).map((name) => [name, schedule[name]]));

const NEW = { task: "report.daily", when: [{ cron: "0 2 * * *" }], zone: Intl.DateTimeFormat().resolvedOptions().timeZone, args: ["${tick}"] };

/** The form shows the definition as JSON, so that every field can be changed. `known` is the id of a schedule that exists. */
export async function edit(page, known) {
  const isNew = !known;
  const seen = isNew ? null : await prepare(() => getTagged(["schedules", known]));
  if (!isNew && !seen) return;
  const saved = await act(page, {
    title: isNew ? "Create a schedule?" : "Change this schedule?",
    target: isNew ? "A new schedule" : `Schedule ${known}`,
    text: isNew ? "It fires from its next tick on." : "The change holds from its next tick on.",
    confirm: "Save",
    fields: [
      ...(isNew ? [{ name: "id", label: "Name", hint: "Small letters, digits, dots and hyphens" }] : []),
      { name: "text", pointer: "", label: "Definition (JSON)", value: json(isNew ? NEW : definition(seen.value)), rows: 14,
        hint: "when: cron, every (such as 15m) or at. dialect: spring, crontab, quartz. catchUp: none, last, all. overlap: skip, queueOne, queueAll, cancelRunning, allow." },
    ],
    send: ({ id, text }) => (isNew ? create(["schedules", id], text) : replace(["schedules", known], seen, definition, text)),
  });
  if (saved?.id) location.hash = `#/schedules/${saved.id}`;
}
