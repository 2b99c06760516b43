/**
 * The album's souvenirs, with one immutable record for each. None is ever deleted. Pages create them from
 * what the view shows.
 */

import * as v from "valibot";
import { accept } from "../../base/outcome.ts";
import { builtInService } from "../../runtime/service.ts";
import { command } from "../../runtime/service-api.ts";
import { collection } from "../../user-data/records.ts";

const aura = v.object({ primary: v.string(), secondary: v.string() });

export const souvenirSchema = v.object({
  /** Unique among all souvenirs. It starts with the kind. */
  id: v.string(),
  kind: v.picklist(["postcard", "resident-postcard", "stamp", "game", "checkpoint"]),
  /** The nara that it belongs to, as it was then. */
  nara: v.object({
    name: v.string(),
    id: v.string(),
    aura,
    personality: v.object({
      agreeableness: v.number(),
      sociability: v.number(),
      chill: v.number(),
    }),
  }),
  atMs: v.number(),
  /** When a postcard was sent; 0 for other kinds. */
  sentAtMs: v.number(),
  /**
   * The message of a postcard that returned, or that the person has answered; otherwise "".
   * Earlier versions stored an English text for games and checkpoints.
   */
  text: v.string(),
  /**
   * The proven author of the postcard that the user has answered. Earlier versions stored the name
   * on the card without proof, so a quote without this key is attributed to nobody.
   */
  authorKey: v.optional(v.string()),
  /** Only checkpoints have them, except those that earlier versions stored. */
  figures: v.optional(
    v.object({ restarts: v.number(), uptimeS: v.number(), firstSeenAtMs: v.number() }),
  ),
  marks: v.array(
    v.object({
      nara: v.string(),
      /** Empty strings if it was unknown. */
      aura,
      stamp: v.string(),
      atMs: v.number(),
      /** "" for all kinds but postcards. */
      signature: v.string(),
    }),
  ),
});
export type Souvenir = v.InferOutput<typeof souvenirSchema>;

export const souvenirs = collection("souvenirs", souvenirSchema);
/** These arrive without any action of the user. */
const residentPostcards = collection("resident-postcards", souvenirSchema, { isAutomatic: true });
const collections = [souvenirs, residentPostcards];

const newestFirst = (a: Souvenir, b: Souvenir): number => b.atMs - a.atMs || (a.id < b.id ? -1 : 1);

export const albumService = builtInService({
  name: "album",
  setup(nara) {
    const { userData } = nara;
    const list = (): Souvenir[] =>
      collections.flatMap((source) => userData.entries(source).map(([, souvenir]) => souvenir));
    let revision = 0;
    for (const source of collections)
      userData.watch(source, (ids) => {
        revision += ids.length;
        nara.viewChanged();
      });

    const addSouvenirs = (found: readonly Souvenir[]) =>
      userData.update((transaction) => {
        for (const souvenir of found) {
          const target = souvenir.kind === "resident-postcard" ? residentPostcards : souvenirs;
          if (userData.get(target, souvenir.id) === undefined)
            transaction.set(target, souvenir.id, souvenir);
        }
      });

    return {
      /** The souvenirs are too large for the view. `revision` changes whenever they do. */
      views: { album: () => ({ revision }) },
      commands: {
        /** Returns all souvenirs, newest first. */
        listSouvenirs: command({
          takes: [],
          sends: false,
          run: () => userData.transact(() => accept(list().sort(newestFirst))),
        }),
        /** Idempotent: a souvenir whose id is known is ignored. */
        addSouvenirs: command({
          takes: [v.array(souvenirSchema)],
          sends: false,
          run: addSouvenirs,
        }),
      },
    };
  },
});
