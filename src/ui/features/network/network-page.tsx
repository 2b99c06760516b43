/**
 * The Network page. This is the only file of the feature that knows the worker and the router: it
 * shows the user's nara in the dashboard, and keeps the selection in the URL.
 */

import { useSearchParams } from "@solidjs/router";
import { createComputed, createEffect, createRoot, onCleanup, untrack } from "solid-js";
import { createStore } from "solid-js/store";
import { LabLink } from "../../components/lab-link.tsx";
import { createPageVisibility } from "../../connection/page-visibility.ts";
import { usePage } from "../../context/page-context.ts";
import { Link, useViews } from "../../navigation/navigation.tsx";
import { FoldedReason } from "../moderation/fold.tsx";
import { type NetworkTexts, NetworkTextsProvider } from "./base/network-texts.ts";
import {
  hasDetails,
  type NetworkSelection,
  type NetworkSource,
  type PlaceStore,
  tabs,
} from "./base/source.ts";
import { Dashboard } from "./dashboard.tsx";
import { maxSearchLength } from "./log/log-controls.tsx";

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
    snapshotCount: client.snapshotCount,
    onTrace: (listener) =>
      createRoot((dispose) => {
        createEffect(() => isVisible() && onCleanup(client.onTrace(listener)));
        return dispose;
      }),
  };
  const [selection, setSelection] = createStore<NetworkSelection>({});
  createComputed(() => {
    // A sheet over the page has its own URL, so the page keeps its last selection meanwhile.
    if (isSheetOpen()) return;
    const [nara, about, giver, subject] = ["nara", "about", "giver", "subject"].map(
      (key) => search[key]?.toString().match(possibleName)?.[0],
    );
    const tab = tabs.find((name) => name === search.tab);
    const event = search.event?.toString() || undefined;
    const atMs = 1000 * Number(search.at?.toString().match(/^\d{1,10}$/));
    setSelection({
      tab,
      nara,
      about,
      giver,
      subject,
      event,
      atMs: atMs > 0 && atMs < untrack(client.nowMs) ? atMs : undefined,
      search: search.search?.toString().slice(0, maxSearchLength),
      categories: search.categories?.toString(),
    });
  });
  /**
   * Details have one history entry, so Back closes them, and returns to them from their events.
   * By default, a change folds the event, which may be unrelated.
   */
  const select = (change: NetworkSelection): void => {
    const next = { ...selection, event: undefined, ...change };
    const [wasOpen, isOpen] = [hasDetails(selection), hasDetails(next)];
    const isClosing = wasOpen && !isOpen && !change.event && !change.about;
    const hasOwnEntry = history.state?.isDetailsEntry === true;
    const { atMs, ...texts } = next;
    if (isClosing && hasOwnEntry) history.back();
    else
      setSearch(
        { ...texts, at: atMs && atMs / 1000 },
        {
          replace: isClosing || wasOpen === isOpen,
          state: { isDetailsEntry: isOpen && (hasOwnEntry || !wasOpen), place: placeStore.read() },
        },
      );
  };
  const placeStore: PlaceStore = {
    read: () => history.state?.place,
    write: (place) => isSheetOpen() || history.replaceState({ ...history.state, place }, ""),
  };
  return (
    <div class="network-page">
      <NetworkTextsProvider.Provider value={props.texts}>
        <Dashboard
          source={source}
          selection={selection}
          placeStore={placeStore}
          resizeLink={
            <Link view="settings" search="?network">
              {props.texts.memory.resize}
            </Link>
          }
          labLink={<LabLink class="button" label={props.texts.page.openLab} />}
          WrittenReason={FoldedReason}
          onSelect={select}
        />
      </NetworkTextsProvider.Provider>
    </div>
  );
};
