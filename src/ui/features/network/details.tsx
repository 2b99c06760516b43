/** The one place for the details of the selected nara or opinion. */
import { createMemo, type JSX, Match, type ParentProps, Show, Switch } from "solid-js";
import { Boundary } from "../../components/boundary.tsx";
import { Face } from "../../components/creature.tsx";
import { Prose } from "../../components/nara-name.tsx";
import { Sheet } from "../../components/sheet.tsx";
import { useDisplay } from "../../context/display-context.ts";
import { useNetworkTexts } from "./base/network-texts.ts";
import type { PanelProps } from "./base/source.ts";
import { LifePanel } from "./life/life-panel.tsx";
import { OpinionDetails } from "./opinions/opinion-details.tsx";

interface SelectionDetailsProps extends Omit<PanelProps, "onSelect"> {
  readonly isPane: boolean;
  /** Leaves the details for the log, and unfolds the event with this id. */
  readonly onShowLog: (event?: string) => void;
  readonly onClose: () => void;
}

export const Details = (props: SelectionDetailsProps) => {
  const texts = useNetworkTexts("opinions");
  const { presentOnly } = useNetworkTexts("rewind");
  const { shownName } = useDisplay().names;
  const opinion = createMemo(() => {
    const { giver, subject } = props.selection;
    return giver && subject ? { giver, subject } : undefined;
  });
  const Frame = (frame: ParentProps<{ readonly title: JSX.Element }>) => (
    <Sheet
      id="details"
      class="network-details"
      title={frame.title}
      isPane={props.isPane}
      onClose={props.onClose}
    >
      <Boundary>{frame.children}</Boundary>
    </Sheet>
  );
  return (
    <Switch>
      <Match when={opinion()} keyed>
        {(pair) => (
          <Frame
            title={<Prose text={texts.pair(shownName(pair.giver), shownName(pair.subject))} />}
          >
            <OpinionDetails
              source={props.source}
              past={props.past}
              pair={pair}
              onOpenEvent={props.onShowLog}
            />
          </Frame>
        )}
      </Match>
      <Match when={props.selection.nara} keyed>
        {(name) => (
          <Frame
            title={
              <>
                <Face name={name} size={36} /> <bdi translate="no">{shownName(name)}</bdi>
              </>
            }
          >
            <Show when={props.past}>
              <p class="soft">{presentOnly}</p>
            </Show>
            <LifePanel source={props.source} name={name} onShowLog={props.onShowLog} />
          </Frame>
        )}
      </Match>
    </Switch>
  );
};
