// Calls of the REST API. Each failure is a Problem, which has the API's stable type.

const ROOT = new URL("../api/v1/", document.baseURI);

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

async function call(method, path, { body, headers = {}, signal } = {}) {
  const all = { Accept: "application/json", ...(method === "GET" ? {} : host.csrf), ...headers };
  if (body !== undefined) all["Content-Type"] = "application/json";
  let answer;
  try {
    answer = await fetch(new URL(path, ROOT), {
      method,
      headers: all,
      body: typeof body === "object" ? JSON.stringify(body) : body,
      signal,
      credentials: "same-origin", // the session's cookie, which no script can read
    });
  } catch (e) {
    if (e.name === "AbortError") throw e;
    throw new Problem(0, { title: "The producer cannot be reached" });
  }
  learnOfHost(answer);
  if (answer.status === 403 && method !== "GET" && switchToCookieToken()) return call(method, path, { body, headers, signal });
  const text = await answer.text();
  let json = null;
  try {
    json = text ? figures(parse(text)) : null;
  } catch {
    json = { title: `The answer is not JSON (status ${answer.status}). Is a proxy in between?` };
    if (answer.ok) throw new Problem(answer.status, json);
  }
  if (!answer.ok) throw new Problem(answer.status, json || {});
  return json;
}

/** A path below /api/v1/ with parameters; empty ones are left out. */
export function path(parts, parameters = {}) {
  const query = new URLSearchParams(
    Object.entries(parameters).filter(([, value]) => value !== undefined && value !== null && value !== ""),
  ).toString();
  return [].concat(parts).map(encodeURIComponent).join("/") + (query ? `?${query}` : "");
}

export const url = (parts) => new URL(path(parts), ROOT).href;
export const get = (parts, parameters, options) => call("GET", path(parts, parameters), options);
export const post = (parts, body, { parameters, ...options } = {}) => call("POST", path(parts, parameters), { body, ...options });
export const put = (parts, body, options) => call("PUT", path(parts), { body, ...options });
export const remove = (parts, parameters) => call("DELETE", path(parts, parameters));

/** The value, or the fallback if the caller may not read it or the producer is too old to know it. */
export async function optional(promise, fallback = null) {
  try {
    return await promise;
  } catch (e) {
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
