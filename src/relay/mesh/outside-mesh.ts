/**
 * The state of the mesh between this relay and outside naras, which are those that are connected to
 * no server of this cluster. Addresses, the log, `doctor`, the metrics and the page derive from it.
 *
 * | state | our naras announce | ends when |
 * |---|---|---|
 * | private | no address | never: the relay has no public endpoint |
 * | public | `LABEL@HOST` | one direction stays silent for minutes, although traffic is expected |
 * | withdrawn | no address | traffic flows in that direction, or a retry is due |
 *
 * The relay tests the outbound direction with pings of its own, which harm nobody. The inbound
 * direction can only be tested by announcing addresses, which harms Go naras if it fails. Hence the
 * long backoff. Only Go naras count as evidence, because a firewall may treat another relay differently.
 * Their gossip can restore a withdrawn address, for five minutes after it was announced.
 */

import { isDeepStrictEqual } from "node:util";
import { createListeners } from "../../nara/base/listeners.ts";
import type {
  Cancel,
  Clock,
  Log,
  MeshHint,
  RelayStatus,
  RoundTripHealth,
} from "../../nara/base/ports.ts";
import { shuffled } from "../../nara/base/random.ts";
import { backoffMs } from "../../nara/base/retry.ts";
import { isGoAddress } from "../../nara/mesh/wire/protocol.ts";
import type { RelayContext } from "../base/context.ts";
import { dayMs, minuteMs, secondMs } from "../base/limits.ts";
import { isOwnAddress, parseMeshAddress, type RelayEndpoint } from "./addresses.ts";
import type { ConnectedNaras } from "./connected-naras.ts";
import type { Announcements } from "./directory.ts";

export const directions = ["outbound", "inbound"] as const;
export type MeshDirection = (typeof directions)[number];

export interface OutsideMesh {
  status(): Omit<RelayStatus, "broker">;
  /** Records that a Go nara has responded to us (outbound), or has called us (inbound). */
  recordTraffic(direction: MeshDirection): void;
  /** Calls `listener` when the status has changed. */
  onChange(listener: () => void): Cancel;
}

export interface OutsideMeshDeps {
  /** The checks continue until this clock is closed. */
  readonly clock: Pick<Clock, "after" | "monotonicMs">;
  readonly log: Log;
  /** Undefined if the mesh is private. */
  readonly endpoint: RelayEndpoint | undefined;
  /** Returns the addresses of a few Go naras that are online. Never rejects. */
  sampleGoNaras(): Promise<readonly string[]>;
  /** Returns whether a connected nara has announced its public address. */
  isAnnounced(): boolean;
  /** Sends a ping. A response must be reported to `recordTraffic`. */
  ping(address: string): void;
}

type MeshState =
  | { readonly mesh: "private" | "public" }
  | { readonly mesh: "withdrawn"; readonly failing: MeshDirection; readonly retryAtMs: number };

const checkPeriodMs = 30 * secondMs;
/**
 * The silence after which a direction has failed. A Go nara pings a new address within 30 s. Later
 * pings come in bursts and zines at random, so a port that has received a call since the last
 * withdrawal gets more time.
 */
const maxSilenceMs = { outbound: 3 * minuteMs, inbound: 4 * minuteMs, provenInbound: 8 * minuteMs };
/** How long traffic shows that a direction works. Our own pings renew it at least every 45 s. */
const evidenceTtlMs = { outbound: 2.5 * checkPeriodMs, inbound: maxSilenceMs.inbound };
const retryBackoff = { firstMs: 60 * minuteMs, maxMs: dayMs };

export function watchOutsideMesh(deps: OutsideMeshDeps): OutsideMesh {
  const { clock, log, endpoint } = deps;
  const changes = createListeners<void>();
  let state: MeshState = { mesh: endpoint === undefined ? "private" : "public" };
  const lastTrafficMs: Partial<Record<MeshDirection, number>> = {};
  /** The time since the last traffic, counted only while traffic was expected. */
  let silenceMs = { outbound: 0, inbound: 0 };
  let withdrawals = 0;
  let loggedVerdict: string | undefined;

  const hasTrafficWithin = (direction: MeshDirection, periodMs: number): boolean => {
    const atMs = lastTrafficMs[direction];
    return atMs !== undefined && clock.monotonicMs() - atMs < periodMs;
  };
  const hasTimedOut = (direction: MeshDirection): boolean => {
    const isProvenPort =
      direction === "inbound" && lastTrafficMs.inbound !== undefined && withdrawals === 0;
    return silenceMs[direction] > maxSilenceMs[isProvenPort ? "provenInbound" : direction];
  };
  const healthOf = (direction: MeshDirection): RoundTripHealth => {
    if (state.mesh === "withdrawn" && state.failing === direction) return "failing";
    return hasTrafficWithin(direction, evidenceTtlMs[direction]) ? "ok" : "unknown";
  };
  const readStatus = () => ({
    mesh: state.mesh,
    outbound: healthOf("outbound"),
    inbound: healthOf("inbound"),
  });
  let status = readStatus();

  /** A retry that fails for the same reason is not logged again. */
  const logVerdict = (text: string): void => {
    if (text !== loggedVerdict) log({ level: "warn", service: "mesh", text });
    loggedVerdict = text;
  };
  const updateStatus = (): void => {
    const next = readStatus();
    if (isDeepStrictEqual(next, status)) return;
    status = next;
    if (status.outbound === "ok" && status.inbound === "ok") {
      withdrawals = 0;
      logVerdict("Outside naras answer us and call us, so the mesh works in both directions.");
    }
    changes.notify();
  };
  const announce = (): void => {
    state = { mesh: "public" };
    silenceMs = { outbound: 0, inbound: 0 };
  };

  const check = async (own: RelayEndpoint): Promise<void> => {
    const goNaras = await deps.sampleGoNaras();
    const nowMs = clock.monotonicMs();
    const isAnswered = healthOf("outbound") === "ok";
    if (state.mesh === "withdrawn") {
      if (nowMs >= state.retryAtMs && (isAnswered || goNaras.length === 0)) announce();
    } else if (goNaras.length > 0) {
      silenceMs.outbound += checkPeriodMs;
      // A lost network silences both directions. It counts as outbound, which recovers sooner.
      if (isAnswered && deps.isAnnounced()) silenceMs.inbound += checkPeriodMs;
      const failing = directions.find(hasTimedOut);
      if (failing !== undefined) {
        const retryAtMs = nowMs + backoffMs(retryBackoff, withdrawals++);
        state = { mesh: "withdrawn", failing, retryAtMs };
        logVerdict(explainWithdrawal(failing, own));
      }
    }
    if (!hasTrafficWithin("outbound", checkPeriodMs / 2)) goNaras.forEach(deps.ping);
    updateStatus();
    clock.after(checkPeriodMs, () => void check(own));
  };
  if (endpoint !== undefined) void check(endpoint);

  return {
    status: () => status,
    recordTraffic(direction) {
      if (state.mesh === "private") return;
      lastTrafficMs[direction] = clock.monotonicMs();
      silenceMs[direction] = 0;
      if (healthOf(direction) === "failing") announce();
      updateStatus();
    },
    onChange: changes.add,
  };
}

/** Names the failing direction, its likely causes, and what happens next. */
export function explainWithdrawal(failing: MeshDirection, { host, port }: RelayEndpoint): string {
  return failing === "outbound"
    ? "No outside nara answers our requests (outbound), so ours have withdrawn their addresses until one does. " +
        "On a tailnet, check that tailscaled is running and logged in, and that the ACLs allow port 7433. " +
        "Elsewhere, check the firewall, and that --allow-egress covers private addresses."
    : "No outside nara calls us (inbound), so ours have withdrawn their addresses. " +
        `Check that ${host} still leads to this machine, and that no firewall or tailnet ACL blocks port ${port}. ` +
        "Then restart the server. Otherwise it retries after an hour, and then less and less often.";
}

/** The Go naras that one check pings. */
const sampleSize = 3;

/** Tells the checks of the outside mesh who is on the plaza. */
export function surveyPlaza(
  { random }: Pick<RelayContext, "random">,
  announced: Announcements,
  connected: ConnectedNaras,
  endpoint: RelayEndpoint | undefined,
): Pick<OutsideMeshDeps, "sampleGoNaras" | "isAnnounced"> {
  const isOwn = ({ meshIp }: MeshHint): boolean => {
    const address = parseMeshAddress(meshIp);
    return address !== undefined && isOwnAddress(address, endpoint);
  };
  return {
    async sampleGoNaras() {
      // A nara that has responded before comes first, so that Sybil identities cannot crowd it out.
      const others = announced.online().filter(({ meshIp }) => isGoAddress(meshIp));
      const candidates = [...others.slice(0, 1), ...shuffled(others.slice(1), random)];
      return candidates.slice(0, sampleSize).map(({ meshIp }) => meshIp);
    },
    isAnnounced: () =>
      announced.online().some((nara) => connected.byName.has(nara.name) && isOwn(nara)),
  };
}
