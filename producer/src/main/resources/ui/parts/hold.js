// Keeps the page still while the user aims at a part of it, and makes one click of a double click.

const ROW = "main :is(tbody tr, li, details.card):has(a, button)";

let isPointing = false;

// Not :hover, which stays on after a tap, and which a new page gets from a pointer that only rests there.
addEventListener("pointermove", ({ target, pointerType }) =>
  (isPointing = pointerType !== "touch" && target instanceof Element && Boolean(target.closest(ROW))));
addEventListener("hashchange", () => (isPointing = false));
document.documentElement.addEventListener("pointerleave", () => (isPointing = false));

// The second click would hit the same button, or whatever the first one has put in its place.
addEventListener("click", (event) => {
  if (event.detail < 2 || !(event.target instanceof Element) || !event.target.closest("button")) return;
  event.preventDefault();
  event.stopPropagation();
}, { capture: true });

/** Whether a row is pointed at, is open, or has the keyboard's focus. */
export const isHeld = () => isPointing || Boolean(document.querySelector(`${ROW}:is([open], :has(:focus-visible))`));
