/**
 * The choreography of the scenes. A scene is a short animation in which the naras on the stage (the
 * hill on the Home page) act out an activity, such as a tease or a howdy. Each neighbour on the
 * stage has a fixed position, its slot. Each function schedules all movements, moods and speech
 * bubbles of one scene. Times are in milliseconds from the start of the scene.
 */

import type { ActivityOf } from "../../../app/activity/activity.ts";
import type { Personality } from "../../../app/view/view.ts";
import { type Jokes, jokeOf } from "../../../locales/event-wording.ts";
import { type Mood, type Temper, temperOf } from "../../../shared/creature/face.ts";
import type { NameResolver } from "../../../shared/display-name.ts";
import { handIcons } from "../../../worker/protocol.ts";
import type { RecentLines } from "../../naras/spoken-lines.ts";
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
import { type News, type routeOf, type Spoken, sceneOf } from "./scenes.ts";
import { bodyRadius, type Point, type Stage, type Timing } from "./stage.ts";

export interface PlayContext {
  /** The name of the user's nara. */
  readonly me: string;
  readonly spoken: Spoken;
  readonly recentLines: RecentLines;
  readonly jokes: Jokes;
  readonly shownName: NameResolver;
  personalityOf(name: string): Personality | undefined;
  /** A sleeper does not react to what is left for it. */
  isAsleep(name: string): boolean;
}

type Play<Type extends News["type"]> = (
  stage: Stage,
  news: readonly [ActivityOf<Type>, ...ActivityOf<Type>[]],
  players: PlayContext,
) => void;

/** The duration of the animation with which a nara enters the stage. */
const entranceMs = 700;
/** The time that a returned postcard takes to retrace its route. */
const retraceMs = 6000;

/** Schedules the scene for one or more activities, which must all have the same type. */
export function play<Type extends News["type"]>(
  stage: Stage,
  [first, ...others]: readonly ActivityOf<Type>[],
  players: PlayContext,
): void {
  if (first !== undefined) plays[first.type as Type](stage, [first, ...others], players);
}

/**
 * Shows activities among naras that are not on the stage as shooting stars: one per activity, and
 * at most three.
 */
export const playFarAway = (stage: Stage, count: number): void => {
  for (let star = 0; star < Math.min(count, 3); star++) {
    const from = { x: stage.width * (0.08 + star * 0.1), y: stage.scaled(84 + star * 30) };
    // The slope of 10° must match the rotation of the star's tail in things.css.
    const length = stage.width * 0.6;
    const to = { x: from.x + length, y: from.y + length * Math.tan(Math.PI / 18) };
    const frames = [
      { ...moveTo(from), opacity: 0 },
      { opacity: 1, offset: 0.15 },
      { opacity: 1, offset: 0.75 },
      { ...moveTo(to), opacity: 0 },
    ];
    stage.add("far-star", frames, {
      atMs: 400 + star * 450,
      durationMs: 2400,
      easing: "linear",
    });
  }
};

const plays: { readonly [Type in News["type"]]: Play<Type> } = {
  howdy(stage, news, players) {
    const mine = stage.body(players.me);
    const endMs = sceneOf(news[0]).durationMs;
    news.forEach(({ actor }, index) => {
      const greeter = stage.body(actor);
      if (greeter === undefined || mine === undefined) return;
      const temper = temperIn(players, actor);
      const atMs = entranceMs + index * 260;
      const near = { shy: 0.2, calm: 0.32, proud: 0.36, lively: 0.44 }[temper];
      // Several greeters approach only half as far, so that they do not overlap.
      const fraction = news.length > 1 ? near / 2 : near;
      const spot = approach(stage, greeter, mine, fraction, { atMs, durationMs: endMs - atMs });
      bow(stage, greeter, temper, atMs + 900);
      stage.look(greeter, stage.centreOf(mine), atMs);
      const words = { atMs: atMs + 700, durationMs: 2100 };
      // In a crowd, a greeter in the foreground stays silent, because its speech bubble would cover
      // the greeters behind it.
      const isInFront = news.length > 2 && standsInFront(stage, greeter, mine);
      if (index < 3 && !isInFront) react(stage, players, actor, "greeting", words, spot);
    });
    if (mine === undefined) return;
    const temper = temperIn(players, players.me);
    bow(stage, mine, temper, 2300);
    stage.say(mine, players.recentLines.take(players.spoken.answer[temper]), {
      atMs: 2600,
      durationMs: 1900,
    });
    stage.feel(mine, "happy", { atMs: 2300, durationMs: 2200 });
  },

  arrival(stage, news) {
    for (const { actor } of news) {
      const body = stage.body(actor);
      if (body === undefined) continue;
      const home = stage.centreOf(body);
      const sky = { x: home.x - stage.scaled(260), y: home.y - stage.scaled(360) };
      const streak = { atMs: 0, durationMs: 1300, easing: "ease-in" };
      stage.add("star", [moveTo(sky), { ...moveTo(home), opacity: 0.2 }], streak);
      stage.move(body, [{ scale: 0 }, { scale: 0 }, { scale: 1.25 }, { scale: 1 }], {
        atMs: 0,
        durationMs: 2200,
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
      react(stage, players, actor, "parting", { atMs: 300, durationMs: 2200 });
      stage.move(body, wave, { atMs: 300, durationMs: 1600 });
      stage.move(body, [{ translate: "0 0" }, away, away], {
        // This animation lasts longer than the scene, so that the nara does not snap back to its
        // slot before it is removed.
        atMs: 2300,
        durationMs: 3600,
      });
      stage.setLight(home, false);
    }
  },

  tease(stage, [tease], players) {
    const { actor, target } = tease;
    const joke = jokeOf(players.jokes, tease, players.shownName);
    const [teaser, teased] = [stage.body(actor), stage.body(target)];
    if (teaser === undefined || teased === undefined) return;
    const isMine = players.me === target;
    const [from, to] = [stage.centreOf(teaser), stage.centreOf(teased)];
    const jokeTiming = { atMs: 300, durationMs: 4000 };
    stage.say(teaser, joke, jokeTiming);
    stage.move(teaser, windUp, { atMs: 300, durationMs: 900 });
    stage.look(teaser, to, 0);
    const flight = { atMs: 900, durationMs: 800, easing: "linear" };
    stage.add("pebble", arc(from, to, stage.scaled(isMine ? 150 : 90)), flight);
    const hitMs = flight.atMs + flight.durationMs;
    stage.feel(teaser, "laughing", { atMs: hitMs, durationMs: 2200 });
    if (players.isAsleep(target)) return;
    const temper = temperIn(players, target);
    stage.move(teased, flinch[temper](from.x < to.x ? 1 : -1), { atMs: hitMs, durationMs: 2600 });
    stage.feel(teased, "startled", { atMs: hitMs - 300, durationMs: 1200 });
    // The teased nara replies only after the joke has disappeared, because a phone has no space for
    // two bubbles.
    const replyAtMs = String(joke) === "" ? hitMs + 1300 : jokeTiming.atMs + jokeTiming.durationMs;
    stage.feel(teased, moodAfter("teased", temper), { atMs: hitMs + 800, durationMs: 4000 });
    react(stage, players, target, "teased", { atMs: replyAtMs, durationMs: 2200 });
  },

  postcard(stage, [{ actor, carriers }]) {
    const owner = stage.body(actor);
    const carrier = stage.body(carriers.at(-1) ?? actor) ?? owner;
    if (carrier === undefined) return;
    const from = stage.centreOf(carrier);
    const sky = { x: from.x + stage.scaled(300), y: stage.scaled(-60) };
    const to = owner && owner !== carrier ? stage.centreOf(owner) : sky;
    stage.move(carrier, hop, { atMs: entranceMs, durationMs: 700 });
    const flight = { atMs: entranceMs + 500, durationMs: 2600 };
    stage.add("postcard", arc(from, to, stage.scaled(90)), flight, "💌");
  },

  /**
   * Animates the flight of a stamp (an emoji sent in reply to a postcard) to the postcard's author.
   */
  stamp(stage, news, players) {
    const [{ target }] = news;
    const writer = stage.body(target);
    if (writer === undefined) return;
    const flight = { atMs: entranceMs + 300, durationMs: 1500 };
    for (const { actor, stamp } of news.filter((reply) => reply.target === target)) {
      const reader = stage.body(actor);
      if (reader === undefined) continue;
      stage.move(reader, hop, { atMs: entranceMs, durationMs: 700 });
      const path = arc(stage.centreOf(reader), stage.centreOf(writer), stage.scaled(110));
      stage.add("sign", path, flight, stamp);
    }
    if (players.isAsleep(target)) return;
    const arrivalMs = flight.atMs + flight.durationMs;
    stage.move(writer, hop, { atMs: arrivalMs, durationMs: 700 });
    react(stage, players, target, "gotStamp", { atMs: arrivalMs, durationMs: 2900 });
  },

  "postcard-home"(stage, [news], { me, spoken, shownName }) {
    const { hops: route, message: words } = news.card;
    const mine = stage.body(me);
    if (mine === undefined) return;
    const names = [me, ...route.map(({ nara }) => nara).filter((name) => name !== me), me];
    const homeMs = flyPostcard(stage, names, route, retraceMs);
    const card = {
      words,
      caption: spoken.writtenBy(shownName(me)),
      stamp: route.at(-1)?.stamp,
    };
    stage.openPostcard(mine, card, { atMs: homeMs, durationMs: 2300 });
    stage.feel(mine, "happy", { atMs: homeMs, durationMs: 2300 });
  },

  /**
   * Animates the flight of the postcard from its sender to the user's nara. There the postcard
   * opens and shows its message and latest stamp.
   */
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
      stamp: route.at(-1)?.stamp,
    };
    stage.openPostcard(mine, card, { atMs: arrivalMs, durationMs: 4300 });
  },

  letter(stage, [{ actor }], { me, spoken, recentLines }) {
    const [writer, mine] = [stage.body(actor), stage.body(me)];
    if (writer === undefined || mine === undefined) return;
    const flight = { atMs: entranceMs, durationMs: 1500 };
    const path = arc(stage.centreOf(writer), stage.centreOf(mine), stage.scaled(110));
    stage.add("sign", path, flight, "✉️");
    const joy = { atMs: flight.atMs + flight.durationMs, durationMs: 3600 };
    stage.move(mine, hop, { ...joy, durationMs: 700 });
    stage.feel(mine, "happy", joy);
    stage.say(mine, recentLines.take(spoken.gotLetter), joy);
  },

  wave(stage, [{ actor, target }], players) {
    const [waving, wavedAt] = [stage.body(actor), stage.body(target)];
    if (waving === undefined) return;
    const comesCloser = target === players.me && wavedAt !== undefined;
    const spot = comesCloser
      ? approach(stage, waving, wavedAt, 0.25, { atMs: entranceMs - 400, durationMs: 4900 })
      : stage.centreOf(waving);
    const first = { atMs: entranceMs + 200, durationMs: 3000 };
    waveHand(stage, waving, spot, first);
    react(stage, players, actor, "waving", first, spot);
    if (wavedAt === undefined || players.isAsleep(target)) return;
    const second = { atMs: entranceMs + 1700, durationMs: 3000 };
    waveHand(stage, wavedAt, stage.centreOf(wavedAt), second);
    react(stage, players, target, "wavedAt", second);
  },

  trend(stage, news) {
    for (const { actor } of news) {
      const body = stage.body(actor);
      if (body === undefined) continue;
      stage.feel(body, "happy", { atMs: entranceMs + 1500, durationMs: 2000 });
      stage.move(body, turnAround, { atMs: entranceMs + 500, durationMs: 1700 });
    }
  },

  zine(stage, [{ actor, rumour }], { me, spoken, shownName }) {
    const [bringer, mine] = [stage.body(actor), stage.body(me)];
    if (bringer === undefined || mine === undefined) return;
    const spot = approach(stage, bringer, mine, 0.4, { atMs: entranceMs, durationMs: 4600 });
    const words = spoken.rumour(shownName(rumour.actor), shownName(rumour.target));
    stage.say(bringer, words, { atMs: entranceMs + 600, durationMs: 3900 }, spot);
    const [from, to] = [stage.centreOf(bringer), stage.centreOf(mine)];
    const given = { x: from.x + (to.x - from.x) * 0.5, y: from.y + (to.y - from.y) * 0.5 };
    stage.add("zine", arc(given, to, stage.scaled(40)), {
      atMs: entranceMs + 1300,
      durationMs: 1800,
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
      stage.add("light", pop(spot), {
        atMs: entranceMs + light * 320,
        durationMs: 4600 - light * 320,
      });
    }
    stage.add("flash", [{ opacity: 0 }, { opacity: 0.55 }, { opacity: 0 }], {
      atMs: 3700,
      durationMs: 500,
    });
    stage.feel(middle, "startled", { atMs: 3700, durationMs: 1200 });
    stage.move(middle, hop, { atMs: 3900, durationMs: 800 });
  },

  game(stage, [{ actor, game }], players) {
    const { me, spoken, recentLines } = players;
    const [other, mine] = [stage.body(actor), stage.body(me)];
    if (other === undefined || mine === undefined) return;
    approach(stage, other, mine, 0.3, { atMs: entranceMs, durationMs: 4600 });
    for (const body of [other, mine]) {
      stage.move(body, shakes, { atMs: entranceMs + 700, durationMs: 1300 });
    }
    const { x, y } = stage.centreOf(mine);
    const side = stage.centreOf(other).x < x ? -1 : 1;
    const shown = { atMs: entranceMs + 2000, durationMs: 2500 };
    const height = mine.offsetHeight;
    stage.add("sign", pop({ x, y: y - height * 0.25 }), shown, handIcons[game.mine]);
    const theirs = game.theirs && handIcons[game.theirs];
    const margin = stage.scaled(30);
    const beside = Math.min(
      Math.max(x + side * Math.max(height * 0.7, 34), margin),
      stage.width - margin,
    );
    stage.add("sign", pop({ x: beside, y: y - height * 0.2 }), shown, theirs);
    const comment = { atMs: entranceMs + 2500, durationMs: 2300 };
    if (game.outcome === "drawn") stage.say(mine, recentLines.take(spoken.drawn), comment);
    else react(stage, players, me, game.outcome === "lost" ? "lost" : "won", comment);
  },

  "note-kept"(stage, [{ actor, target }]) {
    const [confidant, owner] = [stage.body(actor), stage.body(target)];
    if (confidant === undefined || owner === undefined) return;
    const path = arc(stage.centreOf(owner), stage.centreOf(confidant), stage.scaled(80));
    stage.add("sign", path, { atMs: entranceMs, durationMs: 1900 }, "🗝️");
    stage.move(confidant, hop, { atMs: entranceMs + 1900, durationMs: 800 });
  },

  restart(stage, [{ actor }], { spoken, recentLines }) {
    const body = stage.body(actor);
    if (body === undefined) return;
    stage.feel(body, "asleep", { atMs: 0, durationMs: entranceMs + 900 });
    stage.feel(body, "stirring", { atMs: entranceMs + 800, durationMs: 1200 });
    stage.move(body, stretch, { atMs: entranceMs, durationMs: 2400 });
    stage.say(body, recentLines.take(spoken.waking), { atMs: entranceMs + 900, durationMs: 2000 });
  },

  missing(stage, [{ actor }]) {
    const body = stage.body(actor);
    if (body === undefined) return;
    stage.setLight(stage.centreOf(body), false);
    stage.feel(body, "asleep", { atMs: 0, durationMs: 4600 });
    stage.move(body, [{ opacity: 1 }, { opacity: 0.25 }, { opacity: 0 }], {
      atMs: entranceMs,
      durationMs: 4600,
    });
  },
};

/**
 * Animates the flight of a postcard along its route. At each stop, the nara jumps and its stamp
 * appears. Naras that are not on the stage are skipped.
 *
 * @returns the time at which the postcard reaches the last nara.
 */
const flyPostcard = (
  stage: Stage,
  names: readonly string[],
  route: ReturnType<typeof routeOf>,
  durationMs: number,
): number => {
  const stops = names.flatMap((name) => {
    const body = stage.body(name);
    const stamp = route.find(({ nara }) => nara === name)?.stamp;
    return body === undefined ? [] : [{ body, stamp, ...stage.centreOf(body) }];
  });
  const legMs = durationMs / Math.max(1, stops.length - 1);
  stops.forEach(({ body, stamp, x, y }, stop) => {
    const before = stops[stop - 1];
    if (before === undefined) return;
    const atMs = entranceMs + stop * legMs;
    const flight = { atMs: atMs - legMs, durationMs: legMs };
    stage.add("postcard", arc(before, { x, y }, stage.scaled(70)), flight, before.stamp);
    for (const watcher of stops) stage.look(watcher.body, { x, y }, flight.atMs);
    stage.move(body, hop, { atMs: atMs - 100, durationMs: 600 });
    const above = { x, y: y - body.offsetHeight * 0.55 };
    if (stop < stops.length - 1) stage.add("sign", pop(above), { atMs, durationMs: 1300 }, stamp);
  });
  return entranceMs + durationMs;
};

const temperIn = (players: PlayContext, name: string): Temper => {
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

/**
 * Shows a nara's reaction: a mood and a line of speech. The line is omitted if all suitable lines
 * were used recently.
 * @param position where the nara stands while it speaks. Defaults to the centre of its slot.
 */
const react = (
  stage: Stage,
  players: PlayContext,
  name: string,
  reaction: Reaction,
  timing: Timing,
  position?: Point,
): void => {
  const body = stage.body(name);
  const lines = players.spoken[reaction][temperIn(players, name)];
  if (body === undefined) return;
  stage.say(body, players.recentLines.take(lines), timing, position);
  stage.feel(body, moodAfter(reaction, temperIn(players, name)), timing);
};

/**
 * Returns the mood that goes with a reaction. A lively nara enjoys a tease, and a calm nara does
 * not mind losing a game.
 */
const moodAfter = (reaction: Reaction, temper: Temper): Mood => {
  if (reaction === "teased") return temper === "lively" ? "laughing" : "sulking";
  if (reaction === "lost") return temper === "calm" ? "awake" : "sulking";
  return "happy";
};

/** Animates a nara's wave. The hand appears on the side that faces the centre of the stage. */
const waveHand = (stage: Stage, body: HTMLElement, { x, y }: Point, timing: Timing): void => {
  const side = x < stage.width / 2 - 1 ? 1 : -1;
  // This distance places the hand beside a small body, and at the edge of a large one.
  const reach = body.offsetWidth * 0.3 + stage.scaled(26);
  // Lower the hand of a large body, so that it does not cover the name tag of the adjacent
  // neighbour.
  const lower = Math.max(0, body.offsetHeight - 150) * 0.45;
  stage.move(body, wave, timing);
  stage.add("sign", wavingHand({ x: x + side * reach, y: y + lower }), timing, "👋");
};

/**
 * Moves `visitor` towards `host` and back again. The visitor stops before the bodies overlap.
 * @param maxFraction how far to move, as a fraction of the distance between the two.
 * @returns the position at which the visitor pauses.
 */
const approach = (
  stage: Stage,
  visitor: HTMLElement,
  host: HTMLElement,
  maxFraction: number,
  timing: Timing,
): Point => {
  const [from, to] = [stage.centreOf(visitor), stage.centreOf(host)];
  const touching = (visitor.offsetWidth + host.offsetWidth) * bodyRadius;
  const freeFraction = 1 - touching / Math.hypot(to.x - from.x, to.y - from.y);
  const fraction = Math.max(0, Math.min(maxFraction, freeFraction));
  const spot = {
    x: from.x + (to.x - from.x) * fraction,
    y: from.y + (to.y - from.y) * fraction,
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
  stage.move(body, bows[temper], { atMs, durationMs: temper === "lively" ? 1700 : 1400 });
