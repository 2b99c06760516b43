/**
 * Answers why one nara gives another its clout: in a sentence and a few reasons. The blind
 * spots of the nara that explains it are shown on request.
 */

import { createMemo, Index, Show } from "solid-js";
import { tenthsOf } from "../../app/base/rounding.ts";
import type { CloutReason, OpinionExplanation } from "../../app/view/view.ts";
import { withSign } from "../../locales/formats.ts";
import { type Phrase, phrase, plain, type ShownText } from "../../locales/phrase.ts";
import { useDisplay, useTexts } from "../context/display-context.ts";
import { Fold } from "./controls.tsx";
import { Prose } from "./nara-name.tsx";
import "./opinion-reasons.css";

interface OpinionReasonsProps {
  /** The nara whose events the explanation rests on. */
  readonly me: string;
  readonly giver: string;
  readonly subject: string;
  readonly opinion: OpinionExplanation;
  /** The figure on the screen, which may lag slightly behind the opinion. */
  readonly points: number;
}

/** A good tease earns about one point, and a postcard that comes home about five. */
function verdictOf(points: number) {
  const tenths = tenthsOf(points);
  if (tenths <= 0) return tenths < 0 ? "poor" : "neutral";
  return tenths < 20 ? "mild" : tenths < 100 ? "good" : "high";
}

export const OpinionReasons = (props: OpinionReasonsProps) => {
  const texts = useTexts("clout");
  const { shownName, kindOf } = useDisplay().names;
  const giver = () => shownName(props.giver);
  const watcher = () => (kindOf(props.me) === "me" ? undefined : shownName(props.me));
  const isGuess = () => props.opinion.basis === "estimated";
  const verdict = (): Phrase =>
    texts.verdict(
      giver(),
      texts.verdicts[verdictOf(props.points)],
      props.giver === props.subject ? undefined : shownName(props.subject),
      isGuess(),
    );
  const explanation = (): Phrase =>
    phrase`, ${plain(texts.because(props.opinion, props.opinion.basis === "reported", watcher()))}.`;
  const tenths = createMemo(() => props.opinion.reasons.map(({ points }) => tenthsOf(points)));
  const rounding = (): number =>
    tenths().reduce((rest, term) => rest - term, tenthsOf(props.opinion.points ?? 0));
  const noteOn = ({ topic, objection }: CloutReason): ShownText => {
    if (objection) return texts.objections[objection](giver());
    // The sentence has already said so.
    if (topic === "unseen" && props.opinion.cause === topic) return "";
    return texts.notes[topic === "tease" && isGuess() ? "guessed-tease" : topic](giver());
  };
  return (
    <>
      <p class="opinion-sentence">
        <strong>
          <Prose text={verdict()} />
        </strong>
        <Prose text={explanation()} />
      </p>
      <ul class="opinion-reasons">
        <Index each={props.opinion.reasons}>
          {(reason, index) => {
            const amount = () => tenths()[index] ?? 0;
            const share = () => Math.abs(amount()) / Math.max(10, ...tenths().map(Math.abs));
            return (
              <Show when={reason().topic !== "unseen" || amount() !== 0}>
                <li data-topic={reason().topic} data-sign={Math.sign(amount())}>
                  <span>
                    <b>{texts.topics[reason().topic](reason().count)}</b>{" "}
                    <small>
                      <Prose text={noteOn(reason())} />
                    </small>
                  </span>
                  <i style={{ "--share": share() }} />
                  <strong dir="ltr">{withSign(amount() / 10)}</strong>
                </li>
              </Show>
            );
          }}
        </Index>
        <Show when={rounding() !== 0 && tenths().length > 0}>
          <li data-topic="rounding">
            <small>{texts.rounding}</small>
            <i style={{ "--share": 0 }} />
            <strong dir="ltr">{withSign(rounding() / 10)}</strong>
          </li>
        </Show>
      </ul>
      <Show when={props.opinion.limits.length > 0}>
        <p class="soft">{props.opinion.limits.map(texts.limit).join(" ")}</p>
      </Show>
      <Show when={props.opinion.blindSpots.length > 0}>
        <Fold title={<Prose text={texts.overlooked(watcher())} />}>
          <p>{props.opinion.blindSpots.map(texts.blindSpot).join(" ")}</p>
        </Fold>
      </Show>
    </>
  );
};
