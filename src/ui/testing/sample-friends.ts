/** A made-up friend and what it has done. */
import type { FriendsView, FriendView, MomentView, NeighbourView } from "../../nara/view/view.ts";

type SampleDeed = Pick<MomentView, "type"> & Partial<MomentView>;

const never = { mine: 0, theirs: 0 };

/** The deeds are unread, unless they say otherwise. */
export function sampleFriend(
  { publicKey, name, nickname, id, aura, personality }: NeighbourView,
  deeds: readonly SampleDeed[],
  more: Partial<FriendView> = {},
): Pick<FriendsView, "all" | "news"> {
  const key = publicKey;
  const news = deeds.map(
    (deed, at): MomentView => ({
      ...{ id: `deed-${at}`, key, atMs: at, isMine: false, state: "unread", text: "" },
      ...deed,
    }),
  );
  const friend: FriendView = {
    ...{ key, name, nickname, id, aura, personality, sinceMs: 0, standing: "friend" },
    ...{ isBlocked: false, lastLetter: null, game: null, lastResult: null, revision: 0 },
    unreadLetters: news.filter(({ type, state }) => type === "letter" && state === "unread").length,
    elsewhere: null,
    lastSentState: undefined,
    score: { won: 0, lost: 0, drawn: 0 },
    counts: { letter: never, wave: never, tease: never },
    ...more,
  };
  return { all: [friend], news };
}
