// Says who is online, who has restarted and who has clout, and prints a line for each change.
// Usage: node monitor.js [http://SERVER | mqtt://BROKER]
import { createNara } from "nara-tab";

const [url = "http://127.0.0.1:8080"] = process.argv.slice(2);
const network = url.startsWith("http") ? { server: url } : { plaza: url };

const states = { ONLINE: "is online", OFFLINE: "has stopped", MISSING: "is missing" };
const timeOf = (/** @type {number} */ ms) => new Date(ms).toTimeString().slice(0, 8);

/** @param {import("nara-tab").NaraBeliefs} beliefs */
function summarise({ name, online, restarts, lastRestartAtMs, clout }) {
  const facts = [`${name} ${online ? states[online] : "has not been seen"}`];
  if (restarts > 0) facts.push(restarts === 1 ? "restarted once" : `restarted ${restarts} times`);
  if (restarts > 0 && lastRestartAtMs) facts.push(`last at ${timeOf(lastRestartAtMs)}`);
  if (Math.abs(clout) >= 0.05) facts.push(`clout ${clout.toFixed(1)}`);
  return facts.join(", ");
}

const printed = new Map();
/** Prints a line, unless it is what was last printed about the subject. */
function report(/** @type {string} */ subject, /** @type {string} */ line) {
  if (printed.get(subject) !== line) console.log(timeOf(Date.now()), line);
  printed.set(subject, line);
}

const nara = await createNara(network);
await nara.start();
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => nara.stop());
console.log(`This is what ${nara.name} believes. Other naras may disagree.`);
if (nara.view().mesh.error)
  console.log("The teases of Go naras need the mesh. For their clout, use `nara-tab relay`.");

nara.watch("plaza", ({ state }) => {
  report("the plaza", state === "open" ? "Reconnected." : "Disconnected, so beliefs are stale.");
});
nara.watch("beliefs", (all) => {
  for (const beliefs of all)
    if (beliefs.name !== nara.name) report(beliefs.name, summarise(beliefs));
});
