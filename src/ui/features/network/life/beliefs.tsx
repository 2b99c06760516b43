/**
 * Lists the beliefs about a nara, and its checkpoints. A belief is a value derived from events, such
 * as the number of restarts or the clout.
 */
import { For, Index, Show } from "solid-js";
import type {
  BeliefView,
  CastVoteView,
  CheckpointView,
  VoterView,
} from "../../../../app/view/view.ts";
import { Fold } from "../../../components/controls.tsx";
import { Time } from "../../../components/time.tsx";
import { useDisplay } from "../../../context/display-context.ts";
import { shortened } from "../../../naras/names.ts";
import { useNetworkTexts } from "../base/network-texts.ts";
import { beliefText, ownVoteText, previousText, valueText } from "./belief-texts.ts";
import { EvidenceRow, type OpensEvents } from "./evidence-row.tsx";

interface BeliefListProps extends OpensEvents {
  readonly beliefs: readonly BeliefView[];
}

export const BeliefList = (props: BeliefListProps) => (
  <ul>
    <Index each={props.beliefs}>
      {(belief) => (
        <li>
          <Belief {...props} belief={belief()} />
        </li>
      )}
    </Index>
  </ul>
);

const Belief = (props: BeliefListProps & { readonly belief: BeliefView }) => {
  const { now, catalogue } = useDisplay();
  const { common, dates } = catalogue;
  const texts = useNetworkTexts("life").beliefs;
  const textOf = (value: number | undefined) =>
    valueText(texts, common, props.belief.belief, value, now());
  const result = () => beliefText(texts, common, props.belief, props.beliefs, now());
  const unlisted = (): number => props.belief.total - props.belief.reasons.length;
  return (
    <Fold
      title={
        <>
          <span>{texts.names[props.belief.belief]}</span> <strong class="belief">{result()}</strong>
        </>
      }
    >
      <Show
        when={props.belief.summary}
        fallback={props.belief.total === 0 && <p class="soft">{texts.noReasons}</p>}
      >
        {(summary) => (
          <p class="soft">
            {texts.summary[summary().source](
              dates.dateAndTime(summary().untilMs),
              summary().value === props.belief.value ? result() : textOf(summary().value),
            )}{" "}
            {summary().value !== props.belief.value && texts.since(result())}
          </p>
        )}
      </Show>
      <For each={props.belief.reasons}>
        {(reason) => (
          <EvidenceRow entry={reason} onOpenEvent={props.onOpenEvent}>
            <strong>{textOf(reason.value)}</strong>
            {" · "}
          </EvidenceRow>
        )}
      </For>
      <Show when={unlisted() > 0}>
        <p class="soft">{texts.unlisted(unlisted())}</p>
      </Show>
    </Fold>
  );
};

interface ChainProps extends OpensEvents {
  /** Newest first. */
  readonly chain: readonly CheckpointView[];
  /** The watched nara's votes on the same subject. */
  readonly castVotes: readonly CastVoteView[];
}

export const CheckpointChain = (props: ChainProps) => {
  const { now, catalogue, names } = useDisplay();
  const { common, dates } = catalogue;
  const texts = useNetworkTexts("life").checkpoints;
  const Signer = (voter: VoterView) => (
    <li>
      ✓{" "}
      <bdi translate="no" data-name={voter.name}>
        {voter.name ? names.shownName(voter.name) : texts.unknownSigner}
      </bdi>{" "}
      <small>
        {voter.isSubject ? texts.signerIsSubject : texts.signerVerified}{" "}
        <code translate="no">{shortened(voter.id)}</code>
      </small>
    </li>
  );
  return (
    <>
      <p class="soft">{texts.introduction}</p>
      <For each={props.castVotes}>
        {(vote) => <p>{ownVoteText(texts, vote, common.timeAgo(now(), vote.atMs))}.</p>}
      </For>
      <Show when={props.chain.length > 0} fallback={<p>{texts.noCheckpoints}</p>}>
        <ul aria-label={texts.chainList}>
          <For each={props.chain}>
            {(checkpoint) => (
              <li>
                <Fold
                  title={
                    <Time atMs={checkpoint.asOfMs}>{dates.dateAndTime(checkpoint.asOfMs)}</Time>
                  }
                >
                  <button
                    type="button"
                    class="link"
                    onClick={() => props.onOpenEvent(checkpoint.id)}
                  >
                    {texts.stats(checkpoint.stats)}
                  </button>
                  <p>
                    {texts.signedBy(checkpoint.voters.length)}.{" "}
                    {previousText(texts, checkpoint, props.chain)}.
                  </p>
                  <ul aria-label={texts.signerList}>
                    <For each={checkpoint.voters}>{Signer}</For>
                  </ul>
                </Fold>
              </li>
            )}
          </For>
        </ul>
      </Show>
    </>
  );
};
