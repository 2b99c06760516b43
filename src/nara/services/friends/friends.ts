/**
 * Friends and everything that they send to each other: letters, waves, teases and moves. This is user
 * data, not part of the ledger (docs/explanation/friends.md). Commands identify a friend by public key.
 * They only write user data, so they work offline; the outbox reacts to the change.
 */

import * as v from "valibot";
import { msOf } from "../../base/nanoseconds.ts";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import type { Cancel } from "../../base/ports.ts";
import { keySchema } from "../../base/schemas.ts";
import { cleanText, excessCharacters, isBlank, letterLimit } from "../../codec/written-text.ts";
import { type Hand, hands } from "../../events/gestures.ts";
import { builtInService, type ServiceContext } from "../../runtime/service.ts";
import { command, shortText } from "../../runtime/service-api.ts";
import { type DreamPicture, dreamPictureSchema } from "../../user-data/dream-picture.ts";
import type { Transaction } from "../../user-data/user-data.ts";
import { presenceService } from "../presence/presence.ts";
import { syncService } from "../user-data/sync.ts";
import { befriendingCommands } from "./befriending.ts";
import {
  blockedCards,
  blockedNaras,
  deleteRequestFrom,
  findFriend,
  friendships,
  isBlocked,
  maxBlocked,
  profiles,
  readPats,
  receivedPats,
} from "./contacts.ts";
import {
  type Conversations,
  findCurrentGame,
  indexConversations,
  listGames,
  messageRecordId,
  messageStates,
  messages,
  sequenceFloors,
} from "./conversations.ts";
import { followFarFriends } from "./far-friends.ts";
import { conversationView, friendsView, type MomentView, momentOf } from "./friends-view.ts";
import { cardSchema, directMail, type MessageContent, type NaraCard, newToken } from "./mail.ts";
import { createInbox, createMailbox } from "./mailbox.ts";
import { createOutbox } from "./outbox.ts";

/** The server reports new mail, so polling only covers lost notifications and a lost store. */
const pollIntervalMs = 300_000;
const maxRecentPats = 10;

export const friendsService = builtInService({
  name: "friends",
  needs: { presence: presenceService, sync: syncService },
  messages: [directMail],
  setup(nara, { presence, sync }) {
    const { me, personality, userData, server, settings } = nara;
    const nowMs = (): number => msOf(nara.clock.nowNs());
    const myCard = (): NaraCard => ({
      key: me.publicKey,
      name: me.name,
      id: me.id,
      personality,
      nickname: settings.manners.nickname,
      aura: presence.own.aura(),
    });
    const conversations = indexConversations(userData);
    const farFriends = followFarFriends(nara);
    const mailbox = createMailbox(nara, sync, myCard);
    const outbox = createOutbox(nara, { mailbox, conversations, myCard });
    const inbox = createInbox(nara, {
      sync,
      mailbox,
      conversations,
      sendReceipt: outbox.sendReceipt,
      onMailFrom(key) {
        outbox.heardFrom(key);
        farFriends.heardFrom(key);
      },
    });
    nara.answer(directMail, ({ payload }) => {
      void inbox.receiveDirect(payload.sealed);
      return {};
    });
    userData.onChange(nara.viewChanged);

    const takePats = async (): Promise<void> => {
      if (!userData.isPersistent || !(await sync.ensurePulled())) return;
      const taken = await server.request("pats.take", {});
      if (!taken.ok || taken.value === 0) return;
      await userData.update((transaction) => {
        const { pats, patCount } = readPats(userData);
        transaction.set(receivedPats, "all", {
          pats: [...pats, { atMs: nowMs(), count: taken.value, isRead: false }].slice(
            -maxRecentPats,
          ),
          patCount: patCount + taken.value,
        });
      });
    };

    const poll = (): void => {
      mailbox.invalidate();
      // Fetching first avoids resending messages whose receipts are waiting.
      void inbox.fetch().then(outbox.flush).then(takePats);
    };
    const onConnectionChange = (): void => {
      nara.viewChanged();
      if (server.state() === "disconnected") return;
      outbox.reconnected();
      farFriends.refresh();
      poll();
    };

    let subscriptions: readonly Cancel[] = [];
    return {
      start() {
        subscriptions = [
          server.onStateChange(onConnectionChange),
          server.onMail(() => void inbox.fetch().then(takePats)),
          userData.onChange(outbox.flush),
          userData.watch(friendships, farFriends.refresh),
          // Mail may be waiting from friends that a restored backup has just added.
          userData.watch(friendships, inbox.fetch),
          nara.every(() => pollIntervalMs, poll),
        ];
        onConnectionChange();
      },
      stop() {
        for (const cancel of subscriptions) cancel();
        for (const part of [inbox, outbox, mailbox, farFriends]) part.stop();
      },
      views: { friends: () => friendsView(nara, { conversations, farFriends, mailbox, myCard }) },
      commands: {
        ...befriendingCommands(nara, { conversations, mailbox, outbox, myCard }),
        ...conversationCommands(nara, conversations),
      },
    };
  },
});

function conversationCommands(nara: ServiceContext, conversations: Conversations) {
  const { userData } = nara;
  const texts = () => nara.texts().friends;

  const send = (transaction: Transaction, key: string, content: MessageContent) => {
    if (isBlocked(userData, key)) return refuse(texts().isBlocked);
    const [id, atMs] = [newToken(nara.random), msOf(nara.clock.nowNs())];
    const message = conversations.append(transaction, key, { id, atMs, content });
    return accept(momentOf(conversations, key, message));
  };

  const writeLetter = (
    transaction: Transaction,
    key: string,
    written: string,
    dream?: DreamPicture,
  ) => {
    const text = cleanText(written).trim();
    const excess = excessCharacters(text, letterLimit);
    if (isBlank(text)) return refuse(texts().emptyLetter);
    if (excess > 0) return refuse(texts().longLetter(letterLimit.characters, excess));
    return send(transaction, key, { type: "letter", text, ...(dream && { dream }) });
  };

  const greet = (transaction: Transaction, key: string, type: "wave" | "tease") => {
    const { mine, undelivered } = conversations.with(key);
    const last = mine[type].at(-1);
    if (last !== undefined && undelivered.has(last)) return refuse(texts().stillOnItsWay);
    return send(transaction, key, { type });
  };

  const play = (transaction: Transaction, key: string, hand: Hand) => {
    const game = findCurrentGame(listGames(conversations.with(key)));
    if (game?.is === "their turn") return refuse(texts().theirTurn);
    const reply = game?.is === "my turn" && { game: game.id };
    return send(transaction, key, { type: "move", hand, ...reply });
  };

  const historyWith = (_: Transaction, key: string) =>
    accept(conversations.with(key).all.map((message) => momentOf(conversations, key, message)));

  const conversationWith = (_: Transaction, key: string, count: number) =>
    accept(conversationView(conversations, key, count));

  const markRead = (transaction: Transaction, key: string, what: "letters" | "others") => {
    for (const { id, content } of conversations.with(key).unread)
      if ((content.type === "letter") === (what === "letters"))
        transaction.set(messageStates, messageRecordId(key, id), "read");
    return accept(undefined);
  };

  const removeFriend = (transaction: Transaction, key: string) => {
    transaction.delete(friendships, key);
    transaction.delete(profiles, key);
    transaction.set(sequenceFloors, key, conversations.sequenceOf(key));
    for (const { id } of conversations.with(key).all)
      transaction.delete(messages, messageRecordId(key, id));
    return accept(undefined);
  };

  const findCard = (key: string): NaraCard | undefined => {
    const neighbour = nara.neighbours().find(({ status }) => status.publicKey === key);
    const card = neighbour && { ...neighbour.status, key, name: neighbour.name };
    return (
      findFriend(userData, key)?.card ??
      (v.is(cardSchema, card) ? v.parse(cardSchema, card) : undefined)
    );
  };

  const block = (key: string, name: string, shouldBlock: boolean) =>
    userData.transact((transaction) => {
      if (!shouldBlock) {
        transaction.delete(blockedCards, key);
        return accept(transaction.delete(blockedNaras, key));
      }
      if (userData.entries(blockedNaras).length >= maxBlocked)
        return refuse(texts().tooManyBlocked(maxBlocked));
      deleteRequestFrom(userData, transaction, key);
      const card = findCard(key);
      if (card !== undefined) transaction.set(blockedCards, key, card);
      return accept(transaction.set(blockedNaras, key, name));
    });

  const markPatsRead = () =>
    userData.update((transaction) => {
      const { pats, patCount } = readPats(userData);
      const read = pats.map((pat) => ({ ...pat, isRead: true }));
      if (pats.length > 0) transaction.set(receivedPats, "all", { pats: read, patCount });
    });

  /** Runs the command in a transaction, or fails if the key is not that of a friend. */
  const withFriend = <Args extends readonly unknown[], Result>(
    run: (transaction: Transaction, key: string, ...args: Args) => Outcome<Result>,
  ) => ({
    sends: false,
    run: (key: string, ...args: Args) =>
      userData.transact((transaction) =>
        findFriend(userData, key) ? run(transaction, key, ...args) : refuse(texts().noFriend),
      ),
  });

  return {
    /** Succeeds when the device has persisted the letter. Its state is in `historyWith`. */
    writeLetter: command({
      takes: [keySchema, v.string()],
      ...withFriend<[string], MomentView>(writeLetter),
    }),
    /** Sends a letter with the picture of a dream, and its caption as the text. */
    sendDream: command({
      takes: [keySchema, v.string(), dreamPictureSchema],
      ...withFriend<[string, DreamPicture], MomentView>(writeLetter),
    }),
    greetFriend: command({
      takes: [keySchema, v.picklist(["wave", "tease"])],
      ...withFriend(greet),
    }),
    /** Finishes the game that the friend has opened, or else opens one. */
    playWithFriend: command({ takes: [keySchema, v.picklist(hands)], ...withFriend(play) }),
    /** All messages, oldest first. */
    historyWith: command({ takes: [keySchema], ...withFriend(historyWith) }),
    /** The given number of letters and games from the end, and more if an earlier letter is unread. */
    conversationWith: command({
      takes: [keySchema, v.pipe(v.number(), v.integer(), v.minValue(1))],
      ...withFriend(conversationWith),
    }),
    markRead: command({
      takes: [keySchema, v.picklist(["letters", "others"])],
      ...withFriend(markRead),
    }),
    /** Also deletes the letters. The friend is not told, but its mail is rejected. */
    removeFriend: command({ takes: [keySchema], ...withFriend(removeFriend) }),
    /** Blocks or unblocks any nara, given its key and name. */
    block: command({ takes: [keySchema, shortText, v.boolean()], sends: false, run: block }),
    markPatsRead: command({ takes: [], sends: false, run: markPatsRead }),
  };
}
