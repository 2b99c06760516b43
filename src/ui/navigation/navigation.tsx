/**
 * Links and navigation between views. A view is either a page or a sheet: a dialog that is opened
 * from a page. The history entry of a sheet records that page, and how far back its entry lies.
 *
 * On a wide screen, the pages with a list show their sheets as a pane beside it. Elsewhere, a sheet
 * is modal. A conversation on a wide screen always belongs to the Post page, and counts as a page in
 * the history.
 */

import { useHref, useLocation, useNavigate } from "@solidjs/router";
import { type Accessor, createMemo, type ParentProps, Show } from "solid-js";
import { maskedName } from "../../app/gate/standing.ts";
import {
  addressOf,
  isPage,
  type PageName,
  type View,
  type ViewName,
  viewAt,
} from "../../shared/addresses.ts";
import { createMediaQuery } from "../base/scoped.ts";
import { basePath, currentAddress, homeHref } from "./page-address.ts";

interface LinkProps extends ParentProps {
  readonly view: ViewName;
  /** The route parameter: a name or an id. */
  readonly subject?: string | undefined;
  /** The query string, including its "?". */
  readonly search?: string;
  readonly class?: string;
  /** The accessible name, if it differs from the link's text. */
  readonly label?: string;
  /** Whether the link points to the current page or pane (`aria-current`). */
  readonly isCurrent?: boolean;
}

/** A link to a view. A nara whose name is masked has no views, so then only the text remains. */
export const Link = (props: LinkProps) => {
  const { open, replace } = useViews();
  const href = useHref(
    () => basePath + addressOf(props.view, props.subject) + (props.search ?? ""),
  );
  const onClick = (event: MouseEvent): void => {
    // Leave clicks with a modifier key to the browser, which opens a new tab or window.
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    // A link beside a pane replaces it, so that browsing a list does not fill the history.
    const isBesidePane = sheetsOpen() > 0 && !(event.target as Element).closest("dialog");
    const follow = isBesidePane && isSheet(props.view) ? replace : open;
    follow(props.view, props.subject, props.search);
  };
  return (
    <Show when={props.subject !== maskedName} fallback={props.children}>
      <a
        href={href()}
        class={props.class}
        aria-label={props.label}
        aria-current={props.isCurrent ? "page" : undefined}
        onClick={onClick}
      >
        {props.children}
      </a>
    </Show>
  );
};

/** A button that is styled as a link, for use inside a sentence. */
export const LinkButton = (props: ParentProps<{ readonly onClick: () => unknown }>) => (
  <button type="button" class="link" onClick={() => props.onClick()}>
    {props.children}
  </button>
);

interface NetworkLinkProps extends ParentProps {
  /** A nara's details, the grid of opinions, or one opinion in it. */
  readonly select:
    | { readonly nara: string }
    | { readonly tab: "opinions"; readonly about?: string }
    | { readonly tab: "opinions"; readonly giver: string; readonly subject: string };
  readonly class?: string;
}

/** A link to a part of the Network page. */
export const NetworkLink = (props: NetworkLinkProps) => (
  <Link {...props} view="network" search={`?${new URLSearchParams(props.select)}`} />
);

/** Returns an accessor for the view at the current URL. An unknown URL maps to the home page. */
export const useView = (): Accessor<View> => {
  const location = useLocation();
  return () => viewAt(location.pathname.slice(basePath.length)) ?? { name: "home" };
};

/** The state of a history entry. */
interface EntryState {
  /** The number of sheets that have been opened since the page's entry. */
  readonly sheets?: number;
  /** The page from which the sheet was opened. */
  readonly page?: PageName;
}

/** Must match the breakpoint in main.css. */
const wideScreen = "(width >= 68rem)";
const pagesWithPane: readonly PageName[] = ["neighbours", "post", "me"];

const isWideNow = (): boolean => matchMedia(wideScreen).matches;

/** Returns the page that a view always appears on, or undefined if it can appear on any. */
const ownPageOf = (name: ViewName, isWide: boolean): PageName | undefined => {
  if (isPage(name)) return name;
  return name === "letters" && isWide ? "post" : undefined;
};

const isSheet = (name: ViewName): boolean => ownPageOf(name, isWideNow()) === undefined;

/** Returns an accessor for the page that is shown, with or without a sheet. */
const useShownPage = (isWide: Accessor<boolean>): Accessor<PageName> => {
  const view = useView();
  const location = useLocation<EntryState>();
  // The router knows a new entry's state before the history does, but with hash routing it does not
  // read the state of an entry to which the user returns.
  return () =>
    ownPageOf(view().name, isWide()) ?? location.state?.page ?? entryState().page ?? "home";
};

/** Tracks the page that is shown, and whether it shows its sheets as a pane. */
export const createPageLayout = () => {
  const isWide = createMediaQuery(wideScreen);
  const page = createMemo(useShownPage(isWide));
  return { page, hasPane: createMemo(() => isWide() && pagesWithPane.includes(page())) };
};

export const useViews = () => {
  const navigate = useNavigate();
  const view = useView();
  const page = useShownPage(isWideNow);
  const depth = (): number => (isSheet(view().name) ? sheetsOpen() : 0);
  const stateOf = (name: ViewName, sheets: number): EntryState => ({
    sheets,
    page: ownPageOf(name, isWideNow()) ?? page(),
  });
  return {
    open: (view: ViewName, subject?: string, search = "") =>
      navigate(addressOf(view, subject) + search, {
        scroll: isPage(view),
        state: stateOf(view, isSheet(view) ? depth() + 1 : 0),
      }),
    /** Replaces the current sheet without adding a history entry. */
    replace: (view: ViewName, subject?: string, search = "") =>
      navigate(addressOf(view, subject) + search, {
        replace: true,
        scroll: false,
        state: stateOf(view, sheetsOpen()),
      }),
    /** Closes all sheets. A conversation that has no page's entry to go back to leads to the inbox. */
    closeSheets: () =>
      depth() === 0 && view().name === "letters"
        ? navigate(addressOf("post"), { scroll: false, state: { sheets: 0 } })
        : window.history.go(-depth()),
    isSheetOpen: () => !isPage(view().name),
  };
};

/**
 * If the app was opened at the URL of a sheet, inserts the home page before it in the history, so
 * that closing the sheet does not leave the app.
 */
export const putPageBelowSheet = (): void => {
  const view = viewAt(currentAddress().split(/[?#]/)[0] ?? "")?.name ?? "home";
  if (!isSheet(view) || sheetsOpen() > 0) return;
  const sheet = location.href;
  history.replaceState({ sheets: 0 }, "", homeHref);
  history.pushState({ sheets: 1 }, "", sheet);
};

const entryState = (): EntryState => window.history.state ?? {};

const sheetsOpen = (): number => entryState().sheets ?? 0;
