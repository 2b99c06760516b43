/**
 * Looks up how naras look: for embeds and preview images on other websites, and for the pages of
 * their own village, which alone get nicknames. The data comes from the residents of the nara's
 * village. A nara's appearance (the data needed to draw it) is also persisted, so that the nara can
 * be drawn while it is offline.
 */

import { emojiIn } from "../../app/gate/fields.ts";
import type { EmbeddedNara } from "../../app/view/view.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type {
  BootstrapPeer,
  Clock,
  FindAppearances,
  KnownAppearance,
} from "../../nara/base/ports.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import type { Blocklist } from "../../relay/admission/blocklist.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import type { Bus } from "../cluster/bus.ts";
import { dayOf } from "../store/capacity.ts";
import { ignoreStoreError } from "../store/failures.ts";
import type { NameRow } from "../store/name-row.ts";
import type { NameRows } from "../store/name-rows.ts";
import { encodeJson } from "../store/store.ts";
import type { VillageAssignments } from "../villages/villages.ts";
import { createResidentKnowledge, withEarlierAppearance } from "./resident-knowledge.ts";

export type AppearanceLookUps = ReturnType<typeof createAppearanceLookUps>;

export interface AppearanceLookUpsDeps {
  readonly rows: NameRows;
  readonly clock: Pick<Clock, "nowNs">;
  readonly bus: Bus;
  readonly assignments: Pick<VillageAssignments, "assignedVillageOf">;
  readonly blocklist: Pick<Blocklist, "hasNara">;
}

/**
 * Returns the bus subject for lookups in a village. A request is a name, and the response is an
 * `EmbeddedNara` or null, as JSON.
 */
const subjectOf = (village: number): string => `looks in ${village}`;
const lookUpTimeoutMs = 2000;

export function createAppearanceLookUps(deps: AppearanceLookUpsDeps) {
  const { rows, bus, blocklist } = deps;

  const lookUp = async (name: string): Promise<EmbeddedNara | undefined> => {
    if (!isValidPeerName(name) || blocklist.hasNara(name)) return undefined;
    const village = await villageOf(deps, name);
    const response = await bus.request(subjectOf(village), utf8(name), lookUpTimeoutMs);
    // The response needs no validation, because only trusted servers of the cluster are on the bus.
    const known: EmbeddedNara | null = response.ok ? JSON.parse(fromUtf8(response.value)) : null;
    const isComplete = known?.aura.primary && known.id;
    const stored = isComplete ? undefined : describeStored(name, await rows.read(name));
    const nara = known && stored ? withEarlierAppearance(known, stored) : (known ?? stored);
    if (nara === undefined || blocklist.hasNara(nara.publicKey)) return undefined;
    // To an embed, every nara is a stranger.
    const shown = { ...nara, flair: emojiIn(nara.flair) };
    return village === firstVillage ? shown : { ...shown, village };
  };

  return {
    /**
     * Asks the residents of a nara's village about that nara, on whichever server they run. If they
     * are not running or have forgotten the nara, it is reported as offline, with its stored
     * appearance. Returns undefined if the nara is unknown or blocked.
     *
     * @param name unvalidated input
     */
    lookUp,
    /**
     * Looks up a nara like `lookUp`, and stores its appearance with a longer term, because a website
     * may embed the nara for years.
     */
    async find(name: string): Promise<EmbeddedNara | undefined> {
      const nara = await lookUp(name);
      if (nara?.aura.primary)
        void rows.storeSighting(name, { ...toStored(nara), reason: "embedded" });
      return nara;
    },
    /**
     * Serves the lookups for a village whose residents run on this server.
     * @param roster the village's residents, in the order that determines their characters
     */
    serveVillage: (village: number, roster: readonly BootstrapPeer[]) =>
      serveVillage(deps, village, roster),
  };
}

function serveVillage(
  deps: AppearanceLookUpsDeps,
  village: number,
  roster: readonly BootstrapPeer[],
) {
  const { rows, clock, bus, blocklist } = deps;
  const known = createResidentKnowledge(roster);
  /** What has been stored for each known nara, and on which day. It only saves reads. */
  const written = new Map<string, string>();

  /** A nara that the residents have forgotten, because it has expired or was erased, has none. */
  const findAppearance = async (name: string): Promise<KnownAppearance | undefined> => {
    const publicKey = known.keyOf(name);
    if (publicKey === undefined || blocklist.hasNara(name, publicKey)) return undefined;
    const found = known.statusOf(name) ?? toStatus(await rows.read(name));
    if (found?.publicKey !== publicKey) return undefined;
    const { id, aura, personality, flair, nickname } = found;
    return { name, publicKey, id, aura, personality, flair, nickname };
  };
  const findAppearances: FindAppearances = (names) =>
    Promise.all(names.map(findAppearance))
      .then((found) => found.flatMap((appearance) => appearance ?? []))
      .catch(ignoreStoreError);

  const store = async (name: string): Promise<void> => {
    const nara = known.describe(name);
    if (!nara?.aura.primary) return;
    const sighting = { ...toStored(nara), nickname: known.statusOf(name)?.nickname };
    const version = JSON.stringify([sighting, dayOf(msOf(clock.nowNs()))]);
    if (written.get(name) === version) return;
    // Skip a nara that is assigned to another village: whoever uses its name here is an impostor.
    if ((await villageOf(deps, name).catch(ignoreStoreError)) !== village) return;
    if (await rows.storeSighting(name, { ...sighting, reason: "met" })) written.set(name, version);
  };

  /** A blocked nara is also unknown as the target of a tease. */
  const respond = (name: string): EmbeddedNara | undefined => {
    const nara = known.describe(name);
    const target = nara?.lastAction?.action === "tease" && nara.lastAction.target;
    const isBlocked = target && blocklist.hasNara(target, known.keyOf(target) ?? "");
    return nara && isBlocked ? { ...nara, lastAction: null } : nara;
  };
  const subscription = bus.subscribe(subjectOf(village), async (name) =>
    encodeJson(respond(fromUtf8(name)) ?? null),
  );

  return {
    add: known.add,
    findAppearances,
    /** Stores the appearance of each known nara, if it has changed or could not be stored. */
    async write(): Promise<void> {
      const names = known.names();
      for (const name of written.keys()) if (!names.has(name)) written.delete(name);
      await Promise.all([...names].map(store));
    },
    stop: subscription.cancel,
  };
}

const villageOf = async ({ assignments }: AppearanceLookUpsDeps, name: string): Promise<number> =>
  (await assignments.assignedVillageOf(name)) ?? firstVillage;

/** Omits the buzz, because it changes constantly. */
function toStored(nara: EmbeddedNara) {
  const { publicKey: key, id, aura, personality, flair, trend, trendEmoji, character } = nara;
  return { key, appearance: { id, aura, personality, flair, trend, trendEmoji, character } };
}

const toStatus = ({ key, appearance, nickname = "" }: NameRow) =>
  appearance && { ...appearance, publicKey: key, nickname };

/** The store has no live state, so the nara is offline. */
const describeStored = (
  name: string,
  { key = "", appearance }: NameRow,
): EmbeddedNara | undefined =>
  appearance && { ...appearance, name, publicKey: key, buzz: 0, isOnline: false, lastAction: null };
