/** Home's clout card: the nara's own clout and its trend, who thinks most and least of it, and how to earn some. */

import { createMemo, Index, Show } from "solid-js";
import { tenthsOf } from "../../../app/base/rounding.ts";
import type { LastOpinion } from "../../../app/device/visits.ts";
import { daysBetween } from "../../../app/gate/days.ts";
import type { CloutOpinion } from "../../../app/view/view.ts";
import { formatPoints } from "../../../locales/formats.ts";
import { listBlindSpots, maxBootstrapPeers } from "../../../worker/protocol.ts";
import { Face } from "../../components/creature.tsx";
import { Prose } from "../../components/nara-name.tsx";
import { isCutOff } from "../../connection/connection-status.ts";
import { useTexts } from "../../context/display-context.ts";
import { useNoticeSlot } from "../../context/notice-slot.ts";
import { usePage } from "../../context/page-context.ts";
import { createQuery } from "../../context/query.ts";
import { Link, NetworkLink } from "../../navigation/navigation.tsx";
import { useNextCreditMs } from "../post/album-items.ts";
import {
  type CloutAction,
  chooseCloutAction,
  cloutStateOf,
  drawLine,
  findExtremes,
} from "./clout-model.ts";

/**
 * The card does not poll. But news takes a while to reach the neighbours, so after it has opened or
 * the nara has acted or its clout has changed, it refetches their opinions once after each of these delays.
 */
const followUpDelaysMs = [15_000, 120_000];

/** Being seen to come online earns less than this, and a postcard or a good tease more. */
const minEarnedPoints = 0.5;

export const CloutCard = () => (
  <div class="clout-card">
    <OwnClout />
    <ExtremeOpinions />
  </div>
);

/** Shows the clout that the nara gives itself, and its change or else its main cause. Links to the ladder. */
const OwnClout = () => {
  const { view } = usePage().client;
  const texts = useTexts("clout");
  const state = createMemo(() => cloutStateOf(view.clout, isCutOff(view)));
  const whoseOpinion = (): string => {
    const [blindSpot] = view.clout?.cause === "ignored" ? listBlindSpots(view.me.personality) : [];
    if (blindSpot) return texts.ownObjection(blindSpot.trait);
    return tenthsOf(view.clout?.points ?? 0) === 0 ? texts.noneYet : texts.ownOpinion;
  };
  const mark = (which = state()) => (which === "current" ? undefined : texts.states[which]);
  const change = useCloutChange();
  const note = () => {
    const { points = 0, cause } = view.clout ?? {};
    if (change()) return change();
    if (tenthsOf(points) === 0) return undefined;
    return cause && texts.because({ cause }, false);
  };
  return (
    <Link view="clout" class="fact">
      <span class="fact-label">
        <b>{texts.title}</b>
        <span class="clout-meaning"> {texts.meaning}</span>
        <span class="clout-holder"> {mark() ?? texts.ownView}</span>{" "}
        <span class="clout-aside">{texts.subjective}</span>
      </span>{" "}
      <span class="fact-value" data-clout={state()} aria-busy={!view.clout?.isCurrent}>
        {view.clout ? formatPoints(view.clout.points) : "…"}
      </span>{" "}
      <Show when={view.clout?.trend?.line}>
        {(line) => (
          <svg class="clout-line" viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
            <polyline points={drawLine(line())} />
          </svg>
        )}
      </Show>
      <span class="clout-notes" classList={{ "has-change": change() !== undefined }}>
        <span class="clout-source">{mark() ?? whoseOpinion()}</span>{" "}
        <Show when={note()}>
          {(text) => (
            <span class="clout-cause">
              <Prose text={text()} />
            </span>
          )}
        </Show>
      </span>
    </Link>
  );
};

/** Says how the nara's own clout has changed since the last visit, and why. */
export function useCloutChange(): () => string | undefined {
  const { client, now } = usePage();
  const texts = useTexts("clout");
  const dates = useTexts("dates");
  return () => {
    const { points = 0, trend } = client.view.clout ?? {};
    if (trend?.change === undefined) return undefined;
    const { since, why } = trend.change;
    const atMs = since.countedAtMs;
    const days = daysBetween(atMs, now());
    const day = days < 7 ? dates.longWeekday(atMs) : dates.shortDate(atMs);
    const tenths = tenthsOf(points) - tenthsOf(since.points);
    const amount = `${tenths > 0 ? "▲" : "▼"}\u00a0${Math.abs(tenths) / 10}`;
    const reason =
      why === "fading" || why === "earlier"
        ? texts.byTime[why]
        : `, ${texts.because({ cause: why }, false)}`;
    return `${amount} ${texts.since(days, days < 1 ? dates.time(atMs) : day)}${reason}`;
  };
}

/**
 * Shows who thinks most and least of the user's nara, once somebody thinks well of it. While the nara
 * gives itself no clout, a way to earn some replaces the lowest opinion.
 */
const ExtremeOpinions = () => {
  const { client, now } = usePage();
  const { view } = client;
  const texts = useTexts("clout");
  const openedAtMs = now();
  const query = createQuery("recallOpinionsOfMe", () => [], {
    key: "name",
    refetchOn() {
      const { countedAtMs = 0, isCurrent } = view.clout ?? {};
      const actedAtMs = view.activities.findLast(({ actor }) => actor === view.me.name)?.atMs ?? 0;
      const changedAtMs = Math.max(countedAtMs, actedAtMs);
      const quietMs = now() - Math.max(openedAtMs, changedAtMs);
      // Follow the arrival of the first neighbours, but not the coming and going of a crowd.
      const firstNaras = Math.min(view.neighbours.length, maxBootstrapPeers);
      const followUps = followUpDelaysMs.filter((delayMs) => quietMs > delayMs);
      return [isCurrent, changedAtMs, firstNaras, followUps];
    },
  });
  const offersAction = useNoticeSlot("clout", () => {
    const isCurrent = cloutStateOf(view.clout, isCutOff(view)) === "current";
    return isCurrent && tenthsOf(view.clout?.points ?? 0) <= 0 && !view.preferences.readOnly;
  });
  const hasClout = (): boolean => tenthsOf(view.clout?.points ?? 0) !== 0;
  const extremes = createMemo(() => {
    const telling = findExtremes(query.value() ?? []).filter(
      (opinion) => !("cause" in opinion && opinion.cause === "nothing"),
    );
    if ((telling[0]?.points ?? 0) < minEarnedPoints) return [];
    return offersAction() ? telling.slice(0, 1) : telling;
  });
  return (
    <div class="clout-opinions">
      <Index each={extremes()}>{(opinion) => <Opinion of={opinion()} />}</Index>
      <Show when={offersAction()}>
        <CloutSuggestion />
      </Show>
      <Show when={extremes().length === 0 && (hasClout() || query.error())}>
        <NetworkLink select={{ tab: "opinions" }}>{query.error() ?? texts.seeOpinions}</NetworkLink>
      </Show>
    </div>
  );
};

/** Suggests a way to earn clout, and says for whom it will count. */
export const CloutSuggestion = () => {
  const { client, names } = usePage();
  const { view } = client;
  const texts = useTexts("clout");
  const nextCreditMs = useNextCreditMs();
  const action = createMemo<CloutAction>((before) => {
    // A neighbour without a version has not sent its personality yet.
    const awake = view.neighbours.filter(({ online, version }) => online === "ONLINE" && version);
    const canSendPostcard = view.mesh.address !== undefined && view.mesh.peers > 0;
    const wouldPostcardEarn = canSendPostcard && nextCreditMs() === undefined;
    // The button keeps its recipient while other naras come and go.
    const preferred = [
      ...awake.filter(({ name }) => name === before?.name),
      ...names.peopleFirst(awake),
    ];
    return chooseCloutAction(view.me.personality, preferred, wouldPostcardEarn);
  });
  const note = ({ type, objection } = action()): string =>
    objection ? texts.actionNotes.others(objection) : texts.actionNotes[type];
  return (
    <Link view={viewsOfActions[action().type]} subject={action().name ?? ""} class="clout-action">
      <span>
        <strong>
          <Prose text={texts.actions[action().type](names.shownName(action().name ?? ""))} />
        </strong>{" "}
        <small>{note()}</small>
      </span>
    </Link>
  );
};

const viewsOfActions = { postcard: "post", tease: "nara", invite: "invite" } as const;

/** The first sentence of an opinion's explanation, which links to the rest. */
const Opinion = (props: { readonly of: CloutOpinion | LastOpinion }) => {
  const { client, names } = usePage();
  const texts = useTexts("clout");
  const current = ({ of } = props) => ("cause" in of && !isCutOff(client.view) ? of : undefined);
  return (
    <NetworkLink select={{ tab: "opinions", giver: props.of.name, subject: client.view.me.name }}>
      <span class="clout-face">
        <Face name={props.of.name} size={32} />
      </span>
      <span>
        {(current() ? texts.givesYou : texts.lastGaveYou)(
          <bdi translate="no">{names.shownName(props.of.name)}</bdi>,
          <b>{formatPoints(props.of.points)}</b>,
          "isGuess" in props.of && props.of.isGuess,
        )}{" "}
        <small>
          <Show when={current()} fallback={texts.states.lastKnown}>
            {(opinion) => <Prose text={texts.because(opinion(), !opinion().isGuess)} />}
          </Show>
        </small>
      </span>
    </NetworkLink>
  );
};
