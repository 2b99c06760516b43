/**
 * Stores the user's album: permanent records of postcards, stamps, games and checkpoints, which the
 * ledger would eventually forget. Each item is one immutable record, and is never deleted. The
 * collector (device/album-collector.ts) creates the items.
 */

import * as v from "valibot";
import { ok } from "../../../nara/base/result.ts";
import { textBy, wholeNumber } from "../../../nara/base/schemas.ts";
import { appearanceEntries } from "../../../nara/identity/appearance-schema.ts";
import { service } from "../../../nara/runtime/service.ts";
import { command, shortText } from "../../../nara/runtime/service-api.ts";
import { collection } from "../../user-data/records.ts";
import { userDataService } from "../../user-data/user-data.ts";
import { gateService } from "../gate.ts";
import { removalsService } from "../removals.ts";

const { aura } = appearanceEntries;

const kindSchema = v.picklist(["postcard", "resident-postcard", "stamp", "game", "checkpoint"]);

const albumItemSchema = v.object({
  /** A unique id that starts with the item's kind. */
  id: v.string(),
  kind: kindSchema,
  /** A snapshot of the nara that the item belongs to. */
  nara: v.object({ name: v.string(), ...appearanceEntries }),
  atMs: v.number(),
  /** When a postcard was sent, or 0 for other kinds. */
  sentAtMs: v.number(),
  /** The text of a postcard. Empty for items without one. */
  text: textBy("from"),
  /** For a postcard that the user replied to, the verified key of its author. */
  authorKey: v.optional(v.string()),
  /** The visitor whom that postcard welcomes by name. */
  addressee: v.optional(textBy("named")),
  /** A checkpoint's statistics. Absent for other kinds. */
  figures: v.optional(
    v.object({ restarts: v.number(), uptimeS: v.number(), firstSeenAtMs: v.number() }),
  ),
  /** The naras that took part, such as the carriers of a postcard or the voters of a checkpoint. */
  marks: v.array(
    v.object({
      nara: textBy("named"),
      /** The colours are "" if the nara's aura was unknown. */
      aura,
      stamp: v.string(),
      atMs: v.number(),
      /** The signature of a postcard's hop, or "" for other kinds. */
      signature: v.string(),
    }),
  ),
});
export type AlbumItem = v.InferOutput<typeof albumItemSchema>;

export const albumItems = collection("souvenirs", albumItemSchema);
/**
 * Postcards from residents. The user's first write to a collection normally turns on sync with the
 * server. These postcards arrive without any user action, so they have a separate collection that
 * does not turn on sync (`isAutomatic`).
 */
export const residentPostcards = collection("resident-postcards", albumItemSchema, {
  isAutomatic: true,
});
const collections = [albumItems, residentPostcards];

const querySchema = v.object({
  kinds: v.optional(v.array(kindSchema)),
  /** Selects the items in which this nara took part. */
  nara: v.optional(shortText),
  /** Selects only this many of the newest items, and beyond them those from `sinceMs` on. */
  count: v.optional(wholeNumber(0)),
  sinceMs: v.optional(v.number()),
});
export type AlbumQuery = v.InferOutput<typeof querySchema>;

const newestFirst = (a: AlbumItem, b: AlbumItem): number =>
  b.atMs - a.atMs || (a.id < b.id ? -1 : 1);

/** In an item with an `authorKey`, the first mark is the author's. */
const narasIn = ({ nara, marks, authorKey }: AlbumItem) => [
  { name: nara.name, key: undefined },
  ...marks.map((mark, index) => ({ name: mark.nara, key: index === 0 ? authorKey : undefined })),
];

export const albumService = service({
  name: "album",
  needs: { userData: userDataService, removals: removalsService, gate: gateService },
  setup(nara, { userData, removals, gate }) {
    const list = (): AlbumItem[] =>
      collections.flatMap((source) => userData.entries(source).map(([, item]) => item));
    const onNarasChange = removals.addSource(() => list().flatMap(narasIn));
    let revision = 0;
    for (const source of collections)
      userData.watch(source, (ids) => {
        revision += ids.length;
        onNarasChange();
        nara.viewChanged();
      });

    /** Adds the items that `select` returns for the stored ones, except those whose id exists. */
    const add = (select: (stored: readonly AlbumItem[]) => readonly AlbumItem[]) =>
      userData.update((transaction) => {
        for (const item of select(list())) {
          const target = item.kind === "resident-postcard" ? residentPostcards : albumItems;
          if (userData.get(target, item.id) === undefined) transaction.set(target, item.id, item);
        }
      });

    /** Hides the games and stamps that involve a blocked nara. All other items stay. */
    const isShown = (item: AlbumItem): boolean =>
      (item.kind !== "game" && item.kind !== "stamp") ||
      narasIn(item).every((mark) => gate.standingOf(mark) !== "blocked");
    const find = ({ kinds, nara: name, count = Infinity, sinceMs = Infinity }: AlbumQuery) =>
      list()
        .filter(({ kind }) => kinds?.includes(kind) ?? true)
        .filter(({ marks }) => name === undefined || marks.some((mark) => mark.nara === name))
        .filter(isShown)
        .sort(newestFirst)
        .filter(({ atMs }, index) => index < count || atMs >= sinceMs);
    /** Reads in a transaction, which waits until the user data is loaded. */
    const read = <Value>(select: () => Value) => userData.transact(() => ok(select()));

    return {
      add,
      /** The items are too large for the view. Pages refetch them when `revision` changes. */
      views: { album: () => ({ revision }) },
      commands: {
        /** Returns the items that match a query, or else all, newest first. */
        listAlbumItems: command({
          takes: [v.optional(querySchema)],
          sends: false,
          onlyReads: true,
          run: (query?: AlbumQuery) => read(() => find(query ?? {})),
        }),
        countAlbumItems: command({
          takes: [querySchema],
          sends: false,
          onlyReads: true,
          run: (query: AlbumQuery) => read(() => find(query).length),
        }),
        /** Returns when each of this nara's postcards came home. */
        listPostcardReturns: command({
          takes: [],
          sends: false,
          onlyReads: true,
          run: () =>
            read(() =>
              list().flatMap((item) =>
                item.kind === "postcard" && item.nara.id === nara.me.id ? item.atMs : [],
              ),
            ),
        }),
      },
    };
  },
});
