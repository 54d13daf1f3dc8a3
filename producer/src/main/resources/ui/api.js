// Calls of the REST API. Each failure is a Problem, which has the API's stable type.

const ROOT = new URL("../api/v1/", document.baseURI);
const TIMEOUT_SECONDS = 30;

export class Problem extends Error {
  constructor(status, body) {
    super(body.detail || body.title || `The producer answered ${status}`);
    this.status = status;
    this.type = (body.type || "").replace("urn:warren:problem:", "");
    this.body = body;
  }
}

const TASK_DATA = new Set(["args", "kwargs", "result", "headers"]);

/** Reads JSON text. Each number stays as it is written: 12345678901234567890 keeps its digits, and 1.0 its point. */
export const parse = (text) =>
  JSON.parse(text, (_, value, context) => (typeof value === "number" && JSON.rawJSON ? JSON.rawJSON(context.source) : value));

/** Makes numbers of the API's own figures. Data of tasks never becomes a number. */
function figures(value) {
  if (JSON.isRawJSON?.(value)) return Number(value.rawJSON);
  if (value && typeof value === "object") {
    const isStep = "kind" in value && "startedAt" in value;
    for (const name of Object.keys(value)) if (!TASK_DATA.has(name) && !(isStep && name === "value")) value[name] = figures(value[name]);
  }
  return value;
}

/** Inside an application, that application may sign users in, and may want its CSRF token with each change. */
export const host = { isEmbedded: false, signsIn: false, csrf: {} };

function learnOfHost(answer) {
  if (!answer.headers.has("Warren-Embedded")) return;
  const [name, token] = answer.headers.get("Warren-Csrf")?.split(" ") ?? [];
  Object.assign(host, { isEmbedded: true, signsIn: answer.headers.get("Warren-Embedded") !== "keys", csrf: name ? { [name]: token } : {} });
}

/** An application that is set up for single-page clients takes only the token of its cookie. */
function switchToCookieToken() {
  const [name] = Object.keys(host.csrf);
  const token = /(?:^|; )XSRF-TOKEN=([^;]+)/.exec(document.cookie)?.[1];
  if (!name || !token || host.csrf[name] === token) return false;
  host.csrf = { [name]: token };
  return true;
}

/** Returns the answer's JSON as `value`, and its `headers`. */
async function call(method, path, { body, headers = {} } = {}) {
  const all = { Accept: "application/json", ...(method === "GET" ? {} : host.csrf), ...headers };
  if (body !== undefined) all["Content-Type"] = "application/json";
  let answer, text;
  try {
    answer = await fetch(new URL(path, ROOT), {
      method,
      headers: all,
      body,
      signal: AbortSignal.timeout(TIMEOUT_SECONDS * 1000),
      cache: "no-store", // an entity tag covers a definition, not the figures beside it
      credentials: "same-origin", // the session's cookie, which no script can read
    });
    text = await answer.text();
  } catch (e) {
    const cause = e.name === "TimeoutError" ? `The producer has not answered for ${TIMEOUT_SECONDS} s` : "The producer cannot be reached";
    throw new Problem(0, { title: method === "GET" ? cause : `${cause}. The request may have taken effect.` });
  }
  learnOfHost(answer);
  if (answer.status === 403 && method !== "GET" && switchToCookieToken()) return call(method, path, { body, headers });
  let json = null;
  try {
    json = text ? figures(parse(text)) : null;
  } catch {
    json = { title: `The answer is not JSON (status ${answer.status}). Is a proxy in between?` };
    if (answer.ok) throw new Problem(answer.status, json);
  }
  if (!answer.ok) throw new Problem(answer.status, json || {});
  return { value: json, headers: answer.headers };
}

/** The changes whose outcome is not known yet, by their request. */
const unsettled = new Map();
addEventListener("hashchange", () => unsettled.clear());

const randomKey = () => crypto.getRandomValues(new Uint32Array(4)).join("-"); // randomUUID needs HTTPS

/**
 * Sends a change once. An equal request joins one that is under way. After a lost answer it has the same Idempotency-Key,
 * so the producer submits nothing twice. The result's `isReplayed` says that an earlier request has done the work.
 */
export function change(method, parts, content, { parameters, headers } = {}) {
  const target = path(parts, parameters);
  const body = typeof content === "object" ? JSON.stringify(content) : content;
  const request = JSON.stringify([method, target, body, headers]);
  const sent = unsettled.get(request) ?? { key: randomKey() };
  unsettled.set(request, sent);
  return (sent.answer ??= call(method, target, { body, headers: { "Idempotency-Key": sent.key, ...headers } }).then(
    (answer) => {
      unsettled.delete(request);
      return { value: answer.value, isReplayed: answer.headers.has("Idempotent-Replayed") };
    },
    (e) => {
      sent.answer = null;
      if (e.status >= 400 && e.status < 500 && e.type !== "in-progress") unsettled.delete(request);
      throw e;
    },
  ));
}

/** The names that no server takes in a path. */
const UNADDRESSABLE = /^\.{0,2}$|[/\\;%\p{Cc}]/u;

/** A path below /api/v1/ with parameters; empty ones are left out. */
export function path(parts, parameters = {}) {
  const wrong = [].concat(parts).find((part) => UNADDRESSABLE.test(part));
  if (wrong !== undefined) {
    throw new Problem(404, { title: wrong ? `“${wrong}” cannot be a name: leave out / \\ ; and %, and use more than dots` : "It needs a name" });
  }
  const query = new URLSearchParams(
    Object.entries(parameters).filter(([, value]) => value !== undefined && value !== null && value !== ""),
  ).toString();
  return [].concat(parts).map(encodeURIComponent).join("/") + (query ? `?${query}` : "");
}

export const url = (parts) => new URL(path(parts), ROOT).href;
export const get = async (parts, parameters) => (await call("GET", path(parts, parameters))).value;
export const post = async (parts, body, options) => (await change("POST", parts, body, options)).value;
export const put = async (parts, body, options) => (await change("PUT", parts, body, options)).value;
export const remove = async (parts, options) => (await change("DELETE", parts, undefined, options)).value;

/** Returns a `value` with its entity `tag`. A proxy that compresses makes the tag weak, which If-Match never accepts. */
export async function getTagged(parts) {
  const { value, headers } = await call("GET", path(parts));
  return { value, tag: headers.get("ETag")?.replace(/^W\//, "") };
}

/** Why parts of the page are unknown now. The frame shows that, and empties this before each load. */
export const gaps = new Set();

/** The value, or the fallback if the caller may not read it, the producer lacks it, or cannot read it now. */
export async function optional(promise, fallback = null) {
  try {
    return await promise;
  } catch (e) {
    if (e.status === 503) gaps.add(e.message);
    if (e instanceof Problem && [403, 404, 410, 503].includes(e.status)) return fallback;
    throw e;
  }
}

/** Gives each server-sent event to a listener, until the stream ends or the signal aborts it. */
export async function events(parts, signal, listener) {
  const answer = await fetch(url(parts), { headers: { Accept: "text/event-stream" }, signal });
  const reader = answer.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (let read = await reader.read(); !read.done; read = await reader.read()) {
    const lines = (rest + read.value).split("\n");
    rest = lines.pop();
    lines.filter((line) => line.startsWith("data:")).forEach((line) => listener(figures(parse(line.slice(5)))));
  }
}
