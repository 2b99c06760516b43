/** How each scene is played. Times are milliseconds from its beginning. */
import type { Personality } from "../../../nara/view/view.ts";
import { type Mood, type Temper, temperOf } from "../../../shared/creature/face.ts";
import { handIcons } from "../../../worker/protocol.ts";
import type { ActivityOf } from "../../base/activity.ts";
import type { RecentLines } from "../../base/spoken-lines.ts";
import {
  arc,
  bows,
  flinch,
  hop,
  moveTo,
  pop,
  shakes,
  stretch,
  turnAround,
  wave,
  wavingHand,
  windUp,
} from "./movements.ts";
import { type News, postcardHomeAtMs, type routeOf, type Spoken, sceneOf } from "./scenes.ts";
import { bodyRadius, type Point, type Stage, type Timing } from "./stage.ts";

export interface Players {
  /** The name of my nara. */
  readonly me: string;
  readonly spoken: Spoken;
  readonly recentLines: RecentLines;
  /** The text of the joke of a tease. */
  jokeOf(joke: string): string;
  shownName(name: string): string;
  personalityOf(name: string): Personality | undefined;
}

type Play<Type extends News["type"]> = (
  stage: Stage,
  news: readonly [ActivityOf<Type>, ...ActivityOf<Type>[]],
  players: Players,
) => void;

/** Time that a nara needs to come onto the hill. */
const entranceMs = 700;

/** @param crowd news of one type */
export function play<Type extends News["type"]>(
  stage: Stage,
  [first, ...others]: readonly ActivityOf<Type>[],
  players: Players,
): void {
  if (first !== undefined) plays[first.type as Type](stage, [first, ...others], players);
}

/** News from far away: a shooting star for each piece, three at most. */
export const playFarAway = (stage: Stage, count: number): void => {
  for (let star = 0; star < Math.min(count, 3); star++) {
    const from = { x: stage.width * (0.08 + star * 0.1), y: stage.scaled(84 + star * 30) };
    // The slope is that of its tail (things.css).
    const length = stage.width * 0.6;
    const to = { x: from.x + length, y: from.y + length * Math.tan(Math.PI / 18) };
    const frames = [
      { ...moveTo(from), opacity: 0 },
      { opacity: 1, offset: 0.15 },
      { opacity: 1, offset: 0.75 },
      { ...moveTo(to), opacity: 0 },
    ];
    stage.add("far-star", "", frames, { atMs: 400 + star * 450, lastsMs: 2400, easing: "linear" });
  }
};

const plays: { readonly [Type in News["type"]]: Play<Type> } = {
  howdy(stage, news, players) {
    const mine = stage.body(players.me);
    const endMs = sceneOf(news[0]).lastsMs;
    news.forEach(({ actor }, at) => {
      const greeter = stage.body(actor);
      if (greeter === undefined || mine === undefined) return;
      const temper = temperIn(players, actor);
      const atMs = entranceMs + at * 260;
      const near = { shy: 0.2, calm: 0.32, proud: 0.36, lively: 0.44 }[temper];
      // In a crowd, they would end up on top of each other.
      const part = news.length > 1 ? near / 2 : near;
      const spot = visit(stage, greeter, mine, part, { atMs, lastsMs: endMs - atMs });
      bow(stage, greeter, temper, atMs + 900);
      stage.look(greeter, stage.centreOf(mine), atMs);
      const words = { atMs: atMs + 700, lastsMs: 2100 };
      // In a crowd, the bubble of a neighbour in front would cover those behind it.
      const isInFront = news.length > 2 && standsInFront(stage, greeter, mine);
      if (at < 3 && !isInFront) react(stage, players, actor, "greeting", words, spot);
    });
    if (mine === undefined) return;
    const temper = temperIn(players, players.me);
    bow(stage, mine, temper, 2300);
    stage.say(mine, players.recentLines.take(players.spoken.answer[temper]), {
      atMs: 2600,
      lastsMs: 1900,
    });
    stage.feel(mine, "happy", { atMs: 2300, lastsMs: 2200 });
  },

  arrival(stage, news) {
    for (const { actor } of news) {
      const body = stage.body(actor);
      if (body === undefined) continue;
      const home = stage.centreOf(body);
      const sky = { x: home.x - stage.scaled(260), y: home.y - stage.scaled(360) };
      const streak = { atMs: 0, lastsMs: 1300, easing: "ease-in" };
      stage.add("star", "", [moveTo(sky), { ...moveTo(home), opacity: 0.2 }], streak);
      stage.move(body, [{ scale: 0 }, { scale: 0 }, { scale: 1.25 }, { scale: 1 }], {
        atMs: 0,
        lastsMs: 2200,
      });
      stage.setLight(home, true);
    }
  },

  goodbye(stage, news, players) {
    for (const { actor } of news) {
      const body = stage.body(actor);
      if (body === undefined) continue;
      const home = stage.centreOf(body);
      const isLeft = home.x < stage.centreOf(stage.body(players.me) ?? body).x;
      const edge = isLeft ? -body.offsetWidth : stage.width + body.offsetWidth;
      const away = moveTo({ x: edge - home.x, y: stage.scaled(-10) });
      react(stage, players, actor, "parting", { atMs: 300, lastsMs: 2200 });
      stage.move(body, wave, { atMs: 300, lastsMs: 1600 });
      stage.move(body, [{ translate: "0 0" }, away, away], {
        // It is removed at the end of the scene, so it must not be back before.
        atMs: 2300,
        lastsMs: 3600,
      });
      stage.setLight(home, false);
    }
  },

  tease(stage, [{ actor, target, joke }], players) {
    const [teaser, teased] = [stage.body(actor), stage.body(target)];
    if (teaser === undefined || teased === undefined) return;
    const isMine = players.me === target;
    const [from, to] = [stage.centreOf(teaser), stage.centreOf(teased)];
    const telling = { atMs: 300, lastsMs: 4000 };
    stage.say(teaser, players.jokeOf(joke), telling);
    stage.move(teaser, windUp, { atMs: 300, lastsMs: 900 });
    stage.look(teaser, to, 0);
    const flight = { atMs: 900, lastsMs: 800, easing: "linear" };
    stage.add("pebble", "", arc(from, to, stage.scaled(isMine ? 150 : 90)), flight);
    const hitMs = flight.atMs + flight.lastsMs;
    const temper = temperIn(players, target);
    stage.move(teased, flinch[temper](from.x < to.x ? 1 : -1), { atMs: hitMs, lastsMs: 2600 });
    stage.feel(teaser, "laughing", { atMs: hitMs, lastsMs: 2200 });
    stage.feel(teased, "startled", { atMs: hitMs - 300, lastsMs: 1200 });
    // It answers after the joke, because a phone has no room for both bubbles.
    const answerMs = joke === "" ? hitMs + 1300 : telling.atMs + telling.lastsMs;
    stage.feel(teased, moodAfter("teased", temper), { atMs: hitMs + 800, lastsMs: 4000 });
    react(stage, players, target, "teased", { atMs: answerMs, lastsMs: 2200 });
  },

  "postcard-hop": carryPostcard,
  "postcard-end": carryPostcard,

  /** The stamp flies to the writer of the postcard. */
  stamp(stage, news, players) {
    const [{ target }] = news;
    const writer = stage.body(target);
    if (writer === undefined) return;
    const flight = { atMs: entranceMs + 300, lastsMs: 1500 };
    for (const { actor, stamp } of news.filter((answer) => answer.target === target)) {
      const reader = stage.body(actor);
      if (reader === undefined) continue;
      stage.move(reader, hop, { atMs: entranceMs, lastsMs: 700 });
      const path = arc(stage.centreOf(reader), stage.centreOf(writer), stage.scaled(110));
      stage.add("sign", stamp, path, flight);
    }
    const arrivalMs = flight.atMs + flight.lastsMs;
    stage.move(writer, hop, { atMs: arrivalMs, lastsMs: 700 });
    react(stage, players, target, "gotStamp", { atMs: arrivalMs, lastsMs: 2900 });
  },

  "postcard-home"(stage, [news], { me, spoken, shownName }) {
    const { hops: route, message: words } = news.card;
    const mine = stage.body(me);
    if (mine === undefined) return;
    const names = [me, ...route.map(({ nara }) => nara).filter((name) => name !== me), me];
    const homeMs = flyPostcard(stage, names, route, postcardHomeAtMs - entranceMs);
    const card = {
      words,
      caption: spoken.writtenBy(shownName(me)),
      stamp: route.at(-1)?.stamp ?? "",
    };
    stage.openPostcard(mine, card, { atMs: homeMs, lastsMs: 2300 });
    stage.feel(mine, "happy", { atMs: homeMs, lastsMs: 2300 });
  },

  /** The postcard comes from its writer, and lands at my nara, which reads it and puts its stamp on it. */
  "postcard-carried"(stage, [news], { me, spoken, shownName }) {
    const { actor } = news;
    const { hops: route, message: words, from } = news.card;
    const mine = stage.body(me);
    if (mine === undefined) return;
    const others = route.map(({ nara }) => nara).filter((name) => name !== me && name !== actor);
    const arrivalMs = flyPostcard(stage, [actor, ...others, me], route, 2000);
    const card = {
      words: words || spoken.foldedPostcard,
      isFolded: words === "",
      caption: spoken[from.role === "author" ? "writtenBy" : "passedOnBy"](shownName(actor)),
      stamp: route.at(-1)?.stamp ?? "",
    };
    stage.openPostcard(mine, card, { atMs: arrivalMs, lastsMs: 4300 });
  },

  letter(stage, [{ actor }], { me, spoken, recentLines }) {
    const [writer, mine] = [stage.body(actor), stage.body(me)];
    if (writer === undefined || mine === undefined) return;
    const flight = { atMs: entranceMs, lastsMs: 1500 };
    const path = arc(stage.centreOf(writer), stage.centreOf(mine), stage.scaled(110));
    stage.add("sign", "✉️", path, flight);
    const joy = { atMs: flight.atMs + flight.lastsMs, lastsMs: 3600 };
    stage.move(mine, hop, { ...joy, lastsMs: 700 });
    stage.feel(mine, "happy", joy);
    stage.say(mine, recentLines.take(spoken.gotLetter), joy);
  },

  wave(stage, [{ actor, target }], players) {
    const [waving, wavedAt] = [stage.body(actor), stage.body(target)];
    if (waving === undefined) return;
    const comesCloser = target === players.me && wavedAt !== undefined;
    const spot = comesCloser
      ? visit(stage, waving, wavedAt, 0.25, { atMs: entranceMs - 400, lastsMs: 4900 })
      : stage.centreOf(waving);
    const first = { atMs: entranceMs + 200, lastsMs: 3000 };
    waveHand(stage, waving, spot, first);
    react(stage, players, actor, "waving", first, spot);
    if (wavedAt === undefined) return;
    const second = { atMs: entranceMs + 1700, lastsMs: 3000 };
    waveHand(stage, wavedAt, stage.centreOf(wavedAt), second);
    react(stage, players, target, "wavedAt", second);
  },

  trend(stage, news) {
    for (const { actor } of news) {
      const body = stage.body(actor);
      if (body === undefined) continue;
      stage.feel(body, "happy", { atMs: entranceMs + 1500, lastsMs: 2000 });
      stage.move(body, turnAround, { atMs: entranceMs + 500, lastsMs: 1700 });
    }
  },

  zine(stage, [{ actor, rumour }], { me }) {
    const [bringer, mine] = [stage.body(actor), stage.body(me)];
    if (bringer === undefined || mine === undefined) return;
    const spot = visit(stage, bringer, mine, 0.4, { atMs: entranceMs, lastsMs: 4600 });
    stage.say(bringer, rumour, { atMs: entranceMs + 600, lastsMs: 3900 }, spot);
    const [from, to] = [stage.centreOf(bringer), stage.centreOf(mine)];
    const given = { x: from.x + (to.x - from.x) * 0.5, y: from.y + (to.y - from.y) * 0.5 };
    stage.add("zine", "", arc(given, to, stage.scaled(40)), {
      atMs: entranceMs + 1300,
      lastsMs: 1800,
    });
    stage.look(mine, given, entranceMs + 1300);
  },

  checkpoint(stage, [{ actor }], { me }) {
    const middle = stage.body(actor) ?? stage.body(me);
    if (middle === undefined) return;
    const { x, y } = stage.centreOf(middle);
    const height = middle.offsetHeight;
    for (let light = 0; light < 7; light++) {
      const angle = Math.PI * (1 + (light + 0.5) / 7);
      const spot = {
        x: x + Math.cos(angle) * height * 0.7,
        y: y + Math.sin(angle) * height * 0.62,
      };
      stage.add("light", "", pop(spot), {
        atMs: entranceMs + light * 320,
        lastsMs: 4600 - light * 320,
      });
    }
    stage.add("flash", "", [{ opacity: 0 }, { opacity: 0.55 }, { opacity: 0 }], {
      atMs: 3700,
      lastsMs: 500,
    });
    stage.feel(middle, "startled", { atMs: 3700, lastsMs: 1200 });
    stage.move(middle, hop, { atMs: 3900, lastsMs: 800 });
  },

  game(stage, [{ actor, game }], players) {
    const { me, spoken, recentLines } = players;
    const [other, mine] = [stage.body(actor), stage.body(me)];
    if (other === undefined || mine === undefined) return;
    visit(stage, other, mine, 0.3, { atMs: entranceMs, lastsMs: 4600 });
    for (const body of [other, mine]) {
      stage.move(body, shakes, { atMs: entranceMs + 700, lastsMs: 1300 });
    }
    const { x, y } = stage.centreOf(mine);
    const side = stage.centreOf(other).x < x ? -1 : 1;
    const shown = { atMs: entranceMs + 2000, lastsMs: 2500 };
    const height = mine.offsetHeight;
    stage.add("sign", handIcons[game.mine], pop({ x, y: y - height * 0.25 }), shown);
    const theirs = game.theirs === undefined ? "" : handIcons[game.theirs];
    const margin = stage.scaled(30);
    const beside = Math.min(
      Math.max(x + side * Math.max(height * 0.7, 34), margin),
      stage.width - margin,
    );
    stage.add("sign", theirs, pop({ x: beside, y: y - height * 0.2 }), shown);
    const comment = { atMs: entranceMs + 2500, lastsMs: 2300 };
    if (game.outcome === "drawn") stage.say(mine, recentLines.take(spoken.drawn), comment);
    else react(stage, players, me, game.outcome === "lost" ? "lost" : "won", comment);
  },

  "note-kept"(stage, [{ actor, target }]) {
    const [keeper, owner] = [stage.body(actor), stage.body(target)];
    if (keeper === undefined || owner === undefined) return;
    stage.add("sign", "🗝️", arc(stage.centreOf(owner), stage.centreOf(keeper), stage.scaled(80)), {
      atMs: entranceMs,
      lastsMs: 1900,
    });
    stage.move(keeper, hop, { atMs: entranceMs + 1900, lastsMs: 800 });
  },

  restart(stage, [{ actor }], { spoken, recentLines }) {
    const body = stage.body(actor);
    if (body === undefined) return;
    stage.feel(body, "asleep", { atMs: 0, lastsMs: entranceMs + 900 });
    stage.feel(body, "stirring", { atMs: entranceMs + 800, lastsMs: 1200 });
    stage.move(body, stretch, { atMs: entranceMs, lastsMs: 2400 });
    stage.say(body, recentLines.take(spoken.waking), { atMs: entranceMs + 900, lastsMs: 2000 });
  },

  missing(stage, [{ actor }]) {
    const body = stage.body(actor);
    if (body === undefined) return;
    stage.setLight(stage.centreOf(body), false);
    stage.feel(body, "asleep", { atMs: 0, lastsMs: 4600 });
    stage.move(body, [{ opacity: 1 }, { opacity: 0.25 }, { opacity: 0 }], {
      atMs: entranceMs,
      lastsMs: 4600,
    });
  },
};

/**
 * Lets a postcard fly from nara to nara. Each one hops, and its stamp appears. Naras that are not on the
 * hill are left out. @returns when the postcard arrives at the last one
 */
const flyPostcard = (
  stage: Stage,
  names: readonly string[],
  route: ReturnType<typeof routeOf>,
  lastsMs: number,
): number => {
  const stops = names.flatMap((name) => {
    const body = stage.body(name);
    const stamp = route.find(({ nara }) => nara === name)?.stamp ?? "";
    return body === undefined ? [] : [{ body, stamp, ...stage.centreOf(body) }];
  });
  const legMs = lastsMs / Math.max(1, stops.length - 1);
  stops.forEach(({ body, stamp, x, y }, stop) => {
    const before = stops[stop - 1];
    if (before === undefined) return;
    const atMs = entranceMs + stop * legMs;
    const flight = { atMs: atMs - legMs, lastsMs: legMs };
    stage.add("postcard", before.stamp, arc(before, { x, y }, stage.scaled(70)), flight);
    for (const watcher of stops) stage.look(watcher.body, { x, y }, flight.atMs);
    stage.move(body, hop, { atMs: atMs - 100, lastsMs: 600 });
    const above = { x, y: y - body.offsetHeight * 0.55 };
    if (stop < stops.length - 1) stage.add("sign", stamp, pop(above), { atMs, lastsMs: 1300 });
  });
  return entranceMs + lastsMs;
};

const temperIn = (players: Players, name: string): Temper => {
  const personality = players.personalityOf(name);
  return personality === undefined ? "calm" : temperOf(personality);
};

type Reaction =
  | "greeting"
  | "parting"
  | "teased"
  | "waving"
  | "wavedAt"
  | "gotStamp"
  | "won"
  | "lost";

/** A nara says a line for this occasion, unless it has used them all. @param at where it stands; its place by default */
const react = (
  stage: Stage,
  players: Players,
  name: string,
  reaction: Reaction,
  timing: Timing,
  at?: Point,
): void => {
  const body = stage.body(name);
  const lines = players.spoken[reaction][temperIn(players, name)];
  if (body === undefined) return;
  stage.say(body, players.recentLines.take(lines), timing, at);
  stage.feel(body, moodAfter(reaction, temperIn(players, name)), timing);
};

/** A lively nara enjoys even a tease, and a calm one does not mind losing. */
const moodAfter = (reaction: Reaction, temper: Temper): Mood => {
  if (reaction === "teased") return temper === "lively" ? "laughing" : "sulking";
  if (reaction === "lost") return temper === "calm" ? "awake" : "sulking";
  return reaction === "won" ? "laughing" : "happy";
};

/** The hand appears on the side that is nearer to the middle of the stage. */
const waveHand = (stage: Stage, body: HTMLElement, { x, y }: Point, timing: Timing): void => {
  const side = x < stage.width / 2 - 1 ? 1 : -1;
  // Beside a small body, and at the edge of a large one.
  const reach = body.offsetWidth * 0.3 + stage.scaled(26);
  // The hand of a large body stays below the name of the neighbour beside it.
  const lower = Math.max(0, body.offsetHeight - 150) * 0.45;
  stage.move(body, wave, timing);
  stage.add("sign", "👋", wavingHand({ x: x + side * reach, y: y + lower }), timing);
};

/**
 * A neighbour comes closer to my nara, at most until they touch, and goes back.
 *
 * @param wantedPart of the way to my nara
 * @returns where it stands in the meantime
 */
const visit = (
  stage: Stage,
  visitor: HTMLElement,
  host: HTMLElement,
  wantedPart: number,
  timing: Timing,
): Point => {
  const [from, to] = [stage.centreOf(visitor), stage.centreOf(host)];
  const touching = (visitor.offsetWidth + host.offsetWidth) * bodyRadius;
  const freePart = 1 - touching / Math.hypot(to.x - from.x, to.y - from.y);
  const part = Math.max(0, Math.min(wantedPart, freePart));
  const spot = {
    x: from.x + (to.x - from.x) * part,
    y: from.y + (to.y - from.y) * part,
  };
  const home = { translate: "0 0", scale: 1 };
  const near = {
    ...moveTo({ x: spot.x - from.x, y: spot.y - from.y }),
    scale: 1 + stage.scaled(0.15),
  };
  stage.move(visitor, [home, { ...near, offset: 0.2 }, { ...near, offset: 0.78 }, home], timing);
  return spot;
};

const standsInFront = (stage: Stage, body: HTMLElement, other: HTMLElement): boolean =>
  stage.centreOf(body).y > stage.centreOf(other).y + body.offsetHeight / 2;

const bow = (stage: Stage, body: Element, temper: Temper, atMs: number): void =>
  stage.move(body, bows[temper], { atMs, lastsMs: temper === "lively" ? 1700 : 1400 });

function carryPostcard(
  stage: Stage,
  [{ actor, target }]: readonly [ActivityOf<"postcard-hop" | "postcard-end">, ...unknown[]],
): void {
  const owner = stage.body(target);
  const carrier = stage.body(actor) ?? owner;
  if (carrier === undefined) return;
  const from = stage.centreOf(carrier);
  const sky = { x: from.x + stage.scaled(300), y: stage.scaled(-60) };
  const to = owner && owner !== carrier ? stage.centreOf(owner) : sky;
  stage.move(carrier, hop, { atMs: entranceMs, lastsMs: 700 });
  const flight = { atMs: entranceMs + 500, lastsMs: 2600 };
  stage.add("postcard", "💌", arc(from, to, stage.scaled(90)), flight);
}
