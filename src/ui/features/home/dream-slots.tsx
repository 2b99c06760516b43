/** Where Home shows today's dream and the offer of a nap. Both load their script only when they are due. */
import { createMemo, Show } from "solid-js";
import { usePage } from "../../base/page-context.ts";
import { WithDreamViews } from "../dreams/load-dreams.tsx";
import { isNameQuestionOpen } from "./name-question.tsx";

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
