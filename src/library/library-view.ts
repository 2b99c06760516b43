/**
 * The parts of the view that belong to the library's stable API. The nara has further parts, which
 * only the page uses.
 */

import type { Activity } from "../app/activity/activity.ts";
import type { KeptPostcardsView } from "../app/services/kept-postcards/kept-postcards.ts";
import type {
  FriendsView,
  MeView,
  NeighbourView,
  PlazaView,
  PostcardsView,
  Score,
  SyncView,
} from "../app/view/view.ts";
import type { NaraView as PageView } from "../app/view/view-parts.ts";
import { errorText, type Failure } from "../nara/base/failure.ts";
import type { NaraPreferences } from "../nara/identity/preferences.ts";
import { connectionErrors } from "../shared/connection-errors.ts";
import type { NaraBeliefs } from "./beliefs.ts";

/**
 * The state of a nara, as plain data. `nara.view()` returns a snapshot, and `nara.watch` follows one
 * part. Fields named `…AtMs` are Unix milliseconds. Parts that are not listed here are internal, and
 * may change in any release.
 *
 * @category View
 */
export interface NaraView {
  /** This nara's identity and appearance. */
  readonly me: MeView;
  /** The known naras of the village, online or not, in no particular order. */
  readonly neighbours: readonly NeighbourView[];
  /** The life, clout, aura and position of this nara, followed by those of each neighbour. */
  readonly beliefs: readonly NaraBeliefs[];
  /** Friends, invitations and blocked naras. */
  readonly friends: FriendsView;
  /** The postcards that this nara has sent or forwarded. */
  readonly postcards: PostcardsView;
  /** The postcards that the village has kept from the last week. */
  readonly keptPostcards: KeptPostcardsView;
  /** The results of the games that this nara has started with `play`. */
  readonly games: Score;
  /** Recent activity in the village, oldest first. */
  readonly activities: readonly Activity[];
  /** The preferences, which `setPreferences` changes. */
  readonly preferences: NaraPreferences;
  /** The connection to the plaza, which carries broadcasts. */
  readonly plaza:
    | Exclude<PlazaView, { state: "offline" }>
    | (Extract<PlazaView, { state: "offline" }> & { readonly error: { readonly message: string } });
  /** The connection to the mesh, which carries messages to single naras. */
  readonly mesh: {
    /** The number of this nara's village on its server, starting at 1. */
    readonly village: number;
    /** This nara's mesh address, if it has one. */
    readonly address: string | undefined;
    /** Why other naras cannot reach this nara. Undefined if they can. */
    readonly error: (Failure<"no-mesh"> & { readonly message: string }) | undefined;
  };
  /** The state of the server's encrypted copy of the user data. */
  readonly sync: SyncView;
  /**
   * Names the stored records that cannot be read, such as `record preferences/nickname`. The nara
   * runs without them, and keeps them in its storage until they are deleted. One stays listed until
   * sync or a backup brings the same or a newer version. A collection is checked when it is first used.
   */
  readonly unreadableRecords: readonly string[];
}

/** Adds an English message to the failure in a part of the view. */
export function toLibraryPart(name: string, value: unknown): unknown {
  if (name === "plaza") return toLibraryPlaza(value as PageView["plaza"]);
  return name === "mesh" ? toLibraryMesh(value as PageView["mesh"]) : value;
}

const toLibraryPlaza = (plaza: PageView["plaza"]): NaraView["plaza"] =>
  plaza.state === "offline"
    ? { ...plaza, error: { ...plaza.error, message: errorText(connectionErrors, plaza.error) } }
    : plaza;

const toLibraryMesh = (mesh: PageView["mesh"]): NaraView["mesh"] => ({
  ...mesh,
  error: mesh.error && { ...mesh.error, message: mesh.error.detail },
});
