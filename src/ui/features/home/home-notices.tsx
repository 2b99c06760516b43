/** What a person should know before the news: trouble with the plaza, and a replaced nara. If there is none of these, the offer to install the app. */
import { InstallOffer } from "./install/install-offer.tsx";
import { PlazaNotice } from "./plaza-notice.tsx";
import { UndoNotice } from "./undo-notice.tsx";

export const HomeNotices = () => (
  <>
    <PlazaNotice />
    <UndoNotice />
    <InstallOffer />
  </>
);
