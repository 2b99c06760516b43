/** The Home page: the user's nara in its landscape, its aura and clout, notices, and the diary. */
import { createEffect, createMemo, createSignal, For, onCleanup, Show } from "solid-js";
import { hueNameOf } from "../../../shared/creature/drawing.ts";
import { describeAura, Swatch } from "../../components/aura.tsx";
import { Deferred } from "../../components/boundary.tsx";
import { Creature } from "../../components/creature.tsx";
import { Dialog } from "../../components/layout.tsx";
import {
  isOfflineByChoice,
  listConnectionWarnings,
  offlineText,
} from "../../connection/connection-status.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { createSuggestions, SuggestionsContext } from "../../context/suggestions.ts";
import { fetchReplacedNaras, replacedName } from "../../naras/replaced-nara-list.ts";
import { Link, useViews } from "../../navigation/navigation.tsx";
import { Requests } from "../friends/requests.tsx";
import { ChallengeCard, LetterCard } from "../post/letters/unread-letters.tsx";
import { PresentAtDoor } from "../residents/residents.tsx";
import { SignInNotice } from "../settings/sign-in-notice.tsx";
import { CloutCard } from "./clout-card.tsx";
import { Diary } from "./diary.tsx";
import { createBirthSteps, Hero } from "./hero.tsx";
import { MissedNews } from "./missed-news.tsx";
import {
  InstallOffer,
  NamePrompt,
  NapOfferSlot,
  NotificationOffer,
  RecoveryOffer,
  TodaysDreamSlot,
} from "./offers.tsx";

/** The states of sync that need the user's attention. */
const syncWarnings = ["quota", "incomplete"] as const;

export const Home = () => {
  const { client, catalogue, flags, reducedMotion, startQueue } = usePage();
  const { isSheetOpen } = useViews();
  // Skip the birth animation if the nara is not new, but was restored from its backup in a cookie.
  const isBirthShown = !flags.has("birth-shown") && !client.isRestored() && !reducedMotion;
  const birth = createBirthSteps(isBirthShown, isSheetOpen);
  createEffect(() => {
    document.documentElement.dataset.step = birth.step();
    if (birth.step() === "home" && !isSheetOpen()) flags.set("birth-shown", true);
    // The birth animation hides the rest of the page, so defer rendering the rest until the
    // animation's last step.
    startQueue.setPaused(!["in-character", "home"].includes(birth.step()) && !isSheetOpen());
  });
  onCleanup(() => {
    delete document.documentElement.dataset.step;
    startQueue.setPaused(false);
  });
  const [isNapping, setNapping] = createSignal(false);
  const hasDream = (): boolean => client.view.dreams.today.state === "dream";

  return (
    <SuggestionsContext.Provider value={createSuggestions()}>
      <div class="home">
        <Hero birth={birth} sleep={isNapping() ? "asleep" : hasDream() ? "stirring" : undefined} />
        <Deferred>
          <MissedNews />
        </Deferred>
        <TodaysDreamSlot />
        <div class="below">
          <Deferred>
            <div class="home-facts">
              <AuraCard />
              <CloutCard />
            </div>
            <div class="notices">
              <SignInNotice />
              <LetterCard />
              <ChallengeCard />
              <PresentAtDoor />
              <PlazaNotice />
              <Show when={client.view.outbox.some(({ state }) => state === "failed")}>
                <p class="notice" role="status">
                  <Link view="post">{catalogue.notices.failedPostcard}</Link>
                </p>
              </Show>
              <Show when={syncWarnings.find((state) => state === client.view.sync.state)}>
                {(state) => (
                  <p class="notice" role="status">
                    {catalogue.sync.states[state()]}{" "}
                    <Link view="settings">{catalogue.settings.title}</Link>
                  </p>
                )}
              </Show>
              <Requests requests={client.view.friends.requests.slice(-1)} />
              <UndoNotice />
              <div class="offers">
                <NotificationOffer />
                <RecoveryOffer />
                <NapOfferSlot isAsleep={isNapping()} onSleepChange={setNapping} />
                <NamePrompt />
                <InstallOffer />
              </div>
            </div>
          </Deferred>
          <Deferred>
            <Diary />
          </Deferred>
        </div>
      </div>
    </SuggestionsContext.Provider>
  );
};

/** Warns about a lost connection and a wrong clock, in one notice. */
const PlazaNotice = () => {
  const { client, now, proxyProblem } = usePage();
  const texts = useTexts("notices");
  const offline = createMemo(() => {
    const { plaza } = client.view;
    // Retrying does not help a blocked user, and `RefusalNotice` explains a refused name.
    if (plaza.state !== "offline" || plaza.error.code === "blocked") return undefined;
    return client.view.ownName.refusal ? undefined : plaza;
  });
  const warnings = createMemo(() => listConnectionWarnings(texts, client));
  return (
    <div classList={{ notice: warnings().length > 0 }}>
      <div role="status">
        <For each={warnings()}>{(line) => <p>{line}</p>}</For>
      </div>
      {/* The countdown is outside the live region, which would announce every second. */}
      <Show when={offline()}>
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

/**
 * How long the undo notice is shown. Afterwards, the replaced nara can only be restored in the
 * settings.
 */
const undoNoticeDurationMs = 600_000;

/**
 * Shown for a few minutes after the user has switched to a different nara. Offers to restore the
 * previous nara.
 */
const UndoNotice = () => {
  const { client, flags, names, now } = usePage();
  const texts = useTexts("notices");
  const replaced = fetchReplacedNaras(client);
  const recent = () => {
    const nara = replaced.naras()?.[0];
    if (nara === undefined || nara.isErased || now() - nara.replacedAtMs >= undoNoticeDurationMs)
      return undefined;
    return flags.has(`undo-notice-closed-${nara.replacedAtMs}`) ? undefined : nara;
  };
  const close = (replacedAtMs: number) => flags.set(`undo-notice-closed-${replacedAtMs}`, true);
  return (
    <Show when={recent()}>
      {(nara) => (
        <p class="notice">
          {texts.replaced(
            <bdi translate="no">{names.shownName(client.view.me.name)}</bdi>,
            <bdi translate="no">{replacedName(names, nara())}</bdi>,
          )}{" "}
          <Link view="settings" class="link">
            {texts.bringBack(<bdi translate="no">{replacedName(names, nara())}</bdi>)}
          </Link>{" "}
          <button type="button" onClick={() => close(nara().replacedAtMs)}>
            {texts.dismiss}
          </button>
        </p>
      )}
    </Show>
  );
};

const AuraCard = () => {
  const { me } = usePage().client.view;
  const texts = useTexts("aura");
  return (
    <Link view="aura" class="fact aura-card">
      <Swatch from={me.aura.primary} to={me.aura.secondary} />
      <span class="fact-label">{texts.title}</span>{" "}
      <span class="fact-value">{describeAura(texts, me.aura)}</span> <small>{texts.origin}</small>
    </Link>
  );
};

/** A dialog that explains the colours of the aura. */
export const AuraSheet = () => {
  const { client, now } = usePage();
  const texts = useTexts("aura");
  const { age } = useTexts("common");
  const { me } = client.view;
  return (
    <Dialog id="aura" class="aura" title={`${texts.title}: ${describeAura(texts, me.aura)}`}>
      <Creature appearance={me} />
      <For each={["primary", "secondary"] as const}>
        {(part) => (
          <p class="aura-colour">
            <Swatch from={me.aura[part]} />
            <span>{texts[part](texts.hues[hueNameOf(me.aura[part])])}</span>
          </p>
        )}
      </For>
      <p>{texts.shift(age(now() - me.lastStartAtMs))}</p>
    </Dialog>
  );
};
