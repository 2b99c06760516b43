/** Reads `config.json`, which lies beside a page on a static host and names its broker (docs/how-to/hosting.md). */
import * as v from "valibot";
import { errorMessage } from "../nara/base/error-message.ts";
import { accept, type Outcome, refuse } from "../nara/base/outcome.ts";

const config = v.object({ plaza: v.string() });
/** The nara starts only after this request. */
const timeoutMs = 3_000;

/** @returns the address of the broker, not checked yet */
export async function fetchPlazaOfConfig(url: URL, load = fetch): Promise<Outcome<string>> {
  try {
    const answer = await load(url, { cache: "no-cache", signal: AbortSignal.timeout(timeoutMs) });
    if (!answer.ok) return refuse(`${url} was answered with ${answer.status}.`);
    const parsed = v.safeParse(config, await answer.json());
    return parsed.success
      ? accept(parsed.output.plaza)
      : refuse(`${url} must look like {"plaza": "wss://broker.example/mqtt"}.`);
  } catch (error) {
    return refuse(`${url} could not be read: ${errorMessage(error)}`);
  }
}
