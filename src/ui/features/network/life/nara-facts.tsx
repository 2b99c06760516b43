/** Lists the figures of a nara's life, and what the nara publishes about itself. */
import { For, type ParentProps, Show } from "solid-js";
import type { MeView, NeighbourView } from "../../../../app/view/view.ts";

import type { LifeSummary } from "../../../../nara/life/evidence.ts";
import { Bar, Fold } from "../../../components/controls.tsx";
import { Prose } from "../../../components/nara-name.tsx";
import type { ShownOnline } from "../../../connection/connection-status.ts";
import { useDisplay, useTexts } from "../../../context/display-context.ts";
import { useNetworkTexts } from "../base/network-texts.ts";
import { legendOf, shownFlair } from "./badges.ts";

interface FiguresProps {
  readonly life: LifeSummary;
  /** The part of the uptime that nobody has seen. */
  readonly presumedMs: number;
  readonly status: ShownOnline;
  /** Undefined if the checkpoints have not been loaded. */
  readonly checkpoints: number | undefined;
}

/** Uptimes are not exact to the second anyway. */
const minPresumedMs = 60_000;

export const LifeFigures = (props: FiguresProps) => {
  const { beliefs, checkpoints, status } = useNetworkTexts("life");
  const { count, duration } = useTexts("common");
  return (
    <dl class="life-figures">
      <Fact name={status}>{beliefs.statuses[props.status]}</Fact>
      <Fact name={beliefs.names.uptime}>
        {props.life.uptimeMs > 0 ? duration(props.life.uptimeMs) : beliefs.unknown}
        <Show when={props.presumedMs >= minPresumedMs}>
          {" "}
          <small class="soft">{beliefs.presumed(duration(props.presumedMs))}</small>
        </Show>
      </Fact>
      <Fact name={beliefs.names.restarts}>{count(props.life.restarts)}</Fact>
      <Fact name={checkpoints.title}>{props.checkpoints ?? beliefs.unknown}</Fact>
    </dl>
  );
};

export const NaraFacts = (props: { readonly nara: MeView | NeighbourView }) => {
  const { facts: texts, flair } = useNetworkTexts("life");
  const common = useTexts("common");
  const { shownName } = useDisplay().names;
  const traits = () => ({ ...props.nara.personality, chattiness: props.nara.chattiness });
  const badges = () =>
    legendOf(flair, common, { ...props.nara, flair: shownFlair(props.nara) }, shownName);
  return (
    <>
      {/* The personality arrives together with the flair, so without a flair both are unknown. */}
      <Show when={props.nara.flair !== ""}>
        <Fold title={texts.character}>
          <dl class="life-details">
            <For each={Object.keys(texts.traits) as (keyof typeof texts.traits)[]}>
              {(trait) => (
                <Fact name={texts.traits[trait]}>
                  {traits()[trait]} <Bar percent={traits()[trait]} />
                </Fact>
              )}
            </For>
            <Show when={props.nara.barrio.name}>
              <Fact
                name={texts.barrio}
              >{`${props.nara.barrio.emoji} ${props.nara.barrio.name}`}</Fact>
            </Show>
          </dl>
        </Fold>
        <Fold title={flair.title}>
          <ul>
            <For each={badges()}>
              {({ mark, meaning }) => (
                <li>
                  {mark} <Prose boldNames text={meaning} />
                </li>
              )}
            </For>
          </ul>
        </Fold>
      </Show>
      <Fold title={texts.keys}>
        <dl class="life-details">
          <Fact name={texts.name}>
            <code translate="no">{props.nara.name}</code>
          </Fact>
          <Fact name={texts.publicKey}>
            <code translate="no">{props.nara.publicKey || texts.unknown}</code>
          </Fact>
          <Fact name={texts.id}>
            <code translate="no">{props.nara.id || texts.unknown}</code>
          </Fact>
          <Show when={"version" in props.nara && props.nara}>
            {(neighbour) => (
              <>
                <Fact name={texts.version}>{neighbour().version || texts.unknown}</Fact>
                <Fact name={texts.memoryMode}>{neighbour().memoryMode || texts.unknown}</Fact>
                <Fact name={texts.keyConflicts}>{neighbour().keyConflicts}</Fact>
              </>
            )}
          </Show>
        </dl>
      </Fold>
    </>
  );
};

const Fact = (props: ParentProps<{ readonly name: string }>) => (
  <div>
    <dt>{props.name}</dt>
    <dd>{props.children}</dd>
  </div>
);
