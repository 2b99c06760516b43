/** The Home page: the user's nara in its landscape, its aura and clout, notices, and the diary. */

import { createEffect, createSignal, For, onCleanup } from "solid-js";
import { hueNameOf } from "../../../shared/creature/drawing.ts";
import { describeAura, Swatch } from "../../components/aura.tsx";
import { Deferred } from "../../components/boundary.tsx";
import { Creature } from "../../components/creature.tsx";
import { Dialog } from "../../components/layout.tsx";
import { useTexts } from "../../context/display-context.ts";
import { createNoticeSlot, NoticeSlotContext } from "../../context/notice-slot.ts";
import { usePage } from "../../context/page-context.ts";
import { Link, useViews } from "../../navigation/navigation.tsx";
import {
  ChallengeCard,
  challengerOnCard,
  LetterCard,
  writerOnCard,
} from "../post/letters/unread-letters.tsx";
import { PresentAtDoor } from "../residents/residents.tsx";
import { CloutCard } from "./clout-card.tsx";
import { Diary } from "./diary.tsx";
import { FirstSteps, useFirstStep } from "./first-steps.tsx";
import { createBirthSteps, Hero } from "./hero.tsx";
import { MissedNews } from "./missed-news.tsx";
import {
  ConnectionNotice,
  FailureNotices,
  InNoticeSlot,
  RequestNotice,
  SignInNotice,
} from "./notices.tsx";
import {
  InstallOffer,
  LostDeviceQuestion,
  NamePrompt,
  NapOfferSlot,
  NotificationOffer,
  RecoveryOffer,
  TodaysDreamSlot,
} from "./offers.tsx";
import { VillageNews } from "./village-news.tsx";

export const Home = () => {
  const { client, flags, reducedMotion, startQueue } = usePage();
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
  const firstStep = useFirstStep();
  const slot = createNoticeSlot();
  const showsDream = slot.claim("dream", () => client.view.dreams.today.state === "dream");

  return (
    <NoticeSlotContext.Provider value={slot}>
      <div class="home" data-first-step={firstStep()}>
        <Hero
          birth={birth}
          sleep={isNapping() ? "asleep" : showsDream() ? "stirring" : undefined}
        />
        <Deferred>
          <MissedNews />
        </Deferred>
        <TodaysDreamSlot isShown={showsDream()} />
        <div class="below">
          <Deferred>
            <div class="home-facts">
              <AuraCard />
              <CloutCard />
            </div>
          </Deferred>
          <Deferred>
            <div class="notices">
              <VillageNews />
              <ConnectionNotice />
              <SignInNotice />
              <LostDeviceQuestion />
              <InNoticeSlot name="letter" isDue={writerOnCard(client.view.friends) !== undefined}>
                <LetterCard />
              </InNoticeSlot>
              <InNoticeSlot
                name="challenge"
                isDue={challengerOnCard(client.view.friends) !== undefined}
              >
                <ChallengeCard />
              </InNoticeSlot>
              <RequestNotice />
              <PresentAtDoor />
              <FailureNotices />
              <NotificationOffer />
              <RecoveryOffer />
              <NapOfferSlot isAsleep={isNapping()} onSleepChange={setNapping} />
              <NamePrompt />
              <FirstSteps step={firstStep()} />
              <InstallOffer />
            </div>
          </Deferred>
          <Deferred>
            <Diary />
          </Deferred>
        </div>
      </div>
    </NoticeSlotContext.Provider>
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
