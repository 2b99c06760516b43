/**
 * Short notices beside the navigation bar.
 * This component also starts to notice absences and to store souvenirs.
 */
import { createSignal, onMount, Show } from "solid-js";
import { UpdateNotice } from "../home/update-notice.tsx";
import { watchHiddenTime } from "../last-visit/absence.ts";
import { waveOnReturn } from "../last-visit/wave-on-return.ts";
import { usePage } from "../page-context.ts";
import { isSoulAtRisk } from "../settings/soul-at-risk.ts";
import { SoulReminder } from "../settings/soul-reminder.tsx";
import { openAlbum } from "../souvenirs/album.ts";
import { keepSouvenirs } from "../souvenirs/keep-souvenirs.ts";

export const Announcements = () => {
  const { client, flags, ...page } = usePage();
  const [absence, setAbsence] = page.absence;
  watchHiddenTime(document, client, setAbsence);
  waveOnReturn(client, absence);
  keepSouvenirs(client, openAlbum());
  const [isReminding, setReminding] = createSignal(false);
  onMount(async () => {
    const { storage } = navigator;
    setReminding(await isSoulAtRisk({ client, flags, storage, nowMs: Date.now() }));
  });
  const closeReminder = (): void => {
    flags.set("soul-reminder-closed", true);
    setReminding(false);
  };
  return (
    <>
      <UpdateNotice />
      {/* On a phone, it would cover what happened while the person was away. */}
      <Show when={isReminding() && absence() === undefined}>
        <SoulReminder onClose={closeReminder} />
      </Show>
    </>
  );
};
