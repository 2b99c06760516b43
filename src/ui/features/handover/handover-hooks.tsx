/** The part of a change of domain that every page has. It loads the rest (handover.tsx) on demand. */
import { createSignal, type ParentProps, Show } from "solid-js";
import type { Language } from "../../../locales/languages.ts";
import { retryDownload } from "../../../shared/retry-download.ts";
import {
  type DomainChange,
  domainChangePath,
  handoverUrl,
  parseDomainChange,
} from "../../../shared/server-contract.ts";
import { fetchText, hasServer } from "../../../worker/base/own-server.ts";
import { usePage } from "../../base/page-context.ts";
import { createSessionValues } from "../../base/page-values.ts";
import { onDemand } from "../../components/part.tsx";
import { conflictValue, noticeValue, readDomainChange, stayValue } from "./handover-state.ts";

/**
 * Checks now, and whenever the page becomes visible, because apps and tabs are often only resumed.
 *
 * @param mustWait the page must not start before a cached app has asked the server, because it would
 *   create a nara or use up a link code. Otherwise the request does not delay the start.
 * @returns true if the page is leaving
 */
export async function leaveRetiredOrigin(mustWait: boolean): Promise<boolean> {
  if (!hasServer || createSessionValues().read(stayValue) !== undefined) return false;
  const leave = (change: DomainChange | undefined, path: string): boolean => {
    if (!change?.retired.includes(location.origin)) return false;
    location.replace(handoverUrl(location.origin, { path }));
    return true;
  };
  const askServer = async (path: string): Promise<boolean> =>
    leave(parseDomainChange((await fetchText(domainChangePath.slice(1)))?.text ?? ""), path);
  const currentPath = (): string => location.pathname + location.search + location.hash;

  if (leave(readDomainChange(), currentPath())) return true;
  document.addEventListener("visibilitychange", () => {
    if (document.visibilityState === "visible") void askServer(currentPath());
  });
  if (!navigator.serviceWorker?.controller) return false;
  const isLeaving = askServer(currentPath());
  return mustWait && isLeaving;
}

const loadHandover = () => import("./handover.tsx");
const WithHandoverViews = onDemand(loadHandover);

export async function startHandoverPage(root: HTMLElement, language: Language): Promise<void> {
  const loaded = await retryDownload(loadHandover, new AbortController().signal);
  await loaded?.runHandoverPage(root, language);
}

/** Shows its children once the user has chosen a nara, so that the right one opens the link. */
export const AfterNaraChoice = (props: ParentProps) => {
  const [arrivedId, onDone] = usePendingValue(conflictValue);
  return (
    <Show when={arrivedId()} keyed fallback={props.children}>
      {(id) => (
        <WithHandoverViews>
          {({ ChooseNara }) => <ChooseNara arrivedId={id} onDone={onDone} />}
        </WithHandoverViews>
      )}
    </Show>
  );
};

export const MovedNoticeSlot = () => {
  const [isPending, onDone] = usePendingValue(noticeValue);
  return (
    <Show when={isPending()}>
      <WithHandoverViews>{({ MovedNotice }) => <MovedNotice onDone={onDone} />}</WithHandoverViews>
    </Show>
  );
};

/** A page value, and the function that deletes it. */
function usePendingValue(name: string) {
  const { values } = usePage();
  const [value, setValue] = createSignal(values.read(name));
  return [value, () => void values.write(name, setValue(undefined))] as const;
}
