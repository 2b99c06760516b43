/**
 * Makes the residents of a village, the naras that the server runs itself, entertain its users with
 * waves, jokes and postcards (docs/explanation/interface.md). welcome.ts scripts a visitor's
 * first minute, and daily-life.ts provides the activity after that. Both follow these rules:
 *
 * - Only visitors are entertained. A visitor is a browser nara that uses this server.
 * - Each resident plays a character, and says only that character's lines.
 * - No listener gets the same line twice within half an hour.
 * - Residents are hosts. What they do here earns no clout, and ledgers retain little of it
 *   (nara/events/social.ts).
 *
 * Each action resolves with false if it did not happen, for example in read-only mode.
 *
 * A witness is a visitor to whom a resident's action is sent directly, so that the visitor's page
 * can animate it. A tunnel is the WebSocket over which a nara in a browser sends and receives mesh
 * requests.
 */

import { type CharacterId, findCharacter, topicsByCharacter } from "../../app/base/characters.ts";
import { postcards } from "../../locales/en/resident-lines.ts";
import { BoundedMap } from "../../nara/base/bounded-map.ts";
import type { Clock, Random } from "../../nara/base/ports.ts";
import { shuffled } from "../../nara/base/random.ts";
import { withTarget } from "../../nara/events/quips.ts";
import type { ScriptedGesture } from "../../nara/events/social.ts";
import type { Nara } from "../../nara/nara.ts";
import { canReach, isOnline, type Neighbour } from "../../nara/neighbours/neighbour.ts";
import { postcardsService } from "../../nara/services/postcards/postcards.ts";
import { socialService } from "../../nara/services/social/social.ts";

export type Entertainer = Pick<Nara, "name" | "runtime" | "neighbours" | "view" | "answerPostcard">;

export interface EntertainersDeps {
  readonly clock: Pick<Clock, "after" | "nowNs" | "monotonicMs">;
  readonly random: Pick<Random, "fraction">;
  /** All residents of the village. A resident's position in this list determines its character. */
  readonly roster: readonly { readonly name: string }[];
  /** Returns the residents that have started. */
  residents(): readonly Entertainer[];
  /** Returns whether it is currently the residents' quiet hours. */
  isQuiet(): boolean;
  /**
   * Returns whether a nara is a client of this server. On an external broker, some naras are not.
   * Defaults to true.
   */
  usesServer?(name: string): boolean;
  /**
   * Returns whether a nara has a tunnel to this server, which the reference implementation never
   * opens. Defaults to false.
   */
  hasTunnel?(name: string): boolean;
}

export type Entertainers = ReturnType<typeof createEntertainers>;

const repeatAfterMs = 1_800_000;
/**
 * How many pairs of listener and line are remembered. A visitor receives about 35 lines in half an
 * hour, so this is enough for about 140 visitors.
 */
const maxHeardLines = 5000;

export function createEntertainers(deps: EntertainersDeps) {
  const { clock, random, roster, usesServer = () => true, hasTunnel = () => false } = deps;
  const lastSaidMs = new Map<string, number>();
  const lastHeardMs = new BoundedMap<string, number>(maxHeardLines);

  const available = () => (deps.isQuiet() ? [] : shuffled(deps.residents(), random));
  /** Until a nara has described itself, its tunnel counts as evidence that it is a person. */
  const isVisitor = ({ runtime }: Entertainer, name: string): boolean => {
    const kind = runtime.directory.kindOf(name);
    return (kind === "person" || (kind === "unknown" && hasTunnel(name))) && usesServer(name);
  };
  const visitors = (): readonly string[] => {
    const [host] = deps.residents();
    return (
      host?.neighbours().filter((nara) => isOnline(nara) && isVisitor(host, nara.name)) ?? []
    ).map(({ name }) => name);
  };

  /**
   * Makes a resident say the least recently used line that no listener has received recently. If
   * `send` fails, for example because that resident has no target, another resident is
   * tried.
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
      for (const name of listeners) lastHeardMs.set(`${name} ${line}`, nowMs);
      return true;
    }
    return false;
  };

  const joke = (
    chooseTarget: (speaker: Entertainer) => string | undefined,
    witnesses: readonly string[],
  ): Promise<boolean> =>
    say(
      (character) => topicsByCharacter[character],
      witnesses,
      async (speaker, topic) => {
        const target = chooseTarget(speaker);
        return target !== undefined && perform(speaker, `joke ${topic}`, target, witnesses);
      },
    );

  /**
   * Sends a postcard, unless it would reach an outsider. A postcard travels through every reachable
   * nara, and naras that are neither visitors nor residents must not be disturbed.
   */
  const sendPostcard = async (
    writer: Entertainer,
    message: string,
    addressee?: string,
  ): Promise<boolean> => {
    const isOutsider = (nara: Neighbour): boolean =>
      !isVisitor(writer, nara.name) && !roster.some(({ name }) => name === nara.name);
    const wouldReachOutsider = writer
      .neighbours()
      .some((nara) => isOnline(nara) && isOutsider(nara) && canReach(writer.runtime, nara.name));
    if (wouldReachOutsider) return false;
    return (await writer.runtime.apiOf(postcardsService).send(message, { addressee })).ok;
  };

  return {
    clock,
    random,
    /** Returns the running residents in random order, or none during quiet hours. */
    available,
    /** Returns the names of the visitors that are online. */
    visitors,
    /** Makes a resident tease a visitor, who must be one of the witnesses. */
    teaseVisitor: (visitor: string, witnesses: readonly string[]) => joke(() => visitor, witnesses),
    teaseResident: (witnesses: readonly string[]) =>
      joke((speaker) => available().find((resident) => resident !== speaker)?.name, witnesses),
    sendGreeting: (occasion: "welcome" | "welcomeBack", visitor: string) =>
      say(
        (character) => postcards[character][occasion],
        [visitor],
        (writer, template) => sendPostcard(writer, withTarget(template, visitor), visitor),
      ),
    sendNews: () => say((character) => postcards[character].news, visitors(), sendPostcard),
  };
}

/**
 * Makes a resident send a gesture to a nara.
 *
 * @param witnesses visitors to whom the event is sent too. Gossip would deliver it too late for
 *   their pages to animate it
 */
export async function perform(
  actor: Entertainer,
  gesture: ScriptedGesture,
  target: string,
  witnesses: readonly string[] = [],
): Promise<boolean> {
  const { runtime } = actor;
  const sent = await runtime.apiOf(socialService).perform(target, gesture);
  const event = sent.ok ? runtime.ledger.get(sent.value.id) : undefined;
  const others = witnesses.filter((witness) => witness !== target);
  if (event) await Promise.all(others.map((name) => runtime.mesh.client.sendEvent(name, event)));
  return sent.ok;
}
