/** The list of experiments, with the current step, or the choices of free play. */
import { createMemo, createSignal, For, Show } from "solid-js";
import { cast, type ExperimentId, experimentIds, labLimits } from "../../lab/contract/script.ts";
import { type LabContext, useLab } from "./base/lab-context.ts";
import "./experiments-panel.css";

/** What the current entry of the list says and offers. */
interface Prompt {
  readonly text: string;
  readonly button: string;
  /** Absent while the step runs. */
  readonly press?: () => void;
  readonly status?: string;
  readonly progress?: readonly [step: number, count: number];
}

const naraCounts = cast.map((_, index) => index + 1).filter((count) => count >= labLimits.minNaras);

export function ExperimentsPanel() {
  const lab = useLab();
  const { frame } = lab;
  const { experiments: texts, stories } = lab.texts;
  /** On a narrow screen, the other entries are collapsed to leave room for the map. */
  const [isExpanded, setExpanded] = createSignal(false);
  const [naraCount, setNaraCount] = createSignal(frame.script.naraCount);
  let mainButton!: HTMLButtonElement;

  /** `undefined` stands for free play. */
  const entries = [...experimentIds, undefined];
  const position = () => entries.indexOf(frame.guide?.experiment);
  const start = (id: ExperimentId | undefined): void => {
    const seed = Math.floor(Math.random() * 2 ** 32);
    lab.start(id ?? { seed, naraCount: naraCount() });
    setExpanded(false);
    mainButton.focus();
  };
  const prompt = createMemo(() => selectPrompt(lab, start));

  const titleOf = (id: ExperimentId | undefined) => (
    <>
      <Show
        when={id && lab.completed().includes(id)}
        fallback={<span class="experiment-mark">{id && entries.indexOf(id) + 1}</span>}
      >
        <span class="experiment-mark" role="img" aria-label={texts.completed}>
          ✓
        </span>
      </Show>{" "}
      {id ? stories[id].title : texts.freePlay}
    </>
  );
  const entry = (id: ExperimentId | undefined) => (
    <button type="button" class="link experiment-entry" onClick={() => start(id)}>
      {titleOf(id)}
    </button>
  );

  // The current entry is one permanent element, so it keeps the focus and its live region works.
  return (
    <section class="experiments" aria-label={texts.title}>
      <h2>{texts.title}</h2>
      <button
        type="button"
        class="link experiments-toggle"
        aria-expanded={isExpanded()}
        onClick={() => setExpanded(!isExpanded())}
      >
        {texts.showAll}
      </button>
      <For each={entries.slice(0, position())}>{entry}</For>
      <div class="experiment" data-phase={frame.guide?.phase}>
        <h3>
          {titleOf(frame.guide?.experiment)}{" "}
          <Show when={prompt().progress}>
            {(progress) => (
              <small class="soft" role="img" aria-label={texts.progress(...progress())}>
                {progress().join("/")}
              </small>
            )}
          </Show>
        </h3>
        <p class="experiment-text" aria-live="polite">
          {prompt().text}
        </p>
        <button
          ref={mainButton}
          type="button"
          class="primary"
          aria-disabled={!prompt().press}
          onClick={() => prompt().press?.()}
        >
          {prompt().button}
        </button>
        <Show when={frame.guide && frame.guide.step > 1 && frame.guide.phase !== "abandoned"}>
          <button type="button" class="link" onClick={() => start(frame.guide?.experiment)}>
            {texts.startOver}
          </button>
        </Show>
        <p class="soft" aria-live="polite">
          {prompt().status}
        </p>
        <Show when={!frame.guide}>
          <p class="experiment-setup">
            <label>
              {texts.naraCount}{" "}
              <select onChange={({ target }) => setNaraCount(Number(target.value))}>
                <For each={naraCounts}>
                  {(count) => <option selected={count === naraCount()}>{count}</option>}
                </For>
              </select>
            </label>{" "}
            <button type="button" onClick={() => start(undefined)}>
              {texts.newNetwork}
            </button>
          </p>
        </Show>
      </div>
      <For each={entries.slice(position() + 1)}>{entry}</For>
    </section>
  );
}

function selectPrompt(lab: LabContext, start: (id: ExperimentId | undefined) => void): Prompt {
  const { guide, playback } = lab.frame;
  const { experiments: texts, stories } = lab.texts;
  if (guide === undefined)
    return {
      text: texts.invitation,
      button: texts.startFirst,
      press: () => start(experimentIds[0]),
    };
  if (guide.phase === "abandoned")
    return { text: texts.abandoned, button: texts.startOver, press: () => start(guide.experiment) };
  const { steps, conclusion } = stories[guide.experiment];
  const narrate = (text: typeof conclusion) =>
    typeof text === "string" ? text : text(...guide.figures);
  // The user can read the first step during the warm-up.
  const step = steps[Math.max(0, guide.step - 1)];
  if (step === undefined) {
    const next = experimentIds[experimentIds.indexOf(guide.experiment) + 1];
    const button = next ? texts.next : texts.freePlay;
    return { text: narrate(conclusion), button, press: () => start(next) };
  }
  const progress = [Math.max(1, guide.step), steps.length] as const;
  const shown = { text: narrate(step.text), button: step.button, progress };
  if (guide.phase === "running") {
    if (guide.step === 0)
      return { ...shown, status: playback.state === "paused" ? texts.paused : texts.warmingUp };
    // The step's text reports the previous result, which the map no longer shows.
    return {
      ...shown,
      text: step.waiting,
      status: playback.state === "paused" ? texts.paused : "",
    };
  }
  const press = () => lab.act({ type: "nextStep" });
  return { ...shown, press };
}
