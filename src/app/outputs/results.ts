/** The gate's rules for the results of all commands. A website's guest needs only `basicResultRules`. */

import type { CommandsOf, ResultsOf } from "../../nara/runtime/service-api.ts";
import { admitEvent, mentionEach } from "../activity/shown-activity.ts";
import { admit, admitEach, verbatim, verbatimIn } from "../gate/shown.ts";
import type { ServiceCommands } from "../services/service-list.ts";
import {
  admitBelief,
  admitEvents,
  admitExplainedEvent,
  admitOpinion,
  admitScores,
  admitUptime,
} from "./beliefs.ts";
import { villageName } from "./closed-village.ts";
import {
  admitCard,
  admitEntries,
  admitMessage,
  admitMessages,
  invitationRules,
} from "./friends.ts";
import { admitAlbumItem, admitNamed, dreamRules } from "./naras.ts";
import {
  basicResultRules,
  type DeviceService,
  each,
  type GuestResults,
  type OutputRules,
} from "./outputs.ts";

type Results = ResultsOf<ServiceCommands & CommandsOf<DeviceService>> & GuestResults;

const admitGrid: OutputRules<Results>["compareOpinions"] = (grid, judge) =>
  admit(grid, {
    subjects: (names) => mentionEach(names, judge),
    rows: (rows) => admitEach(rows, (row) => admitNamed(row, judge, {})),
  });

export const resultRules: OutputRules<Results> = {
  ...basicResultRules,

  listClout: admitScores,
  replayClout: admitScores,
  listCloutAt: each((past, judge) =>
    admit(past, { scores: (scores) => admitScores(scores, judge) }),
  ),
  listCloutMoments: each((moment, { mention }) =>
    admit(moment, { deed: (deed) => admit(deed, { target: mention }) }),
  ),
  listOpinionsOfMe: each((opinion, judge) => admitNamed(opinion, judge, {})),
  recallOpinionsOfMe: each((opinion, judge) => admitNamed(opinion, judge, {})),
  compareOpinions: admitGrid,
  replayOpinions: (grid, judge) => admitGrid(grid, judge),
  explainOpinion: admitOpinion,
  replayOpinion: admitOpinion,

  recallEvents: (page, judge) =>
    admit(page, {
      entries: (all) => admitEach(all, (it) => admitEvent(it, judge, {})),
      cursor: verbatim,
    }),
  explainEvent: (event, judge) => admitExplainedEvent(event, judge) ?? null,
  explainBeliefs: each(admitBelief),
  describeUptime: admitUptime,
  describeLife: (life, judge) =>
    admit(life, {
      bestFriends: (partners) =>
        admit(partners, {
          from: (it) => admitNamed(it, judge, {}),
          to: (it) => admitNamed(it, judge, {}),
        }),
      teases: (teases) => admitEvents(teases, judge),
      scores: (scores) => admitScores(scores, judge),
    }),
  listDistances: each((distance, judge) => admitNamed(distance, judge, {})),

  writeLetter: admitMessage,
  sendDream: admitMessage,
  greetFriend: admitMessage,
  playWithFriend: admitMessage,
  historyWith: admitMessages,
  conversationWith: (conversation, judge) =>
    admit(conversation, { entries: (all) => admitEntries(all, judge) }),
  invite: (invitation, judge) => admit(invitation, invitationRules(judge)),
  inspectInvitation: (invitation, judge) => admit(invitation, invitationRules(judge)),
  acceptInvitation: admitCard,
  inspectVillage: (village) => admit(village, { name: villageName }),
  listDreams: each((dream, judge) => admit(dream, dreamRules(judge))),
  listAlbumItems: each(admitAlbumItem),
  // Evidence belongs to the list of blocks, the only screen that may show a blocked nara.
  listEvidence: verbatimIn("id", "text"),

  // These have only the user's text, ids and secrets, or are exports.
  addLinkKey: verbatim,
  addPasskey: verbatim,
  addCookieKey: verbatim,
  readLastVisit: verbatimIn("naraId"),
  exportUserData: verbatim,
};
