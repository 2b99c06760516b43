import { expect, test } from "vitest";
import type { MeshHandler } from "../../nara/base/mesh-transport.ts";
import { textAnswer } from "../../nara/mesh/wire/answers.ts";
import { createVirtualClock } from "../../nara/testing/virtual-clock.ts";
import { createLargeRequestQueue, maxWaitingLargeRequests, pauseMs } from "./large-requests.ts";

test("all residents together answer one large request at a time, and small ones at once", async () => {
  const clock = createVirtualClock();
  const withQueue = createLargeRequestQueue(clock);
  const begunAtMs: number[] = [];
  const startMs = clock.monotonicMs();
  const handler: MeshHandler = async () => {
    begunAtMs.push(clock.monotonicMs() - startMs);
    return textAnswer(200, "ok");
  };
  const askNewResident = async (bytes: number): Promise<number> => {
    const request = {
      method: "POST",
      target: "/",
      headers: new Map(),
      body: new Uint8Array(bytes),
    };
    return (await withQueue(handler)(request)).status;
  };
  const large = Array.from({ length: maxWaitingLargeRequests + 1 }, () => askNewResident(300_000));
  expect(await askNewResident(1_000)).toBe(200);
  await clock.advance(maxWaitingLargeRequests * pauseMs);
  expect(await Promise.all(large)).toEqual([...Array(maxWaitingLargeRequests).fill(200), 503]);
  expect(new Set(begunAtMs).size).toBe(maxWaitingLargeRequests);
  expect(await askNewResident(300_000)).toBe(200);
});
