/** The entry point of the worker's second stage, which nara-worker.ts imports dynamically. */
import { loadMqttJs } from "../../adapters/plaza/mqtt-plaza.ts";
import { createNaraFactory } from "../hosted-nara/browser-nara.ts";
import { createHostRuntime, type HostRuntime } from "./host-runtime.ts";

export async function createRuntime(
  ...deps: Parameters<typeof createNaraFactory>
): Promise<HostRuntime> {
  // Preload mqtt.js. A failure is ignored here, because connecting to the plaza retries the import
  // and reports the error.
  loadMqttJs().catch(() => {});
  return createHostRuntime(await createNaraFactory(...deps));
}
