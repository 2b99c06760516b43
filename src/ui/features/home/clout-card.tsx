/** Home's clout card: the nara's own clout, and who thinks most and least of it. */

import { createMemo, Index } from "solid-js";
import type { CloutOpinion } from "../../../app/view/view.ts";
import { formatPoints } from "../../../locales/formats.ts";
import { maxBootstrapPeers } from "../../../worker/protocol.ts";
import { Face } from "../../components/creature.tsx";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { createQuery } from "../../context/query.ts";
import { Link, NetworkLink } from "../../navigation/navigation.tsx";
import { findExtremes } from "./extreme-opinions.ts";

/**
 * The card does not poll. But news takes a while to reach the neighbours, so after it has opened or
 * the clout has changed, it refetches their opinions once after each of these delays.
 */
const followUpDelaysMs = [15_000, 120_000];

export const CloutCard = () => (
  <div class="clout-card">
    <OwnClout />
    <ExtremeOpinions />
  </div>
);

/** Shows the clout that the nara gives itself, and its main cause. Links to the ladder. */
const OwnClout = () => {
  const { view } = usePage().client;
  const texts = useTexts("clout");
  const explanation = () => {
    const cause = view.clout?.cause;
    return cause === "nothing" ? texts.noneYet : cause && texts.because({ cause }, false);
  };
  return (
    <Link view="clout" class="fact">
      <span class="fact-label">
        {texts.title}
        {view.clout?.place ? ` · ${texts.place(view.clout.place, view.clout.naras)}` : ""}
      </span>{" "}
      <span class="fact-value" data-clout aria-busy={!view.clout?.isCurrent}>
        {view.clout ? formatPoints(view.clout.points) : "…"}
      </span>{" "}
      <span class="clout-cause">{explanation()}</span>
    </Link>
  );
};

/** Shows who thinks most and least of the user's nara. */
export const ExtremeOpinions = () => {
  const { client, now } = usePage();
  const texts = useTexts("clout");
  const openedAtMs = now();
  const query = createQuery("listOpinionsOfMe", () => [], {
    key: "name",
    refetchOn() {
      const { countedAtMs = 0, naras = 0 } = client.view.clout ?? {};
      const quietMs = now() - Math.max(openedAtMs, countedAtMs);
      // Follow the arrival of the first neighbours, but not the coming and going of a crowd.
      const firstNaras = Math.min(naras, maxBootstrapPeers);
      return [countedAtMs, firstNaras, followUpDelaysMs.filter((delayMs) => quietMs > delayMs)];
    },
  });
  const extremes = createMemo(() => findExtremes(query.value() ?? []));
  return (
    <div class="clout-opinions">
      <Index
        each={query.error() ? [] : extremes()}
        fallback={<Link view="network">{query.error() ?? texts.seeOpinions}</Link>}
      >
        {(opinion) => <Opinion of={opinion()} />}
      </Index>
    </div>
  );
};

/** The first sentence of an opinion's explanation, which links to the rest. */
const Opinion = (props: { readonly of: CloutOpinion }) => {
  const { client, names } = usePage();
  const texts = useTexts("clout");
  return (
    <NetworkLink select={{ giver: props.of.name, subject: client.view.me.name }}>
      <Face name={props.of.name} size={32} />
      <span>
        {texts.givesYou(
          <bdi translate="no">{names.shownName(props.of.name)}</bdi>,
          <b>{formatPoints(props.of.points)}</b>,
          props.of.isGuess,
        )}{" "}
        <small>{texts.because(props.of, !props.of.isGuess)}</small>
      </span>
    </NetworkLink>
  );
};
