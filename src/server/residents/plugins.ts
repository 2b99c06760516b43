/**
 * Loads and validates the custom services of the residents. Residents start later, and most of them
 * only on demand, so a trial run on a temporary nara detects a broken service at startup.
 */
import nodeModule from "node:module";
import { pathToFileURL } from "node:url";
import { resolve } from "#plugin-hooks";
import { createSystemClock } from "../../adapters/clock.ts";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { createSystemRandom } from "../../adapters/random.ts";
import { type Log, noMesh } from "../../nara/base/ports.ts";
import { err, errorMessage, ok, type Result } from "../../nara/base/result.ts";
import { mintIdentity } from "../../nara/identity/identity.ts";
import type { Nara } from "../../nara/nara.ts";
import { validateCustomTopics } from "../../nara/runtime/custom-topics.ts";
import { isService, type Service } from "../../nara/runtime/service.ts";
import { readTextFile } from "../../relay/base/text-file.ts";
import type { Options } from "../options/options.ts";
import { createResidentNara } from "./node-host.ts";

const trialTimeoutMs = 30_000;

/**
 * Returns the services that a program has passed, followed by those of the plugin files. An error
 * names the file that caused it.
 */
export async function loadServices(
  fromProgram: readonly Service[],
  files: readonly string[],
): Promise<Result<readonly Service[]>> {
  const services = [...fromProgram];
  const checked = await validateServices(services);
  if (!checked.ok) return err(`invalid service: ${checked.error}`);
  if (files.length > 0) registerPluginHooks();
  for (const file of files) {
    const imported = await importPlugin(file);
    if (!imported.ok) return err(`plugin ${file} ${imported.error}`);
    services.push(...imported.value);
    // Include the earlier services, so that a name conflict is attributed to the later plugin.
    const checked = await validateServices(services);
    if (!checked.ok) return err(`plugin ${file} has an invalid service: ${checked.error}`);
  }
  return ok([...new Set(services)]);
}

const storesEvents = ({ events = [], needs = {} }: Service): boolean =>
  events.length > 0 || Object.values(needs).some(storesEvents);

/**
 * Events do not leave their village, so this makes a single village the default if a service stores
 * events. If the operator has chosen a village size, it only logs a warning.
 */
export function withVillagesFor(services: readonly Service[], options: Options, log: Log): Options {
  const storing = services.find(storesEvents);
  if (storing === undefined || options.villageSize === undefined) return options;
  if (!options.isVillageSizeExplicit) return { ...options, villageSize: undefined };
  const text = `the service “${storing.name}” stores events, but --village-size ${options.villageSize} divides users into villages. They will not see the events of other villages. For one shared history, remove that option`;
  log({ level: "warn", service: "residents", text });
  return options;
}

/** Node 20 has only `register`, which newer versions deprecate. */
function registerPluginHooks(): void {
  const { registerHooks } = nodeModule as { registerHooks?: (hooks: object) => void };
  if (registerHooks) registerHooks({ resolve });
  else nodeModule.register("#plugin-hooks", import.meta.url);
}

/** An error is the part of a sentence that follows the file's name. */
async function importPlugin(file: string): Promise<Result<readonly Service[]>> {
  const source = readTextFile(file);
  if (!source.ok) return source;
  try {
    const module: { default?: unknown } = await import(/* @vite-ignore */ pathToFileURL(file).href);
    const exported: unknown[] = [module.default].flat();
    if (exported.every(isService)) return ok(exported);
    return err("must have a service or an array of services as its default export");
  } catch (error) {
    return err(`failed to load: ${errorMessage(error)}`);
  }
}

/** Sets up, starts and stops the services on a nara that is connected to nothing. */
async function validateServices(services: readonly Service[]): Promise<Result<void>> {
  if (services.length === 0) return ok(undefined);
  let nara: Nara | undefined;
  let deadline: NodeJS.Timeout | undefined;
  try {
    const topics = validateCustomTopics(services);
    if (!topics.ok) return topics;
    nara = createOfflineNara([...new Set(services)]);
    const timeout = new Promise<Result<void>>((resolve) => {
      const error = err(`start() did not finish within ${trialTimeoutMs / 1000} s`);
      deadline = setTimeout(resolve, trialTimeoutMs, error);
    });
    return await Promise.race([nara.start(), timeout]);
  } catch (error) {
    return err(errorMessage(error));
  } finally {
    clearTimeout(deadline);
    await nara?.stop();
  }
}

function createOfflineNara(services: readonly Service[]): Nara {
  const random = createSystemRandom();
  return createResidentNara({
    identity: mintIdentity(random.bytes(32)),
    services,
    transport: "gossip",
    ports: {
      clock: createSystemClock(),
      random,
      crypto: createNobleCrypto(),
      log: () => {},
      plaza: {
        address: "",
        connect: () => {
          throw new Error("a nara in gossip mode does not connect to the plaza");
        },
      },
      mesh: noMesh,
    },
  });
}
