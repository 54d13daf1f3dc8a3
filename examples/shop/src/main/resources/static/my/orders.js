/**
 * A delivery, as the shop's controllers return Warren's TaskStatus.
 * @typedef {object} Order
 * @property {string} id
 * @property {string} state
 * @property {{purchase: string}} labels
 * @property {{reason: string} | null} waitsFor
 * @property {{current: number, total: number} | null} progress
 * @property {string | null} finishedAt
 */

const list = document.querySelector("#orders");

/** @param {string} path @param {object} [body] makes it a POST */
async function ask(path, body) {
  const headers = { "Content-Type": "application/json" };
  const answer = await fetch(path, body ? { method: "POST", headers, body: JSON.stringify(body) } : {});
  document.querySelector("#problem").textContent = answer.ok ? "" : `The shop answers ${answer.status}. Try again.`;
  if (!answer.ok) throw new Error(`${path}: ${answer.status}`);
  return JSON.parse((await answer.text()) || "null");
}

/** @param {Order} order */
function words(order) {
  if (order.finishedAt) return order.state === "SUCCEEDED" ? "Shipped" : "Not delivered";
  return order.waitsFor?.reason === "SIGNAL" ? "Waiting for your payment" : "In progress";
}

/** @param {HTMLElement} row @param {Order} order */
function show(row, order) {
  const bar = Object.assign(document.createElement("progress"), { max: order.progress?.total || 1, ariaLabel: "Progress" });
  bar.value = order.state === "SUCCEEDED" ? bar.max : (order.progress?.current ?? 0);
  const pay = Object.assign(document.createElement("button"), { textContent: "Pay", hidden: order.waitsFor?.reason !== "SIGNAL" });
  pay.onclick = () => ask(`/purchases/${order.labels.purchase}/payment`, { reference: "card" });
  row.replaceChildren(`Order ${order.labels.purchase}`, bar, words(order), pay);
}

/** @param {HTMLElement} row @param {string} id */
function follow(row, id) {
  const events = new EventSource(`orders/${id}/events`);
  events.onmessage = (event) => {
    const order = JSON.parse(event.data);
    show(row, order);
    if (order.finishedAt) events.close();
  };
}

document.querySelector("#buy").addEventListener("click", async () => {
  const { purchase } = await ask("/purchases", { item: "tea", quantity: 1 });
  const { task } = await ask(`/purchases/${purchase}/delivery`, {});
  follow(list.insertBefore(document.createElement("li"), list.firstChild), task);
});

export {}; // a module, which may wait at its top level

// Over HTTP/1.1 a browser opens only six connections to a server, so the page follows the newest three.
let followed = 0;
for (const order of (await ask("orders")).items) {
  const row = list.appendChild(document.createElement("li"));
  show(row, order);
  if (!order.finishedAt && followed++ < 3) follow(row, order.id);
}
