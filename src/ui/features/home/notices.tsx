/** Home's notices about the connection, a sign-in and failures. They take turns with its offers. */

import { createMemo, createSignal, For, type ParentProps, Show } from "solid-js";
import type { InvitationView } from "../../../app/view/view.ts";
import { createCut } from "../../base/cut.ts";
import { createLazyComponent } from "../../components/boundary.tsx";
import {
  isOfflineByChoice,
  listConnectionWarnings,
  offlineText,
} from "../../connection/connection-status.ts";
import { useTexts } from "../../context/display-context.ts";
import { useNoticeSlot } from "../../context/notice-slot.ts";
import { type CompletedSignIn, usePage } from "../../context/page-context.ts";
import { fetchReplacedNaras, replacedName } from "../../naras/replaced-nara-list.ts";
import { Link, LinkButton } from "../../navigation/navigation.tsx";
import { Requests } from "../friends/requests.tsx";

/** Renders its children while they are due, and it is their turn. */
export const InNoticeSlot = (
  props: ParentProps<{
    readonly name: Parameters<typeof useNoticeSlot>[0];
    readonly isDue: boolean;
  }>,
) => {
  const hasTurn = useNoticeSlot(props.name, () => props.isDue);
  return <Show when={hasTurn()}>{props.children}</Show>;
};

/** Warns about a lost connection. */
export const ConnectionNotice = () => {
  const { client, now, proxyProblem } = usePage();
  const texts = useTexts("notices");
  const offline = createMemo(() => {
    const { plaza } = client.view;
    // Retrying does not help a blocked user, and `RefusalNotice` explains a refused name.
    if (plaza.state !== "offline" || plaza.error.code === "blocked") return undefined;
    return client.view.ownName.refusal ? undefined : plaza;
  });
  const warnings = createMemo(() => listConnectionWarnings(texts, client));
  const isShown = (): boolean => warnings().length > 0;
  useNoticeSlot("connection", isShown);
  return (
    <div classList={{ notice: isShown() }}>
      <div role="status">
        <For each={warnings()}>{(line) => <p>{line}</p>}</For>
      </div>
      {/* The countdown is outside the live region, which would announce every second. */}
      <Show when={isShown() && offline()}>
        {(plaza) => (
          <p>
            {offlineText(texts, now(), plaza())}{" "}
            <Show
              when={
                isOfflineByChoice(offline()) ||
                client.settings().plazaUrl !== "" ||
                proxyProblem() === "websockets-blocked"
              }
            >
              <Link view="settings" search="?network" class="link">
                {texts.checkConnection}
              </Link>
            </Show>
          </p>
        )}
      </Show>
    </div>
  );
};

/** Afterwards, a replaced nara can only be brought back in the settings. */
const undoOfferDurationMs = 600_000;

const WithWayBack = createLazyComponent(() => import("../embedding/way-back.tsx"));

/**
 * Confirms a sign-in, and says whether the nara's data has come with it. For a few minutes, it also
 * offers to bring back the nara that was replaced. A nara that was kept on a website links back to it,
 * until the user dismisses that.
 */
export const SignInNotice = () => {
  const { client, flags, names, now, lastSignIn, pageStorage } = usePage();
  const { view } = client;
  const [anySignIn, setSignIn] = lastSignIn;
  const signedIn = useTexts("signedIn");
  const texts = useTexts("notices");
  const signIn = () =>
    anySignIn()?.naraId === view.me.id && !view.ownName.refusal ? anySignIn() : undefined;
  const describeSignIn = ({ nickname, source, restored, error }: CompletedSignIn): string => {
    const name = names.bareName({
      name: view.me.name,
      nickname: view.preferences.nickname || nickname,
    });
    if (source === "guest") return signedIn.adopted(name);
    const data = source === "backup" ? signedIn.restored : restored && signedIn.data[restored];
    return `${signedIn.as(name)} ${error ?? data ?? ""}`;
  };

  const archive = fetchReplacedNaras(client);
  const replaced = () => {
    const nara = archive.naras()?.[0];
    if (nara === undefined || nara.isErased || now() - nara.replacedAtMs >= undoOfferDurationMs)
      return undefined;
    return flags.has(`undo-notice-closed-${nara.replacedAtMs}`) ? undefined : nara;
  };
  const [dismissedKey, setDismissedKey] = createSignal("");
  const websiteKey = (): string => `kept-on-${view.me.id}`;
  const website = () => websiteKey() !== dismissedKey() && pageStorage.read(websiteKey());
  const hasTurn = useNoticeSlot("sign-in", () => Boolean(signIn() ?? replaced()));
  const hasWebsiteTurn = useNoticeSlot("website", () => Boolean(website()));
  const dismiss = (): void => {
    pageStorage.write(setDismissedKey(websiteKey()), undefined);
    const nara = replaced();
    if (nara !== undefined) flags.set(`undo-notice-closed-${nara.replacedAtMs}`, true);
    setSignIn(undefined);
  };
  return (
    <Show when={hasTurn() || hasWebsiteTurn()}>
      <div class="notice">
        <Show when={signIn()}>
          {(completed) => <span role="alert">{describeSignIn(completed())} </span>}
        </Show>
        <Show when={replaced()}>
          {(nara) => {
            const Former = () => <bdi translate="no">{replacedName(names, nara())}</bdi>;
            return (
              <>
                <Show when={!signIn()}>
                  {texts.replaced(
                    <bdi translate="no">{names.shownName(view.me.name)}</bdi>,
                    <Former />,
                  )}{" "}
                </Show>
                <Link view="settings" class="link">
                  {texts.bringBack(<Former />)}
                </Link>{" "}
              </>
            );
          }}
        </Show>
        <Show when={website()} keyed>
          {(query) => <WithWayBack>{({ WayBack }) => <WayBack query={query} />}</WithWayBack>}
        </Show>
        <LinkButton onClick={dismiss}>{texts.dismiss}</LinkButton>
      </div>
    </Show>
  );
};

export const RequestNotice = () => {
  const { view } = usePage().client;
  const hasTurn = useNoticeSlot("request", () => view.friends.requests.length > 0);
  const cut = createCut<InvitationView>(({ from }) => from.key);
  const shown = () => cut(view.friends.requests.toReversed(), 1).reverse();
  return <Requests requests={hasTurn() ? shown() : []} />;
};

/** The states of sync that need the user's attention. */
const syncWarnings = ["quota", "incomplete"] as const;

export const FailureNotices = () => {
  const { client, catalogue } = usePage();
  const syncWarning = () => syncWarnings.find((state) => state === client.view.sync.state);
  return (
    <>
      <InNoticeSlot
        name="postcard"
        isDue={client.view.outbox.some(({ state }) => state === "failed")}
      >
        <p class="notice" role="status">
          <Link view="post">{catalogue.notices.failedPostcard}</Link>
        </p>
      </InNoticeSlot>
      <InNoticeSlot name="note" isDue={client.view.stash.hasEarlier}>
        <p class="notice" role="status">
          <Link view="notebook">{catalogue.notices.twoNotes}</Link>
        </p>
      </InNoticeSlot>
      <InNoticeSlot name="sync" isDue={syncWarning() !== undefined}>
        <p class="notice" role="status">
          <Show when={syncWarning()} keyed>
            {(state) => catalogue.sync.states[state]}
          </Show>{" "}
          <Link view="settings">{catalogue.titles.views.settings()}</Link>
        </p>
      </InNoticeSlot>
    </>
  );
};
