/**
 * Builds the page for static hosting into dist/static (docs/how-to/hosting.md).
 *
 *     npm run build:static -- --plaza wss://broker.example/mqtt [--base /nara/]
 */
import { copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { createBuilder } from "vite";

const out = "dist/static";
const stringOption = /** @type {const} */ ({ type: "string" });
const { values } = parseArgs({ options: { plaza: stringOption, base: stringOption } });
const { plaza = "", base = "./" } = values;
if (!(URL.canParse(plaza) && /^wss?:/.test(plaza))) {
  console.error(`--plaza must be an address that begins with wss:// or ws://, not "${plaza}".`);
  console.error("Without a broker, you can still host the lab: npm run build:lab");
  process.exit(1);
}

// Vite inlines this variable into src/worker/base/own-server.ts.
process.env.VITE_PLAZA_URL = plaza;
const builder = await createBuilder({ base, build: { outDir: out } });
if (builder.environments.client) await builder.build(builder.environments.client);
writeFileSync(join(out, "config.json"), `${JSON.stringify({ plaza }, null, 2)}\n`);
// Static hosts serve 404.html for unknown paths, so a copy of the page makes deep links such as
// /nara/NAME work.
if (base !== "./") copyFileSync(join(out, "index.html"), join(out, "404.html"));
