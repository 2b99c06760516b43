import { expect } from "@playwright/test";
import { createNobleCrypto } from "../../../src/adapters/crypto/noble-crypto.ts";
import { ownVectorsFolder, readVectors } from "../../vectors/folder.ts";
import { type Ed25519Case, smallOrderCases } from "../../vectors/small-order-cases.ts";
import { type ModuleServer, serveModules } from "../support/module-server.ts";
import { test } from "../support/test.ts";

const recorded = Object.values(readVectors(ownVectorsFolder, "ed25519.json")).flat();
const cases = [...(recorded as Ed25519Case[]), ...smallOrderCases()];

let modules: ModuleServer;

test.beforeEach(async ({ page }) => {
  modules = await serveModules();
  await modules.open(page);
});

test.afterEach(async () => {
  await modules.stop();
});

for (const kind of ["web-crypto", "noble"] as const) {
  test(`${kind} in this browser verifies and signs like Go`, async ({ page }) => {
    const result = await page.evaluate(
      async ([kind, cases]) => {
        const path = "/src/adapters/crypto/web-crypto.ts";
        const { chooseCrypto } = (await import(
          path
        )) as typeof import("../../../src/adapters/crypto/web-crypto.ts");
        const crypto = await chooseCrypto(kind === "noble" ? undefined : globalThis.crypto.subtle);
        const bytes = (hex: string): Uint8Array =>
          Uint8Array.from(hex.match(/../g) ?? [], (byte) => Number.parseInt(byte, 16));
        const verdicts = await crypto.verify(
          cases.map(({ publicKeyHex, messageHex, signatureHex }) => ({
            publicKey: bytes(publicKeyHex),
            message: bytes(messageHex),
            signature: bytes(signatureHex),
          })),
        );
        const signature = crypto.keyPair(new Uint8Array(32).fill(7)).sign(new Uint8Array(3));
        return { kind: crypto.kind, verdicts, signature: [...signature] };
      },
      [kind, cases] as const,
    );
    const signedHere = createNobleCrypto()
      .keyPair(new Uint8Array(32).fill(7))
      .sign(new Uint8Array(3));
    const wrong = cases.filter(({ go }, index) => result.verdicts[index] !== go);
    expect(wrong.map(({ name }) => name)).toEqual([]);
    expect(result.verdicts).toHaveLength(cases.length);
    expect(result.kind).toBe(kind);
    expect(result.signature).toEqual([...signedHere]);
  });
}
