import { useNetworkTexts } from "../base/network-texts.ts";
import { Panel } from "../base/panel.tsx";
import type { PanelProps } from "../base/source.ts";

export const LifePanel = (_props: PanelProps & { readonly name: string }) => (
  <Panel title={useNetworkTexts("life").title} />
);
