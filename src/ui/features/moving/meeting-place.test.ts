import { IncomingMessage, ServerResponse } from "node:http";
import { Socket } from "node:net";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { meetingPlace as texts } from "../../../locales/en/me.ts";
import { createVirtualClock } from "../../../nara/testing/virtual-clock.ts";
import { createTestSource } from "../../../server/entry/testing.ts";
import { createMemoryStore } from "../../../server/store/memory-store.ts";
import { createMeetingPlaces } from "../../../server/web/meeting-places.ts";
import { newMovingCode } from "../../../worker/moving/moving-code.ts";
import { isOnlyOnThisComputer, leaveParcel, waitForParcel } from "./meeting-place.ts";

const parcel = new Blob(["an encrypted nara"]);
const open = new AbortController().signal;

/** Answers the requests of the page. */
const serve = (answer: (request: Request) => Promise<Response | undefined>): void => {
  vi.stubGlobal("fetch", async (path: string, { body, ...options }: RequestInit) => {
    const headers = { "content-length": String(body instanceof Blob ? body.size : 0) };
    const sent = body === undefined ? {} : { body: await (body as Blob).arrayBuffer(), headers };
    return answer(new Request(`http://nara.example${path}`, { ...options, ...sent }));
  });
};

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setTimeout"] });
  const clock = createVirtualClock();
  const places = createMeetingPlaces({ clock, store: createMemoryStore(clock) });
  const { source } = createTestSource();
  serve(async (sent) => {
    const request = new IncomingMessage(new Socket());
    const body = new Uint8Array(await sent.arrayBuffer());
    return places.fetch(sent, { request, response: new ServerResponse(request), body, source });
  });
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test("a parcel arrives, although the other device began to wait before it was left", async () => {
  const code = newMovingCode();
  const arriving = waitForParcel(texts, code, open);
  expect(await leaveParcel(texts, code, parcel)).toEqual({ ok: true, value: undefined });
  await vi.runAllTimersAsync();
  const arrived = await arriving;
  expect(arrived?.ok && (await arrived.value.text())).toBe("an encrypted nara");
  expect(await leaveParcel(texts, code, parcel)).toMatchObject({ ok: true });
  expect(await leaveParcel(texts, code, parcel)).toMatchObject({
    refusal: "This code was used already. Take a new one.",
  });
});

test("a server that only has files cannot pass on naras, and the page says so", async () => {
  const refusal = expect.stringContaining("Save a backup");
  for (const status of [200, 404, 405]) {
    serve(async () => new Response("<p>A page</p>", { status }));
    expect(await leaveParcel(texts, newMovingCode(), parcel)).toMatchObject({ refusal });
    expect(await waitForParcel(texts, newMovingCode(), open)).toMatchObject({ refusal });
  }
});

test("without a connection the page says so, and a closed view stops asking", async () => {
  serve(() => Promise.reject(new TypeError("failed")));
  const refusal = expect.stringContaining("cannot be reached");
  expect(await leaveParcel(texts, newMovingCode(), parcel)).toMatchObject({ refusal });
  expect(await waitForParcel(texts, newMovingCode(), open)).toMatchObject({ refusal });
  expect(await waitForParcel(texts, newMovingCode(), AbortSignal.abort())).toBeUndefined();
});

test("a phone cannot open addresses that mean the device itself", () => {
  for (const host of ["127.0.0.1", "localhost", "nara.localhost", "[::1]"])
    expect([host, isOnlyOnThisComputer(host)]).toEqual([host, true]);
  for (const host of ["192.168.1.20", "nara.example", "127.example", "mylocalhost"])
    expect([host, isOnlyOnThisComputer(host)]).toEqual([host, false]);
});
