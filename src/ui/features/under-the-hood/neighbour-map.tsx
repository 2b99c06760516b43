/** A map by round-trip time, with my nara in the middle, and the way of the last postcard. */

import { createMemo, For, Show } from "solid-js";
import type { DistanceView } from "../../../nara/view/view.ts";
import { askNara } from "../../base/ask-nara.ts";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Face } from "../../components/creature/creature.tsx";
import { NaraName } from "../../components/nara-name.tsx";
import { arrowsAlong, circlesMs, mapPlaces, middle, radiusOf } from "./map-places.ts";
import { Named } from "./naras.tsx";
import { Table, Trouble } from "./parts.tsx";

/** More would cover each other. The table below the map has all. */
const maxNaras = 12;

export const NeighbourMap = () => {
  const { me, postcards } = usePage().client.view;
  const texts = useTexts("map");
  const distances = askNara("distances", () => ({}), { everyMs: 5000, key: "name" });
  const all = () => distances.value() ?? [];
  const places = createMemo(
    () => new Map([[me.name, middle], ...mapPlaces(all().slice(0, maxNaras))]),
  );
  /** The places of the last postcard's carriers. Those that are not on the map are left out. */
  const way = () =>
    [me.name, ...(postcards.home[0]?.hops.map(({ nara }) => nara) ?? [])].flatMap(
      (name) => places().get(name) ?? [],
    );
  const roundTrip = ({ isEstimated, rttMs }: DistanceView): string =>
    `${isEstimated ? "≈ " : ""}${rttMs < 10 ? Math.max(0.1, rttMs).toFixed(1) : Math.round(rttMs)} ms`;
  return (
    <>
      <Trouble why={distances.trouble()} />
      <Show when={all().length > 0} fallback={<p class="empty">{texts.measuring}</p>}>
        <div class="neighbour-map" aria-hidden="true">
          <svg viewBox="0 0 100 100" aria-hidden="true">
            {circlesMs.map((ms) => (
              <>
                <circle cx="50" cy="50" r={radiusOf(ms)} />
                <text x="50" y={49.2 - radiusOf(ms)}>{`${ms} ms`}</text>
              </>
            ))}
            <polyline points={String(way().flatMap(({ x, y }) => [x, y]))} />
            <For each={arrowsAlong(way())}>
              {({ x, y, degrees }) => (
                <path
                  d="M1.8 0-1.6 1.6-.8 0-1.6-1.6Z"
                  transform={`translate(${x} ${y}) rotate(${degrees})`}
                />
              )}
            </For>
          </svg>
          <For each={[...places().keys()]}>
            {(name) => (
              <span
                title={name}
                style={{ "--x": places().get(name)?.x, "--y": places().get(name)?.y }}
              >
                <Face name={name} size={name === me.name ? 72 : 40} />
                <small>
                  <NaraName name={name} />
                </small>
              </span>
            )}
          </For>
        </div>
        <p class="help">
          {texts.help} {way().length > 1 && texts.arrows}
        </p>
        <Table
          label={texts.list}
          items={all()}
          columns={[
            [texts.neighbour, ({ name }) => <Named name={name} />],
            [texts.roundTrip, roundTrip],
          ]}
        />
      </Show>
    </>
  );
};
