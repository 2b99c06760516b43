import { expect, test } from "vitest";
import { checkMesh } from "./server-checks.ts";

test.each([
  ["public", "ok", "ok", "ok", /answer us.*call us at NAME@100\.64\.0\.8/],
  ["public", "ok", "unknown", "skip", /^Not known yet.*inbound/],
  ["withdrawn", "failing", "unknown", "FAIL", /outbound.*tailscaled/],
  ["withdrawn", "ok", "failing", "FAIL", /inbound.*firewall.*7433/],
] as const)(
  "a %s mesh, outbound %s and inbound %s: %s",
  (mesh, outbound, inbound, status, text) => {
    const endpoint = { host: "100.64.0.8", port: 7433 };
    expect(checkMesh({ endpoint, relay: { mesh, outbound, inbound } })).toEqual({
      status,
      text: expect.stringMatching(text),
    });
  },
);
