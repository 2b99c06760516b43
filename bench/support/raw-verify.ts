/** Verifies the signatures of events with plain WebCrypto, as a baseline. */
import { decodeBase64 } from "../../src/nara/codec/base64.ts";
import { type SyncEvent, signedDigest } from "../../src/nara/events/sync-event.ts";
import type { EventMix, MixedNara } from "./event-mix.ts";

export interface RawClaim {
  readonly key: CryptoKey;
  readonly signature: Uint8Array<ArrayBuffer>;
  readonly digest: Uint8Array<ArrayBuffer>;
}

export async function rawClaims({ naras, events }: EventMix): Promise<readonly RawClaim[]> {
  const imported = naras.map(
    async ({ name, publicKey }: MixedNara) =>
      [
        name,
        await crypto.subtle.importKey(
          "raw",
          publicKey as Uint8Array<ArrayBuffer>,
          "Ed25519",
          false,
          ["verify"],
        ),
      ] as const,
  );
  const keys = new Map(await Promise.all(imported));
  return events.map((event: SyncEvent) => {
    const key = keys.get(event.emitter);
    const signature = decodeBase64(event.sig);
    if (key === undefined || signature === undefined) throw new Error("an event is not signed");
    return { key, signature, digest: signedDigest(event) as Uint8Array<ArrayBuffer> };
  });
}

export async function rawVerify(claims: readonly RawClaim[]): Promise<void> {
  const results = await Promise.all(
    claims.map(({ key, signature, digest }) =>
      crypto.subtle.verify("Ed25519", key, signature, digest),
    ),
  );
  if (results.includes(false)) throw new Error("a valid signature was rejected");
}
