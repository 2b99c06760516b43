/**
 * Tests that a page with bootstrap peers (residents of its own server) is not sent redundant data
 * (bench/villages/run.ts).
 */
import { expect, test } from "vitest";
import { fromUtf8 } from "../../../src/nara/codec/utf8.ts";
import { meshUrl } from "../../../src/nara/mesh/wire/protocol.ts";
import { startWatchedNetwork, type WatchedNetwork } from "../../support/watched-network.ts";

interface WireEvent {
  readonly id: string;
  readonly svc: string;
  readonly emitter?: string;
  readonly social?: { readonly reason: string };
}

/**
 * Returns the parsed bodies of the successful responses that the device at 100.64.0.`device` has
 * received for `path`.
 */
const responsesTo = ({ mesh }: WatchedNetwork, device: number, path: string) =>
  mesh.traffic
    .filter(({ from, request }) => from === `100.64.0.${device}` && request.target.startsWith(path))
    .filter(({ response }) => response.status === 200)
    .map(({ response }) => JSON.parse(fromUtf8(response.body)));

test("a page learns about a long-departed nara from only one bootstrap peer", async () => {
  const network = await startWatchedNetwork(true);
  const { clock, open } = network;
  const early = open("early");
  await clock.pass({ minutes: 1 });
  // Zines may not carry a wave to the resident that the page will ask.
  for (const { nara } of network.residents) void early.nara.wave(nara.name);
  await clock.pass({ minutes: 1 });
  await early.close();
  await clock.pass({ minutes: 40 });
  const { nara: page } = open("page");
  await clock.pass({ minutes: 4 });

  const reasons = page.runtime.ledger
    .about("early")
    .map((event) => event.kind === "social" && event.payload.reason);
  expect(reasons).toContain("wave");
  expect(page.runtime.lives.lifeOf("early").online).toBe("OFFLINE");
  const lists = responsesTo(network, 5, "/acquaintances").map((response) =>
    JSON.stringify(response),
  );
  expect(lists.length).toBeGreaterThan(3);
  expect(lists.filter((list) => list.includes('"early"'))).toHaveLength(1);
  const waves = ["/events/feed", "/events/lookup"]
    .flatMap((path) => responsesTo(network, 5, path))
    .flatMap(({ events: { bodies, signatures } }) =>
      signatures.filter((_: string, index: number) => {
        const { actor, reason } = bodies[index].social ?? {};
        return actor === "early" && reason === "wave";
      }),
    );
  expect(waves).not.toEqual([]);
  expect(waves).toEqual([...new Set(waves)]);
});

test("zines to a page omit the heartbeats of other naras, but zines between bootstrap peers include them", async () => {
  const network = await startWatchedNetwork(true);
  network.open("page");
  await network.clock.pass({ minutes: 1 });
  const before = network.mesh.traffic.length;
  await network.clock.pass({ minutes: 10 });
  const countForwardedHeartbeats = (device: number): number =>
    network.mesh.traffic
      .slice(before)
      .filter(({ request }) => request.target === "/gossip/zine")
      .flatMap(({ from, baseUrl, request, response }): { body: Uint8Array }[] => {
        if (from === `100.64.0.${device}`) return [response];
        return baseUrl === meshUrl(`100.64.0.${device}`) ? [request] : [];
      })
      .map(({ body }): { from: string; events: WireEvent[] } => JSON.parse(fromUtf8(body)))
      .flatMap(({ from, events }) => events.filter(({ emitter }) => emitter !== from))
      .filter(({ social }) => social?.reason === "still-here").length;
  expect(responsesTo(network, 4, "/gossip/zine").length).toBeGreaterThan(0);
  expect(countForwardedHeartbeats(4)).toBe(0);
  expect(countForwardedHeartbeats(1)).toBeGreaterThan(0);
});
