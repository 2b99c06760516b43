/** The frame on a website: the guest of this reader, and the naras of the others who read it now. */
import { createEffect, createSignal, onCleanup, onMount, Show } from "solid-js";
import { applyAura } from "../../app/apply-aura.ts";
import { usePage, useTexts } from "../../app/page-context.ts";
import { createAnswer } from "../../components/answer.tsx";
import { followHostPage, tellHostPage } from "../host-page.ts";
import { observeLeastHeight } from "../least-height.ts";
import { FollowKeptGuest } from "./follow-kept-guest.ts";
import { Readers } from "./readers.tsx";
import { hereText, neighboursIn } from "./shown-in-village.ts";
import { WhatIsThis } from "./what-is-this.tsx";

/** How long my nara waves if the website wants it. */
const waveMs = 4000;

interface VillageProps {
  readonly name: string;
  /** Shows nothing, and only tells the website how many readers are here. */
  readonly isCount: boolean;
}

export const Village = (props: VillageProps) => {
  const { client } = usePage();
  const texts = useTexts("village");
  const answer = createAnswer();
  const isHere = (): boolean => client.host().status === "running";
  const howMany = (): string => (isHere() ? hereText(texts, neighboursIn(client.view)) : "");
  const [isWaving, setWaving] = createSignal(false);
  createEffect(() => {
    if (isHere()) applyAura(document.documentElement.style, client.view.me.aura);
  });
  const [main, setMain] = createSignal<HTMLElement>();
  const [leastHeight, setLeastHeight] = createSignal(0);
  createEffect(() => {
    const content = main();
    if (content === undefined || !isHere()) return;
    const parts = content.querySelectorAll(".readers, .stage");
    const observer = observeLeastHeight(content, parts, setLeastHeight);
    onCleanup(() => observer.disconnect());
  });
  const [explanationHeight, setExplanationHeight] = createSignal(0);
  // The website learns nothing else, because it may know who its reader is.
  createEffect(() => tellHostPage(howMany(), Math.max(leastHeight(), explanationHeight())));
  onMount(() => {
    followHostPage(() => {
      setWaving(true);
      setTimeout(() => setWaving(false), waveMs);
    });
  });
  return (
    <Show
      when={!props.isCount}
      fallback={
        <Show when={isHere()}>
          <FollowKeptGuest answer={answer} />
        </Show>
      }
    >
      <main ref={setMain}>
        <Show when={isHere()} fallback={<p role="status">{client.trouble() ?? texts.starting}</p>}>
          <Readers answer={answer} isWaving={isWaving()}>
            <WhatIsThis village={props.name} answer={answer} onHeight={setExplanationHeight} />
          </Readers>
        </Show>
      </main>
    </Show>
  );
};
