import { expect, test } from "vitest";
import { createVirtualClock } from "../../nara/testing/virtual-clock.ts";
import { sourceOfAddress } from "../entry/sources.ts";
import { cardLimits } from "../limits.ts";
import type { EmbeddedNara } from "../residents/embedded-naras.ts";
import { createCards } from "./cards.ts";
import type { Card } from "./draw-card.ts";

const looks = {
  id: "",
  aura: { primary: "#2FB5A0", secondary: "#0E6E8C" },
  personality: { agreeableness: 50, sociability: 50, chill: 50 },
  ...{ flair: "", trend: "", trendEmoji: "", lastAction: null, publicKey: "" },
};

/** Cards whose pictures are their texts. */
function stage(naras: Readonly<Record<string, Partial<EmbeddedNara>>> = {}) {
  const clock = createVirtualClock();
  const drawn: string[] = [];
  const cards = createCards({
    clock,
    findNara: (name) =>
      Object.hasOwn(naras, name)
        ? { ...looks, name, buzz: 20, isOnline: true, ...naras[name] }
        : undefined,
    loadDrawing: async () => async (card: Card) => {
      drawn.push(card.title);
      return new TextEncoder().encode(card.caption);
    },
  });
  const ask = (file: string, address = "192.0.2.1", method = "GET") =>
    cards.answer(
      new Request(`http://nara.example/card/${file}`, { method }),
      sourceOfAddress(address),
    );
  return { clock, drawn, ask };
}

test("the picture of a nara shows its mood, or that it sleeps", async () => {
  const { ask } = stage({ alice: {}, bob: { isOnline: false } });
  const answer = await ask("alice.png");
  expect(answer?.status).toBe(200);
  expect(answer?.headers.get("content-type")).toBe("image/png");
  expect(answer?.headers.get("cache-control")).toBe("public, max-age=60");
  expect(await answer?.text()).toBe("humming");
  expect(await (await ask("bob.png"))?.text()).toBe("asleep");
});

test("a picture is drawn once a minute, for both formats", async () => {
  const { ask, clock, drawn } = stage({ alice: {} });
  await Promise.all([ask("alice.png"), ask("alice.svg"), ask("alice.png", "192.0.2.2")]);
  expect(drawn).toEqual(["alice"]);
  await clock.advance(cardLimits.keptMs);
  await ask("alice.png");
  expect(drawn).toEqual(["alice", "alice"]);
});

test("all unknown naras share one picture", async () => {
  const { ask, drawn } = stage({ faceless: { aura: { primary: "", secondary: "" } } });
  const names = ["bob", "faceless", "__proto__", "%E0%", "%3Cscript%3E", "a%2Fb", "..."];
  for (const name of names) expect((await ask(`${name}.png`))?.status).toBe(404);
  expect(drawn).toEqual(["Who is this?"]);
});

test("the SVG contains the picture, and names cannot add anything to it", async () => {
  const { ask } = stage({ '</title><script x="': {} });
  const answer = await ask(`${encodeURIComponent('</title><script x="')}.svg`);
  expect(answer?.headers.get("content-type")).toBe("image/svg+xml");
  expect(answer?.headers.get("content-security-policy")).toContain("default-src 'none'");
  const svg = (await answer?.text()) ?? "";
  expect(svg).toContain("<title>&#60;/title&#62;&#60;script x=&#34;: humming</title>");
  expect(svg).toContain(`base64,${btoa("humming")}"`);
});

test("one address cannot have all pictures drawn, but gets those that exist", async () => {
  const names = Array.from({ length: cardLimits.drawings.burst }, (_, index) => `nara-${index}`);
  const { ask, drawn, clock } = stage(Object.fromEntries(names.map((name) => [name, {}])));
  const statuses = await Promise.all(names.map(async (name) => (await ask(`${name}.png`))?.status));
  const most = names.length / 4 + cardLimits.alwaysPerAddress.burst;
  expect(statuses.filter((status) => status === 200)).toHaveLength(most);
  expect(statuses.at(-1)).toBe(429);
  expect(drawn).toHaveLength(most);
  expect((await ask(`${names.at(-1)}.png`, "192.0.2.2"))?.status).toBe(200);

  await clock.advance(cardLimits.keptMs);
  for (const name of names) await ask(`${name}.png`);
  expect((await ask(`${names.at(-1)}.png`))?.status).toBe(200);
});

test("a few addresses that have many pictures drawn cannot keep others from getting one", async () => {
  const names = Array.from({ length: 2 * cardLimits.drawings.burst }, (_, at) => `nara-${at}`);
  const { ask } = stage(Object.fromEntries(["alice", ...names].map((name) => [name, {}])));
  const statuses = await Promise.all(
    names.map(async (name, at) => (await ask(`${name}.png`, `192.0.2.${at % 8}`))?.status),
  );
  expect(statuses.at(-1)).toBe(429);
  expect((await ask("alice.png", "198.51.100.1"))?.status).toBe(200);
});

test("pictures are drawn one after the other", async () => {
  let drawing = 0;
  const cards = createCards({
    clock: createVirtualClock(),
    findNara: (name) => ({ ...looks, name, buzz: 0, isOnline: true }),
    loadDrawing: async () => async () => {
      drawing++;
      expect(drawing).toBe(1);
      await Promise.resolve();
      drawing--;
      return new Uint8Array();
    },
  });
  const urls = ["alice", "bob", "carol"].map((name) => `http://nara.example/card/${name}.png`);
  await Promise.all(urls.map((url) => cards.answer(new Request(url), sourceOfAddress("::1"))));
});

test("only requests that read a picture are answered", async () => {
  const { ask } = stage({ alice: {} });
  expect(await (await ask("alice.png", "192.0.2.1", "HEAD"))?.text()).toBe("");
  expect(await ask("alice.png", "192.0.2.1", "POST")).toBeUndefined();
  for (const file of ["alice", "alice.gif", ".png", "alice/bob.png"]) {
    expect(await ask(file)).toBeUndefined();
  }
});
