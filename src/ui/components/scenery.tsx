/** A framed landscape in the colours of the user's nara. It fills the pane while no sheet is open. */
import type { ParentProps } from "solid-js";
import { scenerySvg } from "../../shared/creature/scenery.ts";
import { usePage } from "../context/page-context.ts";
import "./scenery.css";

/** @param props.children stand in the foreground */
export const Scenery = (props: ParentProps) => {
  const { me } = usePage().client.view;
  return (
    <div class="scenery-card beside-list">
      <div aria-hidden="true" innerHTML={scenerySvg(me.aura, "auto")} />
      {props.children}
    </div>
  );
};
