/** All views that the first screen does not show. They are built into one script (load-later.tsx). */

export { AmongReaders, MeetReaders } from "../embed/village/among-readers.tsx";
export { RecoverySheet } from "../features/devices/recovery-options.tsx";
export { Accept, Invite } from "../features/friends/invitations.tsx";
export { Game } from "../features/game/game.tsx";
export { About, Me } from "../features/me/me.tsx";
export { ReportSheet } from "../features/moderation/moderation.tsx";
export { Clout } from "../features/neighbours/clout.tsx";
export { Neighbours } from "../features/neighbours/neighbours.tsx";
export { Profile } from "../features/neighbours/profile.tsx";
export { Notebook } from "../features/notebook/notebook.tsx";
export { AlbumSheet } from "../features/post/album/album-sheet.tsx";
export { Conversation } from "../features/post/letters/conversation.tsx";
export { Post, Postcard } from "../features/post/post.tsx";
export { Settings } from "../features/settings/settings.tsx";
export { SignInSheet } from "../features/settings/sign-in.tsx";
export { Event } from "../features/under-the-hood/events.tsx";
export { Hood } from "../features/under-the-hood/hood.tsx";
export {
  Elsewhere,
  Erased,
  NoNara,
  OnOtherDevice,
  SoulUnreadable,
} from "./without-nara.tsx";
