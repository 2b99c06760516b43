/** Compares what every running nara believes about one nara with the truth. */

import { createSignal, Index } from "solid-js";
import { judgeBelief } from "../../../lab/contract/comparisons.ts";
import type { BeliefQuestion, HeldBelief } from "../../../lab/contract/snapshot.ts";
import { Select } from "../../components/controls.tsx";
import { Face } from "../../components/creature.tsx";
import { hiddenWords, NaraName } from "../../components/nara-name.tsx";
import { useDisplay } from "../../context/display-context.ts";
import { Panel } from "../../features/network/base/panel.tsx";
import { formatCell } from "../../features/network/opinions/grid-model.ts";
import { useLab } from "../base/lab-context.ts";
import { formatRunTime } from "../base/run-time.ts";
import "./panels.css";

/** Without a question, the user chooses one. */
export const BeliefsPanel = (props: { readonly question?: BeliefQuestion }) => {
  const { frame } = useLab();
  const texts = useLab().texts.panels.beliefs;
  const { names, catalogue } = useDisplay();
  const [chosen, setChosen] = createSignal<BeliefQuestion>("online");
  const question = () => props.question ?? chosen();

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
    <Select<BeliefQuestion>
      label={texts.question}
      isLabelHidden
      values={["online", "restarts", "uptimeS", "clout"]}
      labelOf={(value) => texts.questions[value]}
      chosen={question()}
      onChoose={setChosen}
    />
  );
  return (
    <Panel
      title={texts.titles[question()](name())}
      class="lab-panel"
      controls={!props.question && controls}
    >
      <p class="principle">
        {describeTruth()} {describeScore()}
      </p>
      <ul class="belief-list" aria-label={texts.list}>
        <Index each={frame.beliefs}>
          {(belief) => (
            <li>
              <Face name={belief().holder} size={32} />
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
