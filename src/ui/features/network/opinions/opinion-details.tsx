/** Explains one cell of the grid. The arithmetic is shown only on request. */

import { Show } from "solid-js";
import type { CloutOpinion, OpinionExplanation } from "../../../../app/view/view.ts";
import { formatPoints } from "../../../../locales/formats.ts";
import type { Phrase } from "../../../../locales/phrase.ts";
import { Fold } from "../../../components/controls.tsx";
import { Face } from "../../../components/creature.tsx";
import { Prose } from "../../../components/nara-name.tsx";
import { OpinionReasons } from "../../../components/opinion-reasons.tsx";
import { useDisplay, useTexts } from "../../../context/display-context.ts";
import { createQueryWith } from "../../../context/query.ts";
import { useNetworkTexts } from "../base/network-texts.ts";
import { QueryError } from "../base/panel.tsx";
import { isKnown, type PanelProps } from "../base/source.ts";
import { useMomentTexts } from "../rewind/moment-texts.ts";
import type { OpinionPair } from "./grid-model.ts";
import { OpinionSum } from "./opinion-sum.tsx";
import { pollIntervalMs } from "./opinions-panel.tsx";

interface OpinionDetailsProps extends Pick<PanelProps, "source" | "past"> {
  /** Not reactive. */
  readonly pair: OpinionPair;
  readonly onOpenEvent: (id: string) => void;
}

export const OpinionDetails = (props: OpinionDetailsProps) => {
  const texts = useNetworkTexts("opinions");
  const { noEvents } = useNetworkTexts("rewind");
  const { moment, memory } = useMomentTexts();
  const { because } = useTexts("clout");
  const { shownName, kindOf } = useDisplay().names;
  const { giver, subject } = props.pair;
  const { me } = props.source.view;
  const cell = createQueryWith(props.source, "compareOpinions", () => [[giver], [subject]], {
    pollIntervalMs,
    refetchOn: () => props.past,
  });
  const query = createQueryWith(props.source, "explainOpinion", () => [giver, subject], {
    // This query searches the ledger, so it is repeated only when the cell visibly changes.
    refetchOn: () => [
      props.past,
      cell.value()?.rows.map(({ basis, points }) => [basis, points[0]?.toFixed(1)]),
    ],
  });
  const points = () => query.value()?.points;
  const explainAbsence = (basis: OpinionExplanation["basis"]): Phrase =>
    props.past && basis !== "unknown"
      ? noEvents(shownName(me.name), shownName(subject))
      : texts.bases[basis === "reported" ? "truncated" : basis](shownName(giver));
  const describeContrast = (other: CloutOpinion): Phrase =>
    texts.contrast(
      shownName(other.name),
      shownName(subject),
      formatPoints(other.points),
      // A cause that both opinions share has been named already.
      other.cause === query.value()?.cause
        ? undefined
        : because(
            other,
            other.name !== me.name,
            kindOf(me.name) === "me" ? undefined : shownName(me.name),
          ),
    );
  return (
    <>
      <QueryError error={cell.error() ?? query.error()} />
      <Show when={props.past}>
        {(past) => (
          <p class="soft">
            <strong>{moment(past().atMs)}.</strong> <Prose text={memory(past(), me.name)} />
          </p>
        )}
      </Show>
      <Show when={isKnown(props.past) && cell.value() && query.value()}>
        {(opinion) => (
          <div class="opinion-details">
            <p class="opinion-figure">
              <Face name={giver} size={64} />
              <strong>
                <bdi>{points() === undefined ? "?" : formatPoints(points() ?? 0)}</bdi>
              </strong>
              <Face name={subject} size={64} />
            </p>
            <Show
              when={points() !== undefined}
              fallback={
                <p class="opinion-sentence">
                  <Prose text={explainAbsence(opinion().basis)} />
                </p>
              }
            >
              <OpinionReasons
                {...props.pair}
                me={me.name}
                opinion={opinion()}
                points={points() ?? 0}
              />
              <p class="soft">
                <Prose text={texts.bases[opinion().basis](shownName(giver))} />
              </p>
              <Show when={opinion().contrast}>
                {(other) => (
                  <p class="opinion-contrast">
                    <Prose text={describeContrast(other())} />
                  </p>
                )}
              </Show>
              <Show when={opinion().eventCount > 0}>
                <Fold title={texts.arithmetic}>
                  <OpinionSum opinion={opinion()} onSelectEvent={props.onOpenEvent} />
                </Fold>
              </Show>
            </Show>
          </div>
        )}
      </Show>
    </>
  );
};
