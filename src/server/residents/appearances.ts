/**
 * Looks up how naras look: for embeds and preview images on other websites, and for the pages of
 * their own village, which alone get nicknames. The data comes from the residents of the nara's
 * village. A nara's appearance (the data needed to draw it) is also persisted, so that the nara can
 * be drawn while it is offline.
 */

import { nothing } from "../../app/gate/author.ts";
import { toWholeDay } from "../../app/gate/days.ts";
import { createGate } from "../../app/gate/gate.ts";
import { admit, unchecked, verbatim } from "../../app/gate/shown.ts";
import type { Ties } from "../../app/gate/standing.ts";
import { hatRules } from "../../app/outputs/naras.ts";
import type { EmbeddedNara, LastAction } from "../../app/view/view.ts";
import { appearanceIn, founderOf } from "../../nara/base/appearance.ts";
import { msOf, secondsOf } from "../../nara/base/nanoseconds.ts";
import type {
  BootstrapPeer,
  Clock,
  ErasedNaras,
  FindAppearances,
  KnownAppearance,
} from "../../nara/base/ports.ts";
import { err } from "../../nara/base/result.ts";
import { kindOfNumber } from "../../nara/base/village-kinds.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { kindByFlair } from "../../nara/identity/nara-kind.ts";
import type { Blocklist } from "../../relay/admission/blocklist.ts";
import { matchesKey } from "../../shared/embed-paths.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import type { Bus } from "../cluster/bus.ts";
import { dayOf } from "../store/capacity.ts";
import { ignoreStoreError } from "../store/failures.ts";
import type { NameRows } from "../store/name-rows.ts";
import { encodeJson } from "../store/store.ts";
import type { VillageAssignments } from "../villages/assignments.ts";
import { createResidentKnowledge, type KnownNara } from "./resident-knowledge.ts";

export type AppearanceLookUps = ReturnType<typeof createAppearanceLookUps>;

export interface AppearanceLookUpsDeps {
  readonly rows: NameRows;
  readonly clock: Pick<Clock, "nowNs">;
  readonly bus: Bus;
  readonly assignments: Pick<VillageAssignments, "assignedVillageOf">;
  readonly blocklist: Pick<Blocklist, "hasNara">;
  readonly erasures?: Pick<ErasedNaras, "has">;
}

/**
 * Returns the bus subject for lookups in a village. A request is a name, and the response is a
 * `KnownNara` or null, as JSON.
 */
const subjectOf = (village: number): string => `looks in ${village}`;
const lookUpTimeoutMs = 2000;
/** An embed animates an action for this long (ui/features/scene/scene-queue.ts). */
const maxAnimatedAgeMs = 60_000;

export function createAppearanceLookUps(deps: AppearanceLookUpsDeps) {
  const { rows, bus, blocklist } = deps;

  const lookUp = async (name: string) => {
    if (!isValidPeerName(name) || blocklist.hasNara(name)) return undefined;
    const village = await villageOf(deps, name);
    // From outside, a member of a closed village has only a name and a face (promise 14).
    const isHidden = kindOfNumber(village) === "closed";
    const response = isHidden
      ? err("hidden")
      : await bus.request(subjectOf(village), utf8(name), lookUpTimeoutMs);
    // The response needs no validation, because only trusted servers of the cluster are on the bus.
    const live: KnownNara | null = response.ok ? JSON.parse(fromUtf8(response.value)) : null;
    const known = await completeFromRow(rows, name, live ?? undefined);
    if (known === undefined || blocklist.hasNara(known.key)) return undefined;
    // The residents forget an erased nara only a little later.
    if (deps.erasures?.has(name, known.key)) return undefined;
    const { key, nickname, presence = offline } = known;
    // A trend is named after a neighbour, and a flair has badges for ranks among them.
    const appearance = isHidden
      ? { ...known.appearance, trend: "", trendEmoji: "", flair: "" }
      : known.appearance;
    const home = village === firstVillage || isHidden ? {} : { village };
    return {
      key,
      appearance: known.appearance,
      nickname,
      isHidden,
      nara: { name, publicKey: key, ...appearance, ...presence, ...home },
    };
  };

  return {
    /**
     * Asks the residents of a nara's village about that nara, on whichever server they run. If they
     * are not running or have forgotten the nara, it is reported as offline, with its stored
     * appearance. Returns undefined if the nara is unknown or removed. The result has passed no gate.
     *
     * @param name unvalidated input
     */
    async lookUp(name: string): Promise<(EmbeddedNara & { readonly isHidden?: true }) | undefined> {
      const found = await lookUp(name);
      return found?.isHidden ? { ...found.nara, isHidden: true } : found?.nara;
    },
    /**
     * Looks up a nara like `lookUp`, for other websites. Stores its appearance with a longer term,
     * because a website may embed the nara for years.
     *
     * @param shortKey if given, a nara with another key counts as unknown
     */
    async find(name: string, shortKey?: string): Promise<EmbeddedNara | undefined> {
      const found = await lookUp(name);
      if (found === undefined || !matchesKey(found.key, shortKey)) return undefined;
      const { key, appearance, nara } = found;
      if (appearance.aura.primary)
        void rows.storeSighting(name, { key, appearance, reason: "embedded" });
      return admitToWebsites(deps, nara);
    },
    /** Returns the nickname of a nara that `find` has returned. Only its owner may have that published. */
    findNickname: async ({ name }: EmbeddedNara) => (await lookUp(name))?.nickname || undefined,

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
    const live = known.describe(name);
    if (live === undefined || blocklist.hasNara(name, live.key)) return undefined;
    const { key, appearance, nickname } = (await completeFromRow(rows, name, live)) ?? live;
    if (nickname === undefined && !appearance.aura.primary) return undefined;
    const { flair } = appearance;
    return { name, publicKey: key, ...appearanceIn(appearance), flair, nickname: nickname ?? "" };
  };
  const findAppearances: FindAppearances = (names) =>
    Promise.all(names.map(findAppearance))
      .then((found) => found.flatMap((appearance) => appearance ?? []))
      .catch(ignoreStoreError);

  const store = async (name: string): Promise<void> => {
    const nara = known.describe(name);
    if (!nara?.presence || !nara.appearance.aura.primary) return;
    const sighting = { key: nara.key, appearance: nara.appearance, nickname: nara.nickname };
    const version = JSON.stringify([sighting, dayOf(msOf(clock.nowNs()))]);
    if (written.get(name) === version) return;
    // Skip a nara that is assigned to another village: whoever uses its name here is an impostor.
    if ((await villageOf(deps, name).catch(ignoreStoreError)) !== village) return;
    if (await rows.storeSighting(name, { ...sighting, reason: "met" })) written.set(name, version);
  };

  const subscription = bus.subscribe(subjectOf(village), async (request) => {
    const name = fromUtf8(request);
    const nara = known.describe(name);
    if (nara?.presence === undefined) return encodeJson(null);
    const clout = known.cloutOf(name, secondsOf(clock.nowNs()));
    return encodeJson({ ...nara, presence: { ...nara.presence, clout } });
  });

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

const offline = { buzz: 0, isOnline: false, lastAction: null };

/**
 * Fills in what the residents do not know from a nara's row, unless that has another key. The id
 * determines the shape in which the nara is drawn.
 */
async function completeFromRow(
  rows: NameRows,
  name: string,
  live: KnownNara | undefined,
): Promise<KnownNara | undefined> {
  if (live?.appearance.aura.primary && live.appearance.id) return live;
  const { key = "", appearance, nickname } = await rows.read(name);
  if (live === undefined || appearance === undefined || key !== live.key)
    return live ?? (appearance && { key, appearance, nickname });
  const { id, aura } = live.appearance;
  return {
    ...live,
    appearance: { ...(aura.primary ? live.appearance : appearance), id: id || appearance.id },
    nickname: live.nickname ?? nickname,
  };
}

/**
 * Applies the gate with the policy `hidden`, because nobody moderates other people's websites. The
 * nara itself stays named: the website has asked for it by that name.
 */
async function admitToWebsites(deps: AppearanceLookUpsDeps, nara: EmbeddedNara) {
  const tease = nara.lastAction?.action === "tease" ? nara.lastAction : undefined;
  const mentioned = [founderOf(nara.trend), tease?.target ?? ""].filter(isValidPeerName);
  const ties = await Promise.all(mentioned.map((name) => readTies(deps, name)));
  const judge = createGate({
    policy: () => "hidden",
    // Only the embedded nara is referred to by its key.
    tiesOf: ({ name = "", key }) => (key === undefined && ties[mentioned.indexOf(name)]) || {},
    visits: {
      isPerson: () => kindByFlair(nara) === "person",
      wasThereAt: (atMs) => msOf(deps.clock.nowNs()) - atMs < maxAnimatedAgeMs,
    },
  }).open();
  const author = judge.authorOf({ key: nara.publicKey });
  const admitAction = (action: LastAction) => {
    const isBlurred = judge.hidesVisitsOf(nara) && !judge.wasThereAt(action.atMs);
    return admit(isBlurred ? { ...action, atMs: toWholeDay(action.atMs) } : action, {
      target: (name) => (judge.mayName(name) ? judge.mention(name) : nothing),
    });
  };
  return admit(nara, {
    ...author.appearance,
    ...hatRules(nara, author, judge),
    // Whoever asks for an appearance has named the nara.
    name: unchecked,
    publicKey: verbatim,
    nickname: author.nickname,
    flair: author.emoji,
    lastAction: admitAction,
  });
}

/** Without its row, a nara's key is unknown, and may be a blocked one. */
async function readTies(
  { rows, blocklist, erasures }: AppearanceLookUpsDeps,
  name: string,
): Promise<Ties> {
  const row = await rows.read(name).catch(ignoreStoreError);
  if (row === undefined || blocklist.hasNara(name, row.key ?? name)) return { removal: "blocked" };
  if (erasures?.has(name, row.key)) return { removal: "deleted" };
  return { isResident: row.appearance?.character !== undefined };
}
