/**
 * Links between views, and how a sheet is closed. A sheet is a view that lies over a page, as a
 * dialog. The history counts the sheets above a page, so that closing one goes back to the page.
 */

import { useHref, useLocation, useNavigate } from "@solidjs/router";
import type { Accessor, JSX, ParentProps } from "solid-js";
import { addressOf, isPage, type View, type ViewName, viewAt } from "../../shared/addresses.ts";
import { useTexts } from "./page-context.ts";

/** Builds for static hosts have a relative base. There, addresses stand behind `#`. */
export const isBehindHash = import.meta.env.BASE_URL.startsWith(".");
export const basePath = isBehindHash ? "" : import.meta.env.BASE_URL.slice(0, -1);
/** The link to the home page. */
export const homeHref = isBehindHash ? "#/" : `${basePath}/`;

/** The whole link to an address of the page, for other people. */
export const linkTo = (address: string): string =>
  new URL(isBehindHash ? `#${address}` : basePath + address, location.href).href;

/**
 * A link that signs in with a link code or a recovery key.
 *
 * @param view `keep` if the nara is the guest of a website
 */
export const linkWithSecret = (view: "signIn" | "keep", secret: string): string =>
  `${linkTo(addressOf(view))}#${secret.replaceAll(" ", "")}`;

const currentAddress = (): string =>
  isBehindHash ? location.hash.slice(1) : location.pathname.slice(basePath.length);

/** Whether the user opened this page to keep the guest of a website. */
export const isKeepAddress = (): boolean => currentAddress() === addressOf("keep");

/** Whether the user opened this page for a nara that exists already. */
export const isSignInAddress = (): boolean =>
  currentAddress() === addressOf("signIn") || isKeepAddress();

export const hasSecretInAddress = (): boolean =>
  !isBehindHash && isSignInAddress() && location.hash !== "";

interface LinkProps extends ParentProps {
  readonly view: ViewName;
  /** What the view is about: a name, an id or a tab. */
  readonly subject?: string | undefined;
  /** The query of the address, with its "?". */
  readonly search?: string;
  readonly class?: string;
  /** The name for screen readers, if it differs from the text. */
  readonly label?: string;
  /** It leads to the present page. */
  readonly isCurrent?: boolean;
}

export const Link = (props: LinkProps) => {
  const { open } = useViews();
  const href = useHref(
    () => basePath + addressOf(props.view, props.subject) + (props.search ?? ""),
  );
  const onClick = (event: MouseEvent): void => {
    // Browsers open a new tab if one of these keys is pressed.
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

/** A button inside a sentence, which looks like a link. */
export const LinkButton = (props: ParentProps<{ readonly onClick: () => unknown }>) => (
  <button type="button" class="link" onClick={() => props.onClick()}>
    {props.children}
  </button>
);

export type HoodTab = "nara" | "events" | "table" | "map" | "connection" | "memory";

/** The query of an address of the inspector. */
export const nameSearch = (name: string): string => name && `?name=${encodeURIComponent(name)}`;

interface HoodLinkProps {
  /** By default the part about one nara. */
  readonly tab?: HoodTab;
  /** The nara to inspect, or whose events are listed. By default my own, or all events. */
  readonly name?: string;
  readonly class?: string;
  /** By default "Under the hood". */
  readonly children?: JSX.Element;
}

/** A link into the inspector. */
export const HoodLink = (props: HoodLinkProps) => (
  <Link
    view="hood"
    subject={props.tab ?? "nara"}
    search={nameSearch(props.name ?? "")}
    class={props.class ?? "hood-link"}
  >
    {props.children ?? useTexts("titles").views.hood()}
  </Link>
);

/** The view at the present address. An unknown address leads home. */
export const useView = (): Accessor<View> => {
  const location = useLocation();
  return () => viewAt(location.pathname.slice(basePath.length)) ?? { name: "home", subject: "" };
};

export const useViews = () => {
  const navigate = useNavigate();
  const view = useView();
  return {
    open: (view: ViewName, subject?: string, search = "") =>
      navigate(addressOf(view, subject) + search, {
        scroll: isPage(view),
        state: { sheets: isPage(view) ? 0 : sheetsOpen() + 1 },
      }),
    /** Shows another tab of the present sheet. */
    replace: (view: ViewName, subject?: string, search = "") =>
      navigate(addressOf(view, subject) + search, {
        replace: true,
        scroll: false,
        state: { sheets: sheetsOpen() },
      }),
    /** Closes all sheets. */
    closeSheets: () => window.history.go(-sheetsOpen()),
    isSheetOpen: () => !isPage(view().name),
  };
};

/** Adds the home page to the history, below a sheet with which the app was opened. */
export const putPageBelowSheet = (): void => {
  const view = viewAt(currentAddress().split(/[?#]/)[0] ?? "")?.name ?? "home";
  if (isPage(view) || sheetsOpen() > 0) return;
  const sheet = location.href;
  history.replaceState({ sheets: 0 }, "", homeHref);
  history.pushState({ sheets: 1 }, "", sheet);
};

const sheetsOpen = (): number =>
  (window.history.state as { readonly sheets?: number } | null)?.sheets ?? 0;
