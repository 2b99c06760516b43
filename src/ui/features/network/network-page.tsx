/**
 * The Network page. This is the only file of the feature that knows the worker and the router: it
 * shows the user's nara in the dashboard, and keeps the selection in the URL.
 */
import { useSearchParams } from "@solidjs/router";
import { createEffect, createMemo, createRoot, onCleanup } from "solid-js";
import { LabLink } from "../../components/lab-link.tsx";
import { createPageVisibility } from "../../connection/page-visibility.ts";
import { usePage } from "../../context/page-context.ts";
import { Link, useViews } from "../../navigation/navigation.tsx";
import { type NetworkTexts, NetworkTextsProvider } from "./base/network-texts.ts";
import type { NetworkSelection, NetworkSource } from "./base/source.ts";
import { Dashboard } from "./dashboard.tsx";

/** The page displays the selected name, so a link must not be able to put a sentence there. */
const possibleName = /^[\p{L}\p{Nd}._-]{1,63}$/u;

export const NetworkPage = (props: { readonly texts: NetworkTexts }) => {
  const { client } = usePage();
  const [search, setSearch] = useSearchParams();
  const { isSheetOpen } = useViews();
  const isVisible = createPageVisibility(document);
  const source: NetworkSource = {
    view: client.view,
    request: client.request,
    onTrace: (listener) =>
      createRoot((dispose) => {
        createEffect(() => isVisible() && onCleanup(client.onTrace(listener)));
        return dispose;
      }),
  };
  /** A sheet over the page has its own URL, so the page keeps its last selection meanwhile. */
  const createParameter = (name: keyof NetworkSelection) =>
    createMemo<string | undefined>((before) =>
      isSheetOpen() ? before : search[name]?.toString() || undefined,
    );
  const nara = createParameter("nara");
  const event = createParameter("event");
  const selection: NetworkSelection = {
    get nara() {
      return nara()?.match(possibleName)?.[0];
    },
    get event() {
      return event();
    },
  };
  /** Only selecting a nara adds a history entry. It also folds the event, which may be unrelated. */
  const select = (change: NetworkSelection): void =>
    setSearch({ event: undefined, ...change }, { replace: !("nara" in change) });
  return (
    <div class="network-page">
      <NetworkTextsProvider.Provider value={props.texts}>
        <Dashboard
          source={source}
          selection={selection}
          resizeLink={
            <Link view="settings" search="?network">
              {props.texts.memory.resize}
            </Link>
          }
          onSelect={select}
        />
      </NetworkTextsProvider.Provider>
      <LabLink />
    </div>
  );
};
