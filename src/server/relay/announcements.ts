/**
 * The mesh addresses that naras have announced on the plaza, in verified hey_theres
 * (docs/reference/protocol/presence-and-life.md §2). Anybody can announce any name and address with a new
 * key. So each key has its own announcement, and naras that have answered at their address have their own
 * room, which a flood of announcements does not reach.
 */

import { LRUCache } from "lru-cache";
import type { MeshHint } from "../../nara/base/mesh-transport.ts";
import type { ErasedNaras, Plaza, PlazaFrame } from "../../nara/base/ports.ts";
import { TokenBucket } from "../../nara/base/token-bucket.ts";
import { fromUtf8 } from "../../nara/codec/utf8.ts";
import { heyThereTopic } from "../../nara/events/presence.ts";
import { createPlazaConnection } from "../../nara/runtime/plaza-connection.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import { authorityOfMeshIp } from "../base/network-address.ts";
import { maxIntroductionBytes, type NaraKey, readIntroduction } from "../plaza/kept-chaus.ts";

/** All addresses are written as by `parseAuthority`. */
export interface Announcements {
  /** Whether any nara has announced this address. */
  has(address: string): boolean;
  isAt(address: string, nara: NaraKey): boolean;
  /** The nara has answered at its address. */
  confirm(nara: NaraKey): void;
  /** The nara that was heard first with this name. Its `meshIp` is "" if it has no address. */
  firstNamed(name: string): MeshHint | undefined;
  /** Those with an address. Those that have answered come first. In both groups, the latest come first. */
  all(): Iterable<MeshHint>;
  forget(erased: ErasedNaras): void;
  count(): number;
  isConnected(): boolean;
  stop(): Promise<void>;
}

interface Announcement extends NaraKey {
  meshIp: string;
  tsNs: bigint;
}

/** @param onHeyThere is called when a nara has proven that it is there */
export function watchAnnouncements(
  { clock, crypto, random }: ServerContext,
  plaza: Plaza,
  onHeyThere: (nara: NaraKey) => void,
): Announcements {
  const byName = createIndex();
  const byAddress = createIndex();
  const unindex = (one: Announcement): void => {
    byName.remove(one.name, one);
    byAddress.remove(one.meshIp, one);
  };
  const createRoom = () =>
    new LRUCache<string, Announcement>({
      max: limits.server.remembered,
      ttl: limits.store.names.keptMs,
      ttlAutopurge: true,
      dispose: (one, _id, reason) => (reason === "evict" || reason === "expire") && unindex(one),
    });
  const [heard, answered] = [createRoom(), createRoom()];
  const find = (nara: NaraKey) => answered.peek(idOf(nara)) ?? heard.peek(idOf(nara));
  const verifications = new TokenBucket(limits.server.heyTheres, clock);

  /** @param meshIp "" if the nara has no address. Its name belongs to it all the same */
  const keep = (nara: NaraKey, meshIp: string, tsNs: bigint) => {
    const room = answered.has(idOf(nara)) ? answered : heard;
    const one = find(nara) ?? { ...nara, meshIp: "", tsNs };
    byAddress.remove(one.meshIp, one);
    room.set(idOf(nara), Object.assign(one, { meshIp, tsNs }));
    byName.add(one.name, one);
    if (meshIp !== "") byAddress.add(meshIp, one);
  };

  const onFrame = async ({ payload }: PlazaFrame): Promise<void> => {
    if (payload.length > maxIntroductionBytes) return;
    const introduction = readIntroduction(fromUtf8(payload), clock.nowNs());
    if (introduction?.event.kind !== "hey-there") return;
    const { event, author, claim } = introduction;
    const isNews = (): boolean => event.tsNs > (find(author)?.tsNs ?? 0n);
    if (!isNews() || !verifications.take(1)) return;
    const [isProven] = await crypto.verify([claim()]);
    // A newer hey_there may have been verified in the meantime.
    if (isProven !== true || !isNews()) return;
    keep(author, authorityOfMeshIp(event.payload.MeshIP)?.text ?? "", event.tsNs);
    onHeyThere(author);
  };

  const connection = createPlazaConnection({
    plaza,
    clock,
    random,
    clientId: "nara-relay",
    filters: [heyThereTopic],
    onFrame: (frame) => void onFrame(frame),
    onState: () => {},
    onSubscribeRefused: () => {},
    onOpen: () => {},
  });
  connection.start();

  return {
    has: (address) => byAddress.get(address).size > 0,
    isAt: (address, nara) => find(nara)?.meshIp === address,
    confirm(nara) {
      const one = find(nara);
      if (one === undefined) return;
      heard.delete(idOf(nara));
      answered.set(idOf(nara), one);
    },
    firstNamed: (name) => byName.get(name).values().next().value,
    *all() {
      for (const room of [answered, heard])
        for (const one of room.values()) if (one.meshIp !== "") yield one;
    },
    forget(erased) {
      for (const cache of [answered, heard]) {
        for (const announcement of [...cache.values()]) {
          if (!erased.has(announcement.name, announcement.publicKey)) continue;
          cache.delete(idOf(announcement));
          unindex(announcement);
        }
      }
    },
    count: () => heard.size + answered.size,
    isConnected: () => connection.state().state === "open",
    stop: connection.stop,
  };
}

const idOf = ({ name, publicKey }: NaraKey): string => `${publicKey} ${name}`;

function createIndex() {
  const sets = new Map<string, Set<Announcement>>();
  const get = (key: string): Set<Announcement> => sets.get(key) ?? new Set();
  return {
    get,
    add: (key: string, one: Announcement): void => void sets.set(key, get(key).add(one)),
    remove(key: string, one: Announcement): void {
      if (get(key).delete(one) && get(key).size === 0) sets.delete(key);
    },
  };
}
