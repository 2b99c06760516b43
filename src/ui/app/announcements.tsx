/**
 * Short notices beside the navigation bar.
 * This component also starts to notice absences and to store souvenirs.
 */
import { createSignal, onMount, Show } from "solid-js";
import { watchHiddenTime, waveOnReturn } from "../base/absence.ts";
import { usePage } from "../base/page-context.ts";
import { keepSouvenirs } from "../features/post/album/keep-souvenirs.ts";
import { isSoulAtRisk } from "../features/settings/soul-at-risk.ts";
import { SoulReminder } from "../features/settings/soul-reminder.tsx";
import { StorageNotice } from "../features/settings/storage-notice.tsx";
import { UpdateNotice } from "./update-notice.tsx";

export const Announcements = () => {
  const { client, flags, ...page } = usePage();
  const [absence, setAbsence] = page.absence;
  watchHiddenTime(document, setAbsence, client.nowMs);
  waveOnReturn(client, absence);
  keepSouvenirs(client, page.album);
  const [isReminding, setReminding] = createSignal(false);
  onMount(async () => {
    const { storage } = navigator;
    setReminding(await isSoulAtRisk({ client, flags, storage, nowMs: client.nowMs() }));
  });
  const closeReminder = (): void => {
    flags.set("soul-reminder-closed", true);
    setReminding(false);
  };
  return (
    <>
      <StorageNotice />
      <UpdateNotice />
      <Show when={isReminding() && client.storage() === "working"}>
        <SoulReminder onClose={closeReminder} />
      </Show>
    </>
  );
};
