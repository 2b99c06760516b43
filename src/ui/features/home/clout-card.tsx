/** My nara's clout: one number, its place, and why it last changed. It opens the ladder. */
import { withSign } from "../../../locales/formats.ts";
import { Link } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";

export const CloutCard = () => {
  const { client } = usePage();
  const texts = useTexts("clout");
  const label = (): string => {
    const { clout } = client.view;
    return clout?.place ? texts.withPlace(clout.place, clout.naras) : texts.title;
  };
  const value = (): string =>
    client.view.clout ? withSign(client.view.clout.points).replace("+", "") : "…";
  const note = (): readonly [text: string, change: "up" | "down" | "none"] => {
    const { clout } = client.view;
    if (!clout?.isCurrent) return [clout ? texts.lastKnown : texts.asking, "none"];
    if (clout.change === null) return [clout.place === 0 ? texts.noneYet : "", "none"];
    const { points, cause } = clout.change;
    return [`${withSign(points)}, ${texts.causes[cause]}`, points > 0 ? "up" : "down"];
  };
  return (
    <Link view="clout" class="fact clout-card">
      <span class="fact-label">{label()}</span>{" "}
      <span class="fact-value" data-clout>
        {value()}
      </span>{" "}
      <span class="fact-note" data-change={note()[1]}>
        {note()[0]}
      </span>
    </Link>
  );
};
