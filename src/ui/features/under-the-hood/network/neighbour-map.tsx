/** A map by round-trip time, with my nara in the middle, and the way of the last postcard. */

import { createMemo, For, onMount, Show } from "solid-js";
import type { DistanceView } from "../../../../nara/view/view.ts";
import { askNara } from "../../../app/ask-nara.ts";
import { Link } from "../../../app/navigation.tsx";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { Face } from "../../../components/creature/creature.tsx";
import {
  arrowsAlong,
  circlesMs,
  type MapPlace,
  mapPlaces,
  middle,
  radiusOf,
} from "./map-places.ts";

/** More would cover each other. */
const maxNaras = 16;
/** More names would cover each other, even on a wide map. */
const maxNamesOnMap = 8;

export const NeighbourMap = () => {
  const { client } = usePage();
  const texts = useTexts("network");
  const distances = askNara("distances", () => ({}), {
    everyMs: 5000,
    key: "name",
  });
  const nearest = createMemo(() => (distances.value() ?? []).slice(0, maxNaras));
  const places = createMemo(() => mapPlaces(nearest()));
  const placeOf = (name: string): MapPlace | undefined =>
    name === client.view.me.name ? middle : places().get(name);
  const noteOf = ({ isEstimated, rttMs }: DistanceView): string =>
    isEstimated ? texts.estimated(rttText(rttMs)) : rttText(rttMs);
  const card = () => client.view.postcards.home[0];
  /** The places of its carriers. Those that are not on the map are left out. */
  const way = (): readonly MapPlace[] =>
    [client.view.me.name, ...(card()?.hops.map(({ nara }) => nara) ?? [])].flatMap(
      (name) => placeOf(name) ?? [],
    );
  /** On most screens, the headings leave room for only half of the map. */
  const scrollTo = (map: Element): void => onMount(() => map.scrollIntoView({ block: "nearest" }));
  return (
    <>
      <Show when={distances.trouble()}>{(why) => <p class="help trouble">{why()}</p>}</Show>
      <Show
        when={nearest().length > 0}
        fallback={
          <p class="empty">
            <span aria-hidden="true">🧭</span>
            {texts.measuring}
          </p>
        }
      >
        <figure
          class="neighbour-map"
          data-crowded={nearest().length > maxNamesOnMap ? "" : undefined}
        >
          <svg viewBox="0 0 100 100" aria-hidden="true" ref={scrollTo}>
            <For each={circlesMs}>
              {(ms) => (
                <>
                  <circle cx="50" cy="50" r={radiusOf(ms)} />
                  <text x="50" y={50 - radiusOf(ms) - 0.8}>
                    {ms} ms
                  </text>
                </>
              )}
            </For>
            <Show when={card()}>
              <polyline
                points={way()
                  .map(({ x, y }) => `${x},${y}`)
                  .join(" ")}
              />
              <For each={arrowsAlong(way())}>
                {({ x, y, degrees }) => (
                  <path
                    d="M1.8 0-1.6 1.6-.8 0-1.6-1.6Z"
                    transform={`translate(${x} ${y}) rotate(${degrees})`}
                  />
                )}
              </For>
            </Show>
          </svg>
          <MapNara name={client.view.me.name} place={middle} size={88} note={texts.you} isMine />
          <ul aria-label={texts.mapList}>
            <For each={nearest()}>
              {(nara) => (
                <li>
                  <MapNara
                    name={nara.name}
                    place={placeOf(nara.name) ?? middle}
                    size={48}
                    note={noteOf(nara)}
                  />
                  <span class="map-legend" aria-hidden="true">
                    <Face name={nara.name} size={32} />
                    <bdi>{nara.name}</bdi>
                    <span class="soft">{noteOf(nara)}</span>
                  </span>
                </li>
              )}
            </For>
          </ul>
          <figcaption class="help">
            {texts.mapHelp}
            <Show when={card()}> {texts.mapLine}</Show>
          </figcaption>
        </figure>
      </Show>
    </>
  );
};

interface MapNaraProps {
  readonly name: string;
  readonly place: MapPlace;
  /** CSS pixels. */
  readonly size: number;
  readonly note: string;
  readonly isMine?: boolean;
}

const MapNara = (props: MapNaraProps) => (
  <span
    class="map-nara"
    classList={{ upper: props.place.y < middle.y }}
    style={{
      "--x": `${props.place.x}`,
      "--y": `${props.place.y}`,
      "--size": `${props.size}px`,
    }}
  >
    <Link view={props.isMine ? "me" : "nara"} subject={props.name}>
      <Face name={props.name} size={props.size} />
      <bdi class={props.isMine ? "hidden" : undefined}>{props.name}</bdi>
      <span class="soft">{props.note}</span>
    </Link>
  </span>
);

/** "0.6 ms", "23 ms". */
const rttText = (rttMs: number): string =>
  `${rttMs < 10 ? Math.max(0.1, Math.round(rttMs * 10) / 10) : Math.round(rttMs)} ms`;
