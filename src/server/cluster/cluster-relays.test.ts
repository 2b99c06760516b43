import { expect, test } from "vitest";
import { err } from "../../nara/base/result.ts";
import { clientIpHeader } from "../../nara/mesh/wire/http.ts";
import { createTestClientIp } from "../../relay/admission/testing.ts";
import { createMemoryBus } from "./bus.ts";
import { requestOnBus, serveOnBus } from "./cluster-relays.ts";

test("a caller on another server is charged for its response while the response is being received", async () => {
  const [bus, memory] = [createMemoryBus(), { bytes: 0 }];
  const { clientIp } = createTestClientIp({ memoryBytes: 1_000_000 }, memory);
  const codes: string[] = [];
  const forCode = (code: string) => {
    codes.push(code);
    return clientIp;
  };
  const address = { village: 1, meshIp: "192.0.2.1" };
  const mayContinue: unknown[] = [];
  serveOnBus({ bus, clientIps: { forCode } }, address, async (_head, _body, options) => {
    for (const bytes of [100_000, 3_000_000]) mayContinue.push(options?.onProgress?.(bytes));
    return err("busy");
  });
  const fields = [[clientIpHeader, "eve"]] as const;
  const head = { method: "GET", authority: "", target: "/ping", fields };

  expect(await requestOnBus(bus, address, head, new Uint8Array())).toEqual(err("busy"));
  expect([codes, mayContinue, memory.bytes]).toEqual([["eve"], [true, false], 0]);
});
