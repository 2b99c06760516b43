import { expect, test } from "vitest";
import { evidencePayload, type SocialPayload } from "../../nara/events/social.ts";
import { newSyncEvent, type SyncEvent } from "../../nara/events/sync-event.ts";
import { fetchPlazaOfConfig } from "./browser-nara.ts";
import { eventsAboutItself } from "./event-files.ts";

test("a guest that its reader keeps remembers what it said about itself, and nothing about other readers", () => {
  const social = (emitter: string, payload: Partial<SocialPayload>): SyncEvent =>
    ({ ...newSyncEvent("social", 1n, payload), emitter }) as SyncEvent;
  const own = social("alice", evidencePayload("alice"));
  const tease = { type: "tease", actor: "alice", target: "bob", reason: "random" };
  const events = [own, social("alice", tease), social("bob", evidencePayload("bob"))];
  expect(eventsAboutItself("alice", events)).toEqual([own]);
});

const url = new URL("https://pages.example/nara/config.json");
const read = (body: string, status = 200) =>
  fetchPlazaOfConfig(url, async () => new Response(body, { status }));

test("the file names the broker", async () => {
  expect(await read('{"plaza": "wss://b.example"}')).toEqual({
    ok: true,
    value: "wss://b.example",
  });
});

test("a file that is missing or wrong is refused with the reason", async () => {
  const refusal = (text: string) => ({ ok: false, refusal: expect.stringContaining(text) });
  expect(await read("<html>", 404)).toEqual(refusal("config.json was answered with 404"));
  expect(await read("<html>")).toEqual(refusal("could not be read"));
  expect(await read('{"broker": "wss://b.example"}')).toEqual(refusal('must look like {"plaza"'));
  expect(await fetchPlazaOfConfig(url, () => Promise.reject(new Error("offline")))).toEqual(
    refusal("offline"),
  );
});
