/** Compares what every running nara believes about one nara with the truth. */
import { createComputed, createSignal, Index } from "solid-js";
import type { BeliefQuestion, HeldBelief } from "../../../lab/contract/snapshot.ts";
import { Select } from "../../components/controls.tsx";
import { Face } from "../../components/creature.tsx";
import { hiddenWords, NaraName } from "../../components/nara-name.tsx";
import { useDisplay } from "../../context/display-context.ts";
import { Panel } from "../../features/network/base/panel.tsx";
import { formatCell } from "../../features/network/opinions/grid-model.ts";
import { useLab } from "../base/lab-context.ts";
import { formatRunTime } from "../base/run-time.ts";
import { judgeBelief } from "./comparisons.ts";
import "./panels.css";

export const BeliefsPanel = () => {
  const { frame, player } = useLab();
  const texts = useLab().texts.panels.beliefs;
  const { names, catalogue } = useDisplay();
  const [question, setQuestion] = createSignal<BeliefQuestion>("online");
  // Each step of an experiment selects its question, also if the user has chosen another.
  createComputed(() => frame.guide?.step !== undefined && setQuestion(frame.guide.question));

  const name = () => names.shownName(frame.subject);
  const subject = () => frame.naras.find((nara) => nara.name === frame.subject);
  const judge = (belief: HeldBelief, truth = subject()) =>
    truth && judgeBelief(question(), belief, truth);
  const describeTruth = (truth = subject()) =>
    truth &&
    {
      online: texts.states[truth.state](
        name(),
        catalogue.common.duration(frame.nowMs - truth.sinceMs),
      ),
      restarts: texts.restarts(truth.restarts),
      uptimeS: texts.uptime(formatRunTime(truth.uptimeS * 1000)),
      clout: texts.clout,
    }[question()];
  const describeScore = (): string => {
    if (frame.beliefs.length === 0) return texts.nobody;
    const right = frame.beliefs.filter((belief) => judge(belief) === "right");
    return question() === "clout" ? "" : texts.score(right.length, frame.beliefs.length);
  };
  const describeBelief = (value: HeldBelief[BeliefQuestion]) => {
    if (typeof value !== "number") return value ? texts.answers[value] : texts.unknown;
    if (question() === "uptimeS") return formatRunTime(value * 1000);
    return question() === "clout" ? formatCell(value) : value;
  };

  const controls = (
    <div class="belief-choices">
      <Select
        label={texts.subject}
        isLabelHidden
        translate="no"
        values={frame.naras.map((nara) => nara.name)}
        labelOf={names.shownName}
        chosen={frame.subject}
        onChoose={(subject) => player.focus({ subject })}
      />
      <Select<BeliefQuestion>
        label={texts.question}
        isLabelHidden
        values={["online", "restarts", "uptimeS", "clout"]}
        labelOf={(value) => texts.questions[value]}
        chosen={question()}
        onChoose={setQuestion}
      />
    </div>
  );
  return (
    <Panel title={texts.titles[question()](name())} class="lab-panel" controls={controls}>
      <p class="principle">
        {describeTruth()} {describeScore()}
      </p>
      <ul
        class="belief-list"
        classList={{ "is-crowded": frame.beliefs.length > 8 }}
        tabindex="0"
        aria-label={texts.list}
      >
        <Index each={frame.beliefs}>
          {(belief) => (
            <li>
              <Face name={belief().holder} size={44} />
              <NaraName name={belief().holder} />
              <span class="belief-answer" data-verdict={judge(belief())}>
                {judge(belief()) === "wrong" && hiddenWords(texts.wrong)}
                {describeBelief(belief()[question()])}
              </span>
            </li>
          )}
        </Index>
      </ul>
    </Panel>
  );
};
