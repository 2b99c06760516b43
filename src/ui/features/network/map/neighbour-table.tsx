/** The table of neighbours, which says in text what the map shows. */
import { For, type JSX, Show } from "solid-js";
import type { NeighbourView } from "../../../../app/view/view.ts";
import { buzzLevel } from "../../../../locales/formats.ts";
import { Face } from "../../../components/creature.tsx";
import { ShowMore } from "../../../components/show-more.tsx";
import { useDisplay, useTexts } from "../../../context/display-context.ts";
import { useNetworkTexts } from "../base/network-texts.ts";
import type { Badge } from "./sky/model.ts";

const initialRows = 100;

interface NeighbourTableProps {
  readonly neighbours: readonly NeighbourView[];
  readonly badges: ReadonlyMap<string, Badge>;
  readonly statusOf: (nara: NeighbourView) => string;
  readonly roundTripOf: (name: string) => string | undefined;
  readonly lastMessageOf: (name: string) => string | undefined;
  readonly selected: string | undefined;
  readonly onSelect: (name: string | undefined) => void;
}

export const NeighbourTable = (props: NeighbourTableProps) => {
  const { names, now } = useDisplay();
  const { table: texts } = useNetworkTexts("map");
  const common = useTexts("common");
  const ago = (atMs: number): string => (atMs > 0 ? common.timeAgo(now(), atMs) : texts.unknown);
  const status = (nara: NeighbourView) => (
    <>
      {props.statusOf(nara)}{" "}
      <Show when={props.badges.get(nara.name)}>
        {(badge) => <b data-category={badge().tone}>{badge().text}</b>}
      </Show>
    </>
  );
  const columns: readonly (readonly [string, (nara: NeighbourView) => JSX.Element])[] = [
    [texts.status, status],
    [texts.roundTrip, ({ name }) => <bdi>{props.roundTripOf(name) ?? texts.unknown}</bdi>],
    [texts.lastMessage, ({ name }) => <div>{props.lastMessageOf(name) ?? "–"}</div>],
    [texts.lastSeen, (nara) => ago(nara.lastSeenAtMs)],
    [texts.firstSeen, (nara) => ago(nara.firstSeenAtMs)],
    [texts.restarts, (nara) => nara.restarts],
    [texts.buzz, (nara) => common.buzz[buzzLevel(nara.buzz)]],
    [texts.barrio, ({ barrio }) => `${barrio.emoji} ${barrio.name}`],
  ];
  return (
    <section class="map-table" aria-label={texts.title} tabindex="0">
      <Show when={props.neighbours.length > 0} fallback={<p>{texts.empty}</p>}>
        <ShowMore items={props.neighbours} initialCount={initialRows}>
          {(shown) => (
            <table aria-label={texts.title}>
              <thead>
                <tr>
                  <th scope="col">{texts.name}</th>
                  <For each={columns}>{([title]) => <th scope="col">{title}</th>}</For>
                </tr>
              </thead>
              <tbody>
                <For each={shown()}>
                  {(nara) => (
                    <tr>
                      <th scope="row">
                        <button
                          type="button"
                          class="link"
                          title={nara.name}
                          aria-pressed={nara.name === props.selected}
                          onClick={() =>
                            props.onSelect(nara.name === props.selected ? undefined : nara.name)
                          }
                        >
                          <Face name={nara.name} size={26} />
                          <bdi translate="no" data-name={nara.name}>
                            {names.shownName(nara.name)}
                          </bdi>
                        </button>
                      </th>
                      <For each={columns}>
                        {([title, cell]) => <td data-label={title}>{cell(nara)}</td>}
                      </For>
                    </tr>
                  )}
                </For>
              </tbody>
            </table>
          )}
        </ShowMore>
      </Show>
    </section>
  );
};
