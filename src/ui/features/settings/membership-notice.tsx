/** Says what giving up a nara means for its closed village. */

import { Show } from "solid-js";
import type { NaraView } from "../../../app/view/view-parts.ts";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { Link } from "../../navigation/navigation.tsx";

/** Returns whether other members would be left without a keeper if the user's nara were gone. */
export const isLastKeeper = ({ closedVillage: { current } }: NaraView): boolean =>
  !!current?.code &&
  current.memberCount > 1 &&
  current.members.filter(({ isKeeper }) => isKeeper).length === 1;

export const MembershipNotice = () => {
  const { view } = usePage().client;
  const texts = useViewTexts("closedVillage");
  return (
    <Show when={view.closedVillage.current}>
      <p class="notice">
        <Show when={isLastKeeper(view)} fallback={texts.needsLinkAgain}>
          {texts.onlyKeeper}{" "}
          <Link view="village" class="link">
            {texts.decideFirst}
          </Link>
        </Show>
      </p>
    </Show>
  );
};
