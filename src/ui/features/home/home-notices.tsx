/** What a person should know before the news: trouble with the plaza, a replaced nara, and the time since the last visit. If there is none of these, the offer to install the app. */
import { InstallOffer } from "./install/install-offer.tsx";
import { LastVisit } from "./last-visit/last-visit.tsx";
import { WhileAway } from "./last-visit/while-away.tsx";
import { PlazaNotice } from "./plaza-notice.tsx";
import { UndoNotice } from "./undo-notice.tsx";

export const HomeNotices = () => (
  <>
    <PlazaNotice />
    <UndoNotice />
    <LastVisit />
    <WhileAway />
    <InstallOffer />
  </>
);
