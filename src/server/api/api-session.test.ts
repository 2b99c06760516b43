import { expect, test, vi } from "vitest";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { deriveClientCipher } from "../../adapters/mesh/tunnel-api.ts";
import { err, ok } from "../../nara/base/result.ts";
import { encodeBase64 } from "../../nara/codec/base64.ts";
import { createTestClientIp } from "../../relay/admission/testing.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { createDailyQuota } from "../store/capacity.ts";
import type { Api } from "./api.ts";
import { createApiAllowance, openApiSession } from "./api-session.ts";

function createLatch() {
  let open = (): void => {};
  const opened = new Promise<void>((resolve) => {
    open = resolve;
  });
  return { open, opened };
}

test("a request is charged to its client IP until its handler and its background work have ended", async () => {
  const [handler, background, memory] = [createLatch(), createLatch(), { bytes: 0 }];
  const handle: Api["handle"] = async (caller) => {
    await handler.opened;
    caller.waitUntil(background.opened);
    return ok({});
  };
  const seed = new Uint8Array(32);
  const publicKey = encodeBase64(createNobleCrypto().keyPair(seed).publicKey);
  const { clientIp } = createTestClientIp({ memoryBytes: 2_000_000 }, memory);
  const api = { handle, onMail: vi.fn(), onRemovals: vi.fn(), stop: vi.fn() };
  const { serve, sessionKey } = openApiSession(
    api,
    { name: "eve", publicKey, village: 1 },
    { clientIp, contain: (work) => void work() },
    createApiAllowance(createDailyQuota(createVirtualClock())),
  );
  const message = { method: "mail.send", params: "A".repeat(160_000) };
  const request = (sequence: number) =>
    serve(
      sequence,
      deriveClientCipher(seed, sessionKey)?.encryptRequest(sequence, message) ?? seed,
    );

  const first = request(1);
  expect(await request(2)).toEqual(err("busy"));
  handler.open();
  expect((await first).ok).toBe(true);
  expect(memory.bytes).toBeGreaterThan(0);
  background.open();
  await background.opened;
  expect(memory.bytes).toBe(0);
});
