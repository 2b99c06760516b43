/**
 * A village under virtual time whose residents entertain visitors with waves, teases and postcards,
 * as on a server.
 */

import type { AppNara } from "../../src/app/app-nara.ts";
import { msOf } from "../../src/nara/base/nanoseconds.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { unknownHost } from "../../src/nara/identity/host.ts";
import {
  createEntertainers,
  createWelcome,
  type EntertainersDeps,
  startDailyLife,
} from "../../src/server/residents/entertainers.ts";
import { createSeededRandom } from "../../src/simulation/seeded-random.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { createAppNetwork } from "./app-network.ts";
import { seedOf } from "./network.ts";

/** A recorded action of a resident. */
export interface ResidentAction {
  readonly atMs: number;
  readonly actor: string;
  readonly type: "wave" | "tease" | "postcard" | "stamp";
  /**
   * The target's name for a wave or tease, the message for a postcard, or the postcard's id for a
   * stamp.
   */
  readonly subject: string;
  /** The reason of a tease. */
  readonly topic: unknown;
}

interface LivelyVillageOptions
  extends Partial<Pick<EntertainersDeps, "isQuiet" | "usesServer" | "hasTunnel">> {
  readonly residentCount?: number;
  /** The transport mode of the residents. */
  readonly transport?: "gossip";
}

/** The host information of a browser nara. Residents entertain only such naras. */
export const browserHost = { ...unknownHost, badges: { ...unknownHost.badges, browser: true } };

export async function openLivelyVillage(options: LivelyVillageOptions = {}) {
  const { residentCount = 3, transport, ...deps } = options;
  const network = createAppNetwork({ meshLatencyMs: 5, crypto: createSimulatedCrypto() });
  const { clock } = network;
  const bootstrapPeers = Array.from({ length: residentCount }, (_, index) => ({
    name: `resident-${index}`,
    publicKey: encodeBase64(
      network.crypto.keyPair(seedOf(`resident-${index} of the seed`)).publicKey,
    ),
  }));
  let addressCount = 0;
  const join = (name: string, extra: Parameters<typeof network.join>[1] = {}): AppNara => {
    const meshIp = `100.64.0.${++addressCount}`;
    const nara = network.join(name, { meshIp, bootstrapPeers, ...extra });
    network.mesh.list({ name, publicKey: nara.runtime.me.publicKey, meshIp });
    return nara;
  };

  const actions: ResidentAction[] = [];
  const residents = bootstrapPeers.map(({ name: actor }) => {
    const nara = join(actor, transport && { transport });
    const record =
      <Rest extends unknown[], Output extends { ok: boolean }>(
        type: ResidentAction["type"],
        act: (subject: string, ...rest: Rest) => Promise<Output>,
      ) =>
      async (subject: string, ...rest: Rest): Promise<Output> => {
        const result = await act(subject, ...rest);
        const atMs = msOf(clock.nowNs());
        if (result.ok) actions.push({ atMs, actor, type, subject, topic: rest[0] });
        return result;
      };
    return {
      ...nara,
      wave: record("wave", nara.wave),
      tease: record("tease", nara.tease),
      sendPostcard: record("postcard", nara.sendPostcard),
      answerPostcard: record("stamp", nara.answerPostcard),
    };
  });
  const entertainers = createEntertainers({
    clock,
    random: createSeededRandom(1),
    roster: bootstrapPeers,
    residents: () => residents,
    isQuiet: () => false,
    ...deps,
  });
  const welcome = createWelcome(entertainers);
  for (const resident of residents) welcome.add(resident);
  const stopDailyLife = startDailyLife(entertainers, welcome);
  await clock.pass({ seconds: 30 });
  return {
    clock,
    errors: network.errors,
    residents,
    actions,
    /** Starts a nara that does not run in a browser. */
    join,
    openPage: (name: string): AppNara => join(name, { host: browserHost }),
    stopDailyLife,
    stopWelcome: welcome.stop,
  };
}
