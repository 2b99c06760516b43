import { once } from "node:events";
import { createServer, type Server } from "node:http";
import { connect } from "node:net";
import { afterEach, beforeEach, expect, test } from "vitest";
import { listen } from "../../adapters/plaza/test-broker.ts";
import { createVirtualClock, type VirtualClock } from "../../nara/testing/virtual-clock.ts";
import type { EmbeddedNara } from "../../nara/view/view.ts";
import { sourceOfAddress } from "../entry/sources.ts";
import { createEmbedNews, nameInNewsPath } from "./embed-news.ts";

const alice: EmbeddedNara = {
  ...{ name: "alice", id: "A1ice</script>\n\ndata: {}", isOnline: true },
  ...{ aura: { primary: "#6451D0", secondary: "#BE8503" }, flair: "", trend: "", trendEmoji: "" },
  ...{
    personality: { agreeableness: 1, sociability: 2, chill: 3 },
    buzz: 4,
    lastAction: null,
    publicKey: "",
  },
};

let clock: VirtualClock;
let known: Map<string, EmbeddedNara>;
let lookUps: string[];
let server: Server;
let port: number;
beforeEach(async () => {
  clock = createVirtualClock();
  known = new Map([["alice", alice]]);
  lookUps = [];
  const news = createEmbedNews({
    clock,
    limits: { maxClients: 8, maxClientsPerAddress: 2 },
    findNara: (name) => {
      lookUps.push(name);
      return known.get(name);
    },
  });
  server = createServer((request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? "", "http://localhost");
    const source = sourceOfAddress(searchParams.get("from") ?? "192.0.2.1");
    const { status } = news.answer(nameInNewsPath(pathname) ?? "", response, source);
    if (!response.headersSent) response.writeHead(status).end();
  });
  port = await listen(server);
});
afterEach(() => {
  server.close();
  server.closeAllConnections();
});

async function watch(name: string, from = "192.0.2.1") {
  const visit = new AbortController();
  const { signal } = visit;
  const url = `http://127.0.0.1:${port}/embed/${name}/news?from=${from}`;
  const answer = await fetch(url, { signal });
  const reader = answer.body?.pipeThrough(new TextDecoderStream()).getReader();
  return {
    status: answer.status,
    next: async () =>
      (await reader?.read())?.value?.replace(/^event: time\ndata: \d+\n\n/, "") ?? "",
    leave: () => visit.abort(),
  };
}
const eventWith = (nara: EmbeddedNara | null): string => `data: ${JSON.stringify(nara)}\n\n`;

test("watchers get what is known at first, and then each change once", async () => {
  const [one, other] = [await watch("alice"), await watch("alice")];
  expect([await one.next(), await other.next()]).toEqual([eventWith(alice), eventWith(alice)]);
  expect(lookUps).toEqual(["alice"]);
  await clock.advance(5000);
  const away = { ...alice, isOnline: false };
  known.set("alice", away);
  await clock.advance(1000);
  expect([await one.next(), await other.next()]).toEqual([eventWith(away), eventWith(away)]);
});

test("a nara that nobody has met appears as soon as a resident meets it", async () => {
  known.clear();
  const watcher = await watch("alice");
  expect(await watcher.next()).toBe(eventWith(null));
  known.set("alice", alice);
  await clock.advance(1000);
  expect(await watcher.next()).toBe(eventWith(alice));
});

test("the news of a nara are not late when many other naras are watched", async () => {
  const names = ["a", "b", "c", "d", "e", "f", "alice"];
  for (const [at, name] of names.entries()) await watch(name, `192.0.2.${at}`);
  lookUps = [];
  await clock.advance(1000);
  expect(lookUps).toEqual(names);
});

test("one source cannot take all places, and nothing is looked up after all have left", async () => {
  const closed: Promise<unknown>[] = [];
  server.on("request", (_, response) => closed.push(once(response, "close")));
  const watchers = [await watch("alice"), await watch("alice")];
  expect((await watch("alice")).status).toBe(503);
  for (const watcher of watchers) watcher.leave();
  await Promise.all(closed);
  lookUps = [];
  await clock.advance(5000);
  expect(lookUps).toEqual([]);
  expect((await watch("alice")).status).toBe(200);
});

test("a watcher that does not read is disconnected", async () => {
  const socket = connect(port, "127.0.0.1").pause();
  socket.write("GET /embed/alice/news HTTP/1.1\r\nHost: localhost\r\n\r\n");
  const [, response] = await once(server, "request");
  while (!response.destroyed) {
    known.set("alice", { ...alice, flair: `${lookUps.length}`.padEnd(1_000_000) });
    await clock.advance(1000);
  }
  socket.destroy();
});

test("only names that a nara could have are watched", () => {
  expect(nameInNewsPath("/embed/ana%C3%AFs/news")).toBe("anaïs");
  for (const path of ["/embed//news", "/embed/%3Cb%3E/news", "/embed/a/b/news", "/embed/%/news"]) {
    expect(nameInNewsPath(path)).toBeUndefined();
  }
});
