/**
 * Friends, and all that they send to each other: letters, waves, teases and moves. It belongs to the person, so it
 * is on the device and not in the ledger (docs/explanation/friends.md). Commands name a friend by key.
 */
import { bytesToHex } from "@noble/hashes/utils.js";
import * as v from "valibot";
import { type Hand, hands } from "../../base/hands.ts";
import { msOf } from "../../base/nanoseconds.ts";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import { cleanText, excessCharacters, isBlank } from "../../codec/written-text.ts";
import { service } from "../../runtime/service.ts";
import { command, shortText } from "../../runtime/service-api.ts";
import { sealOf } from "../rock-paper-scissors/rules.ts";
import { befriendingCommands } from "./befriending.ts";
import {
  addEntry,
  type Friend,
  friendIn,
  type HistoryEntry,
  mergeInto,
  readCircle,
} from "./circle.ts";
import { createCourier } from "./courier.ts";
import { followFarFriends } from "./far-friends.ts";
import { friendsView, type MomentView, momentOf } from "./friends-view.ts";
import { gamesWith } from "./games.ts";
import { keepCircle } from "./kept-circle.ts";
import { letterLimit, maxMuted } from "./limits.ts";
import { keySchema, type NaraCard } from "./mail.ts";
import { bell, collect, find, handOver, leave } from "./messages.ts";
import { takeMail } from "./take-mail.ts";

export interface FriendsParts {
  /** How this nara looks now. */
  looks(): Pick<NaraCard, "nickname" | "aura">;
}

const maxPatsKept = 10;

export const createFriends = (parts: FriendsParts) =>
  service("friends", [collect, leave, find, bell, handOver], (nara) => {
    const { me, personality } = nara;
    const kept = keepCircle(nara);
    const { circle, save } = kept;
    const texts = () => nara.texts().friends;
    const nowMs = (): number => msOf(nara.clock.nowNs());
    const newToken = (): string => bytesToHex(nara.random.bytes(16));
    const myCard = (): NaraCard => ({
      ...{ key: me.publicKey, name: me.name, id: me.id, personality },
      ...parts.looks(),
    });
    let isInFront = false;

    const farFriends = followFarFriends(nara, circle);
    const courier = createCourier(nara, {
      onVisited: farFriends.check,
      kept,
      myCard,
      newToken,
      take(mail, atMs) {
        const { key, name } = mail.from;
        if (friendIn(circle, key)) farFriends.heardFrom(key);
        // A friend is known by key, whoever has its name now. A stranger must not come under the name of another.
        const isImpostor = !friendIn(circle, key) && (nara.keyring.keyOf(name) ?? key) !== key;
        return !isImpostor && takeMail(circle, mail, { atMs, newToken });
      },
      takePats(count) {
        circle.pats = [...circle.pats, { atMs: nowMs(), count, isRead: false }].slice(-maxPatsKept);
        circle.patCount += count;
        void save();
      },
    });

    nara.answer(bell, ({ from }) => {
      if (nara.trust.tierOf(from) !== "guide") return undefined;
      void courier.deliver();
      return { in_front: isInFront };
    });
    nara.answer(handOver, ({ payload }) => {
      void courier.receive(payload.sealed);
      return {};
    });

    /** Stores a change, and tells the post office. */
    const changed = async (): Promise<Outcome<void>> => {
      await save();
      void courier.deliver();
      return accept(undefined);
    };

    const send = async (
      friend: Friend,
      mail: Pick<HistoryEntry, "deed" | "hidden">,
      id = newToken(),
    ): Promise<Outcome<MomentView>> => {
      // Clocks differ, and an answer must not stand before its question.
      const atMs = Math.max(nowMs(), (friend.history.at(-1)?.atMs ?? 0) + 1);
      const entry: HistoryEntry = { id, atMs, isMine: true, state: "waiting", ...mail };
      addEntry(friend, entry);
      await changed();
      return accept(momentOf(friend.card.key, entry));
    };

    const writeLetter = (friend: Friend, written: string) => {
      const text = cleanText(written).trim();
      const excess = excessCharacters(text, letterLimit);
      if (isBlank(text)) return refuse(texts().emptyLetter);
      if (excess > 0) return refuse(texts().longLetter(letterLimit.characters, excess));
      return send(friend, { deed: { type: "letter", text } });
    };

    const greet = (friend: Friend, type: "wave" | "tease") => {
      const last = friend.history.findLast(({ isMine, deed }) => isMine && deed.type === type);
      const isOnItsWay = last !== undefined && last.state !== "delivered";
      return isOnItsWay ? refuse(texts().stillOnItsWay) : send(friend, { deed: { type } });
    };

    const play = (friend: Friend, hand: Hand) => {
      const games = gamesWith(friend);
      const asked = games.find(({ is }) => is === "my turn");
      if (asked !== undefined)
        return send(friend, { deed: { type: "answer", game: asked.id, hand } });
      if (games.some(({ is }) => is === "their turn")) return refuse(texts().theirTurn);
      const [game, hidden] = [newToken(), { hand, nonce: newToken() }];
      const seal = sealOf(me.publicKey, { game, ...hidden });
      return send(friend, { deed: { type: "challenge", seal }, hidden }, game);
    };

    const markRead = async (friend: Friend, what: "letters" | "others") => {
      for (const entry of friend.history)
        if (entry.state === "unread" && (entry.deed.type === "letter") === (what === "letters"))
          entry.state = "read";
      await save();
      return accept(undefined);
    };

    const remove = (friend: Friend) => {
      circle.friends = circle.friends.filter((one) => one !== friend);
      circle.removed.push({ key: friend.card.key, sinceMs: friend.sinceMs });
      return changed();
    };

    const mute = (key: string, name: string, isMuted: boolean) => {
      const others = circle.muted.filter((one) => one.key !== key);
      if (isMuted && others.length >= maxMuted) return refuse(texts().tooManyMuted(maxMuted));
      circle.muted = isMuted ? [...others, { key, name }] : others;
      circle.requests = circle.requests.filter(({ from }) => !isMuted || from.key !== key);
      return changed();
    };

    const unpackFriends = (packed: string) => {
      const other = readCircle(packed);
      if (other === undefined) return refuse(texts().damagedFriends);
      mergeInto(circle, other);
      return changed();
    };

    /** These commands keep their work until there is a connection. */
    const offline = <Args extends readonly unknown[], Result>(
      run: (...args: Args) => Outcome<Result> | Promise<Outcome<Result>>,
    ) => ({ sends: false, run: kept.afterLoading(run) });
    const withFriend = <Args extends readonly unknown[], Result>(
      run: (friend: Friend, ...args: Args) => Outcome<Result> | Promise<Outcome<Result>>,
    ) =>
      offline((key: string, ...args: Args) => {
        const friend = friendIn(circle, key);
        return friend === undefined ? refuse(texts().noFriend) : run(friend, ...args);
      });

    const reconnected = (): void => {
      farFriends.reconnected();
      courier.reconnected();
    };
    let stopListening = (): void => {};
    return {
      start() {
        stopListening = nara.mesh.onChange(reconnected);
        nara.onPlazaOpen(reconnected);
        return accept(undefined);
      },
      stop: () => stopListening(),
      views: {
        friends: () =>
          friendsView(circle, {
            myCard,
            farFriend: farFriends.of,
            atMs: nowMs(),
            postOffice: courier.postOffice(),
            pushKey: courier.pushKey(),
          }),
      },
      commands: {
        ...befriendingCommands(nara, { ...kept, courier, myCard, newToken }),
        /** Resolves when the letter is on the device. Its state is in `historyWith`. */
        writeLetter: command({ takes: [keySchema, v.string()], ...withFriend(writeLetter) }),
        greetFriend: command({
          takes: [keySchema, v.picklist(["wave", "tease"])],
          ...withFriend(greet),
        }),
        /** Answers the challenge of the friend, or else begins a game. */
        playWithFriend: command({ takes: [keySchema, v.picklist(hands)], ...withFriend(play) }),
        /** The oldest first. */
        historyWith: command({
          takes: [keySchema],
          ...withFriend(({ card, history }) =>
            accept(history.map((one) => momentOf(card.key, one))),
          ),
        }),
        markRead: command({
          takes: [keySchema, v.picklist(["letters", "others"])],
          ...withFriend(markRead),
        }),
        /** Also deletes the letters. The friend is not told, but its mail is refused. */
        removeFriend: command({ takes: [keySchema], ...withFriend(remove) }),
        /** For any nara, by key and name. */
        mute: command({ takes: [keySchema, shortText, v.boolean()], ...offline(mute) }),
        markPatsRead: command({
          takes: [],
          ...offline(async () => {
            for (const pats of circle.pats) pats.isRead = true;
            await save();
            return accept(undefined);
          }),
        }),
        /** Friends and letters as text, for a backup or another device. It is not encrypted. */
        packFriends: command({
          takes: [],
          ...offline(() => accept(JSON.stringify({ ...circle, push: "" }))),
        }),
        /** Adds the result of `packFriends`. */
        unpackFriends: command({ takes: [v.string()], ...offline(unpackFriends) }),
        /** Tells the post office how to notify the person; "" for not at all. */
        setPush: command({
          takes: [v.pipe(v.string(), v.maxLength(4000))],
          ...offline((push: string) => {
            circle.push = push;
            return changed();
          }),
        }),
        /** While the person looks at the nara, there are no notifications. */
        setInFront: command({
          takes: [v.boolean()],
          ...offline((is: boolean) => {
            isInFront = is;
            return accept(undefined);
          }),
        }),
      },
    };
  });

export type FriendsService = ReturnType<typeof createFriends>;
