/**
 * Makes a virtual clock wait for pending signature verifications, so that tests do not have to
 * await them.
 */
import type { Crypto } from "../nara/base/ports.ts";
import type { VirtualClock } from "./virtual-clock.ts";

/** Wraps `crypto` so that `clock` does not advance while a verification is pending. */
export function createAwaitedCrypto(crypto: Crypto, clock: VirtualClock): Crypto {
  const pending = new Set<Promise<unknown>>();
  clock.beforeNext(() => (pending.size === 0 ? undefined : Promise.all(pending)));
  return {
    keyPair: crypto.keyPair,
    verify(claims) {
      const verdicts = crypto.verify(claims);
      pending.add(verdicts);
      void verdicts.finally(() => pending.delete(verdicts));
      return verdicts;
    },
  };
}
