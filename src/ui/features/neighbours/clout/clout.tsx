/** A sheet with a ladder: the naras in the order of their clout, and what changed it. */
import { createMemo, createSignal, For, Index, Show } from "solid-js";
import { withSign } from "../../../../locales/formats.ts";
import type { CloutStep, CloutView } from "../../../../nara/view/view.ts";
import { remembersPostcards } from "../../../../worker/protocol.ts";
import { askNara } from "../../../app/ask-nara.ts";
import { Link } from "../../../app/navigation.tsx";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { Bar } from "../../../components/bar.tsx";
import { Face } from "../../../components/creature/creature.tsx";
import { Dialog } from "../../../components/dialog.tsx";
import { NamesIn, NaraName } from "../../../components/nara-name.tsx";
import { Segments } from "../../../components/segments.tsx";
import "./clout.css";
import {
  fansOf,
  hasClout,
  hasGuesses,
  ignoredTeasesText,
  type Judge,
  medalFor,
  movesOf,
  ownPlaceText,
  placesFor,
  pointsFor,
  shownSteps,
  sourceText,
  tasteText,
  whenText,
} from "./ladder.ts";

export const Clout = () => {
  const { client } = usePage();
  const texts = useTexts("clout");
  const judges = (["mine", "neighbours"] as const).map((value) => ({
    value,
    label: texts.judges[value],
  }));
  const [judge, setJudge] = createSignal<Judge>("mine");
  const clout = askNara("clout", () => ({}), {
    everyMs: 10_000,
    key: "name",
  });
  const stepsIn = (view: CloutView) => shownSteps(view, client.view.me.name, judge());
  const hasLadder = (view: CloutView): boolean => hasClout(stepsIn(view).map(pointsFor(judge())));
  const statusOf = (view: CloutView): string =>
    client.view.me.booting && !hasLadder(view)
      ? texts.catchingUp
      : ownPlaceText(texts, view, client.view.me.name, judge());
  return (
    <Dialog id="clout" class="clout" title={texts.title}>
      <p class="story-line">{texts.introduction}</p>
      <Segments label={texts.whoseOpinion} options={judges} chosen={judge()} onChoose={setJudge} />
      <Show when={judge() === "mine"}>
        <Show when={ignoredTeasesText(texts, client.view.me.personality)}>
          {(text) => <p class="help">{text()}</p>}
        </Show>
        <Show when={!remembersPostcards(client.view.me.personality)}>
          <p class="help">{texts.ignoresPostcards}</p>
        </Show>
      </Show>
      <Show when={clout.trouble()}>{(why) => <p class="help trouble">{why()}</p>}</Show>
      <Show when={clout.value()}>
        {(found) => (
          <>
            <p role="status">{statusOf(found())}</p>
            <Show when={judge() === "neighbours" && found().opinionsOfMe.length > 0}>
              <p class="help">{sourceText(texts, found())}</p>
            </Show>
            <Show when={hasLadder(found())}>
              <Ladder steps={stepsIn(found())} judge={judge()} />
            </Show>
            <Show when={!found().isRoughGuess}>
              <Fans clout={found()} />
            </Show>
          </>
        )}
      </Show>
    </Dialog>
  );
};

interface LadderProps {
  readonly steps: readonly CloutStep[];
  readonly judge: Judge;
}

const Ladder = (props: LadderProps) => {
  const pointsOf = (step: CloutStep): number => pointsFor(props.judge)(step);
  const places = createMemo(() => placesFor(props.steps, pointsOf));
  const moves = createMemo(() => movesOf(props.steps));
  const inOrder = createMemo(() =>
    [...props.steps].sort(
      (one, other) => (places().get(one.name) ?? 0) - (places().get(other.name) ?? 0),
    ),
  );
  const highest = (): number => Math.max(...props.steps.map(pointsOf));
  return (
    <ol class="ladder">
      <For each={inOrder()}>
        {(step) => (
          <Step
            step={step}
            judge={props.judge}
            place={places().get(step.name) ?? 0}
            moved={props.judge === "mine" ? (moves().get(step.name) ?? 0) : 0}
            points={pointsOf(step)}
            highest={highest()}
          />
        )}
      </For>
    </ol>
  );
};

interface StepProps {
  readonly step: CloutStep;
  readonly judge: Judge;
  readonly place: number;
  /** Places up in the last hour; negative if it went down. */
  readonly moved: number;
  readonly points: number;
  readonly highest: number;
}

const Step = (props: StepProps) => {
  const { client } = usePage();
  const texts = useTexts("clout");
  const isMine = (): boolean => props.step.name === client.view.me.name;
  return (
    <li class="step" data-mine={isMine() ? "" : undefined}>
      <span class="step-place">{props.place}</span>
      <details>
        <summary>
          <span class="step-face">
            <Face name={props.step.name} size={44} />
            <span class="medal" aria-hidden="true">
              {medalFor(props.place, props.points)}
            </span>
          </span>
          <span class="step-name">
            <NaraName name={props.step.name} />
            <Show when={isMine()}> {texts.you}</Show>
            <Show when={props.moved !== 0}>
              <span class="step-moved" title={texts.moved(props.moved)}>
                <span aria-hidden="true">{props.moved > 0 ? "▲" : "▼"}</span>
                <span class="hidden">{texts.moved(props.moved)}</span>
              </span>
            </Show>
            <Show when={props.points > 0}>
              <Bar percent={(100 * props.points) / props.highest} />
            </Show>
          </span>
          <strong>{withSign(props.points)}</strong>
        </summary>
        <Show when={props.judge === "mine"} fallback={<Opinions opinions={props.step.opinions} />}>
          <Changes changes={props.step.changes} isMine={isMine()} />
        </Show>
        <Show when={!isMine()}>
          <Link view="nara" subject={props.step.name}>
            {texts.visit(props.step.name)}
          </Link>
        </Show>
      </details>
    </li>
  );
};

/** The opinions behind an average. */
const Opinions = (props: { readonly opinions: CloutStep["opinions"] }) => {
  const texts = useTexts("clout");
  return (
    <Show when={props.opinions.length > 0} fallback={<p class="soft">{texts.noOpinions}</p>}>
      <p class="soft">{texts.average}</p>
      <ul class="changes">
        <For each={props.opinions}>
          {(opinion) => (
            <li>
              <strong>{withSign(opinion.points)}</strong>
              <span>
                <NaraName name={opinion.name} />
                <Show when={opinion.isGuess}>
                  <span class="soft"> {texts.guess}</span>
                </Show>
              </span>
            </li>
          )}
        </For>
      </ul>
    </Show>
  );
};

/** The reasons of my nara. Those of its neighbours are unknown. */
const Changes = (props: { readonly changes: CloutStep["changes"]; readonly isMine: boolean }) => {
  const { now } = usePage();
  const texts = useTexts("clout");
  const { timeAgo } = useTexts("common");
  return (
    <Show when={props.changes.length > 0} fallback={<p class="soft">{texts.noChanges}</p>}>
      <p class="soft">{texts.changes}</p>
      <ul class="changes">
        <For each={props.changes}>
          {(change) => (
            <li>
              <strong>{withSign(change.points)}</strong>
              <span>
                <Link view="event" subject={change.id}>
                  <NamesIn text={change.text} />
                </Link>
                <span class="soft">
                  {" "}
                  {whenText(texts, change, timeAgo(now(), change.atMs))}{" "}
                  {tasteText(texts, change, props.isMine)}
                </span>
              </span>
            </li>
          )}
        </For>
      </ul>
      <Show when={props.changes.some(({ isReport }) => isReport)}>
        <p class="help">{texts.reportsAddUp}</p>
      </Show>
    </Show>
  );
};

/** The neighbours that like my nara most and least. */
const Fans = (props: { readonly clout: CloutView }) => {
  const texts = useTexts("clout");
  const fans = createMemo(() => fansOf(props.clout.opinionsOfMe));
  return (
    <Show when={fans().length > 0}>
      <section aria-labelledby="fans-title">
        <h3 id="fans-title">{hasGuesses(props.clout) ? texts.guessedFans : texts.fans}</h3>
        <ul class="fans">
          <Index each={fans()}>
            {(fan) => <Fan name={fan().name} points={fan().points} label={texts[fan().label]} />}
          </Index>
        </ul>
      </section>
    </Show>
  );
};

interface FanProps {
  readonly name: string;
  readonly points: number;
  readonly label: string;
}

const Fan = (props: FanProps) => (
  <li>
    <Face name={props.name} size={44} />
    <span>
      <Link view="nara" subject={props.name}>
        <NaraName name={props.name} />
      </Link>{" "}
      {props.label} ({withSign(props.points)})
    </span>
  </li>
);
