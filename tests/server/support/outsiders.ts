/** Tries every route, topic and method of a server as somebody who is no member (promise 14). */
import { request } from "node:http";
import { Hono } from "hono";
import { connectAsync } from "mqtt";
import { expect, onTestFinished, vi } from "vitest";
import { type ApiMethod, apiMethods } from "../../../src/app/base/server-api.ts";
import { keeperActionSchema } from "../../../src/app/base/village-api.ts";
import { createNara } from "../../../src/library/node.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { keyOf, type RunningRelay, until } from "./relay.ts";

export const anywhere = { villagePreference: { village: 0, near: "" } };

/** Call it before a server starts in this process. Returns a function that lists all its routes. */
export function watchRoutes() {
  const spy = vi.spyOn(Hono.prototype, "route");
  onTestFinished(() => spy.mockRestore());
  const all = () => (spy.mock.contexts as Hono[]).flatMap(({ routes }) => routes);
  return () => [...new Set(all().map(({ path }) => path))];
}

export async function readVillage(relay: RunningRelay, name: string) {
  const tunnel = await relay.join(name, anywhere);
  const { village } = await unwrap(tunnel.server.request("village.read", {}));
  return { ...tunnel, village: village! };
}

/** Founds a village in which a program lives and has posted, and from which `removed` was removed. */
export async function buildVillage(first: RunningRelay, second = first) {
  const founder = await first.join("keeper", anywhere);
  expect(await unwrap(founder.server.request("village.found", { name: "MARKER village" }))).toBe(
    "done",
  );
  await until(founder.client.hasMoved);
  const keeper = await readVillage(first, "keeper");
  const oldCode = keeper.village.code!;
  const withLink = { villagePreference: { village: 0, near: "", link: oldCode } };
  const removed = await second.join("removed", withLink);
  expect(removed.client.village()).toBe(keeper.village.number);
  const oldPass = removed.client.pass!()!;
  const query = new URLSearchParams({ village: `${keeper.village.number}`, pass: oldPass });
  const plaza = await connectAsync(`ws://${second.address}/mqtt?${query}`, { reconnectPeriod: 0 });

  const member = await createNara({
    server: second.server.url,
    village: `https://example.org/join#${oldCode}.`,
    nickname: "MARKER nickname",
  });
  onTestFinished(member.stop);
  await member.start();
  await until(async () => (await member.sendPostcard("MARKER postcard")).ok);
  await until(() => member.view().keptPostcards.cards[0]?.isKept);

  await unwrap(keeper.server.request("village.manage", { type: "remove", key: keyOf("removed") }));
  await until(() => !plaza.connected && removed.client.hasMoved(), 5000);
  const { village } = await unwrap(keeper.server.request("village.read", {}));
  expect(village?.members.map(({ name }) => name)).toEqual(["keeper", member.name]);
  const residents = keeper.client.bootstrapPeers().map(({ name }) => name);
  return {
    member,
    residents,
    number: keeper.village.number,
    code: village!.code!,
    oldCode,
    oldPass,
  };
}

type Village = Awaited<ReturnType<typeof buildVillage>>;

export async function expectNoWayIn(
  relay: RunningRelay,
  routes: readonly string[],
  village: Village,
) {
  const names = [village.member.name, "keeper", ...village.residents.slice(0, 1)];
  const seen = [...(await tryRoutes(relay, routes, names, village.number))];
  for (const name of ["outsider", "removed"])
    seen.push(...(await tryTunnel(relay, name, names, village)));
  await tryPlaza(relay, village);

  expect(seen.join()).toContain(village.member.key);
  const markers = [
    "MARKER",
    village.code,
    village.number,
    '"isOnline":true',
    '"clout"',
    'lastAction":{',
  ];
  for (const marker of markers)
    expect(seen.filter((text) => text.includes(`${marker}`))).toEqual([]);
}

async function tryRoutes(
  relay: RunningRelay,
  routes: readonly string[],
  names: string[],
  number: number,
) {
  expect(routes).toContain("/embed/:name/news");
  const paths = [...routes, "/nara/:name", "/naras/:name/api.json", "/naras/:name/ping"].flatMap(
    (route) =>
      [...names, number].map((name) =>
        route.replace(
          /:\w+(\{.*?(?:\\(\.\w+))?\})?|\*/g,
          (_, __, ending = "") => `${name}${ending}`,
        ),
      ),
  );
  const seen: string[] = [];
  for (const [index, path] of [...new Set(paths)].entries())
    for (const method of ["GET", "POST"]) {
      const text = await firstChunkOf(
        relay,
        method,
        `${path}?url=${relay.server.url}/nara/${names[0]}`,
        index,
      );
      // A response may repeat its request.
      seen.push(path.includes(`${number}`) ? text.replaceAll(`${number}`, "") : text);
    }
  // The page's scripts have every word.
  return seen.filter((text) => !text.includes("<script"));
}

/** An event stream has no end. */
const firstChunkOf = ({ server }: RunningRelay, method: string, path: string, index: number) =>
  new Promise<string>((resolve, reject) => {
    const options = {
      host: "127.0.0.1",
      port: server.port,
      method,
      path,
      localAddress: `127.9.0.${1 + (index % 250)}`,
    };
    request(options, (response) => {
      response
        .once("end", () => resolve(""))
        .once("data", (chunk) => {
          resolve(String(chunk));
          response.destroy();
        });
    })
      .on("error", reject)
      .end();
  });

async function tryTunnel(relay: RunningRelay, name: string, names: string[], village: Village) {
  const { oldCode: link, number } = village;
  const [near = ""] = names;
  const tunnel = await relay.join(name, { villagePreference: { village: number, near, link } });
  expect(tunnel.client.village()).toBe(1);
  const seen = [
    JSON.stringify(await tunnel.client.hints!()),
    JSON.stringify(await tunnel.client.findOwners!(names)),
  ];
  for (const member of names) {
    expect(await tunnel.client.hints!(member)).toEqual([]);
    expect(
      await tunnel.fetchText(`${member}@private-mesh.invalid`, { target: "/ping" }),
    ).not.toMatch(/^200/);
  }
  // Each method takes what it knows from these. Two would end the tunnel.
  const params = {
    names,
    name: near,
    near,
    code: link,
    former: number,
    key: village.member.key,
    skip: [],
  };
  const types = keeperActionSchema.options.map(({ entries }) => entries.type.literal);
  for (const method of Object.keys(apiMethods) as ApiMethod[])
    for (const type of method === "village.manage" ? types : [undefined])
      if (method !== "nara.erase" && method !== "village.found") {
        const result = await tunnel.server.request(method, {
          ...params,
          type,
          id: "1",
          signedEvent: "",
        } as never);
        if (method.startsWith("village."))
          expect(result, method).not.toMatchObject({ value: "done" });
        seen.push(JSON.stringify(result));
      }
  tunnel.client.stop();
  const insisting = { villagePreference: { village: 0, near: "", link, insists: true } };
  expect((await relay.handshake(name, insisting)).outcome).toContain("no longer works");
  return seen;
}

/** A client that gets no CONNACK can use no topic. */
async function tryPlaza({ address }: RunningRelay, { number, oldPass, member }: Village) {
  for (const pass of [
    oldPass,
    `${member.key} ${oldPass.split(" ")[1]}`,
    member.key,
    "",
    "é".repeat(109),
  ]) {
    const query = new URLSearchParams({ village: `${number}`, pass });
    await expect(
      connectAsync(`ws://${address}/mqtt?${query}`, { reconnectPeriod: 0 }, false),
    ).rejects.toThrow();
  }
  const unanswered = { reconnectPeriod: 0, connectTimeout: 300 };
  await expect(
    connectAsync(`ws://${address}/mqtt?village=${number}`, unanswered, false),
  ).rejects.toThrow();
}
