/** Sample data for a friend and the messages from that friend. */
import type {
  FriendMessageView,
  FriendsView,
  FriendView,
  NeighbourView,
} from "../../app/view/view.ts";

type SampleMessage = Pick<FriendMessageView, "type"> & Partial<FriendMessageView>;

const never = { mine: 0, theirs: 0 };

/** Returns a friend with these messages. Messages are unread unless they specify a `state`. */
export function sampleFriend(
  { publicKey, name, nickname, id, aura, personality }: NeighbourView,
  messages: readonly SampleMessage[],
  overrides: Partial<FriendView> = {},
): Pick<FriendsView, "all" | "news"> {
  const key = publicKey;
  const news = messages.map(
    (message, at): FriendMessageView => ({
      id: `deed-${at}`,
      key,
      atMs: at,
      isMine: false,
      state: "unread",
      text: "",
      ...message,
    }),
  );
  const friend: FriendView = {
    key,
    name,
    nickname,
    id,
    aura,
    personality,
    sinceMs: 0,
    standing: "friend",
    lastLetter: null,
    game: null,
    lastResult: null,
    revision: 0,
    unreadLetters: news.filter(({ type, state }) => type === "letter" && state === "unread").length,
    elsewhere: null,
    lastSentState: undefined,
    score: { won: 0, lost: 0, drawn: 0 },
    counts: { letter: never, wave: never, tease: never },
    ...overrides,
  };
  return { all: [friend], news };
}
