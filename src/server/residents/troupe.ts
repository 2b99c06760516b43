/**
 * The residents of one village as entertainers, with the rules that the welcome and the daily life
 * share (docs/explanation/residents.md):
 * - They entertain only visitors, which are the browser naras of this server.
 * - Each says only the lines of its own character.
 * - A listener never gets the same line twice within half an hour.
 *
 * Each action resolves to false if it did not happen, for example in read-only mode.
 */
import { postcards } from "../../locales/en/resident-lines.ts";
import { setNewest } from "../../nara/base/bounded-map.ts";
import type { Clock, Random } from "../../nara/base/ports.ts";
import { shuffled } from "../../nara/base/shuffled.ts";
import { withTarget } from "../../nara/events/quips.ts";
import { topicsByCharacter } from "../../nara/events/social.ts";
import { newestFirst } from "../../nara/events/sync-event.ts";
import { type CharacterId, findCharacter } from "../../nara/identity/characters.ts";
import { browserBadge } from "../../nara/identity/flair.ts";
import type { Nara } from "../../nara/nara.ts";
import {
  canCall,
  hasToldStatus,
  isOnline,
  type Neighbour,
} from "../../nara/neighbours/neighbour.ts";

export type Entertainer = Pick<
  Nara,
  "name" | "runtime" | "neighbours" | "view" | "wave" | "tease" | "sendPostcard" | "answerPostcard"
>;

export interface TroupeDeps {
  readonly clock: Pick<Clock, "after" | "nowNs" | "monotonicMs">;
  readonly random: Pick<Random, "fraction">;
  /** All residents of the village, in the order that assigns their characters. */
  readonly roster: readonly { readonly name: string }[];
  /** Those that have joined. */
  residents(): readonly Entertainer[];
  /** Whether the residents have their quiet hours now. */
  isQuiet(): boolean;
  /** On a joined plaza, some browser naras belong to other servers. By default, none does. */
  usesServer?(name: string): boolean;
  /** Whether a nara has a tunnel to this server, which Go naras never have. By default, none does. */
  hasTunnel?(name: string): boolean;
}

export interface Troupe extends Pick<TroupeDeps, "clock" | "random"> {
  /** The residents that have joined, in random order. None during quiet hours. */
  available(): readonly Entertainer[];
  /** The names of the visitors that are online. */
  visitors(): readonly string[];
  /** @param witnesses visitors who are told at once. Zines would reach them too late for a scene */
  wave(actor: Entertainer, target: string, witnesses: readonly string[]): Promise<boolean>;
  /** A resident tells one of its jokes to a visitor, who must be among the witnesses. */
  teaseVisitor(visitor: string, witnesses: readonly string[]): Promise<boolean>;
  teaseResident(witnesses: readonly string[]): Promise<boolean>;
  sendGreeting(occasion: "welcome" | "welcomeBack", visitor: string): Promise<boolean>;
  sendNews(): Promise<boolean>;
}

const repeatAfterMs = 1_800_000;
/** Pairs of a listener and a line. A visitor hears about 35 lines in half an hour. */
const maxHeardLines = 5000;

export function createTroupe(deps: TroupeDeps): Troupe {
  const { clock, random, roster, usesServer = () => true, hasTunnel = () => false } = deps;
  const lastSaidMs = new Map<string, number>();
  const lastHeardMs = new Map<string, number>();

  const available = () => (deps.isQuiet() ? [] : shuffled(deps.residents(), random));
  /** Residents that only gossip receive no Status, and so no flair. They go by the tunnel. */
  const isVisitor = (nara: Neighbour): boolean =>
    (hasToldStatus(nara) ? nara.status.flair.includes(browserBadge) : hasTunnel(nara.name)) &&
    usesServer(nara.name);
  const visitors = (): readonly string[] =>
    (deps.residents()[0]?.neighbours() ?? [])
      .filter((nara) => isOnline(nara) && isVisitor(nara))
      .map(({ name }) => name);

  /**
   * Says the least recently used line that is new to all listeners. If `send` fails, for example
   * because of the cooldown between two teases, the next speaker tries.
   */
  const say = async <Line extends string>(
    linesOf: (character: CharacterId) => readonly Line[],
    listeners: readonly string[],
    send: (speaker: Entertainer, line: Line) => Promise<boolean>,
  ): Promise<boolean> => {
    const nowMs = clock.monotonicMs();
    const ageMs = (atMs: number | undefined): number =>
      atMs === undefined ? Number.MAX_SAFE_INTEGER : nowMs - atMs;
    const isNew = (line: Line): boolean =>
      listeners.every((name) => ageMs(lastHeardMs.get(`${name} ${line}`)) > repeatAfterMs);
    const candidates = available()
      .flatMap((speaker) => {
        const character = findCharacter(roster, speaker.name);
        const lines = character === undefined ? [] : linesOf(character).filter(isNew);
        return lines.map((line) => ({ speaker, line, unusedMs: ageMs(lastSaidMs.get(line)) }));
      })
      .sort((first, second) => second.unusedMs - first.unusedMs);
    const tried = new Set<Entertainer>();
    for (const { speaker, line } of candidates) {
      if (tried.has(speaker)) continue;
      tried.add(speaker);
      if (!(await send(speaker, line))) continue;
      lastSaidMs.set(line, nowMs);
      for (const name of listeners) setNewest(lastHeardMs, `${name} ${line}`, nowMs, maxHeardLines);
      return true;
    }
    return false;
  };

  const tease = (
    chooseTarget: (speaker: Entertainer) => string | undefined,
    witnesses: readonly string[],
  ): Promise<boolean> =>
    say(
      (character) => topicsByCharacter[character],
      witnesses,
      async (speaker, topic) => {
        const target = chooseTarget(speaker);
        if (target === undefined || !(await speaker.tease(target, topic)).ok) return false;
        await tellWitnesses(speaker, target, witnesses);
        return true;
      },
    );

  /** A postcard travels through every reachable nara, so none is written while an outsider is one. */
  const sendPostcard = async (writer: Entertainer, message: string): Promise<boolean> => {
    const isOutsider = (nara: Neighbour): boolean =>
      !isVisitor(nara) && !roster.some(({ name }) => name === nara.name);
    const wouldReachOutsider = writer
      .neighbours()
      .some((nara) => isOnline(nara) && isOutsider(nara) && canCall(writer.runtime, nara.name));
    return !wouldReachOutsider && (await writer.sendPostcard(message)).ok;
  };

  return {
    clock,
    random,
    available,
    visitors,
    async wave(actor, target, witnesses) {
      if (!(await actor.wave(target)).ok) return false;
      await tellWitnesses(actor, target, witnesses);
      return true;
    },
    teaseVisitor: (visitor, witnesses) => tease(() => visitor, witnesses),
    teaseResident: (witnesses) =>
      tease((speaker) => available().find((other) => other !== speaker)?.name, witnesses),
    sendGreeting: (occasion, visitor) =>
      say(
        (character) => postcards[character][occasion],
        [visitor],
        (writer, template) => sendPostcard(writer, withTarget(template, visitor)),
      ),
    sendNews: () => say((character) => postcards[character].news, visitors(), sendPostcard),
  };
}

/** Forwards the actor's latest wave, stamp or tease, which has only been sent to its target. */
export async function tellWitnesses(
  { name, runtime }: Entertainer,
  target: string,
  witnesses: readonly string[],
): Promise<void> {
  const latest = newestFirst([
    ...runtime.ledger.about(target),
    ...runtime.ignoredTeases.all(),
  ]).find(
    ({ kind, payload }) => kind === "social" && payload.actor === name && payload.target === target,
  );
  if (latest === undefined) return;
  const others = witnesses.filter((witness) => witness !== target);
  await Promise.all(others.map((witness) => runtime.mesh.client.sendEvent(witness, latest)));
}
