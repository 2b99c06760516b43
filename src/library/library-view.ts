/**
 * The parts of the view that belong to the library's stable API. The nara has further parts, which
 * only the page uses.
 */

import type { Activity } from "../app/activity/activity.ts";
import type {
  FriendsView,
  MeView,
  NeighbourView,
  PlazaView,
  PostcardsView,
  Score,
  SyncView,
} from "../app/view/view.ts";
import type { NaraPreferences } from "../nara/identity/preferences.ts";

/**
 * The state of a nara, as plain data. `nara.view()` returns a snapshot, and `nara.watch` follows one
 * part. Fields named `…AtMs` are Unix milliseconds. Parts that are not listed here are internal, and
 * may change in any release.
 *
 * @category View
 */
export interface LibraryView {
  /** This nara's identity and appearance. */
  readonly me: MeView;
  /** The known naras of the village, online or not, in no particular order. */
  readonly neighbours: readonly NeighbourView[];
  /** Friends, invitations and blocked naras. */
  readonly friends: FriendsView;
  /** The postcards that this nara has sent or forwarded. */
  readonly postcards: PostcardsView;
  /** The results of the games that this nara has started with `play`. */
  readonly games: Score;
  /** Recent activity in the village, oldest first. */
  readonly activities: readonly Activity[];
  /** The preferences, which `setPreferences` changes. */
  readonly preferences: NaraPreferences;
  /** The connection to the plaza, which carries broadcasts. */
  readonly plaza: PlazaView;
  /** The connection to the mesh, which carries messages to single naras. */
  readonly mesh: {
    /** The number of this nara's village on its server, starting at 1. */
    readonly village: number;
    /** This nara's mesh address, if it has one. */
    readonly address: string | undefined;
    /** Why other naras cannot reach this nara. Undefined if they can. */
    readonly error: string | undefined;
  };
  /** The state of the server's encrypted copy of the user data. */
  readonly sync: SyncView;
}
