/** What a page stores about a change of domain, and what the server has told it. */
import {
  type DomainChange,
  domainChangeMeta,
  parseDomainChange,
} from "../../../shared/server-contract.ts";

/** Page value at the current origin: the id of the nara that has arrived beside another one. */
export const conflictValue = "handover-conflict";
/** Page value at the current origin, until the user has dismissed the notice about the move. */
export const noticeValue = "handover-notice";
/** Session value at a retired origin: the user continues here in this tab. */
export const stayValue = "handover-postponed";

/** What the server has written into this page. A page from the service worker's cache has nothing. */
export const readDomainChange = (): DomainChange | undefined =>
  parseDomainChange(
    document.querySelector<HTMLMetaElement>(`meta[name=${domainChangeMeta}]`)?.content ?? "",
  );
