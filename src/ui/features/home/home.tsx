/** The home page: my nara in its landscape, its aura and clout, and the diary. */
import { createEffect, createSignal, onCleanup, Show } from "solid-js";
import { Link, useViews } from "../../base/navigation.tsx";
import { usePage } from "../../base/page-context.ts";
import { InTurn } from "../../components/in-turn.tsx";
import { Requests } from "../friends/requests.tsx";
import { MovedNoticeSlot } from "../handover/handover-hooks.tsx";
import { LetterCard } from "../post/letters/unread-letters.tsx";
import { PresentAtDoor } from "../residents/residents.tsx";
import { AuraCard } from "./aura.tsx";
import { createBirthSteps } from "./birth/birth-steps.ts";
import { CloutCard } from "./clout-card.tsx";
import { Diary } from "./diary/diary.tsx";
import { NapOfferSlot, TodaysDreamSlot } from "./dream-slots.tsx";
import { Hero } from "./hero.tsx";
import { InstallOffer } from "./install/install-offer.tsx";
import { NameQuestion } from "./name-question.tsx";
import { NotificationOffer } from "./notification-offer.tsx";
import { PlazaNotice } from "./plaza-notice.tsx";
import { RecoveryOffer, SignInLink } from "./recovery-notices.tsx";
import { UndoNotice } from "./undo-notice.tsx";

export const Home = () => {
  const { client, catalogue, flags, reducedMotion, startQueue } = usePage();
  const { isSheetOpen } = useViews();
  // A nara that the recovery cookie has restored is not born again.
  const isBirthShown = !flags.has("birth-shown") && !client.isRestored() && !reducedMotion;
  const birth = createBirthSteps(window, isBirthShown, isSheetOpen);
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
