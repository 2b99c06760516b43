/** Scripted neighbours that publish signed messages at a steady rate, and never listen. */
import { connectAsync } from "mqtt";
import { createSystemClock } from "../../src/adapters/clock.ts";
import { createNodeCrypto } from "../../src/adapters/crypto/server-crypto.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { heyTherePayload } from "../../src/nara/events/presence.ts";
import { heartbeatPayload } from "../../src/nara/events/social.ts";
import {
  encodeSyncEvent,
  kindOf,
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../../src/nara/events/sync-event.ts";
import { auraOf } from "../../src/nara/identity/aura.ts";
import { createIdentity } from "../../src/nara/identity/identity.ts";
import { bindSoul } from "../../src/nara/identity/soul.ts";
import { zeroStatus } from "../../src/nara/neighbours/status.ts";
import {
  encodeNewspaper,
  newspaperStatusText,
  newspaperTopic,
} from "../../src/nara/services/presence/newspaper.ts";
import { createSeededRandom } from "../../src/simulation/seeded-random.ts";
import type { MixedNara } from "../support/event-mix.ts";

type Publication = readonly [topic: string, text: string];

/**
 * Lets the naras publish in turn: first a hey_there and a newspaper, and then a mix of heartbeats
 * (50 %), newspapers (30 %) and teases (20 %).
 */
export async function startBusyPlaza(url: string, naras: readonly MixedNara[], perSecond: number) {
  const client = await connectAsync(url, { protocolVersion: 4, reconnectPeriod: 0 });
  const scripts = naras.map((nara) =>
    scriptOf(
      nara,
      naras.filter((other) => other !== nara),
    ),
  );
  const startMs = performance.now();
  let sent = 0;
  const timer = setInterval(() => {
    for (; sent < ((performance.now() - startMs) / 1000) * perSecond; sent++) {
      const publication = scripts[sent % scripts.length]?.next().value;
      if (publication) client.publish(...publication);
    }
  }, 1000 / perSecond);
  return {
    stop() {
      clearInterval(timer);
      return client.endAsync(true);
    },
  };
}

function* scriptOf(
  { name, id, seed }: MixedNara,
  others: readonly MixedNara[],
): Generator<Publication, never> {
  const clock = createSystemClock();
  const random = createSeededRandom(name);
  const identity = createIdentity(bindSoul(seed, name), name);
  const keyPair = createNodeCrypto(clock).keyPair(seed);
  const publicKey = encodeBase64(keyPair.publicKey);
  const [x, y] = [random.fraction() * 100, random.fraction() * 100];

  const signed = (event: SyncEvent): Publication => [
    kindOf(event).plaza?.filter ?? "",
    encodeSyncEvent(signSyncEvent(event, name, keyPair)),
  ];
  const newspaper = (): Publication => {
    const uptimeS = Math.floor(clock.monotonicMs() / 1000);
    const statusText = newspaperStatusText({
      ...zeroStatus,
      id,
      publicKey,
      personality: identity.personality,
      aura: auraOf({ ...identity, uptimeS }),
      hostStats: { ...zeroStatus.hostStats, uptimeS },
      coordinates: { x: x + random.fraction(), y: y + random.fraction(), height: 1, error: 0.2 },
    });
    const signature = encodeBase64(keyPair.sign(utf8(statusText)));
    return [newspaperTopic(name), encodeNewspaper({ from: name, statusText, signature })];
  };
  const tease = () => {
    const target = others[Math.floor(random.fraction() * others.length)]?.name ?? "";
    return { type: "tease", actor: name, target, reason: "comeback" };
  };

  yield signed(
    newSyncEvent("hey-there", clock.nowNs(), heyTherePayload({ name, id, publicKey, meshIp: "" })),
  );
  yield newspaper();
  while (true) {
    const draw = random.fraction();
    yield draw < 0.3
      ? newspaper()
      : signed(
          newSyncEvent("social", clock.nowNs(), draw < 0.5 ? tease() : heartbeatPayload(name)),
        );
  }
}
