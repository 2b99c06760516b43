/**
 * The storage keys for a handover, and the reader for the server's announcement of a domain change.
 * After the server's domain has changed, a handover moves the user's nara from the retired origin
 * to the current origin.
 */
import {
  type DomainChange,
  domainChangeMeta,
  parseDomainChange,
} from "../../../shared/server-contract.ts";

/**
 * Local storage key at the current origin. Holds the id of the transferred nara if the user already
 * had another nara there. Deleted once the user has chosen between the two.
 */
export const handoverConflictKey = "handover-conflict";
/**
 * Local storage key at the current origin. Set until the user dismisses the notice about the move.
 */
export const handoverNoticeKey = "handover-notice";
/**
 * Session storage key at a retired origin. Set if the user has postponed the handover in this tab.
 */
export const handoverPostponedKey = "handover-postponed";

/**
 * Reads the domain change from the meta tag that the server injects. Returns undefined if there is
 * no such tag, as in a page from the service worker's cache.
 */
export const readDomainChange = (): DomainChange | undefined =>
  parseDomainChange(
    document.querySelector<HTMLMetaElement>(`meta[name=${domainChangeMeta}]`)?.content ?? "",
  );
