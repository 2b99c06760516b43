import { useNetworkTexts } from "../base/network-texts.ts";
import { Panel } from "../base/panel.tsx";
import type { PanelProps } from "../base/source.ts";

export const OpinionsPanel = (_props: PanelProps) => (
  <Panel title={useNetworkTexts("opinions").title} />
);
