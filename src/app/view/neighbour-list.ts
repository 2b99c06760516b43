/**
 * Provides the view `neighbours`: the known naras of the village. The directory has already given
 * each neighbour its appearance. The nara cache adds sleepers:
 *
 * | who knows the naras that are away | the list also has |
 * |---|---|
 * | `residents` | nobody |
 * | `device` | the people that this device has seen within a week |
 * | `offline` | these, and the residents, which are presumably still online |
 */

import { appearanceIn } from "../../nara/base/appearance.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { isHeardSinceConnecting, type Neighbour } from "../../nara/neighbours/neighbour.ts";
import { type ApiOf, builtInService, type ServiceContext } from "../../nara/runtime/service.ts";
import { historyService } from "../../nara/services/history/history.ts";
import { presenceService } from "../../nara/services/presence/presence.ts";
import { socialService } from "../../nara/services/social/social.ts";
import { characterName, findCharacter } from "../base/characters.ts";
import { directMail } from "../base/direct-mail.ts";
import { type CachedNara, isRecent, kindOfRecord } from "../services/cached-naras.ts";
import { connectivityService } from "../services/connectivity.ts";
import { naraCacheService } from "../services/nara-cache.ts";
import { challenge } from "../services/rock-paper-scissors/rock-paper-scissors.ts";
import { absentNeighbour, isPersonalityKnown } from "./absent-neighbour.ts";
import type { NeighbourView } from "./view.ts";
import { isCutOff } from "./view-parts.ts";

export const villageNeeds = {
  cache: naraCacheService,
  connectivity: connectivityService,
  history: historyService,
  presence: presenceService,
  social: socialService,
};
type VillageNeeds = { [Key in keyof typeof villageNeeds]: ApiOf<(typeof villageNeeds)[Key]> };

export const neighbourListService = builtInService({
  name: "neighbour-list",
  needs: villageNeeds,
  setup(nara, needs) {
    const { start, names, entryOf } = followVillage(nara, needs, (name) =>
      nara.patchView(() => ({ neighbours: new Map([[name, entryOf(name) ?? null]]) })),
    );
    return {
      start,
      views: { neighbours: () => [...new Set(names())].flatMap((name) => entryOf(name) ?? []) },
    };
  },
});

interface Village {
  start(): void;
  /** Returns the names that may have an entry, some of them twice. */
  names(): readonly string[];
  entryOf(name: string): NeighbourView | undefined;
}

/** @param onChange is called with each name whose entry may have changed */
export function followVillage(
  nara: ServiceContext,
  needs: VillageNeeds,
  onChange: (name: string) => void,
): Village {
  const { cache, connectivity, history, presence, social } = needs;
  const { keyring, mesh } = nara;
  const records = cache.recordsOfVillage;
  let source: "residents" | "device" | "offline" = "device";
  /** A website village has no mesh, so a chau that is lost in an outage is never made up for. */
  let hasMissedChaus = false;
  let residents = mesh.bootstrapPeers();

  const entryOf = (name: string): NeighbourView | undefined => {
    const [neighbour, record] = [presence.neighbour(name), records.get(name)];
    if (neighbour !== undefined) {
      const entry = neighbourView(nara, needs, neighbour, record);
      const mayHaveLeft = hasMissedChaus && !isHeardSinceConnecting(neighbour, nara.plaza.state());
      return mayHaveLeft && entry.online === "ONLINE" ? { ...entry, online: "MISSING" } : entry;
    }
    if (record === undefined || source === "residents" || !isPersonalityKnown(record)) return;
    const absent = { ...absentNeighbour, ...record, kind: kindOfRecord(record) };
    if (record.character === undefined)
      return absent.kind === "person" && isRecent(record, msOf(nara.clock.nowNs()))
        ? absent
        : undefined;
    const nickname = characterName(record.character);
    return source === "offline" ? { ...absent, nickname, online: "ONLINE" } : undefined;
  };

  const updateSource = (): void => {
    const before = source;
    if (cache.isVillageListed()) source = "residents";
    else if (isCutOff({ plaza: nara.plaza.state(), mesh: connectivity.views.mesh() }))
      source = "offline";
    else source = "device";
    if (source !== before) for (const name of records.keys()) onChange(name);
  };

  presence.onNeighbourChange(({ after }) => onChange(after.name));
  presence.onNeighbourForgotten(onChange);
  social.onUserTeased(onChange);
  keyring.onConflict(({ name }) => onChange(name));
  cache.onChange(onChange);
  nara.plaza.onChange(() => {
    updateSource();
    if (mesh.villageRules().hasMesh) return;
    hasMissedChaus ||= nara.plaza.state().state !== "open" && presence.neighbours().length > 0;
    for (const { name } of presence.neighbours()) onChange(name);
  });
  history.onProgress(updateSource);
  mesh.onChange(() => {
    updateSource();
    if (mesh.bootstrapPeers() === residents) return;
    // A restarted server may have a new list of residents. A resident's nickname depends on its
    // position in that list, so resend both the old and the new ones.
    for (const { name } of [...residents, ...mesh.bootstrapPeers()]) onChange(name);
    residents = mesh.bootstrapPeers();
  });

  return {
    start: updateSource,
    names: () => [...presence.neighbours().map(({ name }) => name), ...records.keys()],
    entryOf,
  };
}

function neighbourView(
  nara: ServiceContext,
  { presence: { own }, social }: VillageNeeds,
  neighbour: Neighbour,
  record: CachedNara | undefined,
): NeighbourView {
  const { directory, keyring, mesh, trust } = nara;
  const { name, status, life, greetedMe } = neighbour;
  const isBootstrapPeer = trust.tierOf(name) === "bootstrap";
  // The server assigns the characters, so until it has responded only the cache knows them.
  const cached = record?.publicKey === status.publicKey ? record.character : undefined;
  const character = (isBootstrapPeer && findCharacter(mesh.bootstrapPeers(), name)) || cached;
  return {
    name,
    nickname: character === undefined ? status.nickname : characterName(character),
    character,
    kind: character === undefined ? directory.kindOf(name) : "resident",
    ...appearanceIn(status),
    flair: status.flair,
    barrio: own.barrioOf(neighbour),
    trend: status.trend,
    trendEmoji: status.trendEmoji,
    buzz: status.buzz,
    chattiness: status.chattiness,
    publicKey: status.publicKey,
    online: life.online,
    lastSeenAtMs: life.lastSeenS * 1000,
    firstSeenAtMs: life.startTimeS * 1000,
    lastRestartAtMs: life.lastRestartS * 1000,
    restarts: life.restarts,
    version: status.version,
    memoryMode: status.memoryMode,
    greetedMe,
    supports: {
      games: nara.supportOf(name, challenge),
      friends: nara.supportOf(name, directMail),
    },
    userMayTeaseAtMs: social.userMayTeaseAtMs(name),
    isBootstrapPeer,
    keyConflicts: keyring.conflictsOf(name),
  };
}
