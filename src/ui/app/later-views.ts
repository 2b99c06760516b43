/** All views that the first screen does not show. They are built into one script (load-later.tsx). */

export { AmongReaders } from "../embed/village/among-readers.tsx";
export { MeetReaders } from "../embed/village/meet-readers.tsx";
export { About, Me } from "../features/me/me.tsx";
export { BringHereSheet } from "../features/me/moving/bring-here.tsx";
export {
  Elsewhere,
  NoNara,
  OnOtherDevice,
  SoulUnreadable,
} from "../features/me/moving/without-nara.tsx";
export { Notebook } from "../features/me/notebook/notebook.tsx";
export { Clout } from "../features/neighbours/clout/clout.tsx";
export { Game } from "../features/neighbours/game/game.tsx";
export { Neighbours } from "../features/neighbours/neighbours.tsx";
export { Profile } from "../features/neighbours/profile/profile.tsx";
export { AlbumSheet } from "../features/post/album/album-sheet.tsx";
export { Postcard, Postcards } from "../features/post/postcards.tsx";
export { Settings } from "../features/settings/settings.tsx";
export { Event } from "../features/under-the-hood/events/event.tsx";
export { Hood } from "../features/under-the-hood/hood.tsx";
