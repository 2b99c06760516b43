import { expect, test } from "vitest";
import { eventsAboutItself } from "../../app/device/event-files.ts";
import { heartbeatPayload, type SocialPayload } from "../../nara/events/social.ts";
import { newSyncEvent, type SyncEvent } from "../../nara/events/sync-event.ts";
import { fetchConfiguredPlazaUrl } from "./browser-nara.ts";

test("a guest exports only its events about itself, and nothing about other guests", () => {
  const social = (emitter: string, payload: Partial<SocialPayload>): SyncEvent =>
    ({ ...newSyncEvent("social", 1n, payload), emitter }) as SyncEvent;
  const own = social("alice", heartbeatPayload("alice"));
  const tease = { type: "tease", actor: "alice", target: "bob", reason: "random" };
  const events = [own, social("alice", tease), social("bob", heartbeatPayload("bob"))];
  expect(eventsAboutItself("alice", events)).toEqual([own]);
});

const url = new URL("https://pages.example/nara/config.json");
const read = (body: string, status = 200) =>
  fetchConfiguredPlazaUrl(url, async () => new Response(body, { status }));

test("config.json provides the broker URL", async () => {
  expect(await read('{"plaza": "wss://b.example"}')).toEqual({
    ok: true,
    value: "wss://b.example",
  });
});

test("a missing or invalid config.json is rejected with the reason", async () => {
  const error = (text: string) => ({ ok: false, error: expect.stringContaining(text) });
  expect(await read("<html>", 404)).toEqual(error("config.json returned HTTP 404"));
  expect(await read("<html>")).toEqual(error("could not be read"));
  expect(await read('{"broker": "wss://b.example"}')).toEqual(error('must look like {"plaza"'));
  expect(await fetchConfiguredPlazaUrl(url, () => Promise.reject(new Error("offline")))).toEqual(
    error("offline"),
  );
});
