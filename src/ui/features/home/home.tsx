/** The home page: my nara in its landscape, its aura and clout, and the diary. */
import { createEffect, createMemo, createSignal, For, onCleanup, Show } from "solid-js";
import { withSign } from "../../../locales/formats.ts";
import { fogOf, hueNameOf } from "../../../shared/creature/drawing.ts";
import { parseBlockedReason } from "../../../shared/server-contract.ts";
import { isLeftOnPurpose, offlineText, troublesOf } from "../../base/connection-status.ts";
import { HoodLink, Link, useViews } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Creature } from "../../components/creature.tsx";
import { Dialog } from "../../components/layout.tsx";
import { InTurn } from "../../components/part.tsx";
import { Requests } from "../friends/requests.tsx";
import { MovedNoticeSlot } from "../handover/handover-hooks.tsx";
import { LetterCard } from "../post/letters/unread-letters.tsx";
import { PresentAtDoor } from "../residents/residents.tsx";
import { fetchReplacedNaras } from "../settings/backups.ts";
import { Diary } from "./diary.tsx";
import { createBirthSteps, Hero } from "./hero.tsx";
import {
  InstallOffer,
  NameQuestion,
  NapOfferSlot,
  NotificationOffer,
  RecoveryOffer,
  SignInLink,
  TodaysDreamSlot,
} from "./offers.tsx";

export const Home = () => {
  const { client, catalogue, flags, reducedMotion, startQueue } = usePage();
  const { isSheetOpen } = useViews();
  // A nara that the recovery cookie has restored is not born again.
  const isBirthShown = !flags.has("birth-shown") && !client.isRestored() && !reducedMotion;
  const birth = createBirthSteps(isBirthShown, isSheetOpen);
  createEffect(() => {
    document.documentElement.dataset.step = birth.step();
    if (birth.step() === "home" && !isSheetOpen()) flags.set("birth-shown", true);
    // The birth hides the rest of the page, so that is built during its last step.
    startQueue.setPaused(!["in-character", "home"].includes(birth.step()) && !isSheetOpen());
  });
  onCleanup(() => {
    delete document.documentElement.dataset.step;
    startQueue.setPaused(false);
  });
  const [isNapping, setNapping] = createSignal(false);
  const hasDream = (): boolean => client.view.dreams.today.state === "dream";

  return (
    <>
      <Hero birth={birth} sleep={isNapping() ? "asleep" : hasDream() ? "stirring" : undefined} />
      <TodaysDreamSlot />
      <div class="below">
        <InTurn>
          <div class="home-facts">
            <AuraCard />
            <CloutCard />
          </div>
          <div class="notices">
            <LetterCard />
            <PresentAtDoor />
            <PlazaNotice />
            <Show when={client.view.sync.state === "quota"}>
              <p class="notice" role="status">
                {catalogue.sync.states.quota}{" "}
                <Link view="settings">{catalogue.settings.title}</Link>
              </p>
            </Show>
            <Requests requests={client.view.friends.requests.slice(-1)} />
            <MovedNoticeSlot />
            <UndoNotice />
            <div class="offers">
              <NotificationOffer />
              <RecoveryOffer />
              <NapOfferSlot onSleepChange={setNapping} />
              <NameQuestion />
              <InstallOffer />
            </div>
            <SignInLink />
          </div>
        </InTurn>
        <InTurn>
          <Diary />
        </InTurn>
      </div>
    </>
  );
};

/** Warns about a lost connection, a failed postcard, and a wrong clock. */
const PlazaNotice = () => {
  const { client, now } = usePage();
  const texts = useTexts("notices");
  const offline = createMemo(() => {
    const { plaza } = client.view;
    // Retrying does not help a blocked user, so only the block is shown.
    return plaza.state === "offline" && !parseBlockedReason(plaza.reason) ? plaza : undefined;
  });
  return (
    <>
      <div role="status">
        <For each={troublesOf(texts, client)}>{(line) => <p class="notice">{line}</p>}</For>
        <Show when={client.view.outbox.some(({ state }) => state === "failed")}>
          <p class="notice">
            <Link view="post">{texts.failedPostcard}</Link>
          </p>
        </Show>
      </div>
      <Show when={offline()}>
        {(plaza) => (
          <p class="notice-more">
            {offlineText(texts, now(), plaza())}{" "}
            <Show when={isLeftOnPurpose(offline()) || client.settings().plazaUrl !== ""}>
              <HoodLink tab="connection" class="link">
                {texts.checkConnection}
              </HoodLink>
            </Show>
          </p>
        )}
      </Show>
    </>
  );
};

/** After this time, the way back is only in the settings. */
const shownForMs = 600_000;

/** For some minutes after a nara was replaced, shows the way back to it. */
const UndoNotice = () => {
  const { client, flags, names, now } = usePage();
  const texts = useTexts("notices");
  const replaced = fetchReplacedNaras(client);
  const recent = () => {
    const nara = replaced()?.[0];
    // The user has just chosen between a pinned nara and the current one (handover.tsx).
    if (nara === undefined || nara.isPinned || now() - nara.replacedAtMs >= shownForMs)
      return undefined;
    return flags.has(`undo-notice-closed-${nara.replacedAtMs}`) ? undefined : nara;
  };
  const close = (replacedAtMs: number) => flags.set(`undo-notice-closed-${replacedAtMs}`, true);
  return (
    <Show when={recent()}>
      {(nara) => (
        <p class="notice">
          {texts.replaced(
            <bdi translate="no">{names.plainName(client.view.me.name)}</bdi>,
            <bdi translate="no">{names.plainName(nara().name)}</bdi>,
          )}{" "}
          <Link view="settings" class="link">
            {texts.bringBack(<bdi translate="no">{names.plainName(nara().name)}</bdi>)}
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
  const words = useAuraWords();
  return (
    <Link view="aura" class="fact aura-card">
      <Swatch colours={[me.aura.primary, me.aura.secondary]} />
      <span class="fact-label">{texts.title}</span> <span class="fact-value">{words()}</span>
    </Link>
  );
};

/** Explains the colours of the aura. */
export const AuraSheet = () => {
  const { client, now } = usePage();
  const texts = useTexts("aura");
  const { age } = useTexts("common");
  const words = useAuraWords();
  const { me } = client.view;
  return (
    <Dialog id="aura" class="aura" title={`${texts.title}: ${words()}`}>
      <Creature looks={me} />
      <For each={["primary", "secondary"] as const}>
        {(part) => (
          <p class="aura-colour">
            <Swatch colours={[me.aura[part]]} />
            <span>{texts[part](texts.hues[hueNameOf(me.aura[part])])}</span>
          </p>
        )}
      </For>
      <p>{texts.shift(age(now() - me.lastStartAtMs))}</p>
    </Dialog>
  );
};

/** "violet and gold". */
const useAuraWords = (): (() => string) => {
  const { me } = usePage().client.view;
  const texts = useTexts("aura");
  return () => {
    const [first, second] = [hueNameOf(me.aura.primary), hueNameOf(me.aura.secondary)];
    return first === second ? texts.hues[first] : texts.both(texts.hues[first], texts.hues[second]);
  };
};

const Swatch = (props: { readonly colours: readonly string[] }) => (
  <span
    class="swatch"
    style={{
      "--from": fogOf(props.colours[0] ?? ""),
      "--to": fogOf(props.colours.at(-1) ?? ""),
    }}
  />
);

/** The value of my nara's clout, and its latest gain. The sheet that it opens explains rank and decay. */
const CloutCard = () => {
  const { view } = usePage().client;
  const texts = useTexts("clout");
  const value = (): string => (view.clout ? withSign(view.clout.points).replace("+", "") : "…");
  const gain = (): string => {
    const { gain: latest, points = 0 } = view.clout ?? {};
    // Clout fades, and a gain above the total would look like a mistake.
    const isShown = latest && Math.round(10 * latest.points) <= Math.round(10 * points);
    return isShown ? `${withSign(latest.points)} ${texts.causes[latest.cause]}` : "";
  };
  return (
    <Link view="clout" class="fact clout-card">
      <span class="fact-label">{texts.title}</span>{" "}
      <span class="fact-value" data-clout aria-busy={!view.clout?.isCurrent}>
        {value()}
      </span>{" "}
      <span class="clout-gain">{gain()}</span>
    </Link>
  );
};
