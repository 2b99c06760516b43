/**
 * The offers that the Home page makes, one at a time (context/notice-slot.ts):
 * - enabling notifications;
 * - setting up recovery, which restores the nara if the device is lost;
 * - choosing a nickname;
 * - letting the nara take a nap, so that it has its first dream (a generated picture);
 * - installing the app.
 */

import {
  createEffect,
  createResource,
  createSignal,
  Match,
  onCleanup,
  Show,
  Switch,
  useContext,
} from "solid-js";
import { runAfter } from "../../base/scoped.ts";
import { createFeedback, ErrorFeedback } from "../../components/feedback.tsx";
import { Prose } from "../../components/nara-name.tsx";
import { useNicknameError } from "../../components/nickname.ts";
import { canSync, countPasskeysHere, hasRecoveryLink } from "../../connection/nara-client.ts";
import { useNotifications } from "../../contacts/notifications.ts";
import { useTexts } from "../../context/display-context.ts";
import { hasUserActed, NoticeSlotContext, useNoticeSlot } from "../../context/notice-slot.ts";
import { type PageContext, usePage } from "../../context/page-context.ts";
import { Link, LinkButton, useViews } from "../../navigation/navigation.tsx";
import { WithDreamViews } from "../dreams/load-dreams.tsx";

/** Offers push notifications once the user has a friend, until the user accepts or declines. */
export const NotificationOffer = () => {
  const { client, flags } = usePage();
  const texts = useTexts("notifications");
  const { isOn, obstacle, turnOn } = useNotifications();
  const feedback = createFeedback();
  const isOffered = useNoticeSlot(
    "notifications",
    () =>
      client.view.friends.all.length > 0 &&
      client.view.notifications.serverKey !== undefined &&
      !flags.has("notifications-offered") &&
      !isOn() &&
      (obstacle() === undefined || feedback.hasFailed()),
  );
  return (
    <Show when={isOffered()}>
      <p class="notice">
        <Switch>
          <Match when={obstacle() === "denied"}>
            <span role="alert">{texts.obstacles.denied}</span>
          </Match>
          <Match when={obstacle() === undefined}>
            <span aria-live="polite">
              <Prose text={feedback.text() || texts.offer} />
            </span>{" "}
            <button
              type="button"
              class="link"
              aria-busy={feedback.busy()}
              onClick={() => void feedback.send(turnOn, () => "")}
            >
              {texts.turnOn}
            </button>
          </Match>
        </Switch>{" "}
        <LinkButton onClick={() => flags.set("notifications-offered", true)}>
          {obstacle() === "denied" ? texts.close : texts.decline}
        </LinkButton>
      </p>
    </Show>
  );
};

/**
 * Offers to set up recovery once the user has a friend or returns on a later day. If sync between
 * devices is off or unsupported, it offers to save a backup instead.
 */
export const RecoveryOffer = () => {
  const { client } = usePage();
  const { view } = client;
  const texts = useTexts("recoveryOffer");
  const { open } = useViews();
  const [isLaterDay] = createResource(async () => {
    const visit = await client.request("readLastVisit", []);
    const midnightMs = new Date(client.nowMs()).setHours(0, 0, 0, 0);
    return visit.ok && visit.value !== null && visit.value.endedAtMs < midnightMs;
  });
  const isLocalOnly = (): boolean => !canSync(client);
  // Wait for the first sync, because the user may have closed the offer on another device.
  const isUpToDate = (): boolean =>
    view.sync.syncedAtMs !== undefined || view.sync.state === "empty" || isLocalOnly();
  // Claim the turn while that data is loading, or the offer to install would take it and stay.
  const hasTurn = useNoticeSlot("recovery", () => {
    const { isOfferClosed } = view.recoveryKeys;
    const isDue = view.friends.all.length > 0 || isLaterDay() !== false;
    const isKnownSoon = isUpToDate() || view.sync.state === "syncing";
    return (
      isDue &&
      isKnownSoon &&
      !isOfferClosed &&
      !hasRecoveryLink(client) &&
      countPasskeysHere(client) === 0
    );
  });
  // Errors are ignored here. The offer then stays visible, and the page's storage notice shows the
  // cause.
  const close = (): void => void client.request("closeRecoveryOffer", []);
  const accept = (): void => {
    close();
    if (isLocalOnly()) open("settings", "", "?backup");
    else open("recovery");
  };
  return (
    <Show when={hasTurn() && !isLaterDay.loading && isUpToDate()}>
      <p class="notice">
        {texts.reason}{" "}
        <LinkButton onClick={accept}>{isLocalOnly() ? texts.saveBackup : texts.setUp}</LinkButton>{" "}
        <LinkButton onClick={close}>{texts.decline}</LinkButton>
      </p>
    </Show>
  );
};

/** Asks once after a recovery, if the nara has another device. It is urgent, so it joins the sign-in's notice. */
export const LostDeviceQuestion = () => {
  const { client, flags } = usePage();
  const { lostDevice: texts } = useTexts("recoveryOffer");
  const { open } = useViews();
  const hasOthers = (): boolean => canSync(client) && client.view.devices.length > 1;
  const close = () => flags.set("recovered", false);
  createEffect(() => {
    if (flags.has("recovered") && client.view.sync.restored !== "pending" && !hasOthers()) close();
  });
  const isDue = (): boolean => flags.has("recovered") && hasOthers();
  const hasTurn = useNoticeSlot("lost-device", isDue);
  const { holder } = useContext(NoticeSlotContext);
  const accept = (): void => {
    close();
    open("devices");
  };
  return (
    <Show when={hasTurn() || (isDue() && holder() === "sign-in")}>
      <p class="notice">
        {texts.question} <LinkButton onClick={accept}>{texts.yes}</LinkButton>{" "}
        <LinkButton onClick={close}>{texts.no}</LinkButton>
      </p>
    </Show>
  );
};

/**
 * Returns whether to ask for a nickname. False if the user has already chosen a nickname or skipped
 * the question, or if the nara was restored instead of newly created.
 */
export const isNamePromptOpen = ({ client, flags }: PageContext): boolean =>
  !flags.has("name-asked") && !client.isRestored() && client.view.preferences.nickname === "";

/**
 * Asks a new user for a nickname, once, and links to the sign-in dialog for users who already have a
 * nara on another device. The form is not modal and does not take the focus.
 */
export const NamePrompt = () => {
  const page = usePage();
  const texts = useTexts("birth").namePrompt;
  const hasNara = useTexts("hasNara");
  const feedback = createFeedback();
  const close = () => page.flags.set("name-asked", true);
  // Persist that the question is closed, so that it does not reappear after a reload or when the
  // user deletes the nickname.
  createEffect(() => isNamePromptOpen(page) || close());
  const draft = page.drafts.open({ kind: "nickname" });
  const error = useNicknameError(() => draft.text() ?? "");
  const isTyping = useNoticeSlot(
    "typing",
    () => isNamePromptOpen(page) && draft.text() !== undefined,
  );
  const isAsking = useNoticeSlot("name", () => isNamePromptOpen(page));
  const isShown = (): boolean => isTyping() || isAsking();
  const { holder } = useContext(NoticeSlotContext);
  // A user who has a nara elsewhere need not wait until the new one is connected.
  const offersSignIn = (): boolean =>
    isShown() || (holder() === "connection" && isNamePromptOpen(page));

  const save = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    if (error()) return;
    const nickname = draft.text() ?? "";
    if ((await feedback.request("setPreferences", [{ nickname }])).ok) finish();
  };
  const finish = (): void => {
    page.drafts.discard({ kind: "nickname" });
    close();
  };
  return (
    <>
      <Show when={isShown()}>
        <div class="notice name-question">
          <form onSubmit={save}>
            <label for="own-name">{texts.question}</label>
            <div class="field-row">
              <input
                id="own-name"
                value={draft.text() ?? ""}
                onInput={({ currentTarget }) => draft.set(currentTarget.value)}
                required
                dir="auto"
                maxlength="2000"
                aria-invalid={error() !== undefined}
                aria-describedby="own-name-error"
                autocomplete="nickname"
                autocapitalize="words"
                enterkeyhint="done"
                placeholder={texts.placeholder}
              />
              <button type="submit" class="primary">
                {texts.done}
              </button>
              <LinkButton onClick={finish}>{texts.skip}</LinkButton>
            </div>
            <p id="own-name-error" class="help error" aria-live="polite">
              {error()}
            </p>
            <ErrorFeedback feedback={feedback} />
          </form>
        </div>
      </Show>
      <Show when={offersSignIn() && !page.lastSignIn[0]()}>
        <p class="sign-in-offer">
          <Link view="signIn" class="link">
            {hasNara}
          </Link>
        </p>
      </Show>
    </>
  );
};

export const TodaysDreamSlot = (props: { readonly isShown: boolean }) => {
  const { dreams } = usePage().client.view;
  return (
    <Show when={props.isShown}>
      <WithDreamViews>
        {({ TodaysDream }) => (
          <Show when={dreams.today.state === "dream" && dreams.today}>
            {(today) => <TodaysDream dream={today().dream} isNewPlace={today().isNewPlace} />}
          </Show>
        )}
      </WithDreamViews>
    </Show>
  );
};

export const NapOfferSlot = (props: {
  readonly isAsleep: boolean;
  readonly onSleepChange: (isAsleep: boolean) => void;
}) => {
  const { view } = usePage().client;
  useNoticeSlot("napping", () => props.isAsleep);
  const isOffered = useNoticeSlot(
    "nap",
    () => view.dreams.today.state === "nap" && hasUserActed(view),
  );
  return (
    <Show when={props.isAsleep || isOffered()}>
      <WithDreamViews>
        {({ NapOffer }) => <NapOffer onSleepChange={props.onSleepChange} />}
      </WithDreamViews>
    </Show>
  );
};

/**
 * The time from page load until installation is offered on the first visit. The delay is long so
 * that the offer does not compete with the hints for new users (scene/hint.tsx).
 */
const installOfferDelayMs = 120_000;

/**
 * Offers to install the page as an app: two minutes into the first visit, on a later visit, or as
 * soon as notifications about a friend require it. Once the user has seen the offer and left Home,
 * only the Me page offers installation.
 */
export const InstallOffer = () => {
  const { catalogue, client, flags, installer, lastAppearance } = usePage();
  const texts = useTexts("install");
  const { isSheetOpen } = useViews();
  const { obstacle } = useNotifications();
  const [isOpen, setOpen] = createSignal(!flags.has("install-offer-closed"));
  const [isDue, setDue] = createSignal(lastAppearance !== undefined);
  runAfter(installOfferDelayMs - performance.now(), () => setDue(true));
  const enablesNotifications = (): boolean =>
    client.view.friends.all.length > 0 && obstacle() === "not-installed";
  const isOffered = useNoticeSlot(
    "install",
    () => isOpen() && installer.way() !== "no" && (isDue() || enablesNotifications()),
  );

  const markSeen = () => flags.set("install-offer-closed", true);
  /** The offer may be below the fold or behind a dialog, so rendering it does not mean that it was seen. */
  const markWhenVisible = (offer: HTMLElement): void =>
    createEffect(() => {
      if (isSheetOpen()) return;
      const observer = new IntersectionObserver(
        (entries) => entries.some(({ isIntersecting }) => isIntersecting) && markSeen(),
      );
      observer.observe(offer);
      onCleanup(() => observer.disconnect());
    });
  const decline = (): void => {
    markSeen();
    setOpen(false);
  };
  return (
    <Show when={isOffered()}>
      <div class="install-offer" ref={markWhenVisible}>
        <p class="notice">
          <Show when={installer.way() === "ios"} fallback={<HowToInstall />}>
            {enablesNotifications()
              ? catalogue.notifications.obstacles["not-installed"]
              : texts.offer}{" "}
            <Link view="me" class="link">
              {texts.showHow}
            </Link>
          </Show>{" "}
          <LinkButton onClick={decline}>{texts.decline}</LinkButton>
        </p>
      </div>
    </Show>
  );
};

/**
 * Shows an install button, or instructions on iOS. Renders nothing if the browser cannot install
 * the app.
 */
export const HowToInstall = () => {
  const { client, installer } = usePage();
  const texts = useTexts("install");
  return (
    <Switch>
      <Match when={installer.way() === "button"}>
        {texts.offer} <LinkButton onClick={() => installer.install()}>{texts.install}</LinkButton>
      </Match>
      <Match when={installer.way() === "ios"}>
        {texts.howToOnIos} {client.lacks("linking") ? texts.moveWithBackup : texts.moveWithCode}
      </Match>
    </Switch>
  );
};
