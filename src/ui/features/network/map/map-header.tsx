/** The row above the map: the page's title, the state of the connections, and the Map/Table switch. */
import { For, type JSX, type ParentProps } from "solid-js";
import { errorText } from "../../../../nara/base/failure.ts";
import { useDisplay } from "../../../context/display-context.ts";
import { useNetworkTexts } from "../base/network-texts.ts";
import type { NetworkSource } from "../base/source.ts";

const modes = ["map", "table"] as const;
export type MapMode = (typeof modes)[number];

interface MapHeaderProps extends ParentProps {
  readonly title: JSX.Element;
  readonly view: Pick<NetworkSource["view"], "plaza" | "mesh">;
  readonly mode: MapMode;
  readonly onMode: (mode: MapMode) => void;
}

export const MapHeader = (props: MapHeaderProps) => {
  const { catalogue } = useDisplay();
  const texts = useNetworkTexts("map");
  const [plaza, mesh] = [useNetworkTexts("plaza"), useNetworkTexts("mesh")];
  const hasMesh = (): boolean => props.view.mesh.error === undefined;
  return (
    <header>
      {props.title}
      <ul class="map-connections">
        <li data-state={props.view.plaza.state} title={plaza.introduction}>
          {texts.plaza[props.view.plaza.state]}
        </li>
        <li
          data-state={hasMesh() ? "open" : "offline"}
          title={
            props.view.mesh.error
              ? errorText(catalogue.connectionErrors, props.view.mesh.error)
              : mesh.introduction
          }
        >
          {hasMesh() ? texts.mesh(props.view.mesh.peers) : texts.noMesh}
        </li>
      </ul>
      <div class="map-modes">
        <For each={modes}>
          {(mode) => (
            <button
              type="button"
              classList={{ primary: mode === props.mode }}
              aria-pressed={mode === props.mode}
              onClick={() => props.onMode(mode)}
            >
              {texts.modes[mode]}
            </button>
          )}
        </For>
        {props.children}
      </div>
    </header>
  );
};
