/** The inspector: all that a nara knows, and its technical settings. Everyday views need none of it. */
import { useSearchParams } from "@solidjs/router";
import type { Component } from "solid-js";
import { Dynamic } from "solid-js/web";
import { type HoodTab, nameSearch, useViews } from "../../base/navigation.tsx";
import { useTexts } from "../../base/page-context.ts";
import { Dialog } from "../../components/dialog.tsx";
import { Segments } from "../../components/segments.tsx";
import { Connection } from "./connection.tsx";
import { EventList } from "./event-list.tsx";
import { Memory } from "./memory.tsx";
import { NeighbourTable, OneNara } from "./naras.tsx";
import { NeighbourMap } from "./neighbour-map.tsx";

/** `name` is the nara that the address names; "" for none. It can be any text. */
const tabs: Readonly<Record<HoodTab, Component<{ readonly name: string }>>> = {
  nara: OneNara,
  events: EventList,
  table: NeighbourTable,
  map: NeighbourMap,
  connection: Connection,
  memory: Memory,
};

/** @param props.tab the first tab is shown if no tab has this name */
export const Hood = (props: { readonly tab: string }) => {
  const { replace } = useViews();
  const texts = useTexts("hood");
  const title = useTexts("titles").views.hood();
  const [search] = useSearchParams();
  const name = (): string => String(search.name ?? "");
  const tabNames = Object.keys(tabs) as HoodTab[];
  const tab = (): HoodTab => tabNames.find((one) => one === props.tab) ?? "nara";
  return (
    <Dialog id="hood" class="hood" title={title}>
      <Segments
        label={title}
        options={tabNames.map((value) => ({ value, label: texts.tabs[value] }))}
        chosen={tab()}
        onChoose={(chosen) => replace("hood", chosen, nameSearch(name()))}
      />
      <Dynamic component={tabs[tab()]} name={name()} />
    </Dialog>
  );
};
