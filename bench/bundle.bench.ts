/** Measures what a visitor downloads. Builds first if a source is newer than the build. */
import { basename, join } from "node:path";
import { printSize, scriptsForFirstPaint, scriptsOfWorker } from "./built-scripts.ts";
import { buildIfNeeded } from "./built-server.ts";

const page = join("dist", "page");
const worker = "nara-worker.js";
const maxFirstPaintKb = 40;
const maxWorkerKb = 140;
/** The web API, parcels, imports of events and the details of some pages. The worker loads each on first use. */
const maxOptionalKb = 17;
const maxSpanishKb = 6;
const maxMqttJsKb = 110;

buildIfNeeded();

report("scripts for first paint", scriptsForFirstPaint(page, "index.html"), maxFirstPaintKb);
report("worker", [worker], maxWorkerKb);
const laterScripts = scriptsOfWorker(page, worker).filter((script) => script !== worker);
const isMqttJs = (script: string): boolean => basename(script).startsWith("mqtt");
const isSpanish = (script: string): boolean => basename(script).startsWith("spanish");
report("Spanish texts of the worker", laterScripts.filter(isSpanish), maxSpanishKb);
report("mqtt.js", laterScripts.filter(isMqttJs), maxMqttJsKb);
report(
  "optional scripts of the worker",
  laterScripts.filter((script) => !isMqttJs(script) && !isSpanish(script)),
  maxOptionalKb,
);

function report(name: string, scripts: readonly string[], budgetKb: number): void {
  printSize(`${name} (${scripts.length} files)`, page, scripts, budgetKb);
}
