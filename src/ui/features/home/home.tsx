/** The home page: my nara in its landscape, and the news below. */
import { createEffect, onCleanup } from "solid-js";
import { InTurn } from "../../app/in-turn.tsx";
import { useViews } from "../../app/navigation.tsx";
import { usePage } from "../../app/page-context.ts";
import { createBirthSteps } from "./birth/birth-steps.ts";
import { CloutCard } from "./clout-card.tsx";
import { Diary } from "./diary/diary.tsx";
import { Hero } from "./hero.tsx";
import { HomeNotices } from "./home-notices.tsx";

export const Home = () => {
  const { flags, reducedMotion, startQueue } = usePage();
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
            <Diary />
          </InTurn>
        </div>
      </div>
    </>
  );
};
