/**
 * The clout dialog: a leaderboard of naras, drawn as a ladder, with the reasons for each
 * nara's clout.
 */

import { createSignal, Show } from "solid-js";
import { tenthsOf } from "../../../app/base/rounding.ts";
import type { CloutPlace } from "../../../app/view/view.ts";
import { formatPoints } from "../../../locales/formats.ts";
import { Rows } from "../../components/boundary.tsx";
import { Bar } from "../../components/controls.tsx";
import { Face } from "../../components/creature.tsx";
import { Dialog } from "../../components/layout.tsx";
import { NaraName, Prose } from "../../components/nara-name.tsx";
import { OpinionReasons } from "../../components/opinion-reasons.tsx";
import { isCutOff } from "../../connection/connection-status.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { createQuery } from "../../context/query.ts";
import { Link, NetworkLink } from "../../navigation/navigation.tsx";
import "./neighbours.css";

export const Clout = () => {
  const { client } = usePage();
  const texts = useTexts("clout");
  const options = { refetchOn: () => client.view.clout, pollIntervalMs: 10_000, key: "name" };
  const ladder = createQuery("describeClout", () => [], options);
  // Hide the leaderboard until the nara has fetched missed events from its neighbours, because it
  // would be based on incomplete data.
  const shown = () => (client.view.clout?.isCurrent ? ladder.value() : undefined);
  const hasClout = () => shown()?.steps.some(({ points }) => tenthsOf(points) !== 0);
  const stepsOf = (arePeople: boolean) =>
    shown()?.steps.filter(({ isPerson }) => isPerson === arePeople) ?? [];
  const status = (): string => {
    const { clout } = client.view;
    if (!clout?.isCurrent) return isCutOff(client.view) ? texts.offline : texts.catchingUp;
    const { steps, peopleCount = 0 } = shown() ?? {};
    if (!steps) return ladder.error() ?? texts.catchingUp;
    const place = steps.find(({ name }) => name === client.view.me.name)?.place;
    const rank = place ? texts.rank(place, peopleCount) : texts.unranked;
    return ladder.error() ?? (hasClout() ? rank : texts.nobodyHasClout);
  };
  return (
    <Dialog id="clout" class="clout" title={texts.title}>
      <p class="story-line" role="status">
        {status()}
      </p>
      <p class="help">
        {client.lacks("mesh") ? texts.explanationWithoutMesh : texts.explanation}{" "}
        <NetworkLink select={{ tab: "opinions" }}>{texts.seeOpinions}</NetworkLink>
      </p>
      <Show when={hasClout()}>
        <Ladder steps={stepsOf(true)} />
        <Show when={stepsOf(false).length > 0}>
          <h3>{texts.programs}</h3>
          <p class="help">{texts.programsHelp}</p>
          <Ladder steps={stepsOf(false)} />
        </Show>
      </Show>
    </Dialog>
  );
};

const Ladder = (props: { readonly steps: readonly CloutPlace[] }) => (
  <ol class="ladder">
    <Rows each={props.steps}>{(step) => <Step step={step} steps={props.steps} />}</Rows>
  </ol>
);

/** One row of the leaderboard. It expands to explain the score. */
const Step = (props: { readonly step: CloutPlace; readonly steps: readonly CloutPlace[] }) => {
  const { client } = usePage();
  const { shownName } = usePage().names;
  const texts = useTexts("clout");
  const [isOpen, setOpen] = createSignal(false);
  const isMine = (): boolean => props.step.name === client.view.me.name;
  // The page tells apart only the naras that it has met.
  const hasNamesake = (): boolean =>
    props.steps.filter(({ name }) => shownName(name) === shownName(props.step.name)).length > 1;
  return (
    <li class="step" data-mine={isMine() ? "" : undefined}>
      <span class="step-place">{props.step.place || "–"}</span>
      <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>
          <Face name={props.step.name} size={44} />
          <span class="step-name">
            <NaraName name={props.step.name} /> {isMine() && texts.you}
            <Show when={!props.step.isOnline}>
              <small>{hasNamesake() ? props.step.name : texts.away}</small>
            </Show>
            <Show when={props.step.points > 0}>
              <Bar percent={(100 * props.step.points) / (props.steps[0]?.points ?? 0)} />
            </Show>
          </span>
          <strong>{formatPoints(props.step.points)}</strong>
        </summary>
        <Show when={isOpen()}>
          <Reasons step={props.step} />
        </Show>
        <Show when={!isMine()}>
          <Link view="nara" subject={props.step.name}>
            <span>
              <Prose text={texts.visit(shownName(props.step.name))} />
            </span>
          </Link>
        </Show>
      </details>
    </li>
  );
};

const Reasons = (props: { readonly step: CloutPlace }) => {
  const texts = useTexts("clout");
  const pair = { giver: usePage().client.view.me.name, subject: props.step.name };
  const query = createQuery("explainOpinion", () => [pair.giver, pair.subject], {
    refetchOn: () => formatPoints(props.step.points),
  });
  return (
    <div class="step-reasons">
      <Show when={query.value()} fallback={query.error()}>
        {(opinion) => (
          <OpinionReasons
            {...pair}
            me={pair.giver}
            opinion={opinion()}
            points={props.step.points}
          />
        )}
      </Show>
      <NetworkLink select={{ tab: "opinions", about: pair.subject }}>{texts.compare}</NetworkLink>
    </div>
  );
};
