/**
 * The friends service: contacts, and the letters, waves, teases and game moves that friends
 * exchange (docs/explanation/friends.md). All of this is user data, and not part of the ledger.
 *
 * Commands identify a friend by public key. The conversation commands only write user data, so they
 * work offline. The outbox observes the change and sends the mail.
 */

import * as v from "valibot";
import type { Failure } from "../../../nara/base/failure.ts";
import { createListeners } from "../../../nara/base/listeners.ts";
import { msOf } from "../../../nara/base/nanoseconds.ts";
import type { Cancel } from "../../../nara/base/ports.ts";
import { err, ok, type Result } from "../../../nara/base/result.ts";
import { keySchema } from "../../../nara/base/schemas.ts";
import { cleanText, excessCharacters, isBlank } from "../../../nara/codec/written-text.ts";
import { builtInService } from "../../../nara/runtime/service.ts";
import { command, shortText } from "../../../nara/runtime/service-api.ts";
import { activityFeedService } from "../../activity/feed.ts";
import { directMail } from "../../base/direct-mail.ts";
import { type Hand, hands } from "../../base/hands.ts";
import { awaitsConnection } from "../../base/server-api.ts";
import { type DreamPicture, dreamPictureSchema } from "../../user-data/dream-picture.ts";
import type { Transaction } from "../../user-data/user-data.ts";
import { gateService, type NaraGate } from "../gate.ts";
import { naraCacheService } from "../nara-cache.ts";
import { removalsService } from "../removals.ts";
import { befriendingCommands } from "./befriending.ts";
import {
  blockedCards,
  blockedNaras,
  deletedFriends,
  deleteRequestFrom,
  type FriendsContext,
  findFriend,
  friendships,
  indexContacts,
  listFriends,
  maxBlocked,
  profiles,
} from "./contacts.ts";
import {
  type Conversations,
  findCurrentGame,
  listGames,
  messageRecordId,
  messageStates,
  messages,
  sequenceFloors,
  unsentMark,
} from "./conversations.ts";
import { currentCard, type FriendProfile } from "./current-card.ts";
import { followDeletedFriends } from "./deleted-friends.ts";
import { conversationView, friendsView, toMessageView } from "./friends-view.ts";
import { letterLimit } from "./letter-limit.ts";
import { cardSchema, type MessageContent, type NaraCard, newToken } from "./mail.ts";
import { listMailActivities } from "./mail-activity.ts";
import { createMailSender, mailSenderNeeds } from "./mail-sender.ts";
import { createMailReceiver } from "./mailbox.ts";
import { trackRemoteFriends } from "./remote-friends.ts";

/**
 * The server pushes new-mail notifications. Polling is only a fallback for lost notifications, and
 * for a server that has lost its data.
 */
const pollIntervalMs = 300_000;

export const friendsService = builtInService({
  name: "friends",
  needs: {
    feed: activityFeedService,
    cache: naraCacheService,
    gate: gateService,
    removals: removalsService,
    ...mailSenderNeeds,
  },
  messages: [directMail],
  setup(context, needs) {
    const { cache, feed, gate, presence, sync, userData } = needs;
    const { nara, myCard, conversations, mailbox, outbox } = createMailSender(context, needs);
    const { me, server } = nara;
    const remoteFriends = trackRemoteFriends(nara, () => updateProfiles());
    const deletions = followDeletedFriends(nara, needs);
    const mailReceiver = createMailReceiver(nara, {
      sync,
      mailbox,
      conversations,
      sendReceipt: outbox.sendReceipt,
      onMailFrom(key) {
        outbox.heardFrom(key);
        remoteFriends.heardFrom(key);
        deletions.heardFrom(key);
      },
    });
    // Respond only once the mail is stored, because the sender of a friend request does not retry.
    nara.onRequest(directMail, async ({ payload }) =>
      (await mailReceiver.receiveDirect(payload.sealed)) ? {} : undefined,
    );
    const profileOf = (card: NaraCard): FriendProfile =>
      currentCard(card, conversations, cache.records.get(card.name), remoteFriends.of(card));
    /** Returns the card of a nara as the user knows it: as a friend, a neighbour or a sleeper. */
    const findCard = (key: string, name: string): NaraCard | undefined => {
      const friend = findFriend(userData, key);
      const known = [presence.neighbour(name)?.status, cache.records.get(name)];
      const found = friend ? profileOf(friend.card) : known.find((it) => it?.publicKey === key);
      const card = v.safeParse(cardSchema, { name, ...found, key });
      return card.success ? card.output : undefined;
    };
    const characterOf = (name: string, key: string) => {
      const record = cache.records.get(name);
      return record?.publicKey === key ? record.character : undefined;
    };
    const view = () =>
      friendsView(nara, { conversations, mailbox, gate, profileOf, characterOf, myCard });
    userData.onChange(nara.viewChanged);
    const refreshActivities = feed.addSource(() => listMailActivities(view(), me.name));
    userData.onChange(refreshActivities);
    gate.onChange(refreshActivities);
    gate.useContacts(indexContacts(userData));

    let cardsByName = new Map<string, readonly NaraCard[]>();
    const profileChanges = createListeners<string>(nara.log);
    /** Passes the friends' profiles on to the list of neighbours, the directory and the cache. */
    const updateProfiles = async (): Promise<void> => {
      const [cards, before] = [listFriends(userData).map(({ card }) => card), cardsByName];
      cardsByName = new Map();
      for (const card of cards)
        cardsByName.set(card.name, [...(cardsByName.get(card.name) ?? []), card]);
      for (const name of new Set([...before.keys(), ...cardsByName.keys()]))
        profileChanges.notify(name);
      nara.viewChanged();
      await cache.load();
      for (const { key, ...profile } of cards.map(profileOf))
        nara.directory.offerAppearance({ ...profile, publicKey: key }, "card");
      cache.retain(cards.map(({ key }) => key));
    };
    userData.watch(friendships, () => void updateProfiles());
    userData.watch(profiles, () => void updateProfiles());
    cache.onChange((name) => cardsByName.has(name) && nara.viewChanged());

    const poll = (): void => {
      mailbox.invalidate();
      // Fetch before sending. The mailbox may hold delivery receipts, which make it unnecessary to
      // resend those messages.
      void mailReceiver.fetch().then(outbox.flush);
    };
    const onConnectionChange = (): void => {
      nara.viewChanged();
      if (awaitsConnection(server.state())) return;
      outbox.reconnected();
      remoteFriends.refresh();
      poll();
    };

    let subscriptions: readonly Cancel[] = [];
    return {
      conversations,
      names: () => cardsByName.keys(),
      /** Returns the friends with this name who are neither blocked nor deleted. */
      named: (name: string): readonly FriendProfile[] =>
        (cardsByName.get(name) ?? [])
          .filter((card) => gate.standingOf(card) === "friend")
          .map(profileOf),
      /** Calls a listener with each name for which `named` may have a new answer. */
      onProfileChange: profileChanges.add,
      flushOutbox: outbox.flush,
      start() {
        subscriptions = [
          server.onStateChange(onConnectionChange),
          server.onMail(mailReceiver.fetch),
          // The server holds back a blocked nara's mail until the unblock.
          cache.onRemoval((it) => cache.removalOf(it) ?? mailReceiver.fetch()),
          presence.onNeighbourChange(({ after }) =>
            outbox.neighbourChanged(after.status.publicKey),
          ),
          userData.onChange(outbox.flush),
          userData.watch(friendships, remoteFriends.refresh),
          nara.every(() => pollIntervalMs, poll),
        ];
        onConnectionChange();
      },
      stop() {
        for (const cancel of subscriptions) cancel();
        for (const part of [mailReceiver, outbox, mailbox, remoteFriends]) part.stop();
      },
      views: { friends: view },
      commands: {
        ...befriendingCommands(nara, { conversations, mailbox, outbox, myCard, gate }),
        ...conversationCommands(nara, conversations, gate, findCard),
      },
    };
  },
});

function conversationCommands(
  nara: FriendsContext,
  conversations: Conversations,
  { standingOf, validateRecipient }: NaraGate,
  findCard: (key: string, name: string) => NaraCard | undefined,
) {
  const { userData } = nara;

  const send = (transaction: Transaction, key: string, content: MessageContent) => {
    const [id, atMs] = [newToken(nara.random), msOf(nara.clock.nowNs())];
    const message = conversations.append(transaction, key, { id, atMs, content });
    return ok(toMessageView(conversations, key, message));
  };

  const writeLetter = (
    transaction: Transaction,
    key: string,
    written: string,
    dream?: DreamPicture,
  ) => {
    const text = cleanText(written).trim();
    const excess = excessCharacters(text, letterLimit);
    if (isBlank(text)) return err({ code: "empty-letter" });
    if (excess > 0) return err({ code: "long-letter", max: letterLimit.characters, excess });
    return send(transaction, key, { type: "letter", text, ...(dream && { dream }) });
  };

  const greet = (transaction: Transaction, key: string, type: "wave" | "tease") => {
    const { mine, undelivered } = conversations.with(key);
    const last = mine[type].at(-1);
    if (last !== undefined && undelivered.has(last)) return err({ code: "still-on-its-way" });
    return send(transaction, key, { type });
  };

  const play = (transaction: Transaction, key: string, hand: Hand) => {
    const game = findCurrentGame(listGames(conversations.with(key)));
    if (game?.state === "their turn") return err({ code: "their-turn" });
    const reply = game?.state === "my turn" && { game: game.id };
    return send(transaction, key, { type: "move", hand, ...reply });
  };

  const historyWith = (_: Transaction, key: string) =>
    // The gate would leave an empty list, as if there were no messages.
    standingOf({ key }) === "blocked"
      ? err({ code: "blocked" })
      : ok(
          conversations.with(key).all.map((message) => toMessageView(conversations, key, message)),
        );

  const conversationWith = (_: Transaction, key: string, count: number, firstShownId?: string) =>
    ok(conversationView(conversations, key, count, firstShownId));

  const markRead = (transaction: Transaction, key: string, ids: readonly string[]) => {
    const wanted = new Set(ids);
    for (const { id } of conversations.with(key).unread)
      if (wanted.has(id)) transaction.set(messageStates, messageRecordId(key, id), "read");
    return ok(undefined);
  };

  const removeFriend = (transaction: Transaction, key: string) => {
    transaction.delete(friendships, key);
    transaction.delete(profiles, key);
    if (userData.get(deletedFriends, key)) transaction.delete(deletedFriends, key);
    transaction.set(sequenceFloors, key, conversations.sequenceOf(key));
    for (const { id } of conversations.with(key).all) {
      transaction.delete(messages, messageRecordId(key, id));
      if (userData.local.has(unsentMark(key, id)))
        transaction.setLocal(unsentMark(key, id), undefined);
    }
    for (const id of userData.unreadable.ids(messages))
      if (id.startsWith(messageRecordId(key, ""))) transaction.delete(messages, id);
    return ok(undefined);
  };

  const block = (key: string, name: string, shouldBlock: boolean) =>
    userData.transact((transaction) => {
      if (!shouldBlock) {
        transaction.delete(blockedCards, key);
        return ok(transaction.delete(blockedNaras, key));
      }
      if (userData.entries(blockedNaras).length >= maxBlocked)
        return err({ code: "too-many-blocked", max: maxBlocked });
      deleteRequestFrom(userData, transaction, key);
      const card = findCard(key, name);
      if (card !== undefined) transaction.set(blockedCards, key, card);
      return ok(transaction.set(blockedNaras, key, name));
    });

  /**
   * Wraps a command so that it runs in a transaction, and fails unless `key` belongs to a friend.
   */
  const withFriend = <Args extends readonly unknown[], Outcome extends Result<unknown, Failure>>(
    run: (transaction: Transaction, key: string, ...args: Args) => Outcome,
  ) => ({
    sends: false,
    run: (key: string, ...args: Args) =>
      userData.transact((transaction) =>
        findFriend(userData, key) ? run(transaction, key, ...args) : err({ code: "not-a-friend" }),
      ),
  });

  /** Like `withFriend`, but also fails if the friend can receive nothing. */
  const withRecipient = <Args extends readonly unknown[], Outcome extends Result<unknown, Failure>>(
    run: (transaction: Transaction, key: string, ...args: Args) => Outcome,
  ) =>
    withFriend((transaction, key, ...args: Args) => {
      const name = findFriend(userData, key)?.card.name ?? "";
      return validateRecipient(name, key) ?? run(transaction, key, ...args);
    });

  return {
    /**
     * Sends a letter. Succeeds as soon as the letter is persisted on this device. `historyWith`
     * reports its delivery state.
     */
    writeLetter: command({
      takes: [keySchema, v.string()],
      ...withRecipient<[string], ReturnType<typeof writeLetter>>(writeLetter),
    }),
    /** Sends a letter with a dream picture. The text is the picture's caption. */
    sendDream: command({
      takes: [keySchema, v.string(), dreamPictureSchema],
      ...withRecipient<[string, DreamPicture], ReturnType<typeof writeLetter>>(writeLetter),
    }),
    greetFriend: command({
      takes: [keySchema, v.picklist(["wave", "tease"])],
      ...withRecipient(greet),
    }),
    /** Plays a hand: completes the game that the friend has started, or else starts a new one. */
    playWithFriend: command({ takes: [keySchema, v.picklist(hands)], ...withRecipient(play) }),
    /** Returns all messages of a conversation, oldest first. */
    historyWith: command({ takes: [keySchema], ...withFriend(historyWith) }),
    /**
     * Returns the given number of most recent letters and games, or more if an earlier letter is
     * unread. With the id of an entry, the result reaches back at least to that entry.
     */
    conversationWith: command({
      takes: [keySchema, v.pipe(v.number(), v.integer(), v.minValue(1)), v.optional(shortText)],
      ...withFriend(conversationWith),
    }),
    /** Takes the ids of the messages that were shown, because others may have arrived since. */
    markRead: command({ takes: [keySchema, v.array(shortText)], ...withFriend(markRead) }),
    /**
     * Removes a friend and deletes the conversation. The friend is not notified, but further mail
     * is rejected.
     */
    removeFriend: command({ takes: [keySchema], ...withFriend(removeFriend) }),
    /** Blocks or unblocks any nara, given its key and name. */
    block: command({ takes: [keySchema, shortText, v.boolean()], sends: false, run: block }),
  };
}
