/** Shows the view at the present address: a page, and perhaps a sheet over it. */
import { HashRouter, type RouteDefinition, Router, type RouteSectionProps } from "@solidjs/router";
import {
  type Component,
  createEffect,
  createMemo,
  type JSX,
  onMount,
  type ParentComponent,
  Show,
  untrack,
} from "solid-js";
import { Dynamic } from "solid-js/web";
import {
  addresses,
  decodeSubject,
  isPage,
  type PageName,
  type ViewName,
} from "../../shared/addresses.ts";
import { useNameOf } from "../base/friend-names.ts";
import { basePath, isBehindHash, Link, putPageBelowSheet, useView } from "../base/navigation.tsx";
import { usePage, useTexts } from "../base/page-context.ts";
import { Dialog } from "../components/dialog.tsx";
import { InTurn } from "../components/in-turn.tsx";
import { Part } from "../components/part.tsx";
import { AuraSheet } from "../features/home/aura.tsx";
import { Home } from "../features/home/home.tsx";
import { Announcements } from "./announcements.tsx";
import { loadLater, preloadViews } from "./load-later.tsx";
import { NavigationBar } from "./navigation-bar.tsx";

const About = loadLater((views) => views.About);
const Accept = loadLater((views) => views.Accept);
const Invite = loadLater((views) => views.Invite);
const Clout = loadLater((views) => views.Clout);
const Event = loadLater((views) => views.Event);
const Game = loadLater((views) => views.Game);
const Me = loadLater((views) => views.Me);
const Hood = loadLater((views) => views.Hood);
const Neighbours = loadLater((views) => views.Neighbours);
const Notebook = loadLater((views) => views.Notebook);
const Postcard = loadLater((views) => views.Postcard);
const Post = loadLater((views) => views.Post);
const Conversation = loadLater((views) => views.Conversation);
const Profile = loadLater((views) => views.Profile);
const Report = loadLater((views) => views.ReportSheet);
const Settings = loadLater((views) => views.Settings);
const AlbumSheet = loadLater((views) => views.AlbumSheet);
const SignIn = loadLater((views) => views.SignInSheet);
const Recovery = loadLater((views) => views.RecoverySheet);
const MeetReaders = loadLater((views) => views.MeetReaders);

/** The later views are loaded this long after the first paint, so that they open without a delay. */
const preloadDelayMs = 2500;

type Sheet = Component<{ readonly subject: string }>;

const pages: Readonly<Record<PageName, Component>> = {
  home: Home,
  neighbours: Neighbours,
  post: Post,
  me: Me,
};

const sheets: Readonly<Record<Exclude<ViewName, PageName>, Sheet>> = {
  nara: (props) => <Profile subject={props.subject} />,
  game: (props) => <Game subject={props.subject} />,
  report: (props) => <Report name={props.subject} />,
  invite: () => <Invite />,
  accept: () => <Accept />,
  aura: () => <AuraSheet />,
  clout: () => <Clout />,
  event: (props) => <Event id={props.subject} />,
  postcard: (props) => <Postcard id={props.subject} />,
  letters: (props) => <Conversation subject={props.subject} />,
  album: () => <AlbumSheet />,
  notebook: () => <Notebook />,
  recovery: () => <Recovery />,
  signIn: () => <SignIn />,
  keep: () => <SignIn />,
  readers: (props) => <MeetReaders website={props.subject} />,
  settings: () => <Settings />,
  hood: (props) => <Hood tab={props.subject} />,
  about: () => <About />,
};

const BrokenSheet: ParentComponent = (props) => (
  <Dialog id="broken" title={useTexts("broken").title}>
    {props.children}
  </Dialog>
);

const routes: RouteDefinition[] = Object.entries(sheets).map(([name, Sheet]) => ({
  path: addresses[name as ViewName],
  component: ({ params }: RouteSectionProps) => (
    <Part frame={BrokenSheet}>
      <Sheet subject={decodeSubject(params.subject ?? "")} />
    </Part>
  ),
}));

/** The page stays as it is while a sheet lies over it. */
const PageWithSheet = (props: RouteSectionProps) => {
  const { client, names, startQueue } = usePage();
  const texts = useTexts("firstScreen");
  const titles = useTexts("titles");
  const view = useView();
  const subjectName = useNameOf(() => view().subject);
  const page = createMemo<PageName>((before) => {
    const { name } = view();
    return isPage(name) ? name : before;
  }, "home");
  createEffect(() => {
    document.documentElement.dataset.page = page();
    const { name } = view();
    const shown = names.shownName(name === "home" ? client.view.me.name : subjectName());
    document.title = `${name === "home" ? shown : titles.views[name](shown)} · nara`;
  });
  onMount(() => window.setTimeout(() => startQueue.add("rest", preloadViews), preloadDelayMs));
  let content!: HTMLElement;
  return (
    <>
      <InTurn>
        <button type="button" class="skip-link" onClick={() => content.focus()}>
          {texts.skipToContent}
        </button>
        <header class="bar">
          <p class="brand">nara</p>
          <Show when={page() === "home"}>
            <Link view="invite" class="button quiet invite">
              {titles.views.invite()}
            </Link>
          </Show>
          <Link view="about" class="button quiet round" label={titles.views.about()}>
            ?
          </Link>
        </header>
      </InTurn>
      <div class="dock">
        <div class="announcements">
          <InTurn>
            <Announcements />
          </InTurn>
        </div>
        <InTurn>
          <NavigationBar page={page()} />
        </InTurn>
      </div>
      <main tabindex="-1" ref={content}>
        {/* A nara that replaces another one gets a new page. */}
        <Show when={`${client.view.me.id} ${page()}`} keyed>
          <Part>
            <Dynamic component={pages[untrack(page)]} />
          </Part>
        </Show>
      </main>
      {props.children}
    </>
  );
};

/** @param props.fallback is shown until the page is built. */
export const Views = (props: { readonly fallback: JSX.Element }) => {
  const AnyRouter = isBehindHash ? HashRouter : Router;
  putPageBelowSheet();
  const Root = (section: RouteSectionProps) => (
    <InTurn isFirst fallback={props.fallback}>
      <PageWithSheet {...section} />
    </InTurn>
  );
  return (
    <AnyRouter base={basePath} root={Root} explicitLinks>
      {routes}
    </AnyRouter>
  );
};
