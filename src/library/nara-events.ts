/**
 * The events of `nara.on`. A service derives them from the state of the built-in services.
 *
 * Mail from friends is delivered at least once. A message is marked as read only after all of its
 * listeners have succeeded, and unread messages are emitted again after a restart.
 */

import * as v from "valibot";
import { activityOf } from "../app/activity/event-activity.ts";
import { admitEvent } from "../app/activity/shown-activity.ts";
import { admitCard } from "../app/outputs/friends.ts";
import { viewRules } from "../app/outputs/outputs.ts";
import {
  findFriend,
  friendships,
  listFriends,
  profiles,
} from "../app/services/friends/contacts.ts";
import {
  compareMessages,
  type FriendMessage,
  messageRecordId,
  messageStates,
  messages,
} from "../app/services/friends/conversations.ts";
import { friendsService } from "../app/services/friends/friends.ts";
import { toMessageView } from "../app/services/friends/friends-view.ts";
import { gateService, type NaraGate } from "../app/services/gate.ts";
import {
  type KeptPostcard,
  keptPostcardsService,
} from "../app/services/kept-postcards/kept-postcards.ts";
import { deviceSyncService } from "../app/services/user-data/device-sync.ts";
import { type UserData, userDataService } from "../app/user-data/user-data.ts";
import type { FriendMessageView, NaraCard, PostcardHop } from "../app/view/view.ts";
import { jokes as topicJokes } from "../locales/en/resident-lines.ts";
import { jokes } from "../locales/en/scene.ts";
import { jokeOf } from "../locales/event-wording.ts";
import { msOf } from "../nara/base/nanoseconds.ts";
import { errorMessage, type Result } from "../nara/base/result.ts";
import type { JokeSource } from "../nara/events/quips.ts";
import type { SyncEvent } from "../nara/events/sync-event.ts";
import { isSupportKnown } from "../nara/neighbours/extensions.ts";
import { isOnline } from "../nara/neighbours/neighbour.ts";
import { onServiceEvent } from "../nara/runtime/event-queries.ts";
import { type ApiOf, builtInService, type ServiceContext } from "../nara/runtime/service.ts";
import { isServiceEventKind, type ServiceEventKind } from "../nara/runtime/stored-event.ts";
import { postcardsService } from "../nara/services/postcards/postcards.ts";
import { presenceService } from "../nara/services/presence/presence.ts";
import { asShownName } from "../shared/display-name.ts";
import { type NaraError, withMessage } from "./errors.ts";

/**
 * The events of `nara.on`, and the value that each passes to its listeners.
 *
 * @category Events
 */
export interface NaraEvents {
  /**
   * A friend has written a letter, possibly while this nara was offline. The letter is marked as
   * read when you reply, or when all listeners have finished. If a listener fails or the program
   * ends before that, the letter is emitted again after the next start.
   */
  letter: LetterEvent;
  /** A postcard has passed through this nara, or one of its own has returned. */
  postcard: PostcardEvent;
  /**
   * The village keeps a postcard of another nara. After each start, this is also emitted for the week's
   * earlier cards, whose `answer` says whether this nara has stamped them. Nothing is folded.
   */
  keptPostcard: KeptPostcard;
  /** A friend has teased this nara, or a neighbour has done so since it was created. */
  tease: TeaseEvent;
  /** Both sides have confirmed a new friendship. */
  friend: NaraCard;
  /** A nara in the same village is online, and can now be addressed by its name. */
  neighbour: NeighbourEvent;
}

/**
 * Identifies another nara.
 *
 * @category Events
 */
export interface NaraRef {
  /** Addresses a neighbour, as in `nara.tease(name)`. */
  readonly name: string;
  /** The public key in base64. It addresses a friend, as in `nara.writeLetter(key, text)`. */
  readonly key: string;
}

/**
 * A nara that is online in the same village.
 *
 * @category Events
 */
export interface NeighbourEvent extends NaraRef {
  /** Whether the server runs this nara. Only residents run the server's plugins. */
  readonly isResident: boolean;
}

/**
 * A letter from a friend.
 *
 * @category Events
 */
export interface LetterEvent {
  readonly id: string;
  readonly from: NaraCard;
  readonly text: string;
  /** When the letter was written, in Unix milliseconds. */
  readonly atMs: number;
  /** Sends a letter to `from`, like `nara.writeLetter`. */
  reply(text: string): Promise<Result<FriendMessageView, NaraError>>;
}

/**
 * A postcard, whose text is public. Anyone can send one.
 *
 * @category Events
 */
export interface PostcardEvent {
  readonly id: string;
  /** The author. Undefined if the postcard does not prove who wrote it. */
  readonly from: NaraRef | undefined;
  readonly text: string;
  /** Whether this nara wrote the postcard, which has now completed its journey. */
  readonly isMine: boolean;
  /** The naras that have stamped the postcard, in order. */
  readonly hops: readonly PostcardHop[];
}

/**
 * A tease that is addressed to this nara.
 *
 * @category Events
 */
export interface TeaseEvent {
  readonly from: NaraRef;
  /** The joke, in English. A friend or a resident can also send any text of its own. */
  readonly text: string;
  /** What a stranger has sent instead of a joke. Show it only to a person who asks to see it. */
  readonly foldedText?: string;
}

/**
 * A listener of `nara.on`. It fails if it throws or returns a failed `Result`, and the error is
 * then logged.
 *
 * @category Events
 */
export type NaraListener<Name extends keyof NaraEvents> = (event: NaraEvents[Name]) => unknown;

/** The first argument of `nara.on`. */
export type Subject = keyof NaraEvents | ServiceEventKind;
export type Listener = (event: never) => unknown;

interface Subscription {
  readonly listener: Listener;
  readonly isOnce: boolean;
}

const failedResult = v.object({
  ok: v.literal(false),
  error: v.object({ code: v.string(), message: v.optional(v.string()) }),
});

type NaraEmitter = ReturnType<typeof createEmitter>;

export const eventsService = builtInService({
  name: "events",
  needs: {
    friends: friendsService,
    gate: gateService,
    post: keptPostcardsService,
    postcards: postcardsService,
    presence: presenceService,
    sync: deviceSyncService,
    userData: userDataService,
  },
  setup(nara, { friends, gate, post, postcards, presence, sync, userData }) {
    const emitter = createEmitter(nara);
    const mail = followMail(nara, userData, gate, emitter, friends);
    followFriends(userData, emitter, sync);
    followPostcards(nara, gate, emitter, postcards);
    const emitKeptPostcards = followKeptPostcards(nara, gate, emitter, post);
    followNeighbours(nara, gate, emitter, presence);
    followTeases(nara, gate, emitter);

    let isRunning = false;
    const emitUnreadMail = async (): Promise<void> => {
      // Wait for sync, because it may deliver a message before the record that marks it as read.
      if (isRunning && (await sync.ensurePulled())) mail.emitUnread();
    };
    userData.watch(messages, emitUnreadMail);
    return {
      subscribe(name: Subject, subscription: Subscription): void {
        emitter.add(name, subscription);
        if (name === "keptPostcard") emitKeptPostcards();
        void emitUnreadMail();
      },
      unsubscribe: emitter.remove,
      /** Starts emitting mail. Call it when the nara is connected, so that listeners can reply. */
      startMail(): void {
        isRunning = true;
        void emitUnreadMail();
      },
    };
  },
});

/**
 * Creates an event emitter. Unlike Node's `EventEmitter`, it also runs in browsers, and reports
 * whether asynchronous listeners have succeeded.
 */
function createEmitter(nara: ServiceContext) {
  const { log } = nara;
  const subscriptions: Record<keyof NaraEvents, Set<Subscription>> = {
    letter: new Set(),
    postcard: new Set(),
    keptPostcard: new Set(),
    tease: new Set(),
    friend: new Set(),
    neighbour: new Set(),
  };
  const subscriptionsByKind = new Map<ServiceEventKind, Set<Subscription>>();
  const subscriptionsTo = (name: Subject): Set<Subscription> => {
    if (isServiceEventKind(name)) return subscriptionsByKind.get(name) ?? subscribeToKind(name);
    if (Object.hasOwn(subscriptions, name)) return subscriptions[name];
    const known = Object.keys(subscriptions).join(", ");
    throw new TypeError(`Unknown event "${name}". The events are: ${known}.`);
  };
  /** Calls all listeners, and resolves with whether all of them have succeeded. */
  const callAll = async (name: string, all: Set<Subscription>, event: unknown) => {
    const calls = [...all].map(async (subscription) => {
      if (subscription.isOnce) all.delete(subscription);
      const returned = await subscription.listener(event as never);
      if (v.is(failedResult, returned))
        throw new Error(returned.error.message ?? returned.error.code);
    });
    const failures = (await Promise.allSettled(calls)).filter((call) => call.status === "rejected");
    for (const { reason } of failures)
      log.error(`A listener of "${name}" failed: ${errorMessage(reason)}`, reason);
    return failures.length === 0;
  };
  const subscribeToKind = (kind: ServiceEventKind): Set<Subscription> => {
    const all = new Set<Subscription>();
    onServiceEvent(nara, kind, (event) => void callAll(kind.kind, all, event));
    subscriptionsByKind.set(kind, all);
    return all;
  };
  return {
    add(name: Subject, subscription: Subscription): void {
      if (typeof subscription.listener !== "function")
        throw new TypeError("The listener must be a function.");
      subscriptionsTo(name).add(subscription);
    },
    remove(name: Subject, listener: Listener): void {
      const all = subscriptionsTo(name);
      for (const subscription of all)
        if (subscription.listener === listener) all.delete(subscription);
    },
    hasListeners: (name: keyof NaraEvents): boolean => subscriptions[name].size > 0,
    emit: <Name extends keyof NaraEvents>(name: Name, event: NaraEvents[Name]) =>
      callAll(name, subscriptions[name], event),
  };
}

function followMail(
  { me, log }: ServiceContext,
  userData: UserData,
  gate: NaraGate,
  emitter: NaraEmitter,
  { conversations, commands }: ApiOf<typeof friendsService>,
) {
  /** The record ids of the unread messages that have been emitted since the start. */
  const emitted = new Set<string>();

  const markAsRead = async (recordId: string): Promise<void> => {
    const marked = await userData.update((transaction) =>
      transaction.set(messageStates, recordId, "read"),
    );
    if (marked.ok) emitted.delete(recordId);
    else log.warn(`Failed to mark a message as read: ${marked.error.code}`);
  };

  const emitMessage = async (from: NaraCard, message: FriendMessage): Promise<void> => {
    const { id, type, text, atMs } = toMessageView(conversations, from.key, message);
    const recordId = messageRecordId(from.key, id);
    if (type !== "letter" && type !== "tease") return;
    if (!emitter.hasListeners(type) || emitted.has(recordId)) return;
    emitted.add(recordId);
    const reply = async (answer: string) => {
      const sent = await commands.writeLetter.run(from.key, answer);
      if (sent.ok) await markAsRead(recordId);
      return withMessage<FriendMessageView>(sent);
    };
    const isHandled = await (type === "letter"
      ? emitter.emit("letter", { id, from, text, atMs, reply })
      : emitter.emit("tease", {
          from,
          text: englishJokeOf({ id, actor: from.name, target: me.name, reason: "random" }),
        }));
    if (isHandled) await markAsRead(recordId);
  };

  return {
    emitUnread(): void {
      for (const friend of listFriends(userData)) {
        const judge = gate.open();
        if (!judge.correspondent(friend.card).hasPlace) continue;
        const card = admitCard(friend.card, judge);
        for (const message of [...conversations.with(card.key).unread].sort(compareMessages))
          void emitMessage(card, message);
      }
    },
  };
}

function followFriends(
  userData: UserData,
  emitter: NaraEmitter,
  sync: ApiOf<typeof deviceSyncService>,
): void {
  const confirmed = new Set<string>();
  const onChange = (keys: readonly string[]): void => {
    for (const key of keys) {
      const friend = findFriend(userData, key);
      // An invitee stores the invitation's secret until the inviter has responded.
      if (friend === undefined || friend.secret !== undefined) confirmed.delete(key);
      else if (!confirmed.has(key)) {
        confirmed.add(key);
        // Until the first sync has finished, friends are only being restored.
        if (sync.hasPulled()) void emitter.emit("friend", friend.card);
      }
    }
  };
  userData.watch(friendships, onChange);
  userData.watch(profiles, onChange);
}

function followPostcards(
  { me }: ServiceContext,
  gate: NaraGate,
  emitter: NaraEmitter,
  postcards: ApiOf<typeof postcardsService>,
): void {
  let knownIds = new Set<string>();
  postcards.onChange(() => {
    const current = postcards.views.postcards();
    const { carriedCards, home } = viewRules.postcards(current, gate.open());
    const all: PostcardEvent[] = [
      // To listen for postcards is to open them, so nothing is folded.
      ...carriedCards.map(({ id, from: { name, key, role }, message, foldedMessage, hops }) => {
        const from = role === "author" ? { name, key } : undefined;
        return { id, from, text: foldedMessage ?? message, hops, isMine: false };
      }),
      ...home.map(({ id, message: text, hops }) => {
        return { id, from: { name: me.name, key: me.publicKey }, text, hops, isMine: true };
      }),
    ];
    const added = all.filter(({ id }) => !knownIds.has(id));
    knownIds = new Set([...current.carriedCards, ...home].map(({ id }) => id));
    for (const postcard of added) void emitter.emit("postcard", postcard);
  });
}

/** Returns a function that emits the cards which no listener has had yet. */
function followKeptPostcards(
  nara: ServiceContext,
  gate: NaraGate,
  emitter: NaraEmitter,
  post: ApiOf<typeof keptPostcardsService>,
): () => void {
  let knownIds = new Set<string>();
  let isDue = false;
  const emitNew = (): void => {
    isDue = false;
    const current = post.views.keptPostcards();
    // Until all events have arrived, a card may lack this nara's own earlier stamp.
    if (!current.isLoaded || !emitter.hasListeners("keptPostcard")) return;
    const added = viewRules
      .keptPostcards(current, gate.open())
      .cards.filter(({ id, from }) => !knownIds.has(id) && from.key !== nara.me.publicKey);
    knownIds = new Set(current.cards.map(({ id }) => id));
    for (const { foldedMessage, ...card } of added.reverse())
      void emitter.emit("keptPostcard", { ...card, message: foldedMessage ?? card.message });
  };
  const schedule = (): void => {
    if (isDue || !emitter.hasListeners("keptPostcard")) return;
    isDue = true;
    nara.after(0, emitNew);
  };
  post.onChange(schedule);
  return schedule;
}

function followNeighbours(
  nara: ServiceContext,
  gate: NaraGate,
  emitter: NaraEmitter,
  presence: ApiOf<typeof presenceService>,
): void {
  const { directory, keyring } = nara;
  const announced = new Set<string>();
  presence.onNeighbourForgotten((name) => announced.delete(name));
  presence.onNeighbourChange(({ after: neighbour }) => {
    const { name, status } = neighbour;
    const key = keyring.keyOf(name);
    if (!isOnline(neighbour) || !gate.open().mayName(name)) announced.delete(name);
    // Messages can be addressed to a neighbour only once its id and its extensions are known.
    else if (key && status.id && isSupportKnown(nara, neighbour) && !announced.has(name)) {
      announced.add(name);
      void emitter.emit("neighbour", {
        name,
        key,
        isResident: directory.kindOf(name) === "resident",
      });
    }
  });
}

function followTeases(nara: ServiceContext, gate: NaraGate, emitter: NaraEmitter): void {
  const createdAtMs = msOf(nara.clock.nowNs());
  nara.onEvent((event: SyncEvent) => {
    const tease = activityOf(event, nara);
    // Skip the teases of earlier runs, which the nara fetches from its neighbours as history.
    if (tease.type !== "tease" || tease.target !== nara.me.name || tease.atMs < createdAtMs) return;
    const [name, key] = [tease.actor, nara.keyring.keyOf(tease.actor)];
    const admitted =
      event.emitter === name && !tease.isHearsay && admitEvent(tease, gate.open(), {});
    if (key === undefined || !admitted) return;
    const { foldedReason: foldedText } = admitted;
    const text = englishJokeOf(admitted);
    void emitter.emit("tease", { from: { name, key }, text, ...(foldedText && { foldedText }) });
  });
}

/** Returns the joke of a tease in English, or its reason if that has no joke. */
export const englishJokeOf = (tease: JokeSource): string =>
  String(jokeOf({ ...jokes, about: topicJokes }, tease, asShownName));
