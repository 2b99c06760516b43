/** All views that the first screen does not show. They are built into one script, which views.tsx loads on demand. */
import type { Component } from "solid-js";
import type { ViewName } from "../../shared/addresses.ts";
import { AmongReaders, MeetReaders } from "../embed/village/among-readers.tsx";
import { RecoverySheet } from "../features/devices/recovery-options.tsx";
import { Accept, Invite } from "../features/friends/invitations.tsx";
import { Game } from "../features/game/game.tsx";
import { About, Me } from "../features/me/me.tsx";
import { ReportSheet } from "../features/moderation/moderation.tsx";
import { Clout } from "../features/neighbours/clout.tsx";
import { Neighbours } from "../features/neighbours/neighbours.tsx";
import { Profile } from "../features/neighbours/profile.tsx";
import { Notebook } from "../features/notebook/notebook.tsx";
import { AlbumSheet } from "../features/post/album/album-sheet.tsx";
import { Conversation } from "../features/post/letters/conversation.tsx";
import { Post, Postcard } from "../features/post/post.tsx";
import { Settings } from "../features/settings/settings.tsx";
import { SignInSheet } from "../features/settings/sign-in.tsx";
import { Event } from "../features/under-the-hood/events.tsx";
import { Hood } from "../features/under-the-hood/hood.tsx";
import { WithoutNara } from "./without-nara.tsx";

export { AmongReaders, WithoutNara };

/** The view at each address, except those of the first screen. */
export const views: Readonly<
  Record<Exclude<ViewName, "home" | "aura">, Component<{ readonly subject: string }>>
> = {
  neighbours: Neighbours,
  post: Post,
  me: Me,
  nara: Profile,
  game: Game,
  report: (props) => <ReportSheet name={props.subject} />,
  invite: Invite,
  accept: Accept,
  clout: Clout,
  event: (props) => <Event id={props.subject} />,
  postcard: (props) => <Postcard id={props.subject} />,
  letters: Conversation,
  album: AlbumSheet,
  notebook: Notebook,
  recovery: RecoverySheet,
  signIn: SignInSheet,
  keep: SignInSheet,
  readers: (props) => <MeetReaders website={props.subject} />,
  settings: Settings,
  hood: (props) => <Hood tab={props.subject} />,
  about: About,
};
