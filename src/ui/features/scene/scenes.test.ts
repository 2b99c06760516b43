import { expect, test } from "vitest";
import { jokes as residentJokes } from "../../../locales/en/resident-lines.ts";
import { jokes as jokeTexts, scene as sceneTexts } from "../../../locales/en/scene.ts";
import { scene as spanish } from "../../../locales/es/scene.ts";
import { english } from "../../../nara/base/texts.ts";
import { naraObservation } from "../../../nara/events/checkpoint.ts";
import type { SocialPayload } from "../../../nara/events/social.ts";
import { describeEvent, newSyncEvent, type SyncEvent } from "../../../nara/events/sync-event.ts";
import { lineOf } from "../../../nara/view/event-entries.ts";
import type { TimelineEntry, TimelineKind } from "../../../nara/view/view.ts";
import { type NaraView, withDelta } from "../../../nara/view/view-parts.ts";
import { sampleNews } from "../../testing/sample-news.ts";
import { sampleView } from "../../testing/sample-view.ts";
import { createNewsReader, latestNews, newsOf } from "./read-news.ts";
import { type SceneName, sceneNameOf, scenes, sentenceOf } from "./scenes.ts";

const nowMs = 1e12;

/** Everything that `socialAction` returns, without "other". Each action has a text. */
const socialActions = Object.keys(english.events.social).filter((action) => action !== "other");

/** The compiler refuses a list without one of the kinds. */
const actionsOf: Readonly<Record<TimelineKind, readonly string[]>> = {
  ...{ "hey-there": [""], chau: [""], ping: [""], seen: [""], checkpoint: [""] },
  ...{ plaza: [""], "key-conflict": [""], howdy: [""], "howdy-sent": [""], met: [""] },
  social: socialActions,
  observation: ["restart", "first-seen", "ONLINE", "OFFLINE", "MISSING"],
  trend: ["start", "join", "leave"],
  game: ["won", "lost", "drawn", "forfeited"],
};

test("every kind of event has a scene or is marked as having none", () => {
  const names = Object.entries(actionsOf).flatMap(([kind, actions]) =>
    actions.map((action) => (action === "" ? kind : `${kind} ${action}`)),
  );
  expect(names.filter((name) => !Object.hasOwn(scenes, name))).toEqual([]);
});

/** Letters have a reader of their own (read-news.test.ts). */
const playable = Object.keys(scenes)
  .filter((name) => name !== "letter")
  .flatMap((name) => sceneNameOf(name) ?? []);

test.each(playable)("%s is found in the view, and has a sentence of at most ten words", (name) => {
  const view = sampleView(8, nowMs);
  for (const isMine of [true, false]) {
    const read = createNewsReader(jokeTexts);
    read(view, nowMs);
    const news = read(withDelta(view, sampleNews(name as SceneName, view, nowMs, isMine)), nowMs);
    expect(news.map((one) => one.name)).toEqual([name]);
    for (const texts of [sceneTexts, spanish]) {
      const sentence = sentenceOf(texts, news, view.me.name);
      expect(sentence.split(" ").length).toBeLessThanOrEqual(10);
      expect(sentence).not.toContain(view.me.name);
    }
  }
});

test("a tease from before the start of my nara is not played", () => {
  const sample = sampleView(8, nowMs);
  const view = { ...sample, me: { ...sample.me, lastStartAtMs: nowMs } };
  const read = createNewsReader(jokeTexts);
  read(view, nowMs);
  const told = withDelta(view, sampleNews("social tease", view, nowMs - 5000, false));
  expect(read(told, nowMs + 1000)).toEqual([]);
});

test("a postcard that returned while another page was open is news for one minute", () => {
  const view = { ...sampleView(8, nowMs), timeline: [] };
  const returned = withDelta(view, sampleNews("postcard-home", view, nowMs));
  const namesAfter = (ms: number) =>
    createNewsReader(jokeTexts)(returned, nowMs + ms).map(({ name }) => name);
  expect(namesAfter(59_000)).toEqual(["postcard-home"]);
  expect(namesAfter(60_000)).toEqual([]);
});

const sentenceAbout = (name: SceneName, isOpening: boolean): string => {
  const view = sampleView(8, nowMs);
  const read = createNewsReader(jokeTexts);
  read(view, nowMs);
  const news = read(withDelta(view, sampleNews(name, view, nowMs)), nowMs);
  return sentenceOf(sceneTexts, news, view.me.name, isOpening);
};

test("the sentence says that my postcard is home only after the scene has shown its journey", () => {
  expect(sentenceAbout("postcard-home", true)).toBe("your postcard travels from nara to nara…");
  expect(sentenceAbout("postcard-home", false)).toMatch(/^your postcard is home/);
});

test("the sentence says that a postcard which passes my nara belongs to somebody else", () => {
  expect(sentenceAbout("postcard-passes", false)).toMatch(/^you carry \S+'s postcard/);
});

test("the steps of a postcard that my nara has carried are not played again", () => {
  const view = sampleView(8, nowMs);
  const read = createNewsReader(jokeTexts);
  read(view, nowMs);
  const carried = withDelta(view, sampleNews("postcard-passes", view, nowMs));
  const [step] = sampleNews("social journey-pass", view, nowMs, false).timeline ?? [];
  const target = carried.postcards.carriedCards[0]!.from;
  const told = withDelta(carried, { timeline: [{ ...step!, target }] });
  expect(read(told, nowMs).map(({ name }) => name)).toEqual(["postcard-passes"]);
});

const nowNs = BigInt(nowMs) * 1_000_000n;
/** The news for the nara `me`. */
const newsOfEvent = (event: SyncEvent) => {
  const entry: TimelineEntry = {
    ...describeEvent(event),
    ...lineOf(event, "me"),
    id: event.id,
    atMs: nowMs,
    signed: true,
  };
  return newsOf(entry, "me");
};
const newsOfSocial = (payload: Partial<SocialPayload>) =>
  newsOfEvent(newSyncEvent("social", nowNs, payload) as SyncEvent);

test("texts that somebody has written into an event cause no scene", () => {
  for (const reason of ["toString", "constructor", "anything"]) {
    const payload = { type: "observation", actor: "fox", target: "owl", reason };
    expect(newsOfSocial(payload)).toBeUndefined();
  }
});

test("a neighbour that answers my postcard with a stamp is shown", () => {
  const stamp = { type: "observation", actor: "fox", target: "me", reason: "stamp 🌸" };
  const news = newsOfSocial(stamp);
  expect(news).toMatchObject({ isMine: true, icon: "🌸" });
  expect(sentenceOf(sceneTexts, news ? [news] : [], "me")).toBe("fox answers your postcard");
});

test("Spanish sentences have their own grammar for my nara", () => {
  const sentence = (type: string, actor: string, target: string, reason: string): string => {
    const news = newsOfSocial({ type, actor, target, reason });
    return sentenceOf(spanish, news ? [{ ...news, isOwnIdea: false }] : [], "me");
  };
  expect(sentence("tease", "fox", "me", "random")).toBe("fox te hace una broma");
  expect(sentence("tease", "me", "fox", "random")).toBe("le haces una broma a fox");
  expect(sentence("tease", "fox", "owl", "random")).toBe("fox le hace una broma a owl");
  expect(sentence("observation", "fox", "me", "stamp 🌸")).toBe("fox responde a tu postal");
  expect(sentence("observation", "me", "fox", "stamp 🌸")).toBe("respondes a la postal de fox");
});

test("a missing neighbour is shown also if my nara is the one that noticed it", () => {
  const missing = { type: "status-change", importance: 2n, online_state: "MISSING" };
  const noticed = (observer: string, subject: string) =>
    newsOfEvent(newSyncEvent("observation", nowNs, { ...missing, observer, subject }) as SyncEvent);
  expect(noticed("me", "fox")).toMatchObject({ name: "observation MISSING", isMine: false });
  expect(noticed("fox", "me")).toBeUndefined();
});

test("the latest news of my nara joins what several neighbours did", () => {
  const view = sampleView(8, nowMs);
  const greeted = [1, 2, 3].reduce<NaraView>(
    (before, at) => withDelta(before, sampleNews("howdy", before, nowMs + at * 1000)),
    { ...view, timeline: [] },
  );
  expect(sentenceOf(sceneTexts, latestNews(greeted, jokeTexts), view.me.name)).toBe(
    "the neighbours come to see you",
  );
  const teased = withDelta(greeted, sampleNews("social tease", greeted, nowMs + 9000));
  expect(sentenceOf(sceneTexts, latestNews(teased, jokeTexts), view.me.name)).toMatch(
    /^\S+ teases you$/,
  );
  const others = withDelta(teased, sampleNews("social tease", teased, nowMs + 9500, false));
  expect(latestNews(others, jokeTexts)).toEqual(latestNews(teased, jokeTexts));
  const greetedAgain = withDelta(teased, sampleNews("howdy", teased, nowMs + 10_000));
  expect(latestNews(greetedAgain, jokeTexts)).toEqual(latestNews(teased, jokeTexts));
});

test("a postcard mentions my nara only if it contains its whole name", () => {
  const card = { name: "postcard-passes", actor: "fox", target: "", atMs: 0 } as const;
  const sentence = (words: string) =>
    sentenceOf(sceneTexts, [{ ...card, isMine: true, eventId: "", icon: "", words }], "ann");
  expect(sentence("welcome back, ann!")).toBe("fox's postcard mentions you");
  expect(sentence("we are planning")).toBe("you carry fox's postcard to its next stop");
});

test("the sentence about a checkpoint says the age that was agreed", () => {
  const sentences = (subject: string, total_uptime: bigint) => {
    const observation = { ...naraObservation.zero(), total_uptime };
    const news = newsOfEvent(
      newSyncEvent("checkpoint", nowNs, { subject, observation }) as SyncEvent,
    );
    return [sceneTexts, spanish].map((texts) => sentenceOf(texts, news ? [news] : [], "me"));
  };
  expect(sentences("fox", 750n)).toEqual([
    "the neighbours agree: fox has been awake for 12 min",
    "los vecinos acuerdan: fox ha estado despierto 12 min",
  ]);
  expect(sentences("me", 0n)).toEqual([
    "the neighbours agree: your nara was awake for under 1 min",
    "los vecinos acuerdan: tu nara estuvo despierto menos de 1 min",
  ]);
});

test("a neighbour that brings news says them, and a zine without news has no scene", () => {
  const view = sampleView(8, nowMs);
  const read = createNewsReader(jokeTexts);
  read(view, nowMs);
  const zines = { ...view.mesh.zines, lastReceivedAtMs: nowMs };
  expect(read(withDelta(view, { mesh: { ...view.mesh, zines } }), nowMs)).toEqual([]);
  const delta = sampleNews("zine", view, nowMs);
  const { id, text } = delta.timeline![0]!;
  expect(read(withDelta(view, delta), nowMs)).toMatchObject([{ eventId: id, words: text }]);
  expect(read(withDelta(view, delta), nowMs + 600_000)).toEqual([]);
});

test("three neighbours of one temper greet in different words, and six waves in a row differ", () => {
  for (const { spoken } of [sceneTexts, spanish]) {
    const fewest = (lines: Readonly<Record<string, readonly string[]>>): number =>
      Math.min(...Object.values(lines).map((list) => new Set(list).size));
    expect([spoken.greeting, spoken.waving, spoken.wavedAt].map(fewest)).toEqual([3, 6, 6]);
  }
});

test("a tease from before the first screen opened is played with its joke, not its topic", () => {
  const sample = sampleView(8, nowMs);
  const view = withDelta(sample, sampleNews("social tease", sample, nowMs, true));
  const timeline = view.timeline.slice(-1).map((entry) => ({ ...entry, detail: "soup" }));
  expect(latestNews({ ...view, timeline }, { ...jokeTexts, about: residentJokes })[0]?.words).toBe(
    residentJokes.soup,
  );
});

test.each(["game won", "game lost", "game drawn"] as const)(
  "%s: the player is my nara from beginning to end, because it may have chosen the hand",
  (name) => {
    const sample = sampleView(8, nowMs);
    const news = latestNews(withDelta(sample, sampleNews(name, sample, nowMs, true)), jokeTexts);
    for (const isOpening of [true, false]) {
      expect(sentenceOf(sceneTexts, news, sample.me.name, isOpening)).toContain("your nara");
      expect(sentenceOf(spanish, news, sample.me.name, isOpening)).toContain("tu nara");
    }
  },
);

test("a tease that my nara made by itself is its own idea, and not mine", () => {
  const tease = {
    ...{ name: "social tease" as const, atMs: 0, isMine: true, eventId: "", words: "", icon: "" },
    ...{ actor: "me", target: "fox" },
  } as const;
  expect(sentenceOf(spanish, [{ ...tease, isOwnIdea: true }], "me")).toBe(
    "me le hace una broma a fox, por su cuenta",
  );
});
