/** What Home offers at the right moment: notifications, recovery, a nickname, a dream, and installation. */

import {
  createEffect,
  createMemo,
  createResource,
  createSignal,
  Match,
  onMount,
  Show,
  Switch,
} from "solid-js";
import { Link, LinkButton, useViews } from "../../base/navigation.tsx";
import { useNotifications } from "../../base/notifications.ts";
import { type PageContext, usePage, useTexts } from "../../base/page-context.ts";
import { runAfter, runEvery } from "../../base/scoped.ts";
import { createAnswer, Refusal } from "../../components/answer.tsx";
import { WithDreamViews } from "../dreams/load-dreams.tsx";

/** Offers notifications after the first friend, until the person has answered. */
export const NotificationOffer = () => {
  const { client, flags } = usePage();
  const texts = useTexts("notifications");
  const { showHow } = useTexts("install");
  const { isOn, obstacle, turnOn } = useNotifications();
  const answer = createAnswer();
  const isOffered = (): boolean =>
    client.view.friends.all.length > 0 &&
    client.view.notifications.serverKey !== undefined &&
    !flags.has("notifications-offered") &&
    !isOn() &&
    (obstacle() === undefined || obstacle() === "not-installed" || answer.refused());
  return (
    <Show when={isOffered()}>
      <p class="notice">
        <Switch>
          <Match when={obstacle() === "not-installed"}>
            {texts.obstacles["not-installed"]}{" "}
            <Link view="me" class="link">
              {showHow}
            </Link>
          </Match>
          <Match when={obstacle() === "denied"}>
            <span role="alert">{texts.obstacles.denied}</span>
          </Match>
          <Match when={obstacle() === undefined}>
            <span aria-live="polite">{answer.text() || texts.offer}</span>{" "}
            <button
              type="button"
              class="link"
              aria-busy={answer.busy()}
              onClick={() => void answer.send(turnOn, () => "")}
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

export const RecoveryOffer = () => {
  const { client } = usePage();
  const { view } = client;
  const texts = useTexts("devices").offer;
  const { open } = useViews();
  const [isLaterDay] = createResource(async () => {
    const visit = await client.ask("readLastVisit", []);
    const midnightMs = new Date(client.nowMs()).setHours(0, 0, 0, 0);
    return visit.ok && visit.value !== null && visit.value.endedAtMs < midnightMs;
  });
  const isLocalOnly = (): boolean => view.sync.state === "off" || view.sync.state === "unsupported";
  const isOffered = (): boolean => {
    const { passkeys, hasLink, isOfferClosed } = view.recoveryKeys;
    // Before the first sync, this device cannot know whether another one has made the offer.
    const isUpToDate =
      view.sync.syncedAtMs !== undefined || view.sync.state === "empty" || isLocalOnly();
    const isDue = view.friends.all.length > 0 || isLaterDay() === true;
    return isUpToDate && isDue && !isOfferClosed && !hasLink && passkeys === 0;
  };
  // If this cannot be stored, the offer stays, and the storage notice says why.
  const close = (): void => void client.ask("closeRecoveryOffer", []);
  const accept = (): void => {
    close();
    if (isLocalOnly()) open("settings", "", "?backup");
    else open("recovery");
  };
  return (
    <Show when={isOffered()}>
      <p class="notice">
        {texts.why}{" "}
        <LinkButton onClick={accept}>{isLocalOnly() ? texts.saveBackup : texts.setUp}</LinkButton>{" "}
        <LinkButton onClick={close}>{texts.decline}</LinkButton>
      </p>
    </Show>
  );
};

export const SignInLink = () => {
  const { sync } = usePage().client.view;
  const { signIn } = useTexts("devices");
  // A device that has just signed in has no user data until its first sync ends.
  const isNewborn = (): boolean => !sync.hasUserData && sync.state !== "syncing";
  return (
    <Show when={isNewborn()}>
      <p class="sign-in-offer">
        <Link view="signIn" class="link">
          {signIn.title}
        </Link>
      </p>
    </Show>
  );
};

/** False once the question was answered or skipped, and for a nara that was not born in this browser. */
const isNameQuestionOpen = ({ client, flags }: PageContext): boolean =>
  !flags.has("name-asked") && !client.isRestored() && client.view.preferences.nickname === "";

/** Asks for a nickname after the birth, once. It is an ordinary notice, so it takes no focus and blocks nothing. */
export const NameQuestion = () => {
  const page = usePage();
  const texts = useTexts("birth").nameQuestion;
  const answer = createAnswer();
  const close = () => page.flags.set("name-asked", true);
  // The question must not return after a reload, or when the nickname is deleted.
  createEffect(() => isNameQuestionOpen(page) || close());

  let field!: HTMLInputElement;
  const save = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const changes = { nickname: field.value };
    if ((await answer.ask("setPreferences", [changes])).ok) close();
  };
  return (
    <Show when={isNameQuestionOpen(page)}>
      <div class="notice name-question">
        <form onSubmit={save}>
          <label for="own-name">{texts.question}</label>
          <div class="field-row">
            <input
              id="own-name"
              ref={field}
              required
              dir="auto"
              maxlength="200"
              autocomplete="nickname"
              autocapitalize="words"
              enterkeyhint="done"
              placeholder={texts.placeholder}
            />
            <button type="submit" class="primary">
              {texts.done}
            </button>
            <LinkButton onClick={close}>{texts.skip}</LinkButton>
          </div>
          <Refusal answer={answer} />
        </form>
      </div>
    </Show>
  );
};

/** By then the neighbours have arrived, and can be in the dream. An unanswered question gets more time. */
const napOfferDelayMs = { usual: 30_000, whileAskingName: 90_000 };

export const TodaysDreamSlot = () => {
  const { dreams } = usePage().client.view;
  return (
    <Show when={dreams.today.state === "dream"}>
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

export const NapOfferSlot = (props: { readonly onSleepChange: (isAsleep: boolean) => void }) => {
  const page = usePage();
  const { client, now } = page;
  const delayMs = () => napOfferDelayMs[isNameQuestionOpen(page) ? "whileAskingName" : "usual"];
  const { dreams, me } = client.view;
  const isDue = createMemo(
    () => dreams.today.state === "nap" && now() - me.lastStartAtMs >= delayMs(),
  );
  return (
    <Show when={isDue()}>
      <WithDreamViews>
        {({ NapOffer }) => <NapOffer onSleepChange={props.onSleepChange} />}
      </WithDreamViews>
    </Show>
  );
};

/** Well after the line about the seed has appeared (scene/scene.tsx). */
const offeredAfterMs = 120_000;
/** The offer hides after this time, unless it is in use. It stays on the page "Me". */
const staysForMs = 60_000;

/**
 * Offers to install the page as an app: after two minutes of the first visit, or on the next one.
 * It stands above the diary, so it covers nothing.
 */
export const InstallOffer = () => {
  const { flags, installer, lastLooks } = usePage();
  const texts = useTexts("install");
  const [isOffered, setOffered] = createSignal(false);
  onMount(() => {
    if (flags.has("install-offer-closed")) return;
    const delayMs = lastLooks === undefined ? offeredAfterMs - performance.now() : 0;
    runAfter(delayMs, () => setOffered(true));
  });
  const close = (): void => {
    flags.set("install-offer-closed", true);
    setOffered(false);
  };
  const isShown = (): boolean => isOffered() && installer.way() !== "no";
  createEffect(() => {
    if (!isShown()) return;
    runEvery(staysForMs, () => {
      const isInUse = document.querySelector(".install-offer:is(:hover, :focus-within)") !== null;
      if (!isInUse && document.visibilityState === "visible") setOffered(false);
    });
  });
  return (
    <Show when={isShown()}>
      <div class="install-offer">
        <p class="notice">
          <Show when={installer.way() === "ios"} fallback={<HowToInstall />}>
            {texts.offer}{" "}
            <Link view="me" class="link">
              {texts.showHow}
            </Link>
          </Show>{" "}
          <LinkButton onClick={close}>{texts.decline}</LinkButton>
        </p>
      </div>
    </Show>
  );
};

/** Lets the person install the page as an app, or says how. Empty if the browser cannot do it. */
export const HowToInstall = () => {
  const { installer } = usePage();
  const texts = useTexts("install");
  return (
    <Switch>
      <Match when={installer.way() === "button"}>
        {texts.offer} <LinkButton onClick={() => installer.install()}>{texts.install}</LinkButton>
      </Match>
      <Match when={installer.way() === "ios"}>{texts.howToOnIos}</Match>
    </Switch>
  );
};
