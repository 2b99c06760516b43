/** Runs one step of a handover. As a worker, it adds no cryptography to the scripts of the page. */
import { after } from "../../adapters/clock.ts";
import { createSystemRandom } from "../../adapters/random.ts";
import { errorMessage, refuse } from "../../nara/base/outcome.ts";
import { recoveryCookiePath } from "../../shared/addresses.ts";
import { fetchText } from "../base/own-server.ts";
import { ownWorker } from "../base/worker-names.ts";
import { createIndexedDbValues } from "../storage/database.ts";
import { createRecoveryCookie } from "../storage/recovery-cookie.ts";
import { createOriginData, type HandoverInput, stepHandover } from "./handover.ts";

declare const self: DedicatedWorkerGlobalScope;

self.onmessage = async ({ data: input }: MessageEvent<HandoverInput>) => {
  const random = createSystemRandom();
  const cookie = createRecoveryCookie({
    clock: { after },
    random,
    log: ({ text }) => console.error(text),
    request: (method, body) => fetchText(recoveryCookiePath(location), method, body),
  });
  const database = createIndexedDbValues(ownWorker);
  const data = createOriginData({ database, cookie, nowMs: Date.now });
  self.postMessage(
    await stepHandover({ data, random }, input).catch((error) => refuse(errorMessage(error))),
  );
};
