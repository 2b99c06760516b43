/** The online status of a neighbour as an icon and a word. Each status has its own shape. */

import { relationTo } from "../../base/friend-names.ts";
import { usePage, useTexts } from "../../base/page-context.ts";
import type { ShownOnline } from "../../components/shown-online.ts";

export const OnlineStatus = (props: {
  readonly online: ShownOnline;
  readonly publicKey?: string;
}) => {
  const texts = useTexts("common");
  const { view } = usePage().client;
  const { relations } = useTexts("friendship");
  const isDeleted = (): boolean => relationTo(view, props.publicKey) === "deleted";
  return (
    <span class="online-status" data-online={isDeleted() ? "" : props.online}>
      <svg viewBox="0 0 12 12" aria-hidden="true">
        <circle cx="6" cy="6" r="4.200" />
      </svg>
      {isDeleted() ? relations.deleted : texts.online[props.online]}
    </span>
  );
};
