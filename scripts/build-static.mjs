/** Builds the page for static hosting into dist/static (docs/how-to/hosting.md). */
import { copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";

const out = "dist/static";
const usage = `Usage: npm run build:static -- --plaza wss://broker.example/mqtt [--base /nara/]
Builds the page for a static host into ${out}.

  --plaza URL  the MQTT broker, which must accept WebSockets
  --base PATH  the path at which the page is served (default: any, with hash-based routing)

Without a broker, you can still host the lab: npm run build:lab`;

/** @returns {never} */
function fail(/** @type {string} */ problem) {
  console.error(`${problem}\n\n${usage}`);
  process.exit(1);
}

function parseOptions() {
  try {
    return parseArgs({ options: { plaza: { type: "string" }, base: { type: "string" } } }).values;
  } catch (error) {
    return fail(/** @type {Error} */ (error).message);
  }
}

if (process.argv.some((arg) => ["--help", "-h", "help"].includes(arg))) {
  console.log(usage);
  process.exit(0);
}
const { plaza = "", base = "./" } = parseOptions();
if (!(URL.canParse(plaza) && /^wss?:/.test(plaza)))
  fail(`--plaza must be an address that begins with wss:// or ws://, not "${plaza}".`);

// Vite inlines this variable into src/worker/base/own-server.ts.
process.env.VITE_PLAZA_URL = plaza;
await import("./require-dev-dependencies.mjs");
const { createBuilder } = await import("vite");
const builder = await createBuilder({ base, build: { outDir: out } });
if (builder.environments.client) await builder.build(builder.environments.client);
writeFileSync(join(out, "config.json"), `${JSON.stringify({ plaza }, null, 2)}\n`);
// Static hosts serve 404.html for unknown paths, so a copy of the page makes deep links such as
// /nara/NAME work.
if (base !== "./") copyFileSync(join(out, "index.html"), join(out, "404.html"));
