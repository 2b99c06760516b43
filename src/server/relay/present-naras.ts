/**
 * The naras that are at this relay now, residents and visitors with a tunnel, and the routes of their calls.
 * Each has a name of its own, a village, an address, and subscriptions on the bus. If the same nara connects
 * again, here or at another relay, the newer connection stays.
 */
import { randomUUID } from "node:crypto";
import { LRUCache } from "lru-cache";
import { accept, refuse } from "../../nara/base/outcome.ts";
import type { Clock, ErasedNaras, MeshHint } from "../../nara/base/ports.ts";
import { waitAtMost } from "../../nara/base/retry.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { sourceHeader } from "../../nara/mesh/wire/http.ts";
import { fromFieldText, type RequestHead } from "../../tunnel/frames.ts";
import { displacedReason, firstVillage } from "../../tunnel/handshake.ts";
import type { Call, CallResult, CancelToken } from "../../tunnel/tunnel.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import type { Bus } from "../cluster/bus.ts";
import type { Blocklist } from "../entry/blocklist.ts";
import { closeCode } from "../entry/connection.ts";
import type { Source, Sources } from "../entry/sources.ts";
import type { NaraKey } from "../plaza/kept-chaus.ts";
import type { MeshAddresses, TunnelRefusal } from "./addresses.ts";
import { callOnBus, type Egress, forwardedFields, isForwarded, serveOnBus } from "./calls.ts";

export interface NaraInVillage extends NaraKey {
  readonly village: number;
}

export interface ArrivingNara extends NaraInVillage {
  readonly source: Source;
  /**
   * Gives the nara its address.
   *
   * @param leave must be called when the nara has gone
   * @returns calls the nara; undefined if it has gone already
   */
  welcome(address: string, leave: () => void): Call | undefined;
  /** The relay sends it away. */
  dismiss(...refusal: TunnelRefusal): void;
}

export interface PresentNara
  extends MeshHint,
    Pick<ArrivingNara, "village" | "source" | "dismiss"> {
  readonly call: Call;
}

export type PresentNaras = ReturnType<typeof createPresentNaras>;

interface PresentNarasDeps {
  readonly clock: Pick<Clock, "after">;
  readonly bus: Bus;
  readonly sources: Pick<Sources, "ofCode">;
  addressesIn(village: number): MeshAddresses;
  /** The nara has arrived at this relay or another one. */
  onArrival(nara: NaraKey, village: number): void;
}

/** A message is `RELAY VILLAGE KEY NAME`. */
const arrivalSubject = "arrivals";
/** The answer is `KEY ADDRESS`. */
const lookUpSubject = (village: number, name: string): string => `nara in ${village} named ${name}`;
/** How long a nara waits for other relays. The bus may be slow. */
const maxWaitForBusMs = 1000;

export function createPresentNaras(deps: PresentNarasDeps) {
  const { clock, bus } = deps;
  const relayId = randomUUID();
  const byName = new Map<string, PresentNara>();
  const elsewhere = new LRUCache<string, true>({ max: limits.server.remembered });
  /** The naras with one name arrive one after the other. */
  const arrivals = new Map<string, Promise<unknown>>();

  const dismissEarlier = ({ name, publicKey }: NaraKey, village: number): void => {
    const earlier = byName.get(name);
    if (earlier?.publicKey === publicKey) earlier.dismiss(closeCode.policy, displacedReason);
    deps.onArrival({ name, publicKey }, village);
  };
  bus.subscribe(arrivalSubject, (message) => {
    const [relay, village, publicKey = "", name = ""] = fromUtf8(message).split(" ");
    if (relay === relayId) return undefined;
    elsewhere.set(name, true);
    dismissEarlier({ name, publicKey }, Number(village));
    return undefined;
  });

  const arrive = async (nara: ArrivingNara): Promise<void> => {
    const { name, publicKey, village, source, dismiss } = nara;
    const addresses = deps.addressesIn(village);
    dismissEarlier(nara, village);
    if (byName.has(name)) return dismiss(...nameOfAnotherKey(name));
    bus.publish(arrivalSubject, utf8(`${relayId} ${village} ${publicKey} ${name}`));
    const address = await addresses.take(name, source);
    if (!address.ok) return dismiss(...address.refusal);
    const meshIp = address.value;
    let hasLeft = false;
    let callNara: Call | undefined;
    const call: Call = async (...request) => callNara?.(...request) ?? refuse("unreachable");
    const onBus = serveOnBus(deps, { village, meshIp: addresses.onBus(meshIp) }, call);
    const lookUps = bus.subscribe(lookUpSubject(village, name), async () =>
      utf8(`${publicKey} ${meshIp}`),
    );
    const leave = (): void => {
      if (hasLeft) return;
      hasLeft = true;
      byName.delete(name);
      onBus.cancel();
      lookUps.cancel();
      addresses.release(name);
    };
    await waitAtMost(clock, maxWaitForBusMs, onBus.ready);
    callNara = nara.welcome(meshIp, leave);
    if (callNara === undefined) return leave();
    const dismissAndLeave: PresentNara["dismiss"] = (...refusal) => {
      dismiss(...refusal);
      leave();
    };
    byName.set(name, {
      name,
      publicKey,
      meshIp,
      village,
      source,
      call: callNara,
      dismiss: dismissAndLeave,
    });
  };

  return {
    byName: byName as ReadonlyMap<string, PresentNara>,
    /** Whether the nara has come to another relay since this one has started. It may have left again. */
    hasComeElsewhere: (name: string) => elsewhere.has(name),
    forget(erased: ErasedNaras): void {
      for (const name of [...elsewhere.keys()]) if (erased.has(name)) elsewhere.delete(name);
    },
    /** Finds a nara of this village, also at another relay. */
    async find(village: number, name: string): Promise<MeshHint | undefined> {
      const here = byName.get(name);
      if (here?.village === village) return here;
      const answer = await bus.request(
        lookUpSubject(village, name),
        new Uint8Array(),
        maxWaitForBusMs,
      );
      const [publicKey = "", meshIp] = answer.ok ? fromUtf8(answer.value).split(" ") : [];
      return meshIp === undefined ? undefined : { name, publicKey, meshIp };
    },
    /** Welcomes the nara, or dismisses it. Its name must be claimed already. */
    async add(nara: ArrivingNara): Promise<void> {
      const arrived = Promise.resolve(arrivals.get(nara.name)).then(() => arrive(nara));
      arrivals.set(nara.name, arrived);
      await arrived;
      if (arrivals.get(nara.name) === arrived) arrivals.delete(nara.name);
    },
  };
}

export const nameOfAnotherKey = (name: string): TunnelRefusal => [
  closeCode.policy,
  `the name ${name} belongs to another key here`,
];

export type Routes = ReturnType<typeof createRoutes>;

interface RoutesDeps extends Pick<ServerContext, "clock" | "metrics"> {
  readonly bus: Bus;
  readonly blocklist: Blocklist;
  readonly egress: Egress;
  readonly present: Pick<PresentNaras, "byName">;
  addressesIn(village: number): Pick<MeshAddresses, "nameAt" | "onBus">;
}

/**
 * A call goes to a nara of this relay, to one of another relay over the bus, or to another server
 * (docs/reference/server.md, The mesh). No call leaves its village, or gossip would make all villages one.
 * Only the first village can call other servers, and be called by them.
 */
export function createRoutes(deps: RoutesDeps) {
  const { clock, metrics, bus, blocklist } = deps;
  const open = { calls: 0, onBus: 0 };

  /** Undefined if no relay has this nara. */
  const callRelayed = (
    village: number,
    name: string | undefined,
    source: Source,
    { method, authority, target, fields }: RequestHead,
    body: Uint8Array,
    token: CancelToken | undefined,
  ): Promise<CallResult | undefined> => {
    // Naras limit their work for each source. The caller must not choose this header.
    const forwarded = fields.filter(([field]) => isForwarded(field) && field !== sourceHeader);
    forwarded.push([sourceHeader, source.code]);
    const head = { method, authority, target, fields: forwarded };
    const here = deps.present.byName.get(name ?? "");
    if (here?.village === village) return here.call(head, body, token);
    const meshIp = deps.addressesIn(village).onBus(authority);
    open.onBus += 1;
    return callOnBus(bus, { village, meshIp }, head, body).finally(() => {
      open.onBus -= 1;
    });
  };

  const counted = async <Result extends CallResult | undefined>(
    head: RequestHead,
    call: () => Promise<Result>,
  ): Promise<Result | CallResult> => {
    const caller = head.fields.find(([field]) => field === "x-nara-name")?.[1];
    if (caller !== undefined && blocklist.hasNara(fromFieldText(caller)))
      return refuse("forbidden");
    const beganMs = clock.monotonicMs();
    open.calls += 1;
    const result = await call();
    open.calls -= 1;
    if (!result?.ok) return result;
    metrics.observeMs(clock.monotonicMs() - beganMs);
    const { status, fields } = result.value.head;
    return accept({ head: { status, fields: forwardedFields(fields) }, body: result.value.body });
  };

  return {
    /** Calls that wait for their response, and how many of them are on the bus. */
    open,
    /** A call that has arrived at the mesh address of this nara. Undefined if no relay has it now. */
    fromOutside: (name: string, source: Source, ...[head, body, token]: Parameters<Call>) =>
      counted(head, () => callRelayed(firstVillage, name, source, head, body, token)),
    /** The calls of a nara of this relay. */
    fromNara:
      ({ village }: NaraInVillage, source: Source): Call =>
      (head, body, token) =>
        counted(head, async () => {
          const target = deps.addressesIn(village).nameAt(head.authority.toLowerCase());
          const relayed = await callRelayed(village, target, source, head, body, token);
          if (relayed?.ok) metrics.add("neighbour_requests", 1);
          if (relayed !== undefined) return relayed;
          const isOutside = target === undefined && village === firstVillage;
          return isOutside ? deps.egress(source, head, body, token) : refuse("unreachable");
        }),
  };
}
