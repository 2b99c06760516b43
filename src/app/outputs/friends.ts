/** Says who has written each text in the user's correspondence. */

import type { Author } from "../gate/author.ts";
import type { Judge } from "../gate/gate.ts";
import {
  admit,
  admitEach,
  type Rules,
  unchecked,
  verbatim,
  verbatimIn,
  withFields,
} from "../gate/shown.ts";
import type {
  ConversationEntry,
  FriendMessageView,
  FriendsView,
  FriendView,
  InvitationView,
  NaraCard,
} from "../view/view.ts";
import { dreamRules, hatRules } from "./naras.ts";

const cardRules = ({ appearance, name, nickname }: Author): Rules<NaraCard> => ({
  ...appearance,
  key: verbatim,
  name,
  nickname,
});

export const admitCard = (card: NaraCard, judge: Judge) =>
  admit(card, cardRules(judge.correspondent(card)));

/** The user has seen the inviter's name in the link. */
export const invitationRules = (judge: Judge): Rules<InvitationView> => ({
  code: verbatim,
  from: (card) => admit(card, { ...cardRules(judge.correspondent(card)), name: unchecked }),
});

export const admitMessage = (message: FriendMessageView, judge: Judge) =>
  admit(message, {
    id: verbatim,
    key: verbatim,
    text: judge.correspondent(message).text,
    dream: (dream) => admit(dream, dreamRules(judge)),
  });

export const admitMessages = (messages: readonly FriendMessageView[], judge: Judge) =>
  admitEach(messages, (message) => admitListed(message, judge));

const admitListed = (message: FriendMessageView, judge: Judge) =>
  judge.correspondent(message).hasPlace ? admitMessage(message, judge) : undefined;

/** A game has only ids. */
export const admitEntries = (entries: readonly ConversationEntry[], judge: Judge) =>
  admitEach(entries, (entry) =>
    entry.type === "game" ? verbatimIn("id")(entry) : admitListed(entry, judge),
  );

function admitFriend(friend: FriendView, judge: Judge) {
  const author = judge.correspondent(friend);
  if (!author.hasPlace) return undefined;
  return admit(friend, {
    ...cardRules(author),
    hat: (hat) => admit(hat, hatRules(hat, author, judge)),
    lastLetter: (letter) => admitMessage(letter, judge),
    game: verbatimIn("id"),
    lastResult: verbatimIn("id"),
  });
}

export const admitFriends = (friends: FriendsView, judge: Judge) =>
  admit(friends, {
    all: (all) => admitEach(all, (friend) => admitFriend(friend, judge)),
    invitations: (all) =>
      admitEach(all, (it) => admit(it, { ...invitationRules(judge), askedKey: verbatim })),
    requests: (all) =>
      admitEach(all, (it) =>
        judge.correspondent(it.from).hasPlace ? admit(it, invitationRules(judge)) : undefined,
      ),
    // The list of blocks is the only screen that may show a blocked nara.
    blocked: (all) =>
      admitEach(all, (block) =>
        unchecked(
          judge.ignoringBlocks().authorOf(block).visibility.showsNickname
            ? block
            : withFields(block, { card: undefined }),
        ),
      ),
    news: (news) => admitMessages(news, judge),
    pats: verbatimIn("id", "site"),
  });
