/**
 * The router. Each route is either a page, which has the navigation bar, or a sheet: a dialog over
 * the current page, or beside its list.
 */
import { HashRouter, type RouteDefinition, Router, type RouteSectionProps } from "@solidjs/router";
import {
  createEffect,
  createMemo,
  For,
  type JSX,
  on,
  type ParentComponent,
  Show,
  untrack,
} from "solid-js";
import { Dynamic } from "solid-js/web";
import { languages } from "../../locales/catalogue.ts";
import {
  addresses,
  decodeSubject,
  isPage,
  type PageName,
  type ViewName,
} from "../../shared/addresses.ts";
import { runAfter } from "../base/scoped.ts";
import {
  Boundary,
  createLazyComponent,
  Deferred,
  type LazyComponentProps,
} from "../components/boundary.tsx";
import { Dialog } from "../components/layout.tsx";
import { InterceptionNotice, UpdateNotice } from "../components/site-notices.tsx";
import { watchHiddenTime, waveOnReturn } from "../connection/page-visibility.ts";
import { useSubject } from "../contacts/friend-names.ts";
import { followNotifications } from "../contacts/notifications.ts";
import { useTexts } from "../context/display-context.ts";
import { usePage } from "../context/page-context.ts";
import { dayOf } from "../context/time.ts";
import { ViewTextsProvider } from "../context/view-texts.ts";
import { recordVisits } from "../features/dreams/load-dreams.tsx";
import { AuraSheet, Home } from "../features/home/home.tsx";
import { trackMissedNews } from "../features/home/missed-news.tsx";
import { WithNetworkPage } from "../features/network/load-network.ts";
import {
  countWaiting,
  showOnAppIcon,
  UnreadCount,
} from "../features/post/letters/unread-letters.tsx";
import { recordMeetings } from "../features/residents/residents.tsx";
import { NameNotice } from "../features/settings/name-notice.tsx";
import { StorageNotice, UnreadableRecordsNotice } from "../features/settings/storage-notice.tsx";
import { createPageLayout, Link, putPageBelowSheet, useView } from "../navigation/navigation.tsx";
import { basePath, usesHashRouting } from "../navigation/page-address.ts";

const WithViewsAndTexts = createLazyComponent((language) =>
  Promise.all([import("./lazy-views.tsx"), languages[language].loadViewTexts()]),
);

/** Renders something of lazy-views.tsx, with the texts that it needs. */
export const WithLazyViews = (props: LazyComponentProps<typeof import("./lazy-views.tsx")>) => (
  <WithViewsAndTexts wrapper={props.wrapper}>
    {([views, texts]) => (
      <ViewTextsProvider.Provider value={texts}>{props.children(views)}</ViewTextsProvider.Provider>
    )}
  </WithViewsAndTexts>
);

interface ViewProps {
  /** Not reactive: read only when the component is created. */
  readonly name: ViewName;
  readonly subject: string;
}

/** Renders a page or a sheet inside its own error boundary. */
const View = (props: ViewProps) => {
  const { name } = props;
  const wrapper = isPage(name) ? undefined : BrokenSheet;
  if (name === "home" || name === "aura")
    return <Boundary wrapper={wrapper}>{name === "home" ? <Home /> : <AuraSheet />}</Boundary>;
  if (name === "network")
    return (
      <WithNetworkPage>{({ NetworkPage, texts }) => <NetworkPage texts={texts} />}</WithNetworkPage>
    );
  return (
    <WithLazyViews wrapper={wrapper}>
      {({ views }) => <Dynamic component={views[name]} subject={props.subject} />}
    </WithLazyViews>
  );
};

const BrokenSheet: ParentComponent = (props) => (
  <Dialog id="broken" title={useTexts("broken").title}>
    {props.children}
  </Dialog>
);

const sheetRoutes = (Object.keys(addresses) as ViewName[])
  .filter((name) => !isPage(name))
  .map(
    (name): RouteDefinition => ({
      path: addresses[name],
      // Each subject gets a new dialog, which starts at its top and takes the focus.
      component: ({ params }: RouteSectionProps) => (
        <Show when={`${name} ${params.subject}`} keyed>
          <View name={name} subject={decodeSubject(params.subject ?? "")} />
        </Show>
      ),
    }),
  );

/** Compiling the other views would slow down Home's first seconds. */
const preloadDelayMs = 2500;

/** Loads the other views ahead of their first use. */
function preloadViews(): void {
  const { catalogue, startQueue } = usePage();
  runAfter(preloadDelayMs, () => {
    for (const { preload } of [WithViewsAndTexts, WithNetworkPage])
      startQueue.add("rest", () => preload(catalogue.language));
  });
}

/** The root layout. The current page stays mounted while a sheet is open over it. */
const PageWithSheet = (props: RouteSectionProps) => {
  const { client, names } = usePage();
  preloadViews();
  const texts = useTexts("firstScreen");
  const titles = useTexts("titles");
  const view = useView();
  const { name: subjectName, blocked } = useSubject(() => view().subject ?? "");
  const { page } = createPageLayout();
  createEffect(() => {
    document.documentElement.dataset.page = page();
    const { name } = view();
    const shown = names.shownName(name === "home" ? client.view.me.name : subjectName());
    const title = name === "report" && client.lacks("reports") ? titles.block : titles.views[name];
    document.title = `${name === "home" ? shown : blocked() ? titles.blockedNara : title(shown)} · nara`;
  });
  const needsInvitation = createMemo(() => client.view.closedVillage.needsInvitation);
  let content!: HTMLElement;
  return (
    <>
      <Deferred>
        <button type="button" class="skip-link" onClick={() => content.focus()}>
          {texts.skipToContent}
        </button>
        <header class="bar">
          <Show when={client.view.closedVillage.current} fallback={<p class="brand">nara</p>}>
            {(village) => (
              <Link view="village" class="brand">
                <bdi translate="no">{village().name || titles.views.village()}</bdi>
              </Link>
            )}
          </Show>
          <Show
            when={page() === "home" && !client.view.closedVillage.current && !needsInvitation()}
          >
            <Link view="invite" class="button quiet invite">
              {titles.views.invite()}
            </Link>
          </Show>
          <Link view="about" class="button quiet round" label={titles.views.about()}>
            ?
          </Link>
        </header>
      </Deferred>
      <div class="dock">
        <div class="announcements">
          <Deferred>
            <Announcements />
          </Deferred>
        </div>
        <Deferred>
          <NavigationBar page={page()} />
        </Deferred>
      </div>
      <main tabindex="-1" ref={content}>
        {/* Keyed by the nara's id too, so that the page is rebuilt when the nara is replaced. */}
        <Show when={`${client.view.me.id} ${page()}`} keyed>
          <Show
            when={needsInvitation() && page() !== "me"}
            fallback={<View name={untrack(page)} subject="" />}
          >
            <WithLazyViews>{({ AskForInvitation }) => <AskForInvitation />}</WithLazyViews>
          </Show>
        </Show>
      </main>
      {props.children}
    </>
  );
};

/**
 * Renders the view for the current URL.
 * @param props.fallback shown until the page has been rendered
 */
export const Views = (props: { readonly fallback: JSX.Element }) => {
  const AnyRouter = usesHashRouting ? HashRouter : Router;
  putPageBelowSheet();
  const Root = (section: RouteSectionProps) => (
    <Deferred isFirst fallback={props.fallback}>
      <PageWithSheet {...section} />
    </Deferred>
  );
  return (
    <AnyRouter base={basePath} root={Root} explicitLinks>
      {sheetRoutes}
    </AnyRouter>
  );
};

const destinations: readonly {
  readonly page: PageName;
  /** SVG path data of the icon, in a 24×24 view box. */
  readonly icon: string;
}[] = [
  {
    page: "home",
    icon: "M3 12.5C5 8 8 4 12 4s7 4 9 8.5q-9-2-18 0zM5.5 12v8h13v-8M10 20v-3a2 2 0 0 1 4 0v3",
  },
  {
    page: "neighbours",
    icon: "M8.5 8c5 0 6.5 4 6.5 7s-2.5 5-6.5 5S2 18 2 15s1.5-7 6.5-7zM12.5 6c2-3 9.5-3 9.5 5 0 3-1.5 4.5-4 5M6.5 13.5v1M10.5 13.5v1M18 8.5v1",
  },
  {
    page: "post",
    icon: "M3 6h18v12H3zM15.5 9h2.5v3h-2.5zM6 10h5M6 13.5h5",
  },
  {
    page: "network",
    icon: "M9.5 5.5a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0-5 0M2.5 18a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0-5 0M16.5 18a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0-5 0M10.7 7.8l-4.4 7.9M13.3 7.8l4.4 7.9M7.5 18h9",
  },
  {
    page: "me",
    icon: "M12 4c6 0 8 4.5 7.5 8.5S17 20 12 20s-8-3.5-7.5-8S7 4 12 4ZM9.5 10v1.5M14.5 10v1.5",
  },
];

/**
 * The links to the pages. The bar is at the bottom on a phone, and at the top on a wide
 * screen.
 */
const NavigationBar = (props: { readonly page: PageName }) => {
  const texts = useTexts("firstScreen");
  const { view } = usePage().client;
  showOnAppIcon(() => countWaiting(view.friends.all).total);
  return (
    <nav class="navigation" aria-label={texts.navigation}>
      <For each={destinations}>
        {({ page, icon }) => (
          <Link view={page} isCurrent={props.page === page}>
            <svg viewBox="0 0 24 24" aria-hidden="true">
              <path d={icon} />
            </svg>
            {texts.pages[page]}
            <Show when={page === "post"}>
              <UnreadCount friends={view.friends.all} />
            </Show>
          </Link>
        )}
      </For>
    </nav>
  );
};

/**
 * Shows short notices beside the navigation bar, and starts the page's background tasks. They are
 * started here because this component is rendered late, so they do not delay the first screen.
 */
export const Announcements = () => {
  const { client, ...page } = usePage();
  const [absence, setAbsence] = page.absence;
  watchHiddenTime(document, setAbsence, client.nowMs);
  waveOnReturn(client, absence);
  trackMissedNews();
  recordVisits();
  followNotifications();
  const today = createMemo(() => dayOf(page.now()));
  recordMeetings(today);
  // A visit to any view counts, because both the plant and the first dream depend on the visit days.
  // Errors are ignored, because `StorageNotice` reports storage failures.
  createEffect(
    on([client.storage, today, () => client.view.me.id], ([storage, day]) => {
      if (storage === "working") void client.request("growPlant", [day]);
    }),
  );
  return (
    <>
      <StorageNotice />
      <UnreadableRecordsNotice />
      <NameNotice />
      <InterceptionNotice />
      <UpdateNotice />
    </>
  );
};
