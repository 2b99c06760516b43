/** The live map: the neighbours of the watched nara, and the messages that it sends and receives. */
import { createMemo, createSignal, type JSX, onCleanup, Show } from "solid-js";
import { sortByRole } from "../../../../app/gate/precedence.ts";
import type { NeighbourView } from "../../../../app/view/view.ts";
import { shownOnline } from "../../../connection/connection-status.ts";
import { useDisplay } from "../../../context/display-context.ts";
import { createQueryWith } from "../../../context/query.ts";
import { sortNeighbours } from "../../../naras/neighbour-list.ts";
import { rolesIn } from "../../../naras/people.ts";
import { useNetworkTexts } from "../base/network-texts.ts";
import { Principle, QueryError } from "../base/panel.tsx";
import type { NetworkSource, PanelProps } from "../base/source.ts";
import { ActionBar, createActions } from "./actions.tsx";
import { MapHeader, type MapMode } from "./map-header.tsx";
import { NeighbourTable } from "./neighbour-table.tsx";
import { emptyOverlay } from "./overlays.ts";
import { narasIn, type SignalDeps, signalsOf } from "./signals.ts";
import { layOutSky, type SkyLayout } from "./sky/layout.ts";
import type { SkyNode } from "./sky/model.ts";
import { Sky } from "./sky/sky.tsx";
import type { SignalFeed } from "./sky/traffic-layer.tsx";
import "./map.css";

/** Coordinates start at the origin, so a smaller estimate only means that nobody has measured yet. */
const minRttMs = 0.1;
/** The sky shows this many of the naras that are away. The table lists all of them. */
const maxSleepers = 8;

export interface MapPanelProps extends PanelProps {
  /** The page's title, if it is not shown elsewhere. */
  readonly title?: JSX.Element;
  readonly labLink?: JSX.Element;
}

function useSignalDeps({ view }: NetworkSource): SignalDeps {
  return {
    texts: useNetworkTexts("map"),
    shownName: useDisplay().names.shownName,
    get me() {
      return view.me.name;
    },
  };
}

export const MapPanel = (
  props: MapPanelProps & { lastMessageOf(name: string): string | undefined },
) => {
  const { source } = props;
  const { view } = source;
  const { names } = useDisplay();
  const deps = useSignalDeps(source);
  const texts = useNetworkTexts("map");
  const [mode, setMode] = createSignal<MapMode>("map");
  // Any nara can be watched, but only the user's own takes commands.
  const isMine = names.kindOf(deps.me) === "me";
  const actions = isMine ? createActions(source, deps) : undefined;
  const overlay = () => actions?.overlay() ?? emptyOverlay;
  const select = (nara: string | undefined) => props.onSelect({ nara });
  const showsScale = (): boolean => props.selection.nara !== undefined;
  const matchesSelection = (name: string | undefined): boolean =>
    [undefined, name].includes(props.selection.nara);

  const query = createQueryWith(source, "listDistances", () => [], {
    pollIntervalMs: 5000,
    key: "name",
  });
  const distances = createMemo(() => {
    const known = query.value()?.filter(({ rttMs }) => rttMs >= minRttMs);
    return new Map(known?.map((distance) => [distance.name, { ...distance }]));
  });
  const roundTripOf = (name: string): string | undefined => {
    const distance = distances().get(name);
    return distance && `${distance.isEstimated ? "≈ " : ""}${texts.milliseconds(distance.rttMs)}`;
  };
  const statusOf = (nara: NeighbourView): string => texts.statuses[shownOnline(nara, view)];

  /** Within each role, those that are online by name, and then the others. */
  const neighbours = createMemo(() => {
    const online = view.neighbours
      .filter(({ online }) => online === "ONLINE")
      .sort((a, b) => names.shownName(a.name).localeCompare(names.shownName(b.name)));
    const away = sortNeighbours(view.neighbours).slice(online.length);
    return sortByRole([...online, ...away], rolesIn(view, names.kindOf));
  });
  /** The sky is about traffic, so whoever is awake comes first. */
  const inSky = createMemo(() => [
    ...neighbours().filter(({ online }) => online === "ONLINE"),
    ...neighbours()
      .filter(({ online }) => online !== "ONLINE")
      .filter(({ name }, index) => index < maxSleepers || name === props.selection.nara),
  ]);
  const nodeOf = (nara: NeighbourView): SkyNode => {
    const { name } = nara;
    const isOnline = shownOnline(nara, view) === "ONLINE";
    const badge = overlay().badges.get(name);
    const stop = overlay().route?.indexOf(name) ?? -1;
    const roundTrip =
      name === props.selection.nara ? (roundTripOf(name) ?? texts.notMeasured) : undefined;
    return {
      name,
      label: names.shownName(name),
      note: isOnline ? roundTrip : statusOf(nara),
      bearing: isOnline ? distances().get(name) : undefined,
      isAsleep: nara.online !== "ONLINE",
      badge,
      ring: badge?.tone,
      stop: stop >= 0 ? stop : undefined,
    };
  };
  const nodes = createMemo((): readonly SkyNode[] => [
    { name: deps.me, label: names.shownName(deps.me), ...(isMine && { note: texts.you }) },
    ...inSky().map(nodeOf),
  ]);
  const feed: SignalFeed = (listener) =>
    source.onTrace(({ entries }) =>
      listener(signalsOf(entries, deps).filter((signal) => narasIn(signal).some(matchesSelection))),
    );

  return (
    <section class="map-panel" classList={{ "shows-scale": showsScale() }} aria-label={texts.title}>
      <MapHeader title={props.title} view={view} mode={mode()} onMode={setMode}>
        {props.labLink}
      </MapHeader>
      <div class="night">
        <Principle name="social">
          {view.mesh.zines.sent + view.mesh.zines.received > 0
            ? texts.principle.zines(view.mesh.zines)
            : texts.principle.general}
        </Principle>
        <QueryError error={query.error()} />
        <Show when={mode() === "map"}>
          <Sky
            label={texts.naras}
            nodes={nodes()}
            centre={deps.me}
            layOut={layOutSky}
            links={overlay().links}
            feed={feed}
            selected={props.selection.nara}
            onSelect={select}
            formatRtt={texts.milliseconds}
            legend={(layout) => (
              <Legend layout={layout()} nodes={nodes()} showsScale={showsScale()} />
            )}
          />
        </Show>
        <Show when={mode() === "table"}>
          <NeighbourTable
            neighbours={neighbours().filter(({ name }) => [name, deps.me].some(matchesSelection))}
            badges={overlay().badges}
            statusOf={statusOf}
            roundTripOf={roundTripOf}
            lastMessageOf={props.lastMessageOf}
            selected={props.selection.nara}
            onSelect={select}
          />
        </Show>
        {actions && <ActionBar actions={actions} />}
      </div>
    </section>
  );
};

const Legend = (props: {
  readonly layout: SkyLayout;
  readonly nodes: readonly SkyNode[];
  readonly showsScale: boolean;
}) => {
  const { legend: texts } = useNetworkTexts("map");
  const scale = (): string => {
    const [, ...others] = props.nodes;
    if (others.length === 0) return texts.alone;
    if (!others.some(({ bearing }) => bearing)) return texts.noDistances;
    if (!props.showsScale) return texts.select;
    const isDashed = ({ name, bearing, isAsleep }: SkyNode) =>
      !bearing && !isAsleep && props.layout.slots.get(name)?.lines !== 2;
    const meaning = props.layout.rings.length > 0 ? texts.toScale : texts.notToScale;
    return others.some(isDashed) ? `${meaning} · ${texts.dashed}` : meaning;
  };
  const omitted = (): number => props.nodes.length - props.layout.slots.size;
  return (
    <>
      <span>
        {scale()} {omitted() > 0 && `· ${texts.omitted(omitted())}`}
      </span>
      <span>{texts.traffic}</span>
    </>
  );
};

/** Returns a lookup of the latest message to or from a neighbour, which updates once a second. */
export function trackLastMessages(source: NetworkSource) {
  const deps = useSignalDeps(source);
  const { now } = useDisplay();
  const { sent, received } = deps.texts.table;
  const latest = createMemo<Map<string, string | undefined>>(
    (before) => new Map(source.view.neighbours.map(({ name }) => [name, before?.get(name)])),
  );
  onCleanup(
    source.onTrace(({ entries }) => {
      for (const signal of signalsOf(entries, deps)) {
        const isOutgoing = signal.type === "flight" && signal.from === deps.me;
        const name = isOutgoing ? signal.to : signal.from;
        if (signal.label !== undefined && latest().has(name))
          latest().set(name, (isOutgoing ? sent : received)(signal.label));
      }
    }),
  );
  return (name: string): string | undefined => {
    now();
    return latest().get(name);
  };
}
