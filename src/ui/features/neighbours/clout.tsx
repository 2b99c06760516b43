/**
 * The clout dialog: the chart of the user's clout, and a leaderboard of naras, drawn as a ladder,
 * with the reasons for each nara's clout.
 */

import { createComputed, createMemo, createSignal, For, Show } from "solid-js";
import { createStore, reconcile } from "solid-js/store";
import { tenthsOf } from "../../../app/base/rounding.ts";
import { dayMs } from "../../../app/gate/days.ts";
import { formatPoints } from "../../../locales/formats.ts";
import { Rows } from "../../components/boundary.tsx";
import { Bar } from "../../components/controls.tsx";
import { Face } from "../../components/creature.tsx";
import { Dialog } from "../../components/layout.tsx";
import { NaraName, Prose } from "../../components/nara-name.tsx";
import { OpinionReasons } from "../../components/opinion-reasons.tsx";
import { ShowMore } from "../../components/show-more.tsx";
import { isCutOff } from "../../connection/connection-status.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { createQuery } from "../../context/query.ts";
import {
  buildLadder,
  type CloutLadder,
  type CloutPlace,
  findMoves,
  listPeopleAt,
} from "../../naras/clout-ladder.ts";
import { Link, NetworkLink } from "../../navigation/navigation.tsx";
import { CloutSuggestion, useCloutChange } from "../home/clout-card.tsx";
import { WithCloutChart } from "./load-clout-chart.ts";
import "./neighbours.css";

/** The number of steps that each part of the ladder shows at first. */
const initialCounts = { people: 10, passersBy: 3, programs: 10 };

const minuteMs = 60_000;

const hasNonZeroScore = (steps: readonly CloutPlace[]): boolean =>
  steps.some(({ points }) => tenthsOf(points) !== 0);

export const Clout = () => {
  const { client, names, now } = usePage();
  const texts = useTexts("clout");
  const options = { refetchOn: () => client.view.clout, pollIntervalMs: 10_000, key: "name" };
  const scores = createQuery("listClout", () => [], options);
  // Hide the leaderboard until the nara has fetched missed events from its neighbours, because it
  // would be based on incomplete data.
  const shown = () => (client.view.clout?.isCurrent ? scores.value() : undefined);
  // Steps are reconciled by name, so that an open one stays open.
  const [ladder, setLadder] = createStore<CloutLadder>({ people: [], passersBy: [], programs: [] });
  createComputed(() =>
    setLadder(reconcile(buildLadder(client.view, names.kindOf, shown() ?? []), { key: "name" })),
  );
  const yesterday = createQuery(
    "listCloutAt",
    () => [shown() ? [now() - (now() % minuteMs) - dayMs] : []],
    { key: "name" },
  );
  const moves = createMemo(() => {
    const [then] = yesterday.value() ?? [];
    return findMoves(then ? listPeopleAt(client.view, names.kindOf, then) : [], ladder.people);
  });
  const change = useCloutChange();
  const hasClout = () => Object.values(ladder).some(hasNonZeroScore);
  const needsClout = (): boolean =>
    tenthsOf(client.view.clout?.points ?? 0) <= 0 && !client.view.preferences.readOnly;
  const status = (): string => {
    const { clout } = client.view;
    if (!clout?.isCurrent) return isCutOff(client.view) ? texts.offline : texts.catchingUp;
    if (!shown()) return scores.error() ?? texts.catchingUp;
    const place = ladder.people.find(({ name }) => name === client.view.me.name)?.place;
    const { length } = ladder.people;
    const unranked = length > 1 ? texts.unranked(length, tenthsOf(clout.points) > 0) : texts.alone;
    const rank = place ? texts.rank(place, length) : unranked;
    return scores.error() ?? (hasClout() ? rank : texts.nobodyHasClout);
  };
  return (
    <Dialog id="clout" class="clout" title={texts.title}>
      <p class="story-line" role="status">
        {status()}
      </p>
      <div class="clout-parts">
        <div>
          <Show when={shown() && client.view.clout?.trend && client.view.clout}>
            {(clout) => (
              <div class="clout-history">
                <p>
                  <strong>{formatPoints(clout().points)}</strong> {change()}
                </p>
                <WithCloutChart>
                  {(views) => (
                    <views.CloutChart
                      texts={views.texts}
                      name={client.view.me.name}
                      points={clout().points}
                      scores={shown() ?? []}
                    />
                  )}
                </WithCloutChart>
              </div>
            )}
          </Show>
          <Show when={shown() && needsClout()}>
            <div class="clout-opinions">
              <CloutSuggestion />
            </div>
          </Show>
          <p class="help">
            {client.lacks("mesh") ? texts.explanationWithoutMesh : texts.explanation}{" "}
            <NetworkLink select={{ tab: "opinions" }}>{texts.seeOpinions}</NetworkLink>
          </p>
        </div>
        <Show when={hasClout()}>
          <div>
            <Ladder steps={ladder.people} initialCount={initialCounts.people} moves={moves()} />
            <Show when={[...moves().values()].some(Boolean)}>
              <WithCloutChart>
                {({ texts }) => <p class="help">{texts.movesHelp}</p>}
              </WithCloutChart>
            </Show>
            <For each={["passersBy", "programs"] as const}>
              {(part) => (
                <Show when={hasNonZeroScore(ladder[part])}>
                  <h3>{texts[part].title}</h3>
                  <p class="help">{texts[part].help}</p>
                  <Ladder steps={ladder[part]} initialCount={initialCounts[part]} />
                </Show>
              )}
            </For>
          </div>
        </Show>
      </div>
    </Dialog>
  );
};

const Ladder = (props: {
  readonly steps: readonly CloutPlace[];
  readonly initialCount: number;
  readonly moves?: ReadonlyMap<string, number>;
}) => {
  const { me } = usePage().client.view;
  const isMine = ({ name }: CloutPlace): boolean => name === me.name;
  return (
    <ShowMore items={props.steps} initialCount={props.initialCount} isPinned={isMine}>
      {(shown) => (
        <ol class="ladder" classList={{ unranked: props.steps.every(({ place }) => place === 0) }}>
          <Rows each={shown()} isPaced>
            {(step) => (
              <Step
                step={step}
                highest={props.steps[0]?.points ?? 0}
                move={props.moves?.get(step.name)}
              />
            )}
          </Rows>
        </ol>
      )}
    </ShowMore>
  );
};

/** One row of the leaderboard. It expands to explain the score. */
const Step = (props: {
  readonly step: CloutPlace;
  readonly highest: number;
  readonly move: number | undefined;
}) => {
  const { client, appearanceOf } = usePage();
  const { shownName } = usePage().names;
  const texts = useTexts("clout");
  const [isOpen, setOpen] = createSignal(false);
  const isMine = (): boolean => props.step.name === client.view.me.name;
  const isAway = (): boolean => !isMine() && appearanceOf(props.step.name)?.online !== "ONLINE";
  return (
    <li class="step" data-mine={isMine() ? "" : undefined}>
      <span class="step-place" classList={{ long: props.step.place > 99 }}>
        {props.step.place || ""}
        <Show when={props.move}>
          {(places) => (
            <WithCloutChart>
              {({ Move, texts }) => <Move texts={texts} places={places()} />}
            </WithCloutChart>
          )}
        </Show>
      </span>
      <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>
          <Face name={props.step.name} size={44} />
          <span class="step-name">
            <NaraName name={props.step.name} /> {isMine() && texts.you}{" "}
            <Show when={isAway()}>
              <small class="hidden">{texts.away}</small>
            </Show>
            <Show when={props.step.points > 0}>
              <Bar percent={(100 * props.step.points) / props.highest} />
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
