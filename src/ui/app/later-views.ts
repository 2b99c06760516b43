/** All views that the first screen does not show. They are built into one script (load-later.ts). */

export { AmongReaders } from "../embed/village/among-readers.tsx";
export { MeetReaders } from "../embed/village/meet-readers.tsx";
export { About } from "../features/me/about.tsx";
export { Me } from "../features/me/me.tsx";
export { BringHereSheet } from "../features/me/moving/bring-here-sheet.tsx";
export { NoNara } from "../features/me/moving/no-nara.tsx";
export { OnOtherDevice } from "../features/me/moving/on-other-device.tsx";
export { Notebook } from "../features/me/notebook/notebook.tsx";
export { Clout } from "../features/neighbours/clout/clout.tsx";
export { Game } from "../features/neighbours/game/game.tsx";
export { Neighbours } from "../features/neighbours/neighbours.tsx";
export { Profile } from "../features/neighbours/profile/profile.tsx";
export { AlbumSheet } from "../features/post/album/album-sheet.tsx";
export { Postcard, Postcards } from "../features/post/postcards.tsx";
export { Elsewhere } from "../features/settings/elsewhere.tsx";
export { Settings } from "../features/settings/settings.tsx";
export { SoulUnreadable } from "../features/settings/soul-unreadable.tsx";
export { Checkpoints } from "../features/under-the-hood/checkpoints/checkpoints.tsx";
export { Event } from "../features/under-the-hood/events/event.tsx";
export { MemoryBrowser } from "../features/under-the-hood/events/memory-browser.tsx";
