/**
 * Pats, and the sites on which the user shows the nara (docs/explanation/embedding.md).
 *
 * The server's tallies only grow, and this service copies them. The records of a tally have its count
 * as their timestamp, so the highest count wins on all devices, in any order.
 */

import * as v from "valibot";
import { err, ok } from "../../../nara/base/result.ts";
import { createBackgroundTask } from "../../../nara/runtime/background-task.ts";
import { builtInService } from "../../../nara/runtime/service.ts";
import { command, shortText } from "../../../nara/runtime/service-api.ts";
import { appPorts } from "../../base/app-ports.ts";
import { timeSchema } from "../../base/schemas.ts";
import { type ApiResult, apiLimits, siteSchema, tallySchema } from "../../base/server-api.ts";
import { collection, recordKey } from "../../user-data/records.ts";
import {
  changedAtMs,
  type Transaction,
  type UserData,
  userDataService,
} from "../../user-data/user-data.ts";
import { deviceSyncService } from "../user-data/device-sync.ts";
import { newToken } from "./mail.ts";

/**
 * Anonymous greetings from those who view this nara on a shared page or in an embed.
 *
 * @category View
 */
export interface Pats {
  /** The latest pats, oldest first. Only pats from a site that the user has listed have a `site`. */
  pats: { id: string; atMs: number; count: number; isRead: boolean; site?: string | undefined }[];
  /** The total number of pats. */
  patCount: number;
}

/** The websites on which the user shows the nara. */
export interface SitesView {
  readonly all: readonly { readonly id: string; readonly site: string }[];
  readonly showsNickname: boolean;
  /**
   * Whether the server has this list. `refused`: it has answered, but had no capacity for all of it.
   * `offline`: it does not respond, or does not store such lists.
   */
  readonly state: "saved" | "saving" | "refused" | "offline";
}

export const maxSites = apiLimits.sites / 2;
/** The number of read batches that are remembered of each tally. */
const maxBatches = 10;
/** Batches that are this close in time may be joined. */
const joinWithinMs = 6 * 3_600_000;
/** The server announces pats. Polling covers lost announcements, and a server that has lost the list. */
const pollIntervalMs = 300_000;

const listingSchema = v.object({ site: siteSchema, spelling: v.optional(shortText) });
/** The user's sites, by a random id. Listing a site again gives it a new id. */
const listings = collection("sites", listingSchema);
/** Has the single id `isShown`. */
const siteNickname = collection("site-nickname", v.boolean());
const automatic = { isAutomatic: true };
const tallies = collection("pat-tallies", tallySchema, automatic);
const mark = { atMs: timeSchema, count: v.number() };
/** What a tally was each time that the user read it. A batch is the pats between two marks. */
const readMarks = collection("pat-marks", v.array(v.object(mark)), automatic);
/** The pats that earlier releases have collected, in the single record `all`. */
const earlierPats = collection(
  "pats",
  v.object({ pats: v.array(v.object({ ...mark, isRead: v.boolean() })), patCount: v.number() }),
  automatic,
);

/** Returns the marks of a tally, followed by the tally itself if it has unread pats. */
function marksOf(userData: UserData, { id, count, atMs }: v.InferOutput<typeof tallySchema>) {
  const read = userData.get(readMarks, id) ?? [{ atMs: 0, count: 0 }];
  const last = read.at(-1)?.count ?? 0;
  return {
    marks: count > last ? [...read, { atMs, count }] : read,
    last,
    unreadId: count > last ? `${id} ${last}` : undefined,
  };
}

export function readPats(userData: UserData): Pats {
  const earlier = userData.get(earlierPats, "all");
  const pats: Pats["pats"] = earlier?.pats.map((pat) => ({ ...pat, id: `${pat.atMs}` })) ?? [];
  let patCount = earlier?.patCount ?? 0;
  for (const [id, tally] of userData.entries(tallies)) {
    const { marks, last } = marksOf(userData, tally);
    const listing = userData.get(listings, tally.listing ?? "");
    const site = listing?.spelling ?? listing?.site;
    for (const [index, { atMs, count }] of marks.slice(1).entries()) {
      const from = marks[index]?.count ?? 0;
      pats.push({ id: `${id} ${from}`, atMs, count: count - from, isRead: count <= last, site });
    }
    patCount += tally.count;
  }
  pats.sort((a, b) => a.atMs - b.atMs);
  const isRecent = (index: number): boolean => pats.length - index <= 3 * maxBatches;
  return { pats: pats.filter(({ isRead }, index) => !isRead || isRecent(index)), patCount };
}

function markRead(userData: UserData, transaction: Transaction, ids?: readonly string[]): void {
  const isMeant = (id: string): boolean => ids?.includes(id) ?? true;
  const earlier = userData.get(earlierPats, "all");
  if (earlier) {
    const pats = earlier.pats.map((pat) =>
      isMeant(`${pat.atMs}`) ? { ...pat, isRead: true } : pat,
    );
    transaction.set(earlierPats, "all", { ...earlier, pats });
  }
  for (const [id, tally] of userData.entries(tallies)) {
    const { marks, unreadId } = marksOf(userData, tally);
    if (unreadId === undefined || !isMeant(unreadId)) continue;
    // Dropping the first mark forgets a batch. Dropping another joins two, which keeps a day's sum.
    const joined = marks.findIndex(
      ({ atMs }, index) => index > 0 && (marks[index + 1]?.atMs ?? Infinity) - atMs < joinWithinMs,
    );
    if (marks.length > maxBatches + 1) marks.splice(Math.max(0, joined), 1);
    transaction.set(readMarks, id, marks, tally.count);
  }
}

export const patsService = builtInService({
  name: "pats",
  needs: { userData: userDataService, sync: deviceSyncService, ports: appPorts },
  setup(nara, { userData, sync, ports: { server } }) {
    /** The server's last response. */
    let known: ApiResult<"pats.sync"> | undefined;
    let outcome: "pending" | "answered" | "failed" = "pending";
    /** Whether the list or the connection has changed since the current run began. */
    let hasChanged = false;
    const listed = () => userData.entries(listings).map(([id, listing]) => ({ id, ...listing }));
    const recordOf = (id: string) => userData.records.get(recordKey(listings, id));
    const isOnServer = (id: string): boolean => known?.sites.some((it) => it.id === id) ?? false;
    /** Two devices may have listed the same site. */
    const distinct = () => [...new Map(listed().map((it) => [it.site, it])).values()];

    const choice = () => ({
      isShown: userData.get(siteNickname, "isShown") ?? false,
      atMs: changedAtMs(userData, siteNickname, "isShown") ?? 0,
    });

    const exchange = async () => {
      if (!(await sync.ensurePulled())) return err("unavailable");
      // The list of removals is bounded, so those that the server still needs come last.
      const rankOf = (id: string): string => `${+isOnServer(id)}${recordOf(id)?.version}`;
      const response = await server.request("pats.sync", {
        sites: listed()
          .map(({ id, site }) => ({ id, site }))
          .slice(0, apiLimits.sites),
        removed: userData
          .ids(listings)
          .filter((id) => recordOf(id)?.value === null)
          .sort((a, b) => (rankOf(a) < rankOf(b) ? -1 : 1))
          .slice(-apiLimits.removedSites),
        tallies: userData
          .entries(tallies)
          .map(([, tally]) => tally)
          .sort((a, b) => a.atMs - b.atMs)
          .slice(-apiLimits.sites),
        nickname: choice(),
      });
      if (!response.ok) return response;
      const entry = response.value;
      known = entry;
      return userData.update((transaction) => {
        for (const tally of entry.tallies) transaction.set(tallies, tally.id, tally, tally.count);
        // Without sync, only the server knows what another device has listed or removed.
        for (const { id, site } of entry.sites)
          if (!recordOf(id)) transaction.set(listings, id, { site }, 0);
        const { isShown = false, atMs = 0 } = entry.nickname ?? {};
        if (atMs > choice().atMs) transaction.set(siteNickname, "isShown", isShown, atMs);
        for (const id of entry.removed) transaction.delete(listings, id);
      });
    };
    const task = createBackgroundTask(
      nara,
      async () => {
        hasChanged = false;
        const result = await exchange();
        if (!hasChanged) outcome = result.ok ? "answered" : "failed";
        nara.viewChanged();
        return result.ok || result.error === "unsupported" || server.state() !== "connected";
      },
      () => (server.state() === "connected" ? pollIntervalMs : undefined),
    );
    const refresh = (): void => {
      outcome = "pending";
      hasChanged = true;
      nara.viewChanged();
      if (server.state() === "connected") void task.run();
    };

    const state = (): SitesView["state"] => {
      if (server.state() !== "connected" || outcome === "failed") return "offline";
      if (outcome === "pending") return "saving";
      const all = listed();
      const isSame = all.length === known?.sites.length && all.every(({ id }) => isOnServer(id));
      return isSame && choice().isShown === (known?.nickname?.isShown ?? false)
        ? "saved"
        : "refused";
    };

    let subscriptions: readonly (() => void)[] = [];
    return {
      start() {
        subscriptions = [
          server.onStateChange(refresh),
          server.onMail(() => task.runSoon(1000)),
          userData.watch(listings, refresh),
          userData.watch(siteNickname, refresh),
        ];
        refresh();
      },
      stop() {
        for (const cancel of subscriptions) cancel();
        task.stop();
      },
      views: {
        sites: (): SitesView => ({
          all: distinct()
            .sort((a, b) => (a.site < b.site ? -1 : 1))
            .map(({ id, site, spelling }) => ({ id, site: spelling ?? site })),
          showsNickname: choice().isShown,
          state: state(),
        }),
      },
      commands: {
        /** Lists a website, given its host name. The nara can be the host there, and its pats are named. */
        addSite: command({
          takes: [listingSchema],
          sends: false,
          run: (listing: v.InferOutput<typeof listingSchema>) =>
            userData.transact((transaction) => {
              const all = distinct();
              if (all.some(({ site }) => site === listing.site)) return ok(undefined);
              if (all.length >= maxSites) return err({ code: "too-many-sites", max: maxSites });
              return ok(transaction.set(listings, newToken(nara.random), listing));
            }),
        }),
        /** Takes the `id` of a site. Its pats, also the earlier ones, are no longer named. */
        removeSite: command({
          takes: [shortText],
          sends: false,
          run: (siteId: string) =>
            userData.update((transaction) => {
              for (const { id, site } of listed())
                if (site === userData.get(listings, siteId)?.site) transaction.delete(listings, id);
            }),
        }),
        /** Chooses whether the listed sites show the nara's nickname. */
        showNicknameOnSites: command({
          takes: [v.boolean()],
          sends: false,
          run: (isShown: boolean) =>
            userData.update(({ set }) => set(siteNickname, "isShown", isShown)),
        }),
        /** Marks the pats with these ids as read, or all pats. */
        markPatsRead: command({
          takes: [v.optional(v.array(shortText))],
          sends: false,
          run: (ids?: readonly string[]) =>
            userData.update((transaction) => markRead(userData, transaction, ids)),
        }),
      },
    };
  },
});
