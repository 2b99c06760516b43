/**
 * A village under virtual time whose residents entertain visitors with waves, teases and postcards,
 * as on a server.
 */

import type { AppNara } from "../../src/app/app-nara.ts";
import { msOf } from "../../src/nara/base/nanoseconds.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { factsOf } from "../../src/nara/events/event-facts.ts";
import { unknownHost } from "../../src/nara/identity/host.ts";
import { postcardsService } from "../../src/nara/services/postcards/postcards.ts";
import { startDailyLife } from "../../src/server/residents/daily-life.ts";
import {
  createEntertainers,
  type EntertainersDeps,
} from "../../src/server/residents/entertainers.ts";
import { createWelcome } from "../../src/server/residents/welcome.ts";
import { createSeededRandom } from "../../src/simulation/seeded-random.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { createAppNetwork } from "./app-network.ts";
import { seedOf } from "./network.ts";

/** A recorded action of a resident. */
export interface ResidentAction {
  readonly atMs: number;
  readonly actor: string;
  readonly type: "wave" | "tease" | "postcard" | "stamp";
  /** The message of a postcard, and otherwise the target's name. */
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
  const residents = bootstrapPeers.map(({ name }) => join(name, transport && { transport }));
  for (const resident of residents) recordActions(resident, actions);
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

/** Records a resident's postcards and gestures, but not the teases of the protocol. */
function recordActions({ name: actor, runtime }: AppNara, actions: ResidentAction[]): void {
  runtime.ledger.onAdd(({ event }) => {
    if (event.emitter !== actor || event.kind !== "social" || event.payload.type === "tease")
      return;
    const facts = factsOf(event);
    if (facts.type !== "wave" && facts.type !== "tease" && facts.type !== "stamp") return;
    const topic = facts.type === "tease" ? facts.reason : undefined;
    actions.push({ atMs: msOf(event.tsNs), actor, type: facts.type, subject: facts.target, topic });
  });
  const postcards = runtime.apiOf(postcardsService);
  let latestId: string | undefined;
  postcards.onChange(() => {
    const [card] = postcards.views.postcards().home;
    if (card === undefined || card.id === latestId) return;
    latestId = card.id;
    actions.push({
      atMs: card.sentAtMs,
      actor,
      type: "postcard",
      subject: card.message,
      topic: undefined,
    });
  });
}
