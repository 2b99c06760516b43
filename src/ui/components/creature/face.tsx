/** The small picture of a nara, by its name. If my nara has not met it, it shows the first letter. */
import { Show } from "solid-js";
import type { NaraLooks } from "../../../nara/view/view.ts";
import { usePage } from "../../app/page-context.ts";
import { Avatar } from "./Avatar.tsx";

export const Face = (props: { readonly name: string; readonly size: number }) => {
  const { client } = usePage();
  const looks = (): NaraLooks | undefined =>
    props.name === client.view.me.name
      ? client.view.me
      : client.view.neighbours.find(({ name }) => name === props.name);
  return (
    <span class="face" style={{ width: `${props.size}px`, height: `${props.size}px` }}>
      <Show when={looks()} fallback={<Initial name={props.name} size={props.size} />}>
        {(found) => <Avatar looks={found()} size={props.size} />}
      </Show>
    </span>
  );
};

/** Hidden from screen readers, because the name is always shown beside it. */
const Initial = (props: { readonly name: string; readonly size: number }) => (
  <span class="initial" style={{ "font-size": `${props.size / 2}px` }} aria-hidden="true">
    {[...props.name][0]}
  </span>
);
