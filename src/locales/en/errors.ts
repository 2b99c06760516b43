/** The texts of expected failures, by code (nara/base/failure.ts). */

import type { ShownName } from "../../shared/display-name.ts";
import { phrase } from "../phrase.ts";

export { connectionErrors } from "../../shared/connection-errors.ts";

/** `nara` is the display name for the failure's `name` (`describeFailure`). */
type Named = { readonly nara: ShownName };

export const errors = {
  // The protocol.
  "read-only": "Your nara is in read-only mode. Turn it off in Me › Settings › Network and memory.",
  "not-connected": "Your nara is offline. Try again in a minute.",
  duplicate: "You've just said that. Try again later.",
  "not-sent": "Couldn't send that. Try again later.",
  unreachable: ({ nara }: Named) => phrase`Can't reach ${nara}. Try again in a minute.`,
  "not-met": ({ nara }: Named) =>
    phrase`You haven't met ${nara} yet. Try again when they're awake.`,
  "self-tease": "You can't tease yourself. Pick a neighbour.",
  "tease-cooldown": ({ nara, remainingMin }: { nara: ShownName; remainingMin: number }) =>
    phrase`You've just teased ${nara}. Try again in ${remainingMin} min.`,
  "too-many-teases": "Too many teases. Try again in a minute.",
  "too-many-waves": "Too many waves. Try again in a minute.",
  "note-not-replicated":
    "Your note isn't safe yet. Keep this page open until a neighbour has a copy.",

  "empty-postcard": "Your postcard is empty. Write a message first.",
  "long-postcard": ({ max, excess }: { max: number; excess: number }) =>
    `A postcard fits ${max} characters. Shorten yours by ${excess}.`,
  "no-way-home": "Postcards can't get back to you right now. Try again in a minute.",
  "no-carrier": "No one can carry a postcard right now. Try again in a minute.",
  "postcard-not-taken": "No one took your postcard. Try again in a minute.",
  unconfirmed:
    "The village hasn't confirmed that yet. Your nara keeps trying while this page is open.",
  "dead-link": "This link no longer works. Ask the village's keeper for a new one.",
  "village-full": "That village has no room right now.",
  "last-keeper":
    "You're your village's only keeper. First make another member a keeper, or close the village.",
  "not-keeper": "Only a keeper can do that.",
  "not-member": "They aren't a member of this village.",
  "not-open": "Their village isn't open to newcomers.",
  "founding-limit": "Too many villages were started from here today. Try again tomorrow.",
  "village-unavailable": "The server hasn't confirmed that. Try again in a moment.",
  "forgotten-postcard": "That postcard is no longer available. Pick another one.",

  "invalid-input": "That's invalid or too large. Change it and try again.",
  stopped: "Your nara has stopped. Reload the page.",

  "still-voting": "A vote is already in progress. Wait for the result.",
  "just-started": "This nara has only just started. Try again in a few minutes.",
  "not-reported-yet":
    "No neighbour has reported when it first saw this nara. Try again in a few minutes.",
  "was-disconnected": "This nara was offline recently. Try again in a few minutes.",
  "has-checkpoint": "This nara already has a recent checkpoint. Try again in ten minutes.",
  "too-few-online": ({ needed, online }: { needed: number; online: number }) =>
    `A vote needs ${needed} neighbours online (currently ${online}). Try again later.`,
  // The following errors complete the sentence "Checkpoint failed: …".
  "vote-cut-off": "the plaza connection dropped during the vote",
  "no-votes": "no trusted neighbour voted. They may not know this nara yet",
  "too-few-votes": ({ votes, needed }: { votes: number; needed: number }) =>
    `only ${votes} of the ${needed} required votes came in`,
  "no-agreement": ({ votes, needed }: { votes: number; needed: number }) =>
    `fewer than ${needed} of ${votes} votes were valid and in agreement after two rounds`,
  "invalid-checkpoint": "the agreed result is invalid",

  // Souls and names.
  "empty-soul": "That isn't a soul: it's empty.",
  "soul-length": ({ length }: { length: number }) =>
    `That isn't a soul: it has ${length} characters, and a soul has about 55.`,
  "soul-character": ({ character }: { character: string }) =>
    `That isn't a soul: souls never contain “${character}”. Check for typos.`,
  "invalid-name": ({ name }: { name: string }) =>
    `“${name}” isn't a valid name. Use 1 to 63 lowercase letters, numbers and hyphens, starting with a letter or number.`,
  "generic-name": ({ name }: { name: string }) =>
    `“${name}” is too common a name. Choose another one.`,

  // Rock-paper-scissors.
  "not-a-player": ({ nara }: Named) => phrase`${nara} doesn't play games.`,
  "still-playing": ({ nara }: Named) => phrase`Finish your game with ${nara} first.`,
  "too-many-games": "Too many games. Try again in a minute.",
  "silent-player": ({ nara }: Named) => phrase`${nara} isn't answering. Try another neighbour.`,
  "unwilling-player": ({ nara }: Named) =>
    phrase`${nara} doesn't feel like playing. Try again later.`,

  // Friends, invitations, letters and abuse reports.
  "not-a-friend": "You're not friends yet. Send an invitation first.",
  "too-many-friends": ({ max }: { max: number }) =>
    `You've reached the limit of ${max} friends. Remove one first.`,
  "too-many-invitations": ({ max }: { max: number }) =>
    `You have ${max} pending invitations. Withdraw one first.`,
  "too-many-sites": ({ max }: { max: number }) => `You can list ${max} sites. Remove one first.`,
  "too-many-blocked": ({ max }: { max: number }) =>
    `You've blocked ${max} naras. Unblock one first.`,
  blocked: "You've blocked this nara. Unblock them first.",
  "report-unavailable":
    "Can't reach the server, so your report wasn't sent. Try again in a moment.",
  "report-quota": "The server can't take any more reports today. Try again tomorrow.",
  "report-unsupported": "This site doesn't take reports.",
  "report-invalid": "This item can no longer be reported.",
  "blocked-recipient": "The operator of this server has blocked this nara.",
  "erased-recipient": ({ nara }: Named) => phrase`${nara} has been deleted.`,
  "too-many-friend-requests": ({ nara }: Named) =>
    phrase`${nara} has too many friend requests waiting. Try again later, or send an invitation link.`,
  "unknown-invitation":
    "This invitation has expired or was withdrawn, or the link is incomplete. Ask your friend for a new one.",
  "friend-requests-off":
    "Friend requests are turned off on this server. Share an invitation link instead.",
  "not-a-user": ({ nara }: Named) => phrase`${nara} can't take friend requests.`,
  "damaged-invitation":
    "This invitation is incomplete. Ask your friend to send the whole link again.",
  "own-invitation": "This is your own invitation. Send it to a friend.",
  "false-invitation": ({ nara }: Named) =>
    phrase`This invitation isn't from the ${nara} who lives here. Ask for a new one.`,
  "unknown-inviter": ({ nara }: Named) =>
    phrase`There's no ${nara} here. Ask your friend to open their nara, then try again.`,
  "expired-invitation": "This invitation has expired. Ask your friend for a new one.",
  "withdrawn-invitation": "This invitation was withdrawn. Ask your friend for a new one.",
  "refused-invitation": ({ nara }: Named) =>
    phrase`This invitation doesn't work for you. Each one works once for each person, so ask ${nara} for a new one.`,
  "inviter-full": ({ nara }: Named) =>
    phrase`${nara} has reached the limit of friends. Try again once they've made room.`,
  "mailbox-full": ({ nara }: Named) =>
    phrase`${nara}'s mailbox is full. Try again once they've been back.`,
  "mail-quota": "Your network has reached its daily limit for mail. Try again tomorrow.",
  "empty-letter": "Your letter is empty. Write something first.",
  "long-letter": ({ max, excess }: { max: number; excess: number }) =>
    `A letter fits ${max} characters. Shorten yours by ${excess}.`,
  "still-on-its-way": "Your last one is still on its way. Try again once it's delivered.",
  "their-turn": "It's your friend's turn.",
  "server-full": "The server has no space for new friendships right now. Try again another day.",

  // User data.
  "read-failed": "Can't read your data right now. Nothing was deleted. Reload the page.",
  "write-failed": "Couldn't save that. Check that your device has free space and try again.",
  "only-on-device": "Sync is off or unavailable here, so your changes are only on this device.",
  "not-stored":
    "Sync is off and this device has no storage, so your changes aren't saved anywhere.",
  "too-large": "That's too long to save. Try shortening it.",
  "sync-quota":
    "This site has no more space for your online backup, so recent changes are only on this device. Save a backup file.",
  "damaged-backup": "This backup is damaged or in an unsupported format. Try another one.",
  "not-a-backup": "That's not a backup. Look for a file whose name ends in .soul.txt.",
  "newer-backup":
    "This backup is from a newer version of the app. Restore it on a site that has been updated.",
  "foreign-backup": "This backup belongs to a different nara. Try another one.",

  // The worker that runs the nara.
  unexpected: "Something went wrong. Try again, or check the browser console for details.",
  starting: "Your nara is still waking up. Try again in a moment.",
  "no-nara": "You don't have a nara yet. Create one or restore a backup.",
  "use-other-tab": ({ nara }: Named) =>
    phrase`${nara} is open in another tab. Switch to that tab or close it.`,
  "close-other-tab": ({ nara }: Named) =>
    phrase`${nara} is open in another tab. Close that tab first.`,
  "on-other-device": ({ nara }: Named) =>
    phrase`${nara} is open on another device. Choose “Use here” first.`,
  "stored-meanwhile": "Another tab has just saved a nara, so nothing was changed here.",

  "name-taken": ({ name }: { name: string }) =>
    `A neighbour is already called ${name}. Choose another name.`,
  "hidden-name": ({ name }: { name: string }) =>
    `Websites only show naras with generated names, so no one would see ${name}.`,
  "replaced-signed-out":
    "This device has been signed out of that nara, so it can't delete it. You can still remove it from this device.",
  "name-used-before": ({ name }: { name: string }) =>
    `You've already had a nara called ${name}, and it can't come back this way. Choose another name.`,
  "unknown-device": "That device is no longer in your list.",
  "change-pending":
    "The connection was lost before the server confirmed this. Keep this page open, and it will be finished when the connection is back.",
  "erase-replaced-failed": ({ name }: { name: string }) =>
    `The server hasn't confirmed the deletion of ${name}. Try again in a moment, or remove it under “Replaced naras” to leave it on the server.`,
  "already-removed":
    "That nara has already been deleted. If you have a backup, restore it instead.",
  "remove-failed": "Couldn't remove that nara. Reload the page and try again.",
  "sign-out-offline":
    "You need to be online to sign out. Try again later, or clear this site's data and cookies in your browser.",
  "erase-offline": "Can't reach the server. Check your connection and try again.",
  "erase-unconfirmed": "The server hasn't confirmed the deletion. Try again in a moment.",
  "erase-blocked": ({ contact }: { contact: string | undefined }) =>
    `The operator of this server has blocked you, so you can't delete your nara here. Ask them to delete it.${contact ? ` Contact: ${contact}` : ""}`,
  "erase-quota":
    "The server can't delete any more naras today. Nothing was deleted. Try again tomorrow.",
  "sign-out-failed":
    "Couldn't remove your nara from this device. Clear this site's data in your browser.",
  "invalid-wrapped-soul":
    "Couldn't read the nara that the server sent. Reload the page and try again.",

  "storage-newer":
    "A newer version of this app saved your nara, so this version leaves it unchanged. Reload the page to update. If that doesn't help, ask whoever runs this site to update it.",
  "storage-unreadable": "Can't read this browser's storage. Reload the page.",
  "not-a-soul": "The saved data isn't a valid nara.",
  "import-stopped": "The import didn't finish. Try again.",
  "outbox-full": ({ max }: { max: number }) =>
    `You already have ${max} postcards out. Wait for one to come back, or delete one.`,

  "invalid-address": "That isn't a valid plaza URL. Enter one like wss://plaza.example:9001/mqtt.",
  "hash-in-address": ({ address }: { address: string }) =>
    `The address "${address}" can't contain "#". Remove that part.`,
  "insecure-address": ({ address }: { address: string }) =>
    `This page uses https, so the address "${address}" must start with wss://.`,
};
