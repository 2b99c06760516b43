/** The home page: my nara in its landscape, and the news below. Wide screens also show neighbours. */
import { createEffect, onCleanup } from "solid-js";
import { InTurn } from "../../app/in-turn.tsx";
import { useViews } from "../../app/navigation.tsx";
import { usePage, useTexts } from "../../app/page-context.ts";
import { Roster } from "../neighbours/roster.tsx";
import { createBirthSteps } from "./birth/birth-steps.ts";
import { CloutCard } from "./clout-card.tsx";
import { Timeline } from "./diary/timeline.tsx";
import { Hero } from "./hero.tsx";
import { HomeNotices } from "./home-notices.tsx";

export const Home = () => {
  const { flags, reducedMotion, startQueue } = usePage();
  const texts = useTexts("firstScreen");
  const { isSheetOpen } = useViews();
  const isBirthShown = !flags.has("birth-shown") && !reducedMotion;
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

  return (
    <>
      <Hero birth={birth} />
      <div class="below">
        <CloutCard />
        <InTurn>
          <HomeNotices />
        </InTurn>
        <div class="sections">
          <InTurn>
            <Timeline />
          </InTurn>
          <InTurn>
            <section class="roster" aria-labelledby="neighbours-title">
              <header class="section-head">
                <h2 id="neighbours-title">{texts.pages.neighbours}</h2>
              </header>
              <Roster />
            </section>
          </InTurn>
        </div>
      </div>
    </>
  );
};
