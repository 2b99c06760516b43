/**
 * Leads a newcomer through one step at a time: a nickname (offers.tsx), a postcard, and a friend. Each
 * can be skipped, and none returns.
 */

import { type Accessor, createEffect, Match, Show, Switch } from "solid-js";
import { useTexts } from "../../context/display-context.ts";
import { useNoticeSlot } from "../../context/notice-slot.ts";
import { usePage } from "../../context/page-context.ts";
import { Link, LinkButton } from "../../navigation/navigation.tsx";
import { isNamePromptOpen } from "./offers.tsx";

type FirstStep = "nickname" | "postcard" | "friend";

/** Returns the step that is due, or undefined for a user who is no newcomer. */
export function useFirstStep(): Accessor<FirstStep | undefined> {
  const page = usePage();
  const { client, flags } = page;
  const { view } = client;
  createEffect(() => {
    if (isNamePromptOpen(page)) flags.set("is-newcomer", true);
    if (view.outbox.length + view.postcards.home.length > 0) flags.set("postcard-suggested", true);
    if (view.friends.all.length > 0 || client.isRestored()) flags.set("is-newcomer", false);
  });
  return () => {
    if (view.friends.all.length > 0) return undefined;
    if (isNamePromptOpen(page)) return "nickname";
    if (!flags.has("is-newcomer") || view.preferences.readOnly) return undefined;
    return flags.has("postcard-suggested") || !client.offers("residents") ? "friend" : "postcard";
  };
}

export const FirstSteps = (props: { readonly step: FirstStep | undefined }) => {
  const { flags } = usePage();
  const texts = useTexts("birth");
  const isShown = useNoticeSlot(
    "first-step",
    () => props.step === "postcard" || props.step === "friend",
  );
  return (
    <Show when={isShown()}>
      <Switch>
        <Match when={props.step === "postcard"}>
          <Step
            {...texts.postcardStep}
            view="post"
            onSkip={() => flags.set("postcard-suggested", true)}
          />
        </Match>
        <Match when={props.step === "friend"}>
          <Step
            {...texts.friendStep}
            view="invite"
            onSkip={() => flags.set("is-newcomer", false)}
          />
        </Match>
      </Switch>
    </Show>
  );
};

const Step = (props: {
  readonly reason: string;
  readonly action: string;
  readonly view: "post" | "invite";
  readonly onSkip: () => void;
}) => (
  <div class="notice first-step">
    <p>{props.reason}</p>
    <p class="buttons">
      <Link view={props.view} search={props.view === "post" ? "?write" : ""} class="button primary">
        {props.action}
      </Link>
      <LinkButton onClick={props.onSkip}>{useTexts("birth").namePrompt.skip}</LinkButton>
    </p>
  </div>
);
