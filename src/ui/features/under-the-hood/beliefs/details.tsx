/** Figures, keys and addresses of a neighbour. */

import { createSignal, For, type JSX, Show } from "solid-js";
import type { NeighbourView } from "../../../../nara/view/view.ts";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { Bar } from "../../../components/bar.tsx";
import { shortened } from "../../../components/shortened.ts";
import { isCharacterKnown } from "../../neighbours/profile/known-character.ts";
import { FlairLegend } from "../badges/flair-legend.tsx";

export const Details = (props: { readonly neighbour: NeighbourView }) => {
  const texts = useTexts("facts");
  const [isOpen, setOpen] = createSignal(false);
  return (
    <details class="more" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary class="button">{texts.details}</summary>
      <Show when={isOpen()}>
        <Show when={isCharacterKnown(props.neighbour)}>
          <Character neighbour={props.neighbour} />
        </Show>
        <Show when={props.neighbour.flair !== ""}>
          <FlairLegend of={props.neighbour} />
        </Show>
        <Facts neighbour={props.neighbour} />
      </Show>
    </details>
  );
};

const Character = (props: { readonly neighbour: NeighbourView }) => {
  const texts = useTexts("facts");
  const traits = () =>
    [
      [texts.traits.agreeableness, props.neighbour.personality.agreeableness],
      [texts.traits.sociability, props.neighbour.personality.sociability],
      [texts.traits.chill, props.neighbour.personality.chill],
      [texts.traits.chattiness, props.neighbour.chattiness],
    ] as const;
  return (
    <dl class="traits">
      <For each={traits()}>
        {([name, value]) => (
          <div>
            <dt>{name}</dt>
            <dd>
              <Bar percent={value} />
              <span>{value}</span>
            </dd>
          </div>
        )}
      </For>
    </dl>
  );
};

const Facts = (props: { readonly neighbour: NeighbourView }) => {
  const { now } = usePage();
  const texts = useTexts("facts");
  const { timeAgo } = useTexts("common");
  const lastSeen = (): string => {
    const atMs = props.neighbour.lastSeenAtMs;
    return atMs > 0 ? timeAgo(now(), atMs) : texts.unknown;
  };
  return (
    <dl class="facts">
      <Fact name={texts.lastSeen}>{lastSeen()}</Fact>
      <Fact name={texts.memory}>{props.neighbour.memoryMode || texts.unknown}</Fact>
      <Fact name={texts.version}>{props.neighbour.version || texts.unknown}</Fact>
      <Fact name={texts.publicKey}>
        <code>{shortened(props.neighbour.publicKey) || texts.unknown}</code>
      </Fact>
      <Fact name={texts.id}>
        <code>{shortened(props.neighbour.id) || texts.unknown}</code>
      </Fact>
    </dl>
  );
};

const Fact = (props: { readonly name: string; readonly children: JSX.Element }) => (
  <div>
    <dt>{props.name}</dt>
    <dd>{props.children}</dd>
  </div>
);
