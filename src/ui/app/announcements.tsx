/**
 * Short notices beside the navigation bar.
 * This component also starts to notice absences, to report visits and to store souvenirs.
 */
import { watchHiddenTime, waveOnReturn } from "../base/absence.ts";
import { usePage } from "../base/page-context.ts";
import { reportVisits } from "../features/dreams/visits.ts";
import { keepSouvenirs } from "../features/post/album/keep-souvenirs.ts";
import { StorageNotice } from "../features/settings/storage-notice.tsx";
import { UpdateNotice } from "./update-notice.tsx";

export const Announcements = () => {
  const { client, ...page } = usePage();
  const [absence, setAbsence] = page.absence;
  watchHiddenTime(document, setAbsence, client.nowMs);
  waveOnReturn(client, absence);
  keepSouvenirs(client);
  reportVisits();
  return (
    <>
      <StorageNotice />
      <UpdateNotice />
    </>
  );
};
