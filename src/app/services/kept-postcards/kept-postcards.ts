/** Keeps the user's postcards in the village, and lists everybody's (post-events.ts). */

import * as v from "valibot";
import type { NaraName, TextBy } from "../../../nara/base/authorship.ts";
import { createListeners } from "../../../nara/base/listeners.ts";
import { msOf } from "../../../nara/base/nanoseconds.ts";
import { postTtlMs, slotCounts } from "../../../nara/base/post-limits.ts";
import { err, ok } from "../../../nara/base/result.ts";
import { waitAtMost } from "../../../nara/base/retry.ts";
import { cleanText, cutText, postcardLimit } from "../../../nara/codec/written-text.ts";
import { type Stamp, stamps } from "../../../nara/events/gestures.ts";
import { isPostKind } from "../../../nara/events/service-event.ts";
import type { SyncEvent } from "../../../nara/events/sync-event.ts";
import type { Postcard } from "../../../nara/mesh/wire/protocol.ts";
import { builtInService } from "../../../nara/runtime/service.ts";
import { command, shortText } from "../../../nara/runtime/service-api.ts";
import type { ServiceEvent, ServiceEventKind } from "../../../nara/runtime/stored-event.ts";
import { toServiceEvent } from "../../../nara/runtime/stored-event.ts";
import { historyService } from "../../../nara/services/history/history.ts";
import { postcardsService } from "../../../nara/services/postcards/postcards.ts";
import {
  cardEvent,
  cardReferenceOf,
  chooseSlot,
  postStoreService,
  stampEvent,
} from "./post-events.ts";

/**
 * A postcard that the village keeps for a week.
 *
 * @category View
 */
export interface KeptPostcard {
  readonly id: string;
  /** The id under which it has travelled, as `sendPostcard` has returned it. Its author has chosen it. */
  readonly journeyId: TextBy<"from">;
  /** The author, whose signature has been verified. */
  readonly from: { readonly name: NaraName; readonly key: string };
  /** The text. Empty if the text is in `foldedMessage` instead. */
  readonly message: TextBy<"from">;
  /** The text of a stranger's postcard. Show it only to a person who asks to see it. */
  readonly foldedMessage?: TextBy<"from">;
  readonly atMs: number;
  /** Whether another nara has confirmed that it stores the card. Only an own card can lack that. */
  readonly isKept: boolean;
  /** The answers, oldest first, and at most one from each nara. */
  readonly stamps: readonly PostcardStamp[];
  /** The stamp with which this nara has answered, if it has. */
  readonly answer: string | undefined;
}

/**
 * An answer to a kept postcard.
 *
 * @category View
 */
export interface PostcardStamp {
  /** Who has answered. */
  readonly name: NaraName;
  readonly stamp: TextBy<"anybody">;
  readonly atMs: number;
}

/**
 * The week's postcards of the village.
 *
 * @category View
 */
export interface KeptPostcardsView {
  /** Newest first. */
  readonly cards: readonly KeptPostcard[];
  /** False until the earlier cards have arrived, which they do after the rest of the history. */
  readonly isLoaded: boolean;
}

/** How long a command waits for the earlier cards, and for a confirmation. */
const timeoutMs = 10_000;

export const keptPostcardsService = builtInService({
  name: "kept-postcards",
  needs: { store: postStoreService, history: historyService, postcards: postcardsService },
  viewIntervalMs: 200,
  setup(nara, { history, postcards }) {
    const { me, ledger } = nara;
    const changes = createListeners<void>(nara.log);
    const unconfirmed = new Set<string>();
    const withdrawals = createListeners<string>(nara.log);
    let mayPost = (_key: string): boolean => true;
    let isLoaded = false;
    let cache: KeptPostcardsView | undefined;

    const refresh = (): void => {
      cache = undefined;
      nara.viewChanged();
      changes.notify();
    };
    const nowMs = (): number => msOf(nara.clock.nowNs());

    /** The gate is applied to the view, which differs between a page and a program. */
    const read = <Payload>(kind: ServiceEventKind<Payload>): ServiceEvent<Payload>[] =>
      ledger
        .ofKind("service")
        .filter(({ payload }) => payload.kind === kind.kind)
        .map((event) => toServiceEvent(kind, event))
        .filter(({ atMs, authorKey }) => nowMs() - atMs < postTtlMs && mayPost(authorKey))
        .sort((a, b) => a.atMs - b.atMs);
    const readOwn = <Payload>(kind: ServiceEventKind<Payload>) =>
      read(kind).filter(({ authorKey }) => authorKey === me.publicKey);

    /** Returns the confirmed stamps, by `cardReferenceOf` and then by name. */
    const groupStamps = () => {
      const groups = new Map<string, Map<string, PostcardStamp>>();
      for (const { id, author: name, atMs, payload } of read(stampEvent)) {
        const stamp = stamps.find((known) => known === payload.stamp);
        if (stamp === undefined || unconfirmed.has(id)) continue;
        const group = groups.get(payload.card) ?? new Map();
        groups.set(payload.card, group.set(name, { name, stamp, atMs }));
      }
      return groups;
    };

    const listCards = (): KeptPostcard[] => {
      const groups = groupStamps();
      return read(cardEvent)
        .map(({ id, author, authorKey, atMs, payload }): KeptPostcard => {
          const answers = groups.get(cardReferenceOf(authorKey, payload.journey));
          return {
            id,
            journeyId: payload.journey,
            from: { name: author, key: authorKey },
            message: cutText(cleanText(payload.text), postcardLimit).trim(),
            atMs,
            isKept: !unconfirmed.has(id),
            stamps: [...(answers?.values() ?? [])],
            answer: answers?.get(me.name)?.stamp,
          };
        })
        .filter(({ message }) => message !== "")
        .reverse();
    };
    const view = (): KeptPostcardsView => (cache ??= { cards: listCards(), isLoaded });

    /** Without its earlier events, this nara could overwrite a slot although another is free. */
    const whenSlotsAreKnown = async (): Promise<void> => {
      if (!isLoaded && history.hasSource())
        await waitAtMost(nara, timeoutMs, history.whenPostArrives());
    };

    /** Emits an event, and resolves with the outcome of its delivery, which may be never. */
    const deliver = async <Payload>(kind: ServiceEventKind<Payload>, payload: Payload) => {
      const emitted = nara.emit(kind, payload);
      if (!emitted.ok) return false;
      const { id } = emitted.value;
      unconfirmed.add(id);
      refresh();
      const { ok: isStored } = await history.deliveryOf(id);
      if (isStored && unconfirmed.delete(id)) refresh();
      return isStored;
    };

    const confirm = async (delivery: Promise<boolean>) => {
      let isStored: boolean | undefined;
      await waitAtMost(
        nara,
        timeoutMs,
        delivery.then((outcome) => (isStored = outcome)),
      );
      return isStored
        ? ok(undefined)
        : err({ code: isStored === false ? "not-sent" : "unconfirmed" });
    };

    const keep = async ({ id: journey, message: text }: Postcard): Promise<void> => {
      await whenSlotsAreKnown();
      const own = readOwn(cardEvent).filter(({ payload }) => payload.text !== "");
      // A postcard that is sent again takes its own place.
      const same = own.find(({ payload }) => payload.text === text);
      const slot = same?.payload.slot ?? chooseSlot(own, slotCounts.cards);
      void deliver(cardEvent, { slot, journey, text });
    };

    const answer = async (id: string, stamp: Stamp) => {
      await whenSlotsAreKnown();
      const card = view().cards.find((it) => it.id === id && it.from.key !== me.publicKey);
      if (card === undefined) return err({ code: "forgotten-postcard" });
      const journey = card.journeyId;
      const reference = cardReferenceOf(card.from.key, journey);
      const own = readOwn(stampEvent);
      const earlier = own.find(({ payload }) => payload.card === reference);
      const slot = earlier?.payload.slot ?? chooseSlot(own, slotCounts.stamps);
      // Whoever has carried the card answers its author directly too, as any carrier does.
      const isCarried = postcards.views
        .postcards()
        .carriedCards.some(
          (it) => it.id === journey && it.from.key === card.from.key && !it.answer,
        );
      if (isCarried) void postcards.commands.answerPostcard.run(journey, stamp);
      return confirm(deliver(stampEvent, { slot, card: reference, stamp }));
    };

    const withdraw = async (id: string) => {
      await whenSlotsAreKnown();
      const card = readOwn(cardEvent).find(
        (it) => it.payload.text !== "" && [it.id, it.payload.journey].includes(id),
      );
      if (card === undefined) return err({ code: "forgotten-postcard" });
      withdrawals.notify(card.id);
      return confirm(deliver(cardEvent, { slot: card.payload.slot, journey: "", text: "" }));
    };

    postcards.setKeeper(keep);
    const refreshAfter = ({ event }: { readonly event: SyncEvent }): void => {
      if (event.kind === "service" && isPostKind(event.payload.kind)) refresh();
    };
    ledger.onAdd(refreshAfter);
    ledger.onRemove((removed) => {
      unconfirmed.delete(removed.event.id);
      refreshAfter(removed);
    });
    // What has been taken down must not stay among the cards that this nara has carried.
    let listed: readonly KeptPostcard[] = [];
    const dropUnlisted = (): void => {
      const { cards } = view();
      const ids = new Set(cards.map(({ id }) => id));
      for (const { id, from, journeyId } of listed)
        if (!ids.has(id)) postcards.forgetCarried(from.key, journeyId);
      listed = cards;
    };
    let isDropDue = false;
    changes.add(() => {
      if (isDropDue) return;
      isDropDue = true;
      nara.after(200, () => {
        isDropDue = false;
        dropUnlisted();
      });
    });

    return {
      onChange: changes.add,
      /** Calls a listener with the id of each postcard that the user takes back. */
      onWithdrawn: withdrawals.add,
      /** Hides the postcards and stamps of the keys that fail a rule. Call it again when its results change. */
      setAuthorRule(rule: typeof mayPost): void {
        mayPost = rule;
        refresh();
      },
      /** Returns the stamps for this nara's postcards with these journeys, also if the cards have expired. */
      listOwnStamps(journeyIds: readonly string[]) {
        const groups = groupStamps();
        return (groups.size === 0 ? [] : journeyIds).flatMap((journeyId) => {
          const answers = groups.get(cardReferenceOf(me.publicKey, journeyId));
          return answers ? { journeyId, answers: [...answers.values()] } : [];
        });
      },
      start() {
        void history.whenPostArrives().then(() => {
          isLoaded = true;
          refresh();
        });
      },
      views: { keptPostcards: view },
      commands: {
        /** Answers a kept postcard with a stamp, and succeeds once that is stored. */
        stampPostcard: command({
          takes: [shortText, v.picklist(stamps)],
          sends: true,
          run: answer,
        }),
        /** Takes an own kept postcard back, and succeeds once that is stored. */
        withdrawPostcard: command({ takes: [shortText], sends: true, run: withdraw }),
      },
    };
  },
});
