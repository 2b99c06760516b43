/** The company of the user's nara in a website village: who is there, and which scene they play. */

import { createEffect, createMemo, createSignal, on } from "solid-js";
import type { SleepingGuest } from "../../../app/view/sleeping-guest.ts";
import type { EmbeddedNara, NeighbourView } from "../../../app/view/view.ts";
import { maxSleepingGuests } from "../../../shared/server-contract.ts";
import { createMediaQuery } from "../../base/scoped.ts";
import { createQueryWith } from "../../context/query.ts";
import { createScenePlayer, type ScenePlayerOptions } from "../../features/scene/scene-player.ts";
import type { News } from "../../features/scene/scenes.ts";
import * as shown from "./shown-in-village.ts";

/** The server updates its list of recent guests at this interval. */
const sleepersPollMs = 60_000;

interface CompanyOptions
  extends Pick<ScenePlayerOptions, "page" | "names" | "stage" | "slotCount" | "onScene"> {
  pinnedName(): string | undefined;
  host(): EmbeddedNara | undefined;
  keptName(): string | undefined;
  showsOthers(): boolean;
}

export type Company = ReturnType<typeof createCompany>;

/** Must be called under a Solid owner, while the user's nara is running. */
export function createCompany(options: CompanyOptions) {
  const { client } = options.page;
  const { me } = client.view;
  const hostName = createMemo(() => options.host()?.name);
  const showsOthers = createMemo(options.showsOthers);
  const neighbours = createMemo(() => shown.neighboursIn(client.view, hostName()));
  /** Whether the host's owner has brought it here, which its home takes for an absence. */
  const isHostHere = createMemo(() =>
    client.view.neighbours.some(
      ({ online, publicKey }) => online === "ONLINE" && publicKey === options.host()?.publicKey,
    ),
  );
  const [played, setPlayed] = createSignal<readonly News[]>([]);
  const startPlayer = () =>
    createScenePlayer({
      ...options,
      activities: () => client.view.activities,
      // Reading the slot count makes the player fill the slots that a larger stage has gained.
      extras() {
        options.slotCount();
        return shown.guestsFirst(neighbours());
      },
      waitsForOwnScene: () => false,
      shownPartOf: (news) =>
        shown.shownPartOf(news, (name) =>
          name === hostName() ? isHostHere() : shown.isShownBeside(hostName(), name),
        ),
      isPerson: shown.isGuest,
      onScene(crowd) {
        setPlayed(crowd);
        options.onScene(crowd);
      },
    });
  const player = createMemo(
    on([showsOthers, hostName], ([shows]) => (shows ? startPlayer() : undefined)),
  );
  createEffect(() => played().some((news) => player()?.isGone(news)) && setPlayed([]));
  const cast = createMemo((): readonly NeighbourView[] =>
    shown.guestsFirst(
      (player()?.cast() ?? []).flatMap(({ name }) =>
        name === hostName() ? [] : (player()?.neighbour(name) ?? []),
      ),
    ),
  );
  const recentGuests = createQueryWith(client, "listSleepingGuests", () => [], {
    pollIntervalMs: sleepersPollMs,
    refetchOn: () => shown.companyOf(me.name, neighbours()),
    key: "name",
  });
  const isNarrow = createMediaQuery("(width < 24rem)");
  const sleepers = createMemo((): readonly SleepingGuest[] =>
    shown.selectSleepers(
      (showsOthers() && recentGuests.value()) || [],
      [me.name, options.keptName(), hostName()].filter((name) => name !== undefined),
      [...neighbours(), ...cast()].map(({ name }) => name),
      // Each sleeper makes all naras smaller.
      isNarrow() ? 2 : 3,
    ),
  );
  return {
    me,
    neighbours,
    /** The neighbours on the stage. */
    cast,
    sleepers,
    /** The readers of the last week, including the user. */
    thisWeek() {
      const listed = recentGuests.value() ?? [];
      const others = listed.filter(({ name }) => name !== me.name && name !== options.keptName());
      return { count: others.length + 1, mayBeMore: listed.length >= maxSleepingGuests };
    },
    /** The activities of the last scene. */
    played,
    isHostHere,
    isActing: (name: string): boolean => player()?.isActing(name) === true,
  };
}
