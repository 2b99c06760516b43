import { Point } from "@noble/ed25519";
import { expect, onTestFinished, test, vi } from "vitest";
import type { SignatureClaim } from "../../nara/base/ports.ts";
import { createSystemClock } from "../clock.ts";
import { cryptoAcceptance } from "./crypto-acceptance.ts";
import { createNobleCrypto } from "./noble-crypto.ts";
import { createNodeCrypto, createServerCrypto, maxPendingCornerCases } from "./server-crypto.ts";

const noble = createNobleCrypto();
const keys = noble.keyPair(new Uint8Array(32).fill(7));
const message = Uint8Array.of(1, 2, 3);
const good = { publicKey: keys.publicKey, message, signature: keys.sign(message) };
const bad = { ...good, message: Uint8Array.of(1, 2, 4) };

cryptoAcceptance("the server's crypto", () =>
  createServerCrypto(createNodeCrypto(createSystemClock())),
);

test("a valid signature is verified only once, for concurrent and for later requests", async () => {
  const verified: SignatureClaim[] = [];
  const crypto = createServerCrypto({
    verify(claims) {
      verified.push(...claims);
      return noble.verify(claims);
    },
  });
  const concurrent = await Promise.all([
    crypto.verify([good, bad, good]),
    crypto.verify([bad, good]),
  ]);
  expect(concurrent).toEqual([
    [true, false, true],
    [false, true],
  ]);
  expect(await crypto.verify([good])).toEqual([true]);
  expect(verified).toEqual([good, bad]);
  expect(await crypto.verify([bad])).toEqual([false]);
});

test("a signature that was created in this process skips verification", async () => {
  const crypto = createServerCrypto({ verify: async (claims) => claims.map(() => false) });
  crypto.keyPair(new Uint8Array(32).fill(7)).sign(message);
  expect(await crypto.verify([good, bad])).toEqual([true, false]);
});

test("the cache does not match the same bytes split differently between signature and message", async () => {
  const crypto = createServerCrypto(noble);
  await crypto.verify([good]);
  const signature = Uint8Array.of(...good.signature, 1);
  expect(await crypto.verify([{ ...good, signature, message: message.slice(1) }])).toEqual([false]);
});

const neutral = Uint8Array.of(1, ...new Uint8Array(31));
/** Go accepts this signature of any message, whereas newer versions of Node reject it. */
const cornerCase = {
  publicKey: neutral,
  message,
  signature: Uint8Array.of(...neutral, ...new Uint8Array(32)),
};

test("noble verifies the corner cases, whatever this version of Node says, and nothing else", async () => {
  const decode = vi.spyOn(Point, "fromBytes");
  onTestFinished(() => decode.mockRestore());
  const claims = [good, cornerCase, bad, { ...good, signature: cornerCase.signature }];
  const verdicts = await createNodeCrypto(createSystemClock()).verify(claims);
  expect(verdicts).toEqual([true, true, false, false]);
  expect(decode).toHaveBeenCalledTimes(2);
});

test("a flood of corner cases is bounded, and other calls overtake it", async () => {
  const crypto = createNodeCrypto(createSystemClock());
  const flood = (length: number) => crypto.verify(Array.from({ length }, () => cornerCase));
  const first = flood(50);
  expect(await Promise.race([first, flood(1)])).toEqual([true]);
  await first;
  expect((await flood(2 * maxPendingCornerCases)).filter(Boolean)).toHaveLength(
    maxPendingCornerCases,
  );
  expect(await flood(1)).toEqual([true]);
});
