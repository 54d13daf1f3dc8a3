// Creates or changes a schedule.
import { put } from "../api.js";
import { ask } from "./dialogs.js";
import { json } from "./format.js";

const DEFINITION = ["when", "except", "zone", "dialect", "start", "end", "limit", "jitter", "catchUp", "catchUpWindow", "overlap",
  "pauseAfterFailures", "task", "args", "kwargs", "queue", "options"];

/** The fields of a view that a PUT takes. */
export const definition = (schedule) =>
  Object.fromEntries(DEFINITION.filter((name) => schedule[name] !== undefined && schedule[name] !== null).map((name) => [name, schedule[name]]));

const NEW = { task: "report.daily", when: [{ cron: "0 2 * * *" }], zone: Intl.DateTimeFormat().resolvedOptions().timeZone, args: ["${tick}"] };

/** The form shows the definition as JSON, so that every field can be changed. */
export async function edit(page, schedule) {
  const isNew = !schedule;
  const saved = await ask({
    title: isNew ? "New schedule" : `Edit ${schedule.id}`,
    confirm: "Save",
    fields: [
      ...(isNew ? [{ name: "id", label: "Name", hint: "Small letters, digits, dots and hyphens" }] : []),
      { name: "text", label: "Definition (JSON)", value: json(isNew ? NEW : definition(schedule)), rows: 14,
        hint: "when: cron, every (such as 15m) or at. dialect: spring, crontab, quartz. catchUp: none, last, all. overlap: skip, queueOne, queueAll, cancelRunning, allow." },
    ],
    action: ({ id, text }) => put(["schedules", isNew ? id : schedule.id], text),
  });
  if (saved?.id) location.hash = `#/schedules/${saved.id}`;
  if (saved) page.refresh();
}
