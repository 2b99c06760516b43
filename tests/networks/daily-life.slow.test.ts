/** What residents do while visitors are online (docs/explanation/living-scene.md). */

import { expect, test } from "vitest";
import { jokes as jokeTexts } from "../../src/locales/en/scene.ts";
import { jokes as spanishJokes } from "../../src/locales/es/scene.ts";
import { msOf } from "../../src/nara/base/nanoseconds.ts";
import { accept, refuse } from "../../src/nara/base/outcome.ts";
import { socialAction, type Wave } from "../../src/nara/events/social.ts";
import { createIdentity } from "../../src/nara/identity/identity.ts";
import type { Personality } from "../../src/nara/identity/looks.ts";
import { openManners } from "../../src/nara/identity/manners.ts";
import { bindSoul } from "../../src/nara/identity/soul.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { createSeededRandom } from "../../src/nara/testing/seeded-random.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import type { VirtualClock } from "../../src/nara/testing/virtual-clock.ts";
import { startDailyLife } from "../../src/server/residents/daily-life.ts";
import { createWelcome, welcomeMs } from "../../src/server/residents/welcome.ts";
import { createNewsReader } from "../../src/ui/features/scene/read-news.ts";
import { createSceneQueue } from "../../src/ui/features/scene/scene-queue.ts";
import { type News, sceneOf } from "../../src/ui/features/scene/scenes.ts";
import { askWithJokes } from "../../src/ui/features/under-the-hood/events/memory-search.ts";
import { createNetwork, seedOf } from "../support/network.ts";

function openServer(
  names = ["ana", "bob", "cleo"],
  isQuiet = () => false,
  isVisitor = (_name: string) => true,
) {
  const network = createNetwork({ meshLatencyMs: 5, crypto: createSimulatedCrypto() });
  const { clock } = network;
  let joined = 0;
  const join = (name: string): Nara => network.join(name, { meshIp: `100.64.0.${++joined}` });
  const residents = names.map(join);
  const done: string[] = [];
  const noting =
    <Rest extends unknown[], Result extends { ok: boolean }>(
      deed: string,
      act: (first: string, ...rest: Rest) => Promise<Result>,
    ) =>
    async (first: string, ...rest: Rest): Promise<Result> => {
      const result = await act(first, ...rest);
      if (result.ok) done.push(`${deed} ${first}`);
      return result;
    };
  const watched = residents.map((nara) => ({
    ...nara,
    wave: noting("wave", nara.wave),
    tease: noting("tease", nara.tease),
    play: noting("play", nara.play),
    sendPostcard: noting("postcard", nara.sendPostcard),
    answerPostcard: noting("stamp", nara.answerPostcard),
  }));
  /** It welcomes nobody until a test adds the residents. */
  const welcome = createWelcome({ clock, random: createSeededRandom(2), isQuiet });
  const stop = startDailyLife({
    clock,
    random: createSeededRandom(1),
    residents: () => watched,
    isQuiet,
    isVisitor,
    arrivedAtMs: welcome.arrivedAtMs,
    nextTopic: welcome.nextTopic,
  });
  return { clock, errors: network.errors, join, residents: watched, done, stop, welcome };
}

test("residents do nothing without a visitor, during its welcome, and after it has left", async () => {
  const { clock, join, done } = openServer();
  await clock.pass({ minutes: 5 });
  const visitor = join("vera");
  await clock.advance(welcomeMs - 1000);
  void visitor.stop();
  await clock.pass({ minutes: 5 });
  expect(done).toEqual([]);
});

test("on a joined plaza, residents entertain only visitors of their server, and write no postcards", async () => {
  const { clock, join, done } = openServer(undefined, undefined, (name) => name === "vera");
  join("gopher");
  await clock.pass({ minutes: 3 });
  expect(done).toEqual([]);
  join("vera");
  await clock.pass({ minutes: 3 });
  expect(done).toEqual(expect.arrayContaining(["wave vera", "play vera"]));
  expect(done.filter((deed) => /gopher|^postcard/.test(deed))).toEqual([]);
});

test("residents do nothing in their quiet hours, and go on afterwards", async () => {
  let isQuiet = true;
  const { clock, join, done } = openServer(undefined, () => isQuiet);
  join("vera");
  await clock.pass({ minutes: 3 });
  expect(done).toEqual([]);
  isQuiet = false;
  await clock.pass({ minutes: 1 });
  expect(done).not.toEqual([]);
});

/** A server whose visitor "gopher" refuses all games. */
async function openServerWithoutGames() {
  const server = openServer();
  const challenged: string[] = [];
  for (const resident of server.residents) {
    resident.play = async (name) => {
      challenged.push(name);
      return refuse("no answer");
    };
  }
  const gopher = server.join("gopher");
  await server.clock.pass({ minutes: 5 });
  return { ...server, challenged, gopher };
}

test("residents challenge a nara that never plays only twice in an hour", async () => {
  const { clock, challenged } = await openServerWithoutGames();
  await clock.pass({ minutes: 50 });
  expect(challenged).toHaveLength(2);
  await clock.pass({ minutes: 20 });
  expect(challenged).toHaveLength(4);
});

test("residents challenge such a nara again when it has returned", async () => {
  const { clock, challenged, gopher, join } = await openServerWithoutGames();
  await Promise.all([gopher.stop(), clock.pass({ minutes: 1 })]);
  join("gopher");
  await clock.pass({ minutes: 5 });
  expect(challenged).toHaveLength(4);
});

test("residents wave, tease, play, write and stamp, three times of seven with the visitor", async () => {
  const { clock, join, done, errors } = openServer();
  join("vera");
  await clock.advance(60_000 + 115_000);
  // Without a welcome, the first round has no postcard to answer.
  const round = done.slice(7, 14);
  const deeds = new Set(round.map((line) => line.split(" ")[0]));
  expect(deeds).toEqual(new Set(["wave", "tease", "play", "postcard", "stamp"]));
  expect(round.filter((line) => line.endsWith(" vera"))).toHaveLength(3);
  expect(errors).toEqual([]);
});

test("a visitor learns at once that a resident has teased another one, which later teases back", async () => {
  const { clock, join, done } = openServer();
  const visitor = join("vera");
  const teases = () =>
    visitor.runtime.ledger
      .ofKind("social")
      .map(({ payload }) => payload)
      .filter((payload) => socialAction(payload) === "tease" && payload.reason in jokeTexts.about);
  const doneTeases = () => done.filter((line) => line.startsWith("tease"));
  for (let second = 0; second < 120 && doneTeases().length === 0; second++)
    await clock.advance(1000);
  await clock.advance(100);
  expect(teases().map(({ target }) => `tease ${target}`)).toEqual(doneTeases());
  await clock.advance(60_000);
  const [first, second] = teases().filter(({ target }) => target !== "vera");
  expect(second).toMatchObject({ actor: first?.target, target: first?.actor });
});

test("residents answer the postcard of a visitor with a stamp", async () => {
  const { clock, join } = openServer();
  const visitor = join("vera");
  await clock.advance(70_000);
  void visitor.sendPostcard("hello");
  await clock.advance(60_000);
  expect(visitor.view().timeline).toContainEqual(
    expect.objectContaining({ action: "stamp", target: "vera" }),
  );
});

/** A name whose nara has such a personality in the test network. */
function nameOf(fits: (personality: Personality) => boolean): string {
  for (let count = 0; ; count++) {
    const name = `visitor-${count}`;
    const soul = bindSoul(seedOf(`${name} of the seed`), name);
    if (fits(createIdentity(soul, name).personality)) return name;
  }
}
const veryCalm = nameOf(({ chill }) => chill > 85);

/** The scenes that the page of a visitor plays, each with the second in which it begins. */
async function watchFirstScreen(clock: VirtualClock, visitor: Nara, seconds: number) {
  const readNews = createNewsReader(jokeTexts);
  const queue = createSceneQueue(visitor.name, () => 4);
  const played: (News & { readonly second: number })[] = [];
  for (let second = 0; second < seconds; second++) {
    await clock.advance(1000);
    const nowMs = msOf(clock.nowNs());
    for (const news of readNews(visitor.view(), nowMs)) queue.add(news);
    // The page begins a scene as soon as it may, not at full seconds.
    const startMs = Math.max(nowMs, queue.nextAtMs() ?? 0);
    const [news] = (startMs < nowMs + 1000 ? queue.next(startMs) : undefined) ?? [];
    if (news !== undefined) played.push({ ...news, second });
  }
  return played;
}

const isJoke = ({ words }: News): boolean => Object.values(jokeTexts.about).includes(words);
const jokesIn = (all: readonly News[]) =>
  all.flatMap((news) => (news.name === "postcard-passes" || isJoke(news) ? news.words : []));

/** A personality decides which events a nara remembers, and so what its page can play. */
test.each([
  ["sociable", nameOf(({ sociability, chill }) => sociability > 60 && chill < 70)],
  ["reserved", nameOf(({ sociability, chill }) => sociability < 20 && chill < 85)],
  ["very calm", veryCalm],
])(
  "the first screen of a %s nara plays six different things in each minute, and no joke twice in twelve minutes",
  async (_, name) => {
    const { clock, join, residents, welcome } = openServer([
      "ana",
      "bob",
      "cleo",
      "dan",
      "eve",
      "finn",
      "gus",
    ]);
    for (const resident of residents) welcome.add(resident);
    await clock.advance(30_000);
    const visitor = join(name);
    const played = await watchFirstScreen(clock, visitor, 900);
    const playedIn = (minute: number) =>
      played.filter(({ second }) => 1 + Math.floor(second / 60) === minute);
    for (let minute = 1; minute <= 15; minute++) {
      const things = new Set(
        playedIn(minute).map((news) => `${sceneOf(news).play} ${news.isMine}`),
      );
      expect(things.size, `minute ${minute}: ${[...things]}`).toBeGreaterThanOrEqual(6);
    }
    expect(jokesIn(playedIn(5))).not.toEqual([]);
    const early = jokesIn(played.filter(({ second }) => second < 720));
    expect(early).toEqual([...new Set(early)]);
  },
);

test.each(["vera", veryCalm])(
  "in the first minute after each return, %s sees a greeting, a joke, a postcard, a wave and a game, without a long pause",
  async (name) => {
    const { clock, join, residents, welcome } = openServer(["ana", "bob", "cleo", "dan"]);
    for (const resident of residents) welcome.add(resident);
    await clock.advance(30_000);
    let visitor = join(name);
    await clock.advance(60_000);
    for (let count = 0; count < 4; count++) {
      void visitor.stop();
      await clock.pass({ minutes: 6 });
      visitor = join(name);
      const played = await watchFirstScreen(clock, visitor, 60);
      const mine = played.filter(({ isMine }) => isMine);
      expect(mine.map((news) => sceneOf(news).play)).toEqual(
        expect.arrayContaining(["greet", "tease", "postcard-passes", "wave", "game"]),
      );
      expect(mine.filter(isJoke)).not.toEqual([]);
      const pausesS = played.map(
        (news, at) => (played[at + 1]?.second ?? 60) - news.second - sceneOf(news).lastsMs / 1000,
      );
      expect(Math.max(...pausesS)).toBeLessThanOrEqual(8);
    }
  },
);

test("a person who returns to a hidden page is welcomed back once, and the residents are lively again", async () => {
  const { clock, join, residents, welcome, done } = openServer();
  for (const resident of residents) welcome.add(resident);
  await clock.advance(30_000);
  const visitor = join("vera");
  const welcomesAfter = async (reason: Wave): Promise<number> => {
    void visitor.wave("bob", reason);
    await clock.advance(60_000);
    return done.filter((line) => line.startsWith("postcard welcome back, vera")).length;
  };
  await clock.pass({ minutes: 20 });
  expect(await welcomesAfter("wave")).toBe(0);
  expect(await welcomesAfter("wave-on-return")).toBe(1);
  const before = done.length;
  expect(await welcomesAfter("wave-on-return")).toBe(1);
  expect(done.length - before).toBeGreaterThanOrEqual(6);
});

test("many visitors cause no more deeds than one", async () => {
  const { clock, join, done } = openServer();
  for (let visitor = 0; visitor < 4; visitor++) join(`visitor-${visitor}`);
  await clock.advance(welcomeMs + 200_000);
  expect(done.length).toBeGreaterThan(0);
  expect(done.length).toBeLessThanOrEqual(1 + 200 / 7.8);
});

test("residents slow down when the visitor has been there for a quarter of an hour", async () => {
  const { clock, join, done } = openServer();
  join("vera");
  await clock.pass({ minutes: 16 });
  const before = done.length;
  await clock.pass({ minutes: 5 });
  expect(done.length - before).toBeGreaterThan(0);
  expect(done.length - before).toBeLessThanOrEqual(1 + 300 / 30);
});

test("in a large network, residents are slow and write no postcards", async () => {
  const { clock, join, residents, done } = openServer();
  join("vera");
  // Each of the three neighbours counts seven times, because so many naras would make the test slow.
  for (const resident of residents) {
    const { neighbours } = resident;
    resident.neighbours = () => Array.from({ length: 7 }, neighbours).flat();
  }
  await clock.advance(welcomeMs + 135_000);
  expect(done.length).toBeGreaterThanOrEqual(3);
  expect(done.length).toBeLessThanOrEqual(1 + 135 / 30);
  expect(done.filter((line) => line.startsWith("postcard"))).toEqual([]);
});

test("the page knows how a tease arrived that the personality of its nara ignores", async () => {
  const { clock, join, residents, stop } = openServer();
  stop();
  const visitor = join(veryCalm);
  await clock.advance(30_000);
  void residents[0]?.tease(visitor.name, "soup");
  await clock.advance(1000);
  const tease = visitor.runtime.ignoredTeases.all().at(-1);
  expect(visitor.recall.details.event(tease?.id ?? "")?.arrival).toMatchObject({
    path: "direct",
  });
});

test("residents in read-only mode do nothing", async () => {
  const { clock, join, residents, done } = openServer();
  join("vera");
  await clock.advance(30_000);
  for (const resident of residents)
    await resident.setPreferences({ ...openManners, readOnly: true });
  await clock.pass({ minutes: 8 });
  expect(done).toEqual([]);
});

test("a stopped server does nothing", async () => {
  const { clock, join, done, stop } = openServer();
  join("vera");
  stop();
  await clock.pass({ minutes: 5 });
  expect(done).toEqual([]);
});

test("a visitor that returns after an hour learns within ten seconds what happened", async () => {
  const names = ["ana", "bob", "cleo", "dan", "eva", "finn"];
  const { clock, join } = openServer(names);
  const visitor = join("vera");
  await clock.pass({ minutes: 3 });
  const leftAtNs = clock.nowNs();
  void visitor.stop();
  await clock.pass({ hours: 1 });
  const toMs = msOf(clock.nowNs());
  const returned = join("vera");
  await clock.pass({ seconds: 4 });
  returned.catchUp(leftAtNs);
  await clock.pass({ seconds: 2 });
  const lines = returned.view().timeline.filter(({ isEvent, atMs }) => isEvent && atMs < toMs);
  expect(lines.length).toBeGreaterThanOrEqual(3);
});

test("a teased visitor finds the tease in its memories by the words of the joke", async () => {
  const { clock, join, residents, stop } = openServer();
  stop();
  const visitor = join(nameOf(({ chill }) => chill < 70));
  await clock.advance(30_000);
  void residents[0]?.tease(visitor.name, "soup");
  await clock.advance(1000);
  for (const jokes of [jokeTexts, spanishJokes]) {
    const ask = askWithJokes(jokes, async (query) => accept(visitor.recall.details.page(query)));
    const words = jokes.about.soup.slice(-20);
    expect(await ask({ kinds: [], name: "", words, cursor: "", limit: 10 })).toMatchObject({
      value: { entries: [{ action: "tease", target: visitor.name }] },
    });
  }
});
