/** The entry point of the worker's second stage, which nara-worker.ts imports dynamically. */
import { createNaraFactory } from "../hosted-nara/browser-nara.ts";
import type { NaraFactoryDeps } from "../hosted-nara/browser-ports.ts";
import { createHostRuntime, type HostRuntime } from "./host-runtime.ts";

export const createRuntime = async (deps: NaraFactoryDeps): Promise<HostRuntime> =>
  createHostRuntime(await createNaraFactory(deps));
