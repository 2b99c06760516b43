/**
 * All views that the first screen does not need. They are bundled into one chunk, which views.tsx
 * loads lazily.
 */

import type { Component } from "solid-js";
import type { ViewName } from "../../shared/addresses.ts";
import { AmongGuests, MeetGuests } from "../embed/village/among-guests.tsx";
import { DevicesSheet } from "../features/devices/device-list.tsx";
import { RecoverySheet } from "../features/devices/recovery-options.tsx";
import { EmbedSheet } from "../features/embedding/embed-sheet.tsx";
import { Accept, Invite } from "../features/friends/invitations.tsx";
import { Game } from "../features/game/game.tsx";
import { About, Me } from "../features/me/me.tsx";
import { AbuseReportSheet, aboutNara } from "../features/moderation/moderation.tsx";
import { Clout } from "../features/neighbours/clout.tsx";
import { Neighbours } from "../features/neighbours/neighbours.tsx";
import { Profile } from "../features/neighbours/profile.tsx";
import { Notebook } from "../features/notebook/notebook.tsx";
import { AlbumSheet } from "../features/post/album/album-sheet.tsx";
import { Conversation } from "../features/post/letters/conversation.tsx";
import { Post, Postcard } from "../features/post/post.tsx";
import { Settings } from "../features/settings/settings.tsx";
import { SignInSheet } from "../features/settings/sign-in.tsx";
import { Join } from "../features/village/join.tsx";
import { VillageSheet } from "../features/village/village-sheet.tsx";
import { WithoutNara } from "./without-nara.tsx";

export { AmongGuests, WithoutNara };

/**
 * The component for each route, except the routes of the first screen. `subject` is the route's
 * parameter.
 */
export const views: Readonly<
  Record<Exclude<ViewName, "home" | "aura" | "network">, Component<{ readonly subject: string }>>
> = {
  neighbours: Neighbours,
  post: Post,
  me: Me,
  nara: aboutNara(Profile, { hasHistory: true }),
  game: aboutNara(Game),
  report: (props) => <AbuseReportSheet name={props.subject} />,
  embed: aboutNara(EmbedSheet),
  invite: Invite,
  accept: Accept,
  village: VillageSheet,
  join: Join,
  clout: Clout,
  postcard: (props) => <Postcard id={props.subject} />,
  letters: aboutNara(Conversation, { hasHistory: true }),
  album: AlbumSheet,
  notebook: Notebook,
  devices: DevicesSheet,
  recovery: RecoverySheet,
  signIn: SignInSheet,
  keep: SignInSheet,
  readers: (props) => <MeetGuests website={props.subject} />,
  settings: Settings,
  about: About,
};

export { AskForInvitation } from "../features/village/join.tsx";
