/**
 * The gate's rules for each part of the view and each result of a command. One that can hold a string
 * needs a rule here or in results.ts, or it does not compile (gate/shown.ts).
 */

import type { CommandsOf, ResultsOf, ViewsOf } from "../../nara/runtime/service-api.ts";
import type { ProtocolService } from "../../nara/services/service-list.ts";
import { admitActivity, mentionEach } from "../activity/shown-activity.ts";
import { admitCarriedCard, admitOwnCard } from "../activity/shown-postcards.ts";
import type { eventFilesService } from "../device/event-files.ts";
import type { ownNameService } from "../device/own-name.ts";
import type { pageCacheService } from "../device/page-cache.ts";
import type { outboxService } from "../device/postcard-outbox.ts";
import type { visitsService } from "../device/visits.ts";
import { toWholeDay } from "../gate/days.ts";
import type { Judge } from "../gate/gate.ts";
import {
  type Admitted,
  admit,
  admitEach,
  type Rules,
  unchecked,
  verbatim,
  verbatimIn,
  withFields,
} from "../gate/shown.ts";
import type { basicServices } from "../services/service-list.ts";
import type { SleepingGuest } from "../view/sleeping-guest.ts";
import type { NaraView, NaraViewDelta } from "../view/view-parts.ts";
import { admitCheckpoint } from "./beliefs.ts";
import { admitClosedVillage } from "./closed-village.ts";
import { admitFriends } from "./friends.ts";
import { admitKeptCard } from "./kept-postcards.ts";
import { admitNamed, admitNeighbour, dreamRules, hatRules } from "./naras.ts";

/** The services that exist only in a browser, because they use its files or its database. */
export type DeviceService =
  | typeof pageCacheService
  | ReturnType<
      typeof eventFilesService | typeof outboxService | typeof ownNameService | typeof visitsService
    >;
type View = NaraView & ViewsOf<DeviceService>;
/** The rules for all parts of a view, or for the results of all commands. */
export type OutputRules<Outputs> = Rules<Outputs, [judge: Judge]>;

/** Turns the rule for an item into the rule for a list. */
export const each =
  <Item, Result>(rule: (item: Item, judge: Judge) => Result | undefined) =>
  (items: readonly Item[], judge: Judge): Result[] =>
    admitEach(items, (item) => rule(item, judge));

export const viewRules: OutputRules<View> = {
  me(me, judge) {
    const own = judge.authorOf({ key: me.publicKey });
    // The user's own name is shown whatever its form.
    const texts = { name: unchecked, publicKey: verbatim, gemstone: verbatim, flair: own.text };
    return admit(me, {
      ...texts,
      barrio: verbatimIn("emoji", "name"),
      ...own.appearance,
      ...hatRules(me, own, judge),
    });
  },
  neighbours: each(admitNeighbour),
  knownResidents: each((resident, judge) => {
    const { hasPlace, name, appearance } = judge.authorOf({
      name: resident.name,
      key: resident.publicKey,
    });
    return hasPlace ? admit(resident, { ...appearance, name, publicKey: verbatim }) : undefined;
  }),
  activities: each(admitActivity),
  friends: admitFriends,
  closedVillage: admitClosedVillage,
  postcards: (postcards, judge) =>
    admit(postcards, {
      underWay: (cards) =>
        admitEach(cards, (card) =>
          admit(card, {
            id: verbatim,
            message: verbatim,
            takenBy: judge.mention,
            seenBy: (names) => mentionEach(names, judge),
          }),
        ),
      home: (cards) => each(admitOwnCard)(cards, judge),
      carriedCards: (cards) => each(admitCarriedCard)(cards, judge),
    }),
  keptPostcards: (post, judge) => admit(post, { cards: (all) => each(admitKeptCard)(all, judge) }),
  checkpoints: (checkpoints, judge) =>
    admit(checkpoints, {
      ballot: (ballot) =>
        admit(ballot, {
          votes: (votes) => admitEach(votes, (vote) => admit(vote, { name: judge.mention })),
          outcome: verbatimIn("id"),
        }),
      castVotes: (votes) =>
        admitEach(votes, (vote) =>
          judge.mayName(vote.subject) ? admit(vote, { subject: judge.mention }) : undefined,
        ),
    }),
  stash: (stash, judge) => admit(stash, { confidants: (names) => mentionEach(names, judge) }),
  mesh(mesh, judge) {
    const sources = (names: readonly string[]) => mentionEach(names, judge);
    return admit(mesh, {
      address: verbatim,
      error: verbatimIn("detail"),
      recoveryProgress: (recovery) => admit(recovery, { sources }),
      lastRecovery: (recovery) => admit(recovery, { sources }),
    });
  },
  dreams: (dreams, judge) =>
    admit(dreams, {
      today: (today) => admit(today, { dream: (dream) => admit(dream, dreamRules(judge)) }),
    }),

  // These have only the user's text, and that of this program and its server.
  plaza: verbatimIn("address", "contact", "detail"),
  preferences: verbatimIn("nickname"),
  recoveryKeys: verbatimIn("domain", "id"),
  sites: verbatimIn("id", "site"),
  presents: verbatimIn("name"),
  unreadableRecords: verbatimIn("item"),
  notifications: verbatimIn("endpoint", "serverKey"),
  devices: verbatimIn("id"),
  outbox: verbatimIn("cardId", "detail", "id", "message"),
  ownName: verbatimIn("formerName"),
};

export type GuestResults = ResultsOf<
  CommandsOf<ProtocolService | (typeof basicServices)[number]>
> & {
  readonly listSleepingGuests: SleepingGuest[];
};

/** For the commands that every host has. results.ts has the others, which a guest does not download. */
export const basicResultRules: OutputRules<GuestResults> = {
  tease: (tease, { mention }) =>
    admit(tease, { id: verbatim, actor: verbatim, target: mention, reason: verbatim }),
  play: (game, { mention }) => admit(game, { name: mention }),
  listSleepingGuests: each((guest, judge) => {
    const { lastSeenAtMs } = guest;
    const timed = withFields(guest, {
      lastSeenAtMs: judge.hidesVisitsOf(guest) ? toWholeDay(lastSeenAtMs) : lastSeenAtMs,
    });
    return admitNamed(timed, judge, judge.authorOf(guest).appearance);
  }),
  listCheckpoints: each(admitCheckpoint),
  wave: verbatimIn("id"),
  sendPostcard: verbatim,
  answerPostcard: verbatimIn("id"),
  readNote: verbatimIn("text"),
};

/** Admits one part of a view, or one result. A name without a rule has no text. */
export function admitOutput<Outputs>(
  rules: OutputRules<Outputs>,
  name: string,
  value: unknown,
  judge: Judge,
): unknown {
  const rule = (rules as Partial<Record<string, (value: unknown, judge: Judge) => unknown>>)[name];
  return value && rule ? rule(value, judge) : value;
}

/** Admits a view, or some of its parts. */
export function admitView<Parts extends Partial<View>>(view: Parts, judge: Judge) {
  const parts = Object.entries(view).map(([name, part]) => [
    name,
    admitOutput<View>(viewRules, name, part, judge),
  ]);
  return Object.fromEntries(parts) as Admitted<Parts>;
}

/** In a patch of a list (view/view-parts.ts), null removes an item. */
export function admitDelta(
  { neighbours, drops, ...parts }: NaraViewDelta,
  judge: Judge,
): NaraViewDelta {
  const patch = [...(neighbours ?? [])].map(
    ([name, it]) => [name, (it && admitNeighbour(it, judge)) ?? null] as const,
  );
  return {
    ...admitView(parts, judge),
    ...(drops && { drops }),
    ...(neighbours && { neighbours: new Map(patch) }),
  };
}
