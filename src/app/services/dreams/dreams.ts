/**
 * Creates one dream (a picture with a caption) on each day on which the user opens the app, and
 * stores it for the album (docs/explanation/interface.md). The page reports each such visit,
 * because only the page knows the user's time zone and its own visibility. Days are counted from
 * 1970-01-01.
 */

import * as v from "valibot";
import { appearanceIn } from "../../../nara/base/appearance.ts";
import type { StorageError } from "../../../nara/base/failure.ts";
import type { Cancel } from "../../../nara/base/ports.ts";
import { ok, type Result } from "../../../nara/base/result.ts";
import { waitAtMost } from "../../../nara/base/retry.ts";
import { parseJsonAs } from "../../../nara/base/schemas.ts";
import { sha256Hex } from "../../../nara/codec/sha256.ts";
import { isOnline, type Neighbour } from "../../../nara/neighbours/neighbour.ts";
import { builtInService, type ServiceContext } from "../../../nara/runtime/service.ts";
import { command } from "../../../nara/runtime/service-api.ts";
import { presenceService } from "../../../nara/services/presence/presence.ts";
import { appPorts } from "../../base/app-ports.ts";
import { characterName, findCharacter } from "../../base/characters.ts";
import { awaitsConnection } from "../../base/server-api.ts";
import { type Role, roleOf, sortByRole } from "../../gate/precedence.ts";
import { collection } from "../../user-data/records.ts";
import { type UserData, userDataService } from "../../user-data/user-data.ts";
import { listFriends } from "../friends/contacts.ts";
import { messages } from "../friends/conversations.ts";
import { gateService, type NaraGate } from "../gate.ts";
import { removalsService } from "../removals.ts";
import { albumItems } from "../user-data/album.ts";
import { deviceSyncService } from "../user-data/device-sync.ts";
import { plantDays } from "../user-data/plant.ts";
import {
  type Companion,
  companionSchema,
  composeDream,
  type Dream,
  dreamSchema,
} from "./compose-dream.ts";
import type { Occasion } from "./places.ts";
import { countPresents } from "./presents.ts";

export type { Dream };

export interface DreamsView {
  readonly count: number;
  /** The number of distinct places in all dreams. */
  readonly placeCount: number;
  /** What the Home screen shows today. `nap` is a button that creates a first dream immediately. */
  readonly today:
    | { readonly state: "nothing" | "nap" }
    | { readonly state: "dream"; readonly dream: Dream; readonly isNewPlace: boolean };
}

/**
 * Immutable records. The id is a hash of the dream, so if two offline devices each create a dream
 * on the same day, both survive the merge.
 */
export const dreams = collection("dreams", dreamSchema);
/**
 * The days whose dream the user has dismissed. Every day is stored, because the local date goes back
 * when the user travels west. The value is the day, and the id is arbitrary.
 */
const dismissals = collection("dream-dismissals", v.number(), { isAutomatic: true });
/**
 * The device-local key for the neighbours met during the last visit. They change too often to be
 * synced.
 */
const companyKey = "dream company";
const companySize = 4;
/**
 * How long to wait for sync before composing a dream. Another device may already have created
 * today's dream.
 */
const pullTimeoutMs = 3000;

const daySchema = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

export const dreamsService = builtInService({
  name: "dreams",
  needs: {
    gate: gateService,
    presence: presenceService,
    sync: deviceSyncService,
    userData: userDataService,
    ports: appPorts,
    removals: removalsService,
  },
  setup(nara, { gate, presence, sync, userData, ports, removals }) {
    const { me } = nara;
    const { server } = ports;
    /** The day of the current visit. */
    let visitDay: number | undefined;

    const list = (): Dream[] =>
      userData
        .entries(dreams)
        .sort(([idA, a], [idB, b]) => a.day - b.day || (idA < idB ? -1 : 1))
        .map(([, dream]) => dream);
    const firstDayUntil = (day: number): number =>
      Math.min(day, ...userData.ids(plantDays).map(Number), list()[0]?.day ?? day);
    const storedCompany = (): Companion[] =>
      parseJsonAs(v.array(companionSchema), userData.local.get(companyKey)) ?? [];
    const listCompanions = () =>
      [...list().flatMap(({ companions }) => companions), ...storedCompany()].map(({ name }) => ({
        name,
        key: undefined,
      }));
    userData.watch(dreams, removals.addSource(listCompanions));

    const pull = async (): Promise<void> => {
      let unsubscribe: Cancel | undefined;
      const connected = new Promise<void>((resolve) => {
        if (!awaitsConnection(server.state())) return resolve();
        unsubscribe = server.onStateChange(() => awaitsConnection(server.state()) || resolve());
      });
      await waitAtMost(nara, pullTimeoutMs, connected.then(sync.ensurePulled));
      unsubscribe?.();
    };

    /**
     * Composes and stores the dream of `day`. Idempotent: does nothing if the day already has a
     * dream.
     */
    const dreamOn = (day: number, company: () => readonly Companion[]) =>
      userData.update((transaction) => {
        const earlierDreams = list();
        if (earlierDreams.some((dream) => dream.day === day)) return;
        const friends = friendsByActivity(userData, gate);
        const dream = composeDream({
          publicKey: me.publicKey,
          dreamer: { name: me.name, ...presence.own.appearance() },
          day,
          firstDay: firstDayUntil(day),
          earlierDreams,
          occasions: occasionsIn(userData, friends.length),
          friends,
          company: company().filter(({ name }) => gate.open().mayName(name)),
        });
        transaction.set(dreams, sha256Hex(JSON.stringify(dream)).slice(0, 16), dream);
      });

    const beginVisit = async (day: number) => {
      // A new device has no stored neighbours, so it falls back to the current ones.
      const lastCompany = storedCompany();
      if (!list().some((dream) => dream.day === day)) await pull();
      const company = () => (lastCompany.length > 0 ? lastCompany : currentCompany(nara, gate));
      const result = day > firstDayUntil(day) ? await dreamOn(day, company) : ok(undefined);
      visitDay = day;
      nara.viewChanged();
      return result;
    };

    const rememberCompany = () =>
      userData.update((transaction) => {
        const company = currentCompany(nara, gate);
        const json = JSON.stringify(company);
        if (company.length > 0 && json !== userData.local.get(companyKey))
          transaction.setLocal(companyKey, json);
      });

    const todayOf = (all: readonly Dream[]): DreamsView["today"] => {
      const isDismissed = userData.entries(dismissals).some(([, day]) => day === visitDay);
      if (visitDay === undefined || isDismissed) return { state: "nothing" };
      const dream = all.find(({ day }) => day === visitDay);
      if (dream === undefined) return { state: all.length === 0 ? "nap" : "nothing" };
      const isNewPlace = all.find(({ place }) => place === dream.place) === dream;
      return { state: "dream", dream, isNewPlace };
    };

    /**
     * Creates a command that passes `run` the day on which the current visit began, even after
     * midnight. Before `beginVisit`, the command does nothing.
     */
    const duringVisit = (run: (day: number) => Promise<Result<void, StorageError>>) =>
      command({
        takes: [],
        sends: false,
        run: () => (visitDay === undefined ? ok(undefined) : run(visitDay)),
      });

    userData.watch(dreams, nara.viewChanged);
    userData.watch(dismissals, nara.viewChanged);

    return {
      views: {
        dreams(): DreamsView {
          const all = list();
          const placeCount = new Set(all.map(({ place }) => place)).size;
          return { count: all.length, placeCount, today: todayOf(all) };
        },
      },
      commands: {
        /**
         * Reports that the user has opened or returned to a page. From the second day on, this
         * creates the day's dream.
         */
        beginVisit: command({ takes: [daySchema], sends: false, run: beginVisit }),
        /**
         * Stores the current neighbours as companions for the next dream. Pages call this while
         * they are visible.
         */
        rememberCompany: command({ takes: [], sends: false, run: rememberCompany }),
        /** Creates a dream for the current visit, unless the day already has one. */
        takeNap: duringVisit((day) => dreamOn(day, () => currentCompany(nara, gate))),
        /**
         * Hides today's dream from the Home screen on all devices. The dream stays in the album.
         */
        dismissDream: duringVisit((day) =>
          userData.update((transaction) => transaction.set(dismissals, String(day), day)),
        ),
        /** Returns all dreams, oldest first. */
        listDreams: command({
          takes: [],
          sends: false,
          run: () => userData.transact(() => ok(list())),
        }),
      },
    };
  },
});

/**
 * Extracts the companion fields from `candidate`. Returns undefined if its appearance is unknown or
 * invalid.
 */
function parseCompanion(candidate: Companion): Companion | undefined {
  const { name, nickname } = candidate;
  const companion = { name, ...appearanceIn(candidate), ...(nickname && { nickname }) };
  const parsed = v.safeParse(companionSchema, companion);
  return parsed.success ? parsed.output : undefined;
}

/**
 * Returns the neighbours that this nara has interacted with or that are online, by role and then by
 * their latest interaction. Passers-by are left out. Only the server's residents get a nickname, because dreams are stored permanently and
 * a stranger's nickname is unmoderated text.
 */
function currentCompany(nara: ServiceContext, gate: NaraGate): Companion[] {
  const lastContactNs = new Map<string, bigint>();
  for (const event of nara.ledger.about(nara.me.name)) {
    if (event.kind !== "social") continue;
    for (const name of [event.payload.actor, event.payload.target])
      if (event.tsNs > (lastContactNs.get(name) ?? 0n)) lastContactNs.set(name, event.tsNs);
  }
  const contactOf = ({ name }: { readonly name: string }): bigint => lastContactNs.get(name) ?? 0n;
  // A dream is for ever, so a person who is awake has the role that they would have if they left now.
  const role = ({ name, life }: Neighbour): Role =>
    roleOf({
      hasUser: nara.directory.kindOf(name) === "person",
      isAwake: false,
      stay: { firstSeenAtMs: life.startTimeS * 1000, lastSeenAtMs: life.lastSeenS * 1000 },
    });
  const met = nara
    .neighbours()
    .filter((neighbour) => isOnline(neighbour) || lastContactNs.has(neighbour.name))
    .filter((neighbour) => role(neighbour) !== "passerBy" && gate.open().mayName(neighbour.name))
    .sort((a, b) => Number(contactOf(b) - contactOf(a)));
  return sortByRole(met, role)
    .flatMap(({ name, status }) => {
      const isBootstrapPeer = nara.trust.tierOf(name) === "bootstrap";
      const character = isBootstrapPeer
        ? findCharacter(nara.mesh.bootstrapPeers(), name)
        : undefined;
      const nickname = character && characterName(character);
      return parseCompanion({ ...status, name, nickname }) ?? [];
    })
    .slice(0, companySize);
}

function friendsByActivity(userData: UserData, gate: NaraGate): Companion[] {
  const activeAtMs = new Map<string, number>();
  for (const [id, { atMs }] of userData.entries(messages)) {
    const [key = ""] = id.split(" ");
    activeAtMs.set(key, Math.max(atMs, activeAtMs.get(key) ?? 0));
  }
  return listFriends(userData)
    .map(({ card }) => card)
    .filter((card) => gate.standingOf(card) === "friend")
    .sort((a, b) => (activeAtMs.get(b.key) ?? 0) - (activeAtMs.get(a.key) ?? 0))
    .flatMap((card) => parseCompanion(card) ?? []);
}

function occasionsIn(userData: UserData, friendCount: number): Occasion[] {
  const kinds = new Set(userData.entries(albumItems).map(([, { kind }]) => kind));
  const types = new Set(userData.entries(messages).map(([, { content }]) => content.type));
  const conditions: readonly (readonly [Occasion, boolean])[] = [
    ["game", kinds.has("game") || types.has("move")],
    ["postcard", kinds.has("postcard")],
    ["present", countPresents(userData) > 0],
    ["friend", friendCount >= 1],
    ["two-friends", friendCount >= 2],
    ["letter", types.has("letter")],
  ];
  return conditions.filter(([, isMet]) => isMet).map(([occasion]) => occasion);
}
