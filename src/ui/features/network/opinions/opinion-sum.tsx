/** Draws one opinion as a sum of events, each weighed by the giver's personality and by its age. */

import { createMemo, For, Show } from "solid-js";
import type { OpinionExplanation } from "../../../../app/view/view.ts";
import { joined, type Phrase, plain } from "../../../../locales/phrase.ts";
import { EventSentence, Prose } from "../../../components/nara-name.tsx";
import { useDisplay, useTexts } from "../../../context/display-context.ts";
import { useNetworkTexts } from "../base/network-texts.ts";
import { breakDown, formatDecimal, personalityFactor, type WeighedEvent } from "./breakdown.ts";

interface OpinionSumProps {
  readonly opinion: OpinionExplanation;
  readonly onSelectEvent: (id: string) => void;
}

export const OpinionSum = (props: OpinionSumProps) => {
  const texts = useNetworkTexts("opinions");
  const { tasteAndUnseen } = useTexts("clout");
  const common = useTexts("common");
  const { names, now } = useDisplay();
  const sum = createMemo(() => breakDown(props.opinion));
  const isExact = (): boolean => props.opinion.basis === "own";
  const remarkOn = ({ points, isMatterOfTaste }: WeighedEvent) => {
    if (!isMatterOfTaste) return undefined;
    if (!isExact()) return texts.averaged;
    return points > 0 ? texts.liked : texts.disliked;
  };
  const detailsOf = (event: WeighedEvent): Phrase =>
    joined(
      [
        event.facts &&
          event.facts.type !== "tease" &&
          texts.witness(names.shownName(event.facts.observer ?? event.facts.actor)),
        common.timeAgo(now(), event.atMs),
        remarkOn(event),
      ].flatMap((detail) => (detail ? plain(detail) : [])),
      " · ",
    );
  return (
    <>
      <table class="opinion-sum">
        <thead>
          <tr>
            <For each={texts.columns}>{(column) => <th scope="col">{column}</th>}</For>
          </tr>
        </thead>
        <tbody>
          <For each={props.opinion.events}>
            {(event, index) => (
              <tr>
                <th scope="row">
                  <button type="button" class="link" onClick={() => props.onSelectEvent(event.id)}>
                    {event.facts ? <EventSentence facts={event.facts} /> : texts.hearsay}
                    <small>
                      <Prose text={detailsOf(event)} />
                    </small>
                  </button>
                </th>
                <td>{formatDecimal(event.base)}</td>
                <td>×{formatDecimal(personalityFactor(event))}</td>
                <td>×{formatDecimal(event.decay)}</td>
                <td>{formatDecimal((sum().amounts[index()] ?? 0) / 100)}</td>
              </tr>
            )}
          </For>
          <Show when={sum().unlisted.count > 0}>
            <Term
              label={texts.unlisted(sum().unlisted.count)}
              value={formatDecimal(sum().unlisted.amount / 100)}
            />
          </Show>
          <Show when={sum().limit !== 0}>
            <Term label={texts.limit} value={formatDecimal(sum().limit / 100)} />
          </Show>
          <Show when={sum().unexplained !== 0}>
            <Term label={tasteAndUnseen} value={formatDecimal(sum().unexplained / 100)} />
          </Show>
        </tbody>

        <tfoot>
          <Term label={texts.total} value={formatDecimal(sum().total / 100)} />
        </tfoot>
      </table>
      <Show when={props.opinion.traits}>
        {(traits) => (
          <p class="soft">{texts.traits(traits(), Math.round(traits().halfLifeS / 3600))}</p>
        )}
      </Show>
    </>
  );
};

const Term = (props: { readonly label: string; readonly value: string }) => (
  <tr>
    <th scope="row" colSpan={4}>
      {props.label}
    </th>
    <td>{props.value}</td>
  </tr>
);
