/**
 * Links and navigation between views. A view is either a page or a sheet: a modal dialog over a
 * page. `history.state.sheets` counts the sheets that are open above the page, so that closing them
 * can go back to the page's history entry.
 *
 * On a wide screen, a conversation is a pane of the Post page instead of a sheet. In the history, a
 * pane counts as a page.
 */

import { useHref, useLocation, useNavigate } from "@solidjs/router";
import type { Accessor, ParentProps } from "solid-js";
import { addressOf, isPage, type View, type ViewName, viewAt } from "../../shared/addresses.ts";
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
  /** Whether the link points to the current page (`aria-current`). */
  readonly isCurrent?: boolean;
}

export const Link = (props: LinkProps) => {
  const { open } = useViews();
  const href = useHref(
    () => basePath + addressOf(props.view, props.subject) + (props.search ?? ""),
  );
  const onClick = (event: MouseEvent): void => {
    // Leave clicks with a modifier key to the browser, which opens a new tab or window.
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    open(props.view, props.subject, props.search);
  };
  return (
    <a
      href={href()}
      class={props.class}
      aria-label={props.label}
      aria-current={props.isCurrent ? "page" : undefined}
      onClick={onClick}
    >
      {props.children}
    </a>
  );
};

/** A button that is styled as a link, for use inside a sentence. */
export const LinkButton = (props: ParentProps<{ readonly onClick: () => unknown }>) => (
  <button type="button" class="link" onClick={() => props.onClick()}>
    {props.children}
  </button>
);

interface NetworkLinkProps extends ParentProps {
  /** The nara to select, or the two naras of an opinion. */
  readonly select: { readonly nara: string } | { readonly giver: string; readonly subject: string };
  readonly class?: string;
}

/** A link to a nara or an opinion on the Network page. */
export const NetworkLink = (props: NetworkLinkProps) => (
  <Link {...props} view="network" search={`?${new URLSearchParams(props.select)}`} />
);

/** Returns an accessor for the view at the current URL. An unknown URL maps to the home page. */
export const useView = (): Accessor<View> => {
  const location = useLocation();
  return () => viewAt(location.pathname.slice(basePath.length)) ?? { name: "home" };
};

/** Must match the breakpoint in post.css. */
const wideScreen = "(width >= 68rem)";

const isPane = (name: ViewName, isWide = matchMedia(wideScreen).matches): boolean =>
  name === "letters" && isWide;

const isSheet = (name: ViewName): boolean => !isPage(name) && !isPane(name);

/** Tracks whether a view is a pane at the current width of the window. */
export const createIsPane = (name: Accessor<ViewName>): Accessor<boolean> => {
  const isWide = createMediaQuery(wideScreen);
  return () => isPane(name(), isWide());
};

export const useViews = () => {
  const navigate = useNavigate();
  const view = useView();
  const depth = (): number => (isPane(view().name) ? 0 : sheetsOpen());
  return {
    open: (view: ViewName, subject?: string, search = "") =>
      navigate(addressOf(view, subject) + search, {
        scroll: isPage(view),
        state: { sheets: isSheet(view) ? depth() + 1 : 0 },
      }),
    /** Replaces the current sheet without adding a history entry. */
    replace: (view: ViewName, subject?: string, search = "") =>
      navigate(addressOf(view, subject) + search, {
        replace: true,
        scroll: false,
        state: { sheets: sheetsOpen() },
      }),
    /** Closes all sheets. A pane has no page's entry to go back to, and leads to the inbox. */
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

const sheetsOpen = (): number =>
  (window.history.state as { readonly sheets?: number } | null)?.sheets ?? 0;
