/** All that my nara knows about one nara, which may be itself; and all neighbours as a table. */

import { createMemo, createSignal, For, Index, Show } from "solid-js";
import { buzzLevel } from "../../../locales/formats.ts";
import type { Barrio, DistanceView, MeView, NeighbourView } from "../../../nara/view/view.ts";
import { askNara } from "../../base/ask-nara.ts";
import { shownOnline } from "../../base/connection-status.ts";
import { HoodLink, LinkButton, nameSearch, useViews } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Bar, Select } from "../../components/controls.tsx";
import { Face } from "../../components/creature.tsx";
import { NaraName } from "../../components/nara-name.tsx";
import { CopyButton } from "../../components/share.tsx";
import { Beliefs, Checkpoints } from "./beliefs.tsx";
import { type AwakeDay, awakeDays, legendOf, shownFlair } from "./descriptions.ts";
import { arrowsAlong, circlesMs, mapPlaces, middle, radiusOf } from "./map-places.ts";
import { Fact, Section, Table, Trouble } from "./parts.tsx";

/** @param props.name "" for my own nara. Events can also tell of a nara that is no neighbour. */
export const OneNara = (props: { readonly name: string }) => {
  const { me, neighbours } = usePage().client.view;
  const { peopleFirst, nicknameOf } = usePage().names;
  const { replace } = useViews();
  const texts = useTexts("hood");
  const name = (): string => props.name || me.name;
  const neighbour = () => neighbours.find((one) => one.name === name());
  const names = () => [
    ...new Set([me.name, ...peopleFirst(neighbours.map((one) => one.name).sort()), name()]),
  ];
  return (
    <>
      <div class="inspected">
        <Face name={name()} size={56} />
        <Select
          label={texts.inspected}
          values={names()}
          translate="no"
          labelOf={(one) => (nicknameOf(one) ? `${nicknameOf(one)} (${one})` : one)}
          chosen={name()}
          onChoose={(chosen) => replace("hood", "nara", nameSearch(chosen))}
        />
      </div>
      <Show when={name()} keyed>
        {(shown) => (
          <>
            <Beliefs name={shown} neighbour={neighbour()} />
            <Uptime name={shown} />
            <Show when={shown === me.name ? me : neighbour()}>
              {(nara) => <Details nara={nara()} />}
            </Show>
            <Checkpoints name={shown} />
          </>
        )}
      </Show>
    </>
  );
};

const formatBarrio = ({ emoji, name }: Barrio): string => `${emoji} ${name}`;

/** What a nara tells about itself. */
const Details = (props: { readonly nara: MeView | NeighbourView }) => {
  const texts = useTexts("hood");
  const flair = useTexts("flair");
  const common = useTexts("common");
  const neighbour = () => ("version" in props.nara ? props.nara : undefined);
  const traits = () => ({ ...props.nara.personality, chattiness: props.nara.chattiness });
  const badges = () => legendOf(flair, common, { ...props.nara, flair: shownFlair(props.nara) });
  return (
    <>
      {/* The flair comes with the same messages as the character. */}
      <Show when={props.nara.flair !== ""}>
        <Section title={texts.character}>
          <dl class="facts">
            <For each={Object.keys(texts.traits) as (keyof typeof texts.traits)[]}>
              {(trait) => (
                <Fact name={texts.traits[trait]}>
                  {traits()[trait]} <Bar percent={traits()[trait]} />
                </Fact>
              )}
            </For>
            <Show when={props.nara.barrio.name}>
              <Fact name={texts.columns.barrio}>{formatBarrio(props.nara.barrio)}</Fact>
            </Show>
          </dl>
        </Section>
        <Section title={flair.title}>
          <ul class="rows">
            <For each={badges()}>{({ mark, meaning }) => <li>{`${mark} ${meaning}`}</li>}</For>
          </ul>
        </Section>
      </Show>
      <Section title={texts.keys}>
        <dl class="facts wide">
          <Fact name={texts.publicKey}>
            <code translate="no">{props.nara.publicKey || texts.unknown}</code>
          </Fact>
          <Fact name={texts.id}>
            <code translate="no">{props.nara.id || texts.unknown}</code>
          </Fact>
          <Show when={neighbour()} fallback={<Soul />}>
            {(one) => (
              <>
                <Fact name={texts.version}>{one().version || texts.unknown}</Fact>
                <Fact name={texts.tabs.memory}>{one().memoryMode || texts.unknown}</Fact>
                <Fact name={texts.keyConflicts}>{one().keyConflicts}</Fact>
              </>
            )}
          </Show>
        </dl>
      </Section>
    </>
  );
};

/** The secret key of my nara. It is fetched only when the person wants to see it. */
const Soul = () => {
  const texts = useTexts("hood");
  const [soul, setSoul] = createSignal("");
  const answer = createAnswer();
  const toggle = async (): Promise<void> => {
    const result = soul() ? undefined : await answer.ask("exportSoul", []);
    setSoul(result?.ok ? result.value.soul : "");
  };
  return (
    <Fact name={texts.soul}>
      <LinkButton onClick={toggle}>{soul() ? texts.hide : texts.show}</LinkButton>{" "}
      <Show when={soul()}>
        <code translate="no" class="soul">
          {soul()}
        </code>{" "}
        <CopyButton text={soul()} />
        <small>{texts.soulWarning}</small>
      </Show>
      <Answer answer={answer} />
    </Fact>
  );
};

/** A nara in a table, as a link to all that is known about it. */
export const Named = (props: { readonly name: string }) => (
  <HoodLink name={props.name} class="face-and-name">
    <Face name={props.name} size={28} />
    <NaraName name={props.name} withRealName />
  </HoodLink>
);

/** People first, and then by name, so that no row moves while somebody reads it. */
export const NeighbourTable = () => {
  const { client, now, names } = usePage();
  const { columns, statuses, table, unknown, noNeighbours } = useTexts("hood");
  const common = useTexts("common");
  const ago = (atMs: number): string => (atMs > 0 ? common.timeAgo(now(), atMs) : unknown);
  const sorted = createMemo(() =>
    names.peopleFirst(
      client.view.neighbours.toSorted((one, other) => (one.name < other.name ? -1 : 1)),
    ),
  );
  return (
    <Show when={sorted().length > 0} fallback={<p class="empty">{noNeighbours}</p>}>
      <Table
        label={table}
        items={sorted()}
        columns={[
          [columns.name, ({ name }) => <Named name={name} />],
          [columns.status, (one) => statuses[shownOnline(one, client.view)]],
          [columns.lastSeen, (one) => ago(one.lastSeenAtMs)],
          [columns.firstSeen, (one) => ago(one.firstSeenAtMs)],
          [columns.restarts, (one) => one.restarts],
          [columns.mood, (one) => common.buzz[buzzLevel(one.buzz)]],
          [columns.barrio, ({ barrio }) => formatBarrio(barrio)],
        ]}
      />
    </Show>
  );
};

const pollIntervalMs = 15_000;

/** One bar for each of the last days, which shows when a nara was online. */
export const Uptime = (props: { readonly name: string }) => {
  const { now } = usePage();
  const texts = useTexts("hood");
  const life = askNara("describeLife", () => [props.name], { everyMs: pollIntervalMs }).value;
  const days = () => awakeDays(life()?.online ?? [], now());
  return (
    <Show when={days().length > 0}>
      <Section title={texts.uptime}>
        <ul class="awake">
          <Index each={days()}>{(day) => <Day day={day()} />}</Index>
        </ul>
      </Section>
    </Show>
  );
};

const Day = (props: { readonly day: AwakeDay }) => {
  const { age } = useTexts("common");
  const { weekday } = useTexts("dates");
  return (
    <li>
      <span>{weekday(props.day.startMs)}</span>
      <svg aria-hidden="true">
        <Index each={props.day.spans}>
          {(span) => (
            <rect
              x={`${100 * span().from}%`}
              width={`${100 * Math.max(0.006, span().to - span().from)}%`}
              height="100%"
            />
          )}
        </Index>
      </svg>
      <span class="soft">{age(props.day.awakeMs)}</span>
    </li>
  );
};

/** More would cover each other. The table below the map has all. */
const maxNaras = 12;

/** A map by round-trip time, with my nara in the middle, and the way of the last postcard. */
export const NeighbourMap = () => {
  const { me, postcards } = usePage().client.view;
  const texts = useTexts("map");
  const distances = askNara("listDistances", () => [], { everyMs: 5000, key: "name" });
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
