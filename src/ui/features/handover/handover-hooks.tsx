/**
 * The hooks that every page needs for a handover: moving the user's nara from a retired origin to
 * the current one after the server's domain has changed. The rest of the feature (handover.tsx) is
 * loaded on demand.
 */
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
import { createSessionStorage } from "../../base/page-storage.ts";
import { createLazyComponent } from "../../components/boundary.tsx";
import {
  handoverConflictKey,
  handoverNoticeKey,
  handoverPostponedKey,
  readDomainChange,
} from "./handover-state.ts";

/**
 * Redirects to the handover page if this origin has been retired. Checks now, and again whenever
 * the page becomes visible, because apps and tabs are often resumed without a reload.
 *
 * @param mustWait whether to await the server's response. Set it if starting the app would create a
 *   nara or redeem a one-time sign-in code. The server is queried at startup only if a service
 *   worker controls the page
 * @returns true if the page is redirecting
 */
export async function leaveRetiredOrigin(mustWait: boolean): Promise<boolean> {
  if (!hasServer || createSessionStorage().read(handoverPostponedKey) !== undefined) return false;
  const leave = (change: DomainChange | undefined, path: string): boolean => {
    if (!change?.retired.includes(location.origin)) return false;
    location.replace(handoverUrl(location.origin, { path }));
    return true;
  };
  const checkServer = async (path: string): Promise<boolean> =>
    leave(parseDomainChange((await fetchText(domainChangePath.slice(1)))?.text ?? ""), path);
  const currentPath = (): string => location.pathname + location.search + location.hash;

  if (leave(readDomainChange(), currentPath())) return true;
  document.addEventListener("visibilitychange", () => {
    if (document.visibilityState === "visible") void checkServer(currentPath());
  });
  if (!navigator.serviceWorker?.controller) return false;
  const isLeaving = checkServer(currentPath());
  return mustWait && isLeaving;
}

const loadHandover = () => import("./handover.tsx");
const WithHandoverViews = createLazyComponent(loadHandover);

export async function startHandoverPage(root: HTMLElement, language: Language): Promise<void> {
  const loaded = await retryDownload(loadHandover, new AbortController().signal);
  await loaded?.runHandoverPage(root, language);
}

/**
 * If the user had a different nara at each origin, asks which nara to use before rendering the
 * children. An invitation link is thus opened by the chosen nara.
 */
export const AfterNaraChoice = (props: ParentProps) => {
  const [arrivedId, onDone] = usePendingValue(handoverConflictKey);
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
  const [isPending, onDone] = usePendingValue(handoverNoticeKey);
  return (
    <Show when={isPending()}>
      <WithHandoverViews>{({ MovedNotice }) => <MovedNotice onDone={onDone} />}</WithHandoverViews>
    </Show>
  );
};

/** Returns a signal with a value from local storage, and a function that deletes the value. */
function usePendingValue(name: string) {
  const { pageStorage } = usePage();
  const [value, setValue] = createSignal(pageStorage.read(name));
  return [value, () => void pageStorage.write(name, setValue(undefined))] as const;
}
