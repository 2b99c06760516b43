/**
 * Checks promise 11 of docs/explanation/threat-model.md, and what naras derive from their memory.
 *
 * | rule | broken when |
 * |---|---|
 * | `own-tease` | a nara has not stored a tease that it has sent |
 * | `tease-spread`, `postcard-spread`, `service-spread` | a nara lacks such an event from before the calm, which another one holds |
 * | `stored-event` | a nara lacks an author's latest event of a kind that it declares, holds a replaced one, or holds one of another kind |
 * | `clout` | a score differs from a fresh computation from the ledger |
 * | `confidants` | a note has fewer confidants than it could have |
 * | `bookkeeping` | a ledger has too many events of one type for one nara, or for one pair |
 *
 * Each excuse for a missing event is a limit that the promise names:
 *
 * | a nara may lack | limit |
 * |---|---|
 * | any event, if it or the holder has no mesh address | the promise covers naras that can use the mesh |
 * | an event that its personality ignores | personality |
 * | an event that its full ledger, or its share for services, was seen to evict or refuse, or that was older than all interactions in its full ledger when it polled. In a village, the residents' ledgers count too | capacity |
 * | a resident's automatic tease, if it holds two later ones with that target and reason | replacement |
 * | in a village, a trace at the end of its day | promise 13 |
 * | an event from before it connected, which is older than the latest 500 interactions that a resident had for it then | a page's window |
 */

import { isDeepStrictEqual } from "node:util";
import type { Personality } from "../../src/nara/base/appearance.ts";
import { secondsOf } from "../../src/nara/base/nanoseconds.ts";
import type { Result } from "../../src/nara/base/result.ts";
import { isReconnect } from "../../src/nara/events/presence.ts";
import { isPostKind } from "../../src/nara/events/service-event.ts";
import { isHeartbeat, type SocialPayload } from "../../src/nara/events/social.ts";
import { isSigned, type SyncEvent, type SyncEventOf } from "../../src/nara/events/sync-event.ts";
import type { Ledger } from "../../src/nara/ledger/ledger.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { createClout } from "../../src/nara/projections/clout.ts";
import type { EmitError } from "../../src/nara/runtime/behaviour.ts";
import type { TeaseDelivery } from "../../src/nara/services/gossip/direct-delivery.ts";
import { stashService } from "../../src/nara/services/stash/stash.ts";
import type { SimulatedNara } from "../../src/simulation/simulated-nara.ts";
import { hasMesh } from "./convergence.ts";
import { createHazyPastJudge } from "./hazy-past.ts";
import type { Rule, RuleLog } from "./rules.ts";
import type { Truth } from "./truth.ts";

export interface MemoryJudge {
  /** Records what an instance loses for lack of capacity. Call it before the instance starts. */
  watch(instance: Nara): void;
  /** Returns whether an instance holds a social event, or has lost it only for lack of capacity. */
  hasReceived(instance: Nara, id: string): boolean;
  /** Returns whether promise 13 lets the nara `name` lack an event. */
  mayHaveForgotten(name: string, event: SyncEvent): boolean;
  checkOwnTease(author: Nara, tease: TeaseDelivery): void;
  /** Checks that a nara has stored a service event, which replaces its earlier ones with that `key`. */
  checkOwnServiceEvent(
    author: Nara,
    key: string,
    emitted: Result<{ readonly id: string }, EmitError>,
  ): void;
  /** Checks the bounds on heartbeats, greetings, pings, reports and chatter, and promise 13. They hold at all times. */
  checkBookkeeping(nara: SimulatedNara): void;
  /** Checks the running naras at the end of a calm that began at `calmNs`, in Unix nanoseconds. */
  checkAfterCalm(running: readonly SimulatedNara[], calmNs: bigint): void;
}

/** What a ledger has lost because it was full, or has never been offered. */
interface CapacityLosses {
  /** The social and service events that it has evicted or refused. */
  readonly ids: Set<string>;
  /** During a poll, all its interactions were at least this new, so it need not fetch older ones. */
  horizonNs: bigint;
  /** For a page, the latest time at which a window that a resident has sent it began. */
  windowNs: bigint;
}

// The documented figures are repeated here, so that a change to the product cannot move them.
const bounds = {
  heartbeats: 3,
  starts: 11,
  chaus: 10,
  reconnects: 2,
  pings: 5,
  chatter: 2,
  reports: 20,
  // Ledgers retain this many until a checkpoint, and the judge does not track which ledger has one.
  "Go restarts": 1000,
};
const serviceShare = 1 / 4;
const pageWindowEvents = 500;
const wantedConfidants = 3;

export function createMemoryJudge(
  truth: Truth,
  { count, report }: RuleLog,
  exemptAuthors: ReadonlySet<string>,
): MemoryJudge {
  const hazyPast = createHazyPastJudge(truth, { count, report });
  const losses = new WeakMap<Ledger, CapacityLosses>();
  const ledgersByName = new Map<string, Ledger>();
  /** The service events that naras have emitted, oldest first. */
  const serviceEvents: { readonly id: string; readonly series: string; readonly author: Nara }[] =
    [];
  const residentsOf = (nara: SimulatedNara, naras: readonly SimulatedNara[]) =>
    naras.filter(({ name }) =>
      truth.historyOf(nara.name).bootstrapPeers.some((peer) => peer.name === name),
    );
  const hasReceived: MemoryJudge["hasReceived"] = ({ runtime: { ledger } }, id) =>
    ledger.has(id) || losses.get(ledger)?.ids.has(id) === true;

  const checkSpread = (naras: readonly SimulatedNara[], calmNs: bigint): void => {
    const held = new Map<string, { event: SyncEventOf<"social">; rule: Rule; holder: string }>();
    for (const nara of naras)
      for (const event of ledgerOf(nara).ofKind("social")) {
        const rule = spreadRuleOf(event.payload);
        if (rule && event.tsNs <= calmNs && !exemptAuthors.has(event.emitter))
          held.set(event.id, { event, rule, holder: nara.name });
      }
    for (const nara of naras) {
      const ledger = ledgerOf(nara);
      const residents = residentsOf(nara, naras);
      const windowNs = losses.get(ledger)?.windowNs ?? 0n;
      // In a village, events travel through the residents, so their capacity is a limit too.
      const lossesOnPath = [nara, ...residents].flatMap((hop) => losses.get(ledgerOf(hop)) ?? []);
      for (const [id, { event, rule, holder }] of held) {
        const { type, reason, actor, target } = event.payload;
        const atMs = truth.toVirtualMs(secondsOf(event.tsNs));
        const isExcused =
          !wants(nara, event.payload) ||
          isReplacedIn(ledger, event) ||
          hazyPast.mayHaveForgotten(nara.name, event) ||
          lossesOnPath.some(({ ids, horizonNs }) => ids.has(id) || event.tsNs < horizonNs) ||
          (event.tsNs <= windowNs && atMs < (nara.presentSinceMs() ?? 0));
        if (isExcused || holder === nara.name) continue;
        count(rule);
        if (ledger.has(id)) continue;
        const what = `the ${type} "${reason}" from ${actor} to ${target} of ${Math.round(atMs / 1000)} s`;
        report(rule, `${nara.name} lacks ${what}, which ${holder} holds`);
      }
    }
  };

  const checkStoredEvents = (naras: readonly SimulatedNara[]): void => {
    // An author that is still running must hold its event, whatever its ledger says.
    const surviving = serviceEvents.filter(({ id, author }) =>
      naras.some(
        (nara) =>
          ledgerOf(nara).has(id) ||
          (nara.instance().runtime === author.runtime && !truth.hasForgotten(nara.name)),
      ),
    );
    const latest = new Map(surviving.map(({ id, series }) => [series, id]));
    for (const nara of naras) {
      const ledger = ledgerOf(nara);
      if (!truth.historyOf(nara.name).storesServiceEvents) {
        if (ledger.ofKind("service").some(({ payload }) => !isPostKind(payload.kind)))
          report("stored-event", `${nara.name} stores events of an unknown kind`);
        continue;
      }
      const held = serviceEvents.filter(({ id }) => ledger.has(id));
      if (new Set(held.map(({ series }) => series)).size < held.length)
        report("stored-event", `${nara.name} holds an event beside its replacement`);
      const path = [nara, ...residentsOf(nara, naras)];
      for (const [series, id] of latest) {
        if (path.some((hop) => losses.get(ledgerOf(hop))?.ids.has(id))) continue;
        count("stored-event");
        if (!ledger.has(id))
          report("stored-event", `${nara.name} lacks the latest event of ${series}`);
      }
    }
  };

  const checkClout = (nara: SimulatedNara, nowS: number): void => {
    const { projections, trust, hazyPast: ownPast } = nara.instance().runtime;
    const { clout } = projections;
    const fresh = createClout(nara.identity, trust, ownPast.forgetting);
    for (const event of ledgerOf(nara).events()) fresh.add(event);
    const [believed, computed] = [clout.scores(nowS), fresh.scores(nowS)];
    for (const name of new Set([...believed.keys(), ...computed.keys()])) {
      count("clout");
      const expected = computed.get(name) ?? 0;
      const wrong = [believed.get(name) ?? 0, clout.scoreOf(name, nowS)].find(
        (score) => score !== expected,
      );
      if (wrong !== undefined)
        report("clout", `${nara.name} gives ${name} ${wrong}, but its ledger gives ${expected}`);
    }
  };

  const checkConfidants = (owner: SimulatedNara, naras: readonly SimulatedNara[]): void => {
    if (stashOf(owner).note() === undefined) return;
    const others = naras.filter((nara) => nara !== owner);
    const wanted = Math.min(wantedConfidants, others.length);
    const { length } = others.filter((nara) => stashOf(nara).hasNoteOf(owner.name));
    if (wanted > 0) count("confidants");
    if (length < wanted)
      report("confidants", `the note of ${owner.name} has ${length} of ${wanted} confidants`);
  };

  const checkBookkeeping = (nara: SimulatedNara): void => {
    hazyPast.check(nara);
    const groups = new Map<string, { readonly size: number; readonly bound: number }>();
    for (const event of ledgerOf(nara).events()) {
      const [type, scope] = bookkeepingGroupOf(event) ?? [];
      if (type === undefined) continue;
      const key = `${type} ${scope}`;
      groups.set(key, { size: (groups.get(key)?.size ?? 0) + 1, bound: bounds[type] });
    }
    for (const [key, { size, bound }] of groups) {
      if (size >= bound) count("bookkeeping");
      if (size > bound) report("bookkeeping", `${nara.name} holds ${size} ${key}, not ${bound}`);
    }
  };

  return {
    watch({ name, personality, runtime: { ledger, mesh } }) {
      ledgersByName.set(name, ledger);
      hazyPast.watch(name, ledger);
      const ids = new Set<string>();
      const lost = { ids, horizonNs: 0n, windowNs: 0n };
      losses.set(ledger, lost);
      ledger.onRemove(({ event, reason }) => {
        if (reason === "capacity" && isJudged(event) && hasNoRoomFor(event, ledger, 1))
          ids.add(event.id);
      });
      const { add } = ledger;
      ledger.add = (event, options) => {
        const added = add(event, options);
        const isRefused = !added.ok && added.error === "ledger_full" && hasNoRoomFor(event, ledger);
        if (isRefused && isJudged(event)) ids.add(event.id);
        return added;
      };
      const { readFeed } = mesh.client;
      mesh.client.readFeed = async (peer, request) => {
        const [oldest] = isFull(ledger) ? ledger.since(0n, 1, isInteraction) : [];
        if (oldest && oldest.tsNs > lost.horizonNs) lost.horizonNs = oldest.tsNs;
        const response = await readFeed(peer, request);
        const isWindow =
          request.filter.window &&
          response.ok &&
          response.value.cursor.epoch !== request.cursor.epoch;
        const startNs = isWindow ? windowStartNs(ledgersByName.get(peer), personality) : 0n;
        if (startNs > lost.windowNs) lost.windowNs = startNs;
        return response;
      };
    },
    hasReceived,
    mayHaveForgotten: hazyPast.mayHaveForgotten,
    checkOwnTease(author, { id, target, reason }) {
      if (!storesSocial(author.personality, "tease", reason)) return;
      count("own-tease");
      if (!hasReceived(author, id))
        report("own-tease", `${author.name} has not stored its tease of ${target}`);
    },
    checkOwnServiceEvent(author, key, emitted) {
      const series = `${author.name} (${key})`;
      if (emitted.ok) serviceEvents.push({ id: emitted.value.id, series, author });
      else if (emitted.error.code === "not-stored" && !truth.hasForgotten(author.name))
        report("stored-event", `${author.name} has not stored its event of ${series}`);
    },
    checkBookkeeping,
    checkAfterCalm(running, calmNs) {
      const onMesh = running.filter(hasMesh);
      checkSpread(onMesh, calmNs);
      checkStoredEvents(onMesh);
      for (const nara of onMesh) checkConfidants(nara, onMesh);
      for (const nara of running) {
        checkClout(nara, Math.floor((truth.nowMs() - truth.toVirtualMs(0)) / 1000));
        checkBookkeeping(nara);
      }
    },
  };
}

const ledgerOf = (nara: SimulatedNara): Ledger => nara.instance().runtime.ledger;
const stashOf = (nara: SimulatedNara) => nara.instance().runtime.apiOf(stashService);
const isFull = (ledger: Ledger): boolean => ledger.count() >= ledger.capacity;
const isJudged = ({ kind }: SyncEvent): boolean => kind === "social" || kind === "service";

/** @param evicted the number of events that have just been evicted */
const hasNoRoomFor = ({ kind }: SyncEvent, ledger: Ledger, evicted = 0): boolean =>
  ledger.count() + evicted >= ledger.capacity ||
  (kind === "service" &&
    ledger.ofKind(kind).length + evicted >= Math.floor(ledger.capacity * serviceShare));

function spreadRuleOf({ type, reason }: SocialPayload): Rule | undefined {
  if (type === "tease") return "tease-spread";
  if (type === "service") return "service-spread";
  return reason.startsWith("journey-") ? "postcard-spread" : undefined;
}

/** Residents mark their teases and scripted gestures with the target as `witness`. */
const isChatter = ({ witness, target }: SocialPayload): boolean => witness === target;

const isInteraction = (event: SyncEvent): event is SyncEventOf<"social"> =>
  event.kind === "social" &&
  !isHeartbeat(event.payload) &&
  (event.payload.type === "tease" || !isChatter(event.payload));

/** Returns whether a resident's tease has given way to later ones with the same target and reason. */
const isReplacedIn = (ledger: Ledger, { payload, tsNs }: SyncEventOf<"social">): boolean =>
  isChatter(payload) &&
  ledger
    .targeting("social", payload.target)
    .filter((other) => other.tsNs > tsNs && isDeepStrictEqual(other.payload, payload)).length >=
    bounds.chatter;

/** The personality filter of docs/reference/protocol/events-and-ledger.md §5, for interactions. */
function storesSocial(
  { agreeableness, sociability, chill }: Personality,
  type: string,
  reason: string,
): boolean {
  if (/^journey-(pass|complete)/.test(reason)) return sociability >= 30;
  if (type === "observation") return chill <= 85 || !["online", "offline"].includes(reason);
  if (chill > 85) return reason === "comeback" || reason === "high-restarts";
  if (reason === "random") return chill <= 70 && sociability >= 20;
  return reason !== "trend-abandon" || agreeableness <= 80;
}

const wants = ({ identity }: SimulatedNara, { type, reason }: SocialPayload): boolean =>
  storesSocial(identity.personality, type, reason);

/** Returns where a page's window on a ledger begins, or 0 if it holds all that the page wants. */
function windowStartNs(ledger: Ledger | undefined, personality: Personality): bigint {
  const isWanted = (event: SyncEvent) =>
    isInteraction(event) && storesSocial(personality, event.payload.type, event.payload.reason);
  return ledger?.newest(pageWindowEvents, isWanted)[pageWindowEvents - 1]?.tsNs ?? 0n;
}

/** Returns the bound that an event counts against, and whose events share it. */
function bookkeepingGroupOf(event: SyncEvent): readonly [keyof typeof bounds, string] | undefined {
  const { kind, payload, emitter, tsNs } = event;
  switch (kind) {
    case "social":
      if (isHeartbeat(payload)) return ["heartbeats", `of ${emitter}`];
      if (!isChatter(payload)) return undefined;
      return [
        "chatter",
        `(${payload.type === "tease" ? payload.reason : "gestures"}) by ${emitter} to ${payload.target}`,
      ];
    case "hey-there":
      return [isReconnect(tsNs) ? "reconnects" : "starts", `of ${emitter}`];
    case "chau":
      return ["chaus", `of ${emitter}`];
    case "ping":
      return ["pings", `to ${payload.target}`];
    case "observation":
      return [
        payload.type === "restart" && !isSigned(event) ? "Go restarts" : "reports",
        `(${payload.type}) by ${payload.observer} on ${payload.subject}`,
      ];
    default:
      return undefined;
  }
}
