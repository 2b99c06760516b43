/** The value of my nara's clout, and its latest gain. The sheet that it opens explains rank and decay. */
import { withSign } from "../../../locales/formats.ts";
import { Link } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";

export const CloutCard = () => {
  const { view } = usePage().client;
  const texts = useTexts("clout");
  const value = (): string => (view.clout ? withSign(view.clout.points).replace("+", "") : "…");
  const gain = (): string => {
    const { gain: latest, points = 0 } = view.clout ?? {};
    // Clout fades, and a gain above the total would look like a mistake.
    const isShown = latest && Math.round(10 * latest.points) <= Math.round(10 * points);
    return isShown ? `${withSign(latest.points)} ${texts.causes[latest.cause]}` : "";
  };
  return (
    <Link view="clout" class="fact clout-card">
      <span class="fact-label">{texts.title}</span>{" "}
      <span class="fact-value" data-clout aria-busy={!view.clout?.isCurrent}>
        {value()}
      </span>{" "}
      <span class="clout-gain">{gain()}</span>
    </Link>
  );
};
