/** A nara for other programs. It runs in a page, in a worker and in Node (docs/tutorials/library.md). */
import { createSystemClock } from "./adapters/clock.ts";
import { chooseCrypto } from "./adapters/crypto/choose-crypto.ts";
import { createSystemRandom } from "./adapters/random.ts";
import { connectToServer, socketUrl } from "./adapters/server-connection.ts";
import { accept } from "./nara/base/outcome.ts";
import type { Cancel, Log } from "./nara/base/ports.ts";
import { identityOf } from "./nara/identity/given-identity.ts";
import { mintIdentity } from "./nara/identity/identity.ts";
import { createNara as createAnyNara, type Nara } from "./nara/nara.ts";
import type { NaraView, ViewPartName } from "./nara/view/view-parts.ts";

/** For websites that show naras without this library (docs/how-to/embedding.md). */
export type { EmbedNews, NaraEmbedElement, NaraEmbedEvents } from "./ui/embed/embed-element.ts";

export interface NaraOptions {
  /** Web address of a nara server, for example `https://nara.example`. */
  readonly server: string;
  /** Soul and name of a nara that lived before. Without them, a new nara is born. */
  readonly soul?: string;
  readonly name?: string;
}

export interface LibraryNara
  extends Pick<Nara, "name" | "start" | "view" | "tease" | "play" | "sendPostcard"> {
  /** With soul and name, the same nara can live again. Keep the soul secret. */
  readonly soul: string;
  /** Calls the listener with a part of the view each time it has changed. */
  watch<Part extends ViewPartName>(part: Part, listener: (value: NaraView[Part]) => void): Cancel;
  /** Says chau and disconnects. */
  stop(): Promise<void>;
}

/** @throws if the address or the soul is invalid */
export async function createNara({ server, soul, name = "" }: NaraOptions): Promise<LibraryNara> {
  const clock = createSystemClock();
  const random = createSystemRandom();
  const found =
    soul === undefined ? accept(mintIdentity(random.bytes(32))) : identityOf({ soul, name });
  if (!found.ok) throw new Error(found.refusal);
  const identity = found.value;
  const crypto = await chooseCrypto(globalThis.crypto.subtle, clock);
  const connection = connectToServer({
    identity,
    keyPair: crypto.keyPair(identity.soul.seed),
    plazaUrl: socketUrl("mqtt", server),
    relayUrl: socketUrl("tunnel", server),
    WebSocket: await findWebSocket(),
    clock,
    random,
  });
  const nara = createAnyNara({
    identity,
    // Checkpoints are kept for a long time, and most programs soon end.
    checkpointSchedule: "when-asked",
    ports: { clock, random, crypto, log: logErrors, ...connection },
  });
  return {
    ...nara,
    watch: (part, listener) =>
      nara.watch((changes) => {
        if (changes[part] !== undefined) listener(nara.view()[part]);
      }),
    soul: identity.soulText,
    stop: () => nara.stop().finally(connection.mesh.stop),
  };
}

/** Node 20 has no WebSocket. That of `ws` has all that a nara uses. */
const findWebSocket = async (): Promise<typeof WebSocket> =>
  globalThis.WebSocket ?? (await import("ws")).WebSocket;

const logErrors: Log = ({ level, service, text }) => {
  if (level === "error") console.error(`${service}: ${text}`);
};
