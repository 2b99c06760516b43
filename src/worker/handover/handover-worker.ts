/**
 * The worker that runs one step of a handover, the transfer of a nara to a new domain
 * (handover.ts). Using a worker keeps the cryptography out of the page's bundle.
 */
import { after } from "../../adapters/clock.ts";
import { createSystemRandom } from "../../adapters/random.ts";
import { err, errorMessage } from "../../nara/base/result.ts";
import { recoveryCookiePath } from "../../shared/addresses.ts";
import { fetchText } from "../base/own-server.ts";
import { mainWorkerName } from "../base/worker-names.ts";
import { createIndexedDbStore } from "../storage/database.ts";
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
  const database = createIndexedDbStore(mainWorkerName);
  const data = createOriginData({ database, cookie, nowMs: Date.now });
  self.postMessage(
    await stepHandover({ data, random }, input).catch((error) => err(errorMessage(error))),
  );
};
