/** Home's clout card: the nara's own clout, and who thinks most and least of it. */
import { createMemo, Show } from "solid-js";
import { formatPoints, withSign } from "../../../locales/formats.ts";
import { maxBootstrapPeers } from "../../../worker/protocol.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { createQuery } from "../../context/query.ts";
import { dayOf } from "../../context/time.ts";
import { Link, NetworkLink } from "../../navigation/navigation.tsx";
import { type ExtremeOpinion, findExtremes } from "./extreme-opinions.ts";

/**
 * The card does not poll. But news takes a while to reach the neighbours, so after it has opened or
 * the clout has changed, it refetches their opinions once after each of these delays.
 */
const followUpDelaysMs = [15_000, 120_000];

export const CloutCard = () => (
  <div class="fact clout-card">
    <OwnClout />
    <Opinions />
  </div>
);

/** Shows the clout and its latest gain today. Links to the ladder. */
const OwnClout = () => {
  const { client, now } = usePage();
  const { view } = client;
  const texts = useTexts("clout");
  const value = (): string => (view.clout ? formatPoints(view.clout.points) : "…");
  const gain = (): string | undefined => {
    const { gain: latest, points = 0 } = view.clout ?? {};
    if (latest === undefined || dayOf(latest.atMs) < dayOf(now())) return undefined;
    // Clout decays, so the latest gain can exceed the total. Hide such a gain, because it would
    // look like a bug.
    const isShown = Math.round(10 * latest.points) <= Math.round(10 * points);
    return isShown ? `${withSign(latest.points)} ${texts.causes[latest.cause]}` : undefined;
  };
  return (
    <Link view="clout">
      <span class="fact-label">{texts.title}</span>{" "}
      <span class="fact-value" data-clout aria-busy={!view.clout?.isCurrent}>
        {value()}
      </span>{" "}
      <span class="clout-gain">{gain()}</span>
    </Link>
  );
};

const Opinions = () => {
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
    <NetworkLink select={{ nara: client.view.me.name }} class="clout-opinions">
      <Show when={!query.error() && extremes()} fallback={query.error() ?? texts.seeOpinions}>
        {(found) => (
          <Show when={found().least} fallback={<Opinion rank="same" of={found().most} />}>
            {(least) => (
              <>
                <Opinion rank="most" of={found().most} /> <Opinion rank="least" of={least()} />
              </>
            )}
          </Show>
        )}
      </Show>
    </NetworkLink>
  );
};

const Opinion = (props: {
  readonly rank: "most" | "least" | "same";
  readonly of: ExtremeOpinion;
}) => {
  const { shownName } = usePage().names;
  const texts = useTexts("clout");
  const points = () =>
    `${formatPoints(props.of.points)}${props.of.isGuess ? `, ${texts.guess}` : ""}`;
  const name = <bdi translate="no">{shownName(props.of.name)}</bdi>;
  return (
    <span data-rank={props.rank}>
      {props.rank === "same" ? (
        texts.sameOpinion(name, props.of.ties, points())
      ) : (
        <>
          <span class="hidden">{texts[props.rank]} </span>
          {name} (<b>{points()}</b>
          {props.of.ties > 0 && `, ${texts.tied}`}) {texts.reasons[props.of.reason]}
        </>
      )}
    </span>
  );
};
