/**
 * Short notices beside the navigation bar.
 * This component also starts the page's background work, because it is built after the first screen.
 */
import { createMemo } from "solid-js";
import { watchHiddenTime, waveOnReturn } from "../base/absence.ts";
import { dayOf } from "../base/calendar-day.ts";
import { followNotifications } from "../base/notifications.ts";
import { usePage } from "../base/page-context.ts";
import { reportVisits } from "../features/dreams/visits.ts";
import { keepSouvenirs } from "../features/post/album/keep-souvenirs.ts";
import { recordMeetings } from "../features/residents/residents.tsx";
import { StorageNotice } from "../features/settings/storage-notice.tsx";

export const Announcements = () => {
  const { client, ...page } = usePage();
  const [absence, setAbsence] = page.absence;
  watchHiddenTime(document, setAbsence, client.nowMs);
  waveOnReturn(client, absence);
  keepSouvenirs();
  reportVisits();
  followNotifications();
  recordMeetings(createMemo(() => dayOf(page.now())));
  return <StorageNotice />;
};
