/**
 * Gossip: every 30 s to 5 min, depending on chattiness, this nara sends a zine with the events of
 * the last five minutes to some online neighbours, and gets theirs in return. Half of them are
 * trusted. When it stops, the last zine contains its chau, and no
 * events of others. A nara that does not use the plaza also searches for others (discovery.ts).
 * (docs/reference/protocol/events-and-ledger.md §7)
 *
 * Where there are guides, a page hears the plaza itself, and they tell it all lives. So of the events of others, a
 * zine from or to a page passes on only what naras did to each other. Go naras get everything.
 */
import { msOf } from "../../base/nanoseconds.ts";
import { accept, type Outcome } from "../../base/outcome.ts";
import type { Cancel } from "../../base/ports.ts";
import { shuffled } from "../../base/random.ts";
import { isTrustedTier } from "../../base/tiers.ts";
import { isEvidence, social } from "../../events/social.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import type { MemoryProfile } from "../../identity/host.ts";
import type { OnlineState } from "../../identity/looks.ts";
import type { AskRefusal } from "../../mesh/ask.ts";
import type { ZineExchange } from "../../mesh/endpoints/endpoint.ts";
import type { TransportMode } from "../../mesh/transport-mode.ts";
import { newspaperIntervalS } from "../../neighbours/buzz.ts";
import { type Neighbours, reachableNeighbours } from "../../neighbours/neighbour.ts";
import { forward, type Service, service } from "../../runtime/service.ts";
import { createZineContents } from "../../sync/shareable-events.ts";
import { type PrintedEvent, takeZine } from "../../sync/zine.ts";
import { createDiscovery } from "./discovery.ts";

/** What the page shows about zines, counted since this nara started. Times are 0 for never. */
export interface ZineCounts {
  /** Zines that this nara has sent, counted once for each receiver. */
  readonly sent: number;
  /** Zines that this nara has received. */
  readonly received: number;
  readonly lastSentAtMs: number;
  readonly lastReceivedAtMs: number;
  /** The last tease that this nara first read in a zine, and the nara that sent the zine. */
  readonly lastTease?: { readonly eventId: string; readonly from: string };
}

export interface GossipParts {
  readonly neighbours: Neighbours;
  /** 0–100. */
  chattiness(): number;
  /** It can change at any time. */
  memory(): Pick<MemoryProfile, "mode">;
  mode(): TransportMode;
  onModeChange(listener: () => void): Cancel;
  /** See `Presence`. @param atS Unix seconds */
  signOfLife(name: string, atS: number): void;
  /** See `Presence`. */
  certainPresenceOf(name: string): OnlineState;
  /** See `Presence`. */
  recentReports(): readonly SyncEvent[];
  /**
   * This nara slept or had no connection until a moment ago. Others may think that this nara is gone, and must first
   * get evidence that it did not restart. So no zine is sent.
   */
  hasJustReturned(): boolean;
  /** The counts have changed. */
  onChange(): void;
}

export interface Gossip {
  readonly service: Service;
  counts(): ZineCounts;
  /** The events that a zine of this nara to this receiver contains now. */
  zineContents(receiver: string): readonly PrintedEvent[];
  /** Another nara has exchanged zines with this one. */
  countExchange(exchange: ZineExchange): void;
}

/**
 * How long a stopping nara waits for the answers to its last zine (presence-and-life §2, Chau out).
 */
const lastRoundMs = 500;

export function createGossip(parts: GossipParts): Gossip {
  const gossip = service("gossip", [], (nara) => {
    let counts: ZineCounts = {
      sent: 0,
      received: 0,
      lastSentAtMs: 0,
      lastReceivedAtMs: 0,
    };

    const countExchange: Gossip["countExchange"] = ({ received, sent }) => {
      const nowMs = msOf(nara.clock.nowNs());
      if (sent > 0) counts = { ...counts, sent: counts.sent + 1, lastSentAtMs: nowMs };
      if (received > 0) {
        counts = {
          ...counts,
          received: counts.received + 1,
          lastReceivedAtMs: nowMs,
        };
      }
      parts.onChange();
    };

    const exchangeZine = async (
      name: string,
      contents: readonly PrintedEvent[],
    ): Promise<Outcome<void, AskRefusal>> => {
      const answer = await nara.mesh.client.exchangeZine(name, contents);
      if (!answer.ok) {
        nara.log.info(`${name} refuses the zine: ${answer.refusal.why}`);
        return answer;
      }
      await takeZine(answer.value, {
        take: nara.take,
        countDrop: nara.countDrop,
        signOfLife: parts.signOfLife,
      });
      countExchange({
        received: answer.value.ids.length,
        sent: contents.length,
      });
      return accept(undefined);
    };

    const contentsAt = createZineContents(nara.ledger, {
      me: nara.me.name,
      isSecondHand: nara.isSecondHand,
      certainPresenceOf: parts.certainPresenceOf,
      recentReports: parts.recentReports,
    });

    /** Evidence shows that the receiver is a nara of this program. */
    const needsOnlyDeeds = (receiver: string): boolean =>
      nara.mesh.guides().length > 0 &&
      (nara.trust.isGuided() || nara.trust.tierOf(receiver) !== "guide") &&
      nara.ledger.targeting("social", receiver).some(({ payload }) => isEvidence(payload)) &&
      parts.mode() !== "gossip" &&
      parts.neighbours.neighbour(receiver)?.status.transportMode !== "gossip";

    const isOwnOrDeed = ({ event }: PrintedEvent): boolean =>
      event.emitter === nara.me.name || (event.kind === "social" && !isEvidence(event.payload));

    const zineContents = (receiver: string, all = contentsAt(nara.clock.nowNs())) =>
      needsOnlyDeeds(receiver) ? all.filter(isOwnOrDeed) : all;

    const discovery = createDiscovery({
      ...parts,
      nara,
      exchangeZine: (name) => exchangeZine(name, zineContents(name)),
    });

    /** Sends a zine to some neighbours. Resolves when all of them have answered or failed. */
    const sendZines = async (): Promise<void> => {
      if (parts.mode() === "mqtt" || nara.mesh.address() === "") return;
      const contents = contentsAt(nara.clock.nowNs());
      if (contents.length === 0) return;
      const count = receiverCount(parts.memory().mode === "short", nara.random.fraction());
      const names = shuffled(reachableNeighbours(nara, parts.neighbours), nara.random).map(
        ({ name }) => name,
      );
      // Anybody could invent so many naras that all zines go to them.
      const trustedCount = trustedReceiverCount(count, nara.random.fraction());
      const trusted = names
        .filter((name) => isTrustedTier(nara.trust.tierOf(name)))
        .slice(0, trustedCount);
      const receivers = [...new Set([...trusted, ...names])].slice(0, count);
      await Promise.all(receivers.map((name) => exchangeZine(name, zineContents(name, contents))));
    };

    return {
      counts: () => counts,
      zineContents,
      countExchange,
      start() {
        discovery.start();
        // `onChange` is not needed here, because `countExchange` calls it afterwards.
        nara.on(social, ({ id, payload }, { source }) => {
          if (source.path === "zine" && payload.type === "tease")
            counts = { ...counts, lastTease: { eventId: id, from: source.from } };
        });
        nara.after(firstRoundDelayMs, () => {
          nara.every(
            () => roundPauseMs(parts.chattiness()),
            () => {
              if (!parts.hasJustReturned()) void sendZines();
            },
          );
        });
        return accept(undefined);
      },
      stop: () =>
        new Promise<void>((resolve) => {
          discovery.stop();
          const stopWaiting = nara.after(lastRoundMs, resolve);
          void sendZines().then(() => {
            stopWaiting();
            resolve();
          });
        }),
    };
  });

  return { service: gossip, ...forward(gossip, "counts", "zineContents", "countExchange") };
}

/** Time before the first pause begins. */
export const firstRoundDelayMs = 30_000;

/** Pause before the next round, the same as between two newspapers. @param chattiness 0–100 */
export const roundPauseMs = (chattiness: number): number => 1000 * newspaperIntervalS(chattiness);

/** Number of receivers: `min` plus a random whole number below `choices`. */
const receivers = { min: 3, choices: 3 };
const receiversWithShortMemory = { min: 1, choices: 2 };

/**
 * How many of the receivers are trusted: half of them. Half a receiver is rounded up or down by
 * chance.
 *
 * @param fraction random in [0, 1)
 */
export const trustedReceiverCount = (receiverCount: number, fraction: number): number =>
  Math.floor(receiverCount / 2 + fraction);

/** @param fraction random in [0, 1) */
export function receiverCount(hasShortMemory: boolean, fraction: number): number {
  const { min, choices } = hasShortMemory ? receiversWithShortMemory : receivers;
  return min + Math.floor(choices * fraction);
}
