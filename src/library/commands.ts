/**
 * The built-in commands that belong to the library's stable API. The services that implement them
 * have further commands, which only the page uses.
 */

import type { GameResult, Hand } from "../app/base/hands.ts";
import type { FriendMessageView, InvitationView, NaraCard } from "../app/view/view.ts";
import type { Result } from "../nara/base/result.ts";
import type { Stamp } from "../nara/events/gestures.ts";
import type { NaraPreferences } from "../nara/identity/preferences.ts";
import type { Delivery, TeaseDelivery } from "../nara/services/gossip/direct-delivery.ts";
import type { Note } from "../nara/services/stash/note.ts";
import type { Opinion } from "./beliefs.ts";
import type { NaraError } from "./errors.ts";

/**
 * What a nara can do. Commands never reject: each resolves with a `Result`, whose `error` is a
 * {@link NaraError}. Friends are addressed by their public key, and neighbours by name. A command
 * that needs what the network lacks, such as the mesh, fails with `not-offered`.
 *
 * @category Nara
 */
export interface NaraCommands {
  /**
   * Returns an invitation, which anyone can accept for up to seven days. An invitation from the last
   * day is reused if nobody has accepted it, so that restarts do not exhaust the limit of twenty.
   */
  invite(): Promise<Result<InvitationLink, NaraError>>;
  /** Accepts an invitation link or code, and resolves with the inviter. */
  acceptInvitation(linkOrCode: string): Promise<Result<NaraCard, NaraError>>;
  /** Withdraws an invitation that this nara has created. */
  dismissInvitation(linkOrCode: string): Promise<Result<void, NaraError>>;
  /**
   * Sends an end-to-end encrypted letter to a friend. Succeeds when the letter is stored locally.
   * The nara then retries until the friend has received it, also after a restart if it has sync,
   * `dataDir`, `database` or `device`. It gives up if the friend's mailbox refuses the letter, whose
   * state in `historyWith` is then `rejected`.
   */
  writeLetter(key: string, text: string): Promise<Result<FriendMessageView, NaraError>>;
  /** Waves at a friend or teases it, even while the friend is offline. */
  greetFriend(
    key: string,
    greeting: "wave" | "tease",
  ): Promise<Result<FriendMessageView, NaraError>>;
  /** Completes the game of rock-paper-scissors that a friend has started, or starts a new one. */
  playWithFriend(key: string, hand: Hand): Promise<Result<FriendMessageView, NaraError>>;
  /** Returns all messages exchanged with a friend, oldest first, with their delivery states. */
  historyWith(key: string): Promise<Result<readonly FriendMessageView[], NaraError>>;
  /** Marks a friend's messages with these ids as read. */
  markRead(key: string, ids: readonly string[]): Promise<Result<void, NaraError>>;
  /** Removes a friend and deletes the conversation. The friend is not notified. */
  removeFriend(key: string): Promise<Result<void, NaraError>>;
  /** Blocks or unblocks a nara. Nothing of a blocked nara appears, except in `view().friends.blocked`. */
  block(key: string, name: string, shouldBlock: boolean): Promise<Result<void, NaraError>>;

  /** Teases a neighbour. Fails if this nara has teased it in the last five minutes. */
  tease(name: string): Promise<Result<SentTease, NaraError>>;
  /** Returns the clout that `giver` gives `subject`. For most givers, it is an estimate. */
  opinionOf(giver: string, subject: string): Promise<Result<Opinion, NaraError>>;
  /** Waves at a neighbour. */
  wave(name: string): Promise<Result<Delivery, NaraError>>;
  /** Plays rock-paper-scissors with a neighbour that is online. Go naras do not play. */
  play(name: string, hand: Hand): Promise<Result<GameResult, NaraError>>;
  /**
   * Sends a public postcard around the village, and resolves with its id. The `postcard` event
   * reports its return. Only one postcard in four hours earns clout. The village also keeps this nara's
   * three latest postcards for a week, as `view().keptPostcards` shows.
   */
  sendPostcard(text: string): Promise<Result<string, NaraError>>;
  /**
   * Answers a kept postcard with a stamp, and succeeds once that is stored. A second stamp replaces the
   * first, and the 61st of a week the oldest. After the error `unconfirmed`, the nara keeps trying while it runs.
   */
  stampPostcard(id: string, stamp: Stamp): Promise<Result<void, NaraError>>;
  /**
   * Takes one of this nara's kept postcards back, and succeeds once that is stored.
   *
   * @param id what `sendPostcard` has returned, or the `id` of a card in `view().keptPostcards`
   */
  withdrawPostcard(id: string): Promise<Result<void, NaraError>>;

  /**
   * Replaces the nara's private note. A conflicting version stays, unless `replaces` lists it.
   *
   * @param replaces the `savedAtMs` of each version to overwrite. By default, that of the note
   */
  writeNote(text: string, replaces?: number[]): Promise<Result<void, NaraError>>;
  /** Returns the note. `earlier` is a conflicting version that another device has written. */
  readNote(): Promise<
    Result<{ readonly note: Note | undefined; readonly earlier: Note | undefined }, NaraError>
  >;
  /** Changes and stores the given preferences, and leaves the others unchanged. */
  setPreferences(changes: Partial<NaraPreferences>): Promise<Result<void, NaraError>>;
  /**
   * Succeeds when the server has durably stored an encrypted copy of all changes made so far. Fails
   * if sync is off, or if the server does not offer it.
   */
  syncNow(): Promise<Result<void, NaraError>>;
  /**
   * Turns the server's encrypted copy on or off. Without it, the nara's own storage holds the only
   * copy, and no quota applies.
   */
  setSyncEnabled(isEnabled: boolean): Promise<Result<void, NaraError>>;
  /** Returns all user data, except the soul, as unencrypted JSON. */
  exportUserData(): Promise<Result<string, NaraError>>;
  /** Merges the output of `exportUserData`. The newer version of each record wins. */
  importUserData(json: string): Promise<Result<void, NaraError>>;
}

/**
 * An invitation that this nara has created.
 *
 * @category Nara
 */
export interface InvitationLink extends InvitationView {
  /** The link that a person opens to become this nara's friend. */
  readonly url: string;
}

/**
 * A tease that this nara has sent.
 *
 * @category Nara
 */
export interface SentTease extends TeaseDelivery {
  /** The joke, in English. */
  readonly text: string;
}
