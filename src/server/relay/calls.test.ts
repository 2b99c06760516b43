import { expect, test } from "vitest";
import { refuse } from "../../nara/base/outcome.ts";
import { sourceHeader } from "../../nara/mesh/wire/http.ts";
import { createMemoryBus } from "../cluster/bus.ts";
import { createTestSource } from "../entry/testing.ts";
import { callOnBus, serveOnBus } from "./calls.ts";

test("a caller at another relay is charged for its response while that arrives", async () => {
  const [bus, memory] = [createMemoryBus(), { bytes: 0 }];
  const { source } = createTestSource({ memoryBytes: 1_000_000 }, memory);
  const codes: string[] = [];
  const ofCode = (code: string) => {
    codes.push(code);
    return source;
  };
  const address = { village: 1, meshIp: "192.0.2.1" };
  const mayContinue: unknown[] = [];
  serveOnBus({ bus, sources: { ofCode } }, address, async (_head, _body, token) => {
    for (const bytes of [100_000, 3_000_000]) mayContinue.push(token?.onProgress?.(bytes));
    return refuse("busy");
  });
  const fields = [[sourceHeader, "eve"]] as const;
  const head = { method: "GET", authority: "", target: "/ping", fields };

  expect(await callOnBus(bus, address, head, new Uint8Array())).toEqual(refuse("busy"));
  expect([codes, mayContinue, memory.bytes]).toEqual([["eve"], [true, false], 0]);
});
