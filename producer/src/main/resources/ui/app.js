// The frame of the console: routes, refresh, sign-in. Each page is a module with load() and view().
import { html, nothing, render } from "./lib/lit-html.js";
import { Problem, gaps, get, host, optional, post, remove } from "./api.js";
import { isOpen, prepare, say } from "./parts/dialogs.js";
import { isHeld } from "./parts/hold.js";
import { help, listen } from "./parts/keys.js";
import { LOOPBACK, empty, settings, time } from "./parts/format.js";
import { announce, forgetAll, hasEnded, watchSession } from "./parts/session.js";
import { badge, forgetErrors, summarize } from "./parts/summary.js";

/** Fragment → module; the second one shows a single object. */
const ROUTES = {
  "": ["overview"],
  tasks: ["tasks", "task"],
  names: ["names", "name"],
  errors: ["errors"],
  groups: ["groups", "group"],
  queues: ["queues", "queue"],
  limits: ["limits"],
  workers: ["workers", "worker"],
  schedules: ["schedules", "schedule"],
  "dead-letters": ["dead-letters"],
  bulk: ["bulk"],
  audit: ["audit"],
  try: ["try"],
  settings: ["settings"],
};
const NAVIGATION = {
  "": { "": "Overview" },
  Work: { tasks: "Tasks", names: "Task names", groups: "Groups", schedules: "Schedules", try: "Run a task" },
  Failures: { errors: "Errors", "dead-letters": "Dead letters", bulk: "Bulk operations" },
  Capacity: { queues: "Queues", limits: "Limits and keys", workers: "Workers" },
};
const REFUSALS = { 403: "Your key does not permit this page", 404: "Not found" };
const LONGEST_PAUSE = 30_000;
const STALE_AFTER = 4000;
/** Scopes whose changes a read-only producer refuses. */
const CHANGING = ["cancel", "operate", "admin"];

/** What a page gets: its place in the fragment, its data, and a folder for its own state. */
const page = { path: [], query: new URLSearchParams(), state: {}, data: null, fault: null, module: null };
let timer = 0;
let visit = 0;
let loads = 0;
let faults = 0;
let isPaused = false;
let isSlow = false; // a load has not ended in time
let loadedAt = 0; // of the data
let missing = []; // why parts of the data are unknown
let dataQuery = ""; // the parameters that the data are for
let isMenuOpen = false; // only a narrow window has a menu
let signInFault = null;
let summary = null;

page.update = draw;
page.refresh = () => (forgetErrors(), page.module && load(visit)); // the page of another visit may call it late
/** Whether the caller has all these scopes, and the producer accepts such changes. */
page.may = (...scopes) =>
  !page.me || scopes.every((scope) => page.me.scopes.includes(scope) && !(page.me.features?.readOnly && CHANGING.includes(scope)));
page.isSignedIn = () => Boolean(page.me) && page.me.caller !== LOOPBACK && !host.signsIn;
/** Whether the page may change by itself now. */
page.isLive = () => settings.every > 0 && !isPaused && !document.hidden && !isOpen() && !isHeld();
/** The fragment with other parameters; empty ones are left out. */
page.link = (changes) => {
  const query = new URLSearchParams(page.query);
  for (const [name, value] of Object.entries(changes)) value ? query.set(name, value) : query.delete(name);
  return link(page.path, query);
};
page.search = (changes) => (location.hash = page.link(changes));

const link = (path, query) => `#/${path.map(encodeURIComponent).join("/")}${`${query}` ? `?${query}` : ""}`;

/** A broken address leads to no page. */
function decoded(path) {
  try {
    return path.split("/").filter(Boolean).map(decodeURIComponent);
  } catch {
    return ["missing"];
  }
}

async function open() {
  const mine = ++visit;
  isMenuOpen = false;
  const [path, query] = location.hash.replace(/^#\/?/, "").split(/\?(.*)/);
  const parts = decoded(path);
  const modules = ROUTES[parts[0] ?? ""];
  const name = modules?.[Math.min(parts.length, 2) - 1] ?? (parts.length ? "missing" : "overview");
  const isSame = `${page.path}` === `${parts}`;
  Object.assign(page, { path: parts, query: new URLSearchParams(query) });
  if (!isSame || !page.module) Object.assign(page, { state: {}, data: null, fault: null, module: null });
  draw();
  const url = import.meta.resolve(`./pages/${name}.js`);
  const module = await import(url).catch(() => null);
  if (mine !== visit) return;
  if (!module) {
    page.fault = new Problem(0, { title: "The producer does not answer. Trying again" });
    reloadLater(url, mine);
    return draw();
  }
  page.module = module;
  entitle();
  await load(mine);
  if (!isSame) document.querySelector("main")?.focus({ preventScroll: true });
}

/** A browser keeps a failed import until it reloads. */
function reloadLater(url, mine) {
  setTimeout(async () => {
    const answer = await fetch(url, { signal: AbortSignal.timeout(LONGEST_PAUSE) }).catch(() => null);
    if (mine !== visit) return;
    if (answer?.ok) location.reload();
    else reloadLater(url, mine);
  }, 5000);
}

/**
 * Loads the data of the page and draws it. An answer is dropped if a later load has begun, or if nobody has asked for it
 * and the page must now stay still.
 */
async function load(mine, isPeriodic = false) {
  if (mine !== visit) return; // or it would end the refresh of the next page
  clearTimeout(timer);
  const turn = ++loads;
  const isLate = () => mine !== visit || turn !== loads;
  const isWanted = () => !isLate() && (!isPeriodic || page.isLive());
  const slow = setTimeout(() => isLate() || ((isSlow = true), draw()), STALE_AFTER);
  gaps.clear();
  page.summary = summarize(page); // a page that shows these numbers waits for them; no other one does
  const counted = page.summary.catch(() => null).then((latest) => isLate() || (summary = latest));
  try {
    // A late answer must not reach the state of the next page.
    const data = (await page.module?.load?.({ __proto__: page, state: page.state })) ?? {};
    if (isWanted()) {
      Object.assign(page, { data, fault: null });
      dataQuery = `${page.query}`;
      loadedAt = Date.now();
      missing = [...gaps];
      faults = 0;
    }
  } catch (e) {
    if (!(e instanceof Problem)) console.error(e);
    if (e.status === 401 && page.me) return forgetAll();
    if (e.status === 403) checkSession();
    if (isWanted()) {
      if (e.status in REFUSALS) page.data = null;
      page.fault = e;
      faults++;
    }
  }
  if (isLate()) return;
  draw();
  counted.then(() => {
    clearTimeout(slow);
    if (isLate()) return;
    isSlow = false;
    draw();
    plan(mine);
  });
}

function plan(mine) {
  const pause = settings.every * 1000;
  clearTimeout(timer); // two loads may end one after the other
  if (!pause || isPaused || page.module?.once) return;
  timer = setTimeout(
    () => (page.isLive() ? load(mine, true) : (draw(), plan(mine))),
    Math.min(pause * 2 ** Math.min(faults, 5), Math.max(pause, LONGEST_PAUSE)),
  );
}

/** Afterwards the page shows the fragment at which the session had ended. */
async function signIn(event) {
  event.preventDefault();
  const form = event.target;
  if (!(await openSession(new FormData(form).get("key").trim()))) return draw();
  form.reset();
  announce();
  start();
}

async function openSession(shown) {
  try {
    await post("session", shown.startsWith("wrn_") ? { key: shown } : { token: shown });
  } catch (e) {
    signInFault = e.status === 401 ? "The producer does not know this key, or it is no longer valid." : e.message;
    return false;
  }
  signInFault = null;
  return true;
}

/** The link that `warren up` shows has a key in its fragment. */
const linkedKey = () => /^#key=(.+)/.exec(location.hash)?.[1];

const signInForm = () => html`<main tabindex="-1">
  <section class="card narrow">
    <header><h2>Sign in</h2></header>
    <form class="body form" @submit=${signIn}>
      <p>${hasEnded ? "Your session has ended." : "This producer needs an API key or an access token."} You stay signed in for up to 12 hours.</p>
      <p class="muted">No key yet? Run <code>warren token</code>.</p>
      <label>API key<input name="key" type="password" required autocomplete="current-password" placeholder="wrn_…" /></label>
      ${signInFault ? html`<p class="fault" role="alert">${signInFault}</p>` : nothing}
      <div class="buttons"><button class="primary">Sign in</button></div>
    </form>
  </section>
</main>`;

function content() {
  const { fault, data, module } = page;
  if (fault?.status === 401 && !host.signsIn) return signInForm();
  if (!data && fault?.status in REFUSALS) {
    return html`<main tabindex="-1"><section class="card" role="alert">${empty(REFUSALS[fault.status], fault.message)}</section></main>`;
  }
  const isOutdated = Boolean(data) && dataQuery !== `${page.query}`;
  return html`<main tabindex="-1" class=${isOutdated ? "outdated" : ""}>
    ${fault
      ? html`<div class="notice bad" role="alert">
          <span>${fault.message}${data && !isOutdated ? html`. The page shows what it read ${time(new Date(loadedAt).toISOString())}.` : ""}</span>
        </div>`
      : data && missing.length ? html`<div class="notice" role="status"><span>Some figures are not known now: ${missing.join("; ")}.</span></div>` : nothing}
    ${module && data ? module.view(page, data) : fault ? nothing : html`<div class="empty">Loading…</div>`}
    ${isOutdated && !fault ? html`<div class="toast loading" role="status">Loading…</div>` : nothing}
  </main>`;
}

function beside(route) {
  const one = badge(route, summary);
  return one ? html`<span class="badge ${one.tone}" title=${`${one.text} ${one.meaning}`}>${one.text}<span class="hidden"> ${one.meaning}</span></span>` : nothing;
}

/** A hidden tab loads nothing, so it returns with old data. */
const isOld = () => Boolean(page.data) && Date.now() - loadedAt > settings.every * 1000 + 2 * STALE_AFTER;

/** Returns the tone and the word that say whether the page follows the producer. */
function freshness() {
  if (isSlow || (page.fault && !(page.fault.status in REFUSALS))) return ["bad", "stale"];
  if (isPaused) return ["warn", "paused"];
  if (!settings.every || page.module?.once) return ["", "still"];
  return isHeld() || isOpen() ? ["warn", "held"] : isOld() ? ["bad", "stale"] : missing.length ? ["warn", "partial"] : ["good", "live"];
}

function pulse() {
  if (!page.me || page.fault?.status === 401) return nothing;
  const [tone, text] = freshness();
  return html`<button class="pulse ${tone}" title=${isPaused ? "Continue the refresh" : "Pause the refresh"} @click=${togglePause}>${text}</button>`;
}

const entitle = () => page.module && (document.title = `${page.module.title(page)} – Warren`);

function draw() {
  const here = page.path[0] ?? "";
  entitle();
  render(
    html`<div class="shell">
      <div class="side ${isMenuOpen ? "open" : ""}">
        <div class="top"><a class="brand" href="#/"><img src="icon.svg" alt="" />Warren</a>${pulse()}</div>
        <button class="toggle" aria-expanded=${isMenuOpen} @click=${() => ((isMenuOpen = !isMenuOpen), draw())}>Menu</button>
        <nav aria-label="Pages">
          ${Object.entries(NAVIGATION).map(([group, pages]) => html`<div role="group" aria-label=${group || nothing}>
            ${group ? html`<p aria-hidden="true">${group}</p>` : nothing}
            ${Object.entries(pages).filter(([route]) => route !== "try" || page.may("submit")).map(([route, label]) =>
              html`<a href=${`#/${route}`} aria-current=${here === route ? "page" : nothing}>${label}${beside(route)}</a>`)}</div>`)}
        </nav>
        <div class="foot">
          ${!page.me || page.me.scopes.includes("admin") ? html`<a href="#/audit">Audit</a>` : nothing}
          <a href="#/settings">Settings</a>
          ${host.isEmbedded ? nothing : html`<a href="../docs">REST API</a>`}
          <button class="link" @click=${help}>Shortcuts</button>
          ${page.me?.features?.readOnly ? html`<span class="muted">Read-only</span>` : nothing}
          ${page.isSignedIn() ? html`<button @click=${signOut}>Sign out</button>` : nothing}
        </div>
      </div>
      ${content()}
    </div>`,
    document.getElementById("app"),
  );
}

async function signOut() {
  if (!(await prepare(() => remove("session")))) return;
  announce();
  location.reload();
}

function togglePause() {
  isPaused = !isPaused;
  say(isPaused ? "Refresh is paused" : "Refresh continues");
  load(visit);
}

export function applyTheme() {
  const dark = matchMedia("(prefers-color-scheme: dark)").matches;
  const theme = settings.theme === "system" ? (dark ? "dark" : "light") : settings.theme;
  document.documentElement.dataset.theme = theme;
  document.documentElement.classList.toggle("exact-times", settings.exactTimes);
}

async function start() {
  const key = linkedKey();
  if (key) {
    history.replaceState(null, "", "#/");
    await openSession(key);
  }
  page.me = await optional(get("me")).catch(() => null);
  await open();
}

const checkSession = watchSession(page, start);

applyTheme();
addEventListener("click", ({ target }) => {
  if (!target.closest?.("time") || target.closest("a, summary, .facts")) return;
  settings.set("exactTimes", !settings.exactTimes);
  applyTheme();
});
document.addEventListener("visibilitychange", () => page.module && !page.module.once && page.isLive() && (draw(), load(visit, true)));
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", applyTheme);
addEventListener("hashchange", () => (linkedKey() ? start() : open()));
addEventListener("warren-settings", () => (applyTheme(), page.refresh()));
listen({ pause: togglePause });
start();
