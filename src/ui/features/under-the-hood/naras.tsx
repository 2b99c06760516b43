/**
 * The inspector's tabs about naras: the details of a single nara, the table of all neighbours, and
 * the map of their round-trip times.
 */

import { createMemo, createSignal, For, Index, Show } from "solid-js";
import type { Barrio, DistanceView, MeView, NeighbourView } from "../../../app/view/view.ts";
import { buzzLevel } from "../../../locales/formats.ts";
import { shownOnline } from "../../base/connection-status.ts";
import { useTexts } from "../../base/display-context.ts";
import { HoodLink, LinkButton, nameSearch, useViews } from "../../base/navigation.tsx";
import { usePage } from "../../base/page-context.ts";
import { createQuery } from "../../base/query.ts";
import { Bar, Select } from "../../components/controls.tsx";
import { Face } from "../../components/creature.tsx";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { NaraName } from "../../components/nara-name.tsx";
import { CopyButton } from "../../components/share.tsx";
import { Beliefs, Checkpoints } from "./beliefs.tsx";
import { Fact, QueryError, Section, Table } from "./components.tsx";
import { type AwakeDay, awakeDays, legendOf, shownFlair } from "./descriptions.ts";
import { arrowsAlong, circlesMs, mapPositions, middle, radiusOf } from "./map-layout.ts";

/**
 * Shows everything that the user's nara knows about one nara.
 * @param props.name any nara's name, not necessarily a neighbour's. Default: the user's own nara.
 */
export const NaraInspector = (props: { readonly name: string | undefined }) => {
  const { me, neighbours } = usePage().client.view;
  const { peopleFirst, nicknameOf } = usePage().names;
  const { replace } = useViews();
  const texts = useTexts("hood");
  const name = (): string => props.name ?? me.name;
  const neighbour = () => neighbours.find((nara) => nara.name === name());
  const names = () => [
    ...new Set([me.name, ...peopleFirst(neighbours.map((nara) => nara.name).sort()), name()]),
  ];
  return (
    <>
      <div class="inspected">
        <Face name={name()} size={56} />
        <Select
          label={texts.inspected}
          values={names()}
          translate="no"
          labelOf={(naraName) =>
            nicknameOf(naraName) ? `${nicknameOf(naraName)} (${naraName})` : naraName
          }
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

/** Shows what a nara publishes about itself, and its keys. */
const Details = (props: { readonly nara: MeView | NeighbourView }) => {
  const texts = useTexts("hood");
  const flair = useTexts("flair");
  const common = useTexts("common");
  const neighbour = () => ("version" in props.nara ? props.nara : undefined);
  const traits = () => ({ ...props.nara.personality, chattiness: props.nara.chattiness });
  const badges = () => legendOf(flair, common, { ...props.nara, flair: shownFlair(props.nara) });
  return (
    <>
      {/*
       * The personality arrives in the same messages as the flair (the emoji badges of a nara), so
       * an empty flair means that both are unknown.
       */}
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
            {(known) => (
              <>
                <Fact name={texts.version}>{known().version || texts.unknown}</Fact>
                <Fact name={texts.tabs.memory}>{known().memoryMode || texts.unknown}</Fact>
                <Fact name={texts.keyConflicts}>{known().keyConflicts}</Fact>
              </>
            )}
          </Show>
        </dl>
      </Section>
    </>
  );
};

/**
 * Shows the soul, which is the secret key of the user's nara. It is fetched only when the user
 * chooses to reveal it.
 */
const Soul = () => {
  const texts = useTexts("hood");
  const [soul, setSoul] = createSignal<string>();
  const feedback = createFeedback();
  const toggle = async (): Promise<void> => {
    const result = soul() ? undefined : await feedback.request("exportSoul", []);
    setSoul(result?.ok ? result.value.soul : undefined);
  };
  return (
    <Fact name={texts.soul}>
      <LinkButton onClick={toggle}>{soul() ? texts.hide : texts.show}</LinkButton>{" "}
      <Show when={soul()}>
        {(shown) => (
          <>
            <code translate="no" class="soul">
              {shown()}
            </code>{" "}
            <CopyButton text={shown()} />
            <small>{texts.soulWarning}</small>
          </>
        )}
      </Show>
      <Feedback feedback={feedback} />
    </Fact>
  );
};

/** Renders a nara's face and name as a link to its details. */
export const NaraLink = (props: { readonly name: string }) => (
  <HoodLink name={props.name} class="face-and-name">
    <Face name={props.name} size={28} />
    <NaraName name={props.name} withRealName />
  </HoodLink>
);

/**
 * Lists all neighbours by name, with the naras of users first. This order is stable, so rows do not
 * move while the user reads.
 */
export const NeighbourTable = () => {
  const { client, now, names } = usePage();
  const { columns, statuses, table, unknown, noNeighbours } = useTexts("hood");
  const common = useTexts("common");
  const ago = (atMs: number): string => (atMs > 0 ? common.timeAgo(now(), atMs) : unknown);
  const sorted = createMemo(() =>
    names.peopleFirst(client.view.neighbours.toSorted((a, b) => (a.name < b.name ? -1 : 1))),
  );
  return (
    <Show when={sorted().length > 0} fallback={<p class="empty">{noNeighbours}</p>}>
      <Table
        label={table}
        items={sorted()}
        columns={[
          [columns.name, ({ name }) => <NaraLink name={name} />],
          [columns.status, (nara) => statuses[shownOnline(nara, client.view)]],
          [columns.lastSeen, (nara) => ago(nara.lastSeenAtMs)],
          [columns.firstSeen, (nara) => ago(nara.firstSeenAtMs)],
          [columns.restarts, (nara) => nara.restarts],
          [columns.mood, (nara) => common.buzz[buzzLevel(nara.buzz)]],
          [columns.barrio, ({ barrio }) => formatBarrio(barrio)],
        ]}
      />
    </Show>
  );
};

const pollIntervalMs = 15_000;

/** Shows when a nara was online, as one bar for each of the last seven days. */
export const Uptime = (props: { readonly name: string }) => {
  const { now } = usePage();
  const texts = useTexts("hood");
  const life = createQuery("describeLife", () => [props.name], { pollIntervalMs }).value;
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

/**
 * The maximum number of neighbours on the map, because more would overlap. The table below the map
 * lists them all.
 */
const maxNaras = 12;

/**
 * Shows the neighbours around the user's nara by round-trip time, and the route of the latest
 * returned postcard.
 */
export const NeighbourMap = () => {
  const { view, lacks } = usePage().client;
  const { me, postcards } = view;
  const texts = useTexts("map");
  const distances = createQuery("listDistances", () => [], { pollIntervalMs: 5000, key: "name" });
  const all = () => distances.value() ?? [];
  const positions = createMemo(
    () => new Map([[me.name, middle], ...mapPositions(all().slice(0, maxNaras))]),
  );
  /**
   * Returns the positions along the route of the latest postcard, skipping naras that are not on
   * the map.
   */
  const route = () =>
    [me.name, ...(postcards.home[0]?.hops.map(({ nara }) => nara) ?? [])].flatMap(
      (name) => positions().get(name) ?? [],
    );
  const roundTrip = ({ isEstimated, rttMs }: DistanceView): string =>
    `${isEstimated ? "≈ " : ""}${rttMs < 10 ? Math.max(0.1, rttMs).toFixed(1) : Math.round(rttMs)} ms`;
  return (
    <>
      <QueryError error={distances.error()} />
      <Show
        when={all().length > 0}
        fallback={<p class="empty">{lacks("mesh") ? texts.notOffered : texts.measuring}</p>}
      >
        <div class="neighbour-map" aria-hidden="true">
          <svg viewBox="0 0 100 100" aria-hidden="true">
            {circlesMs.map((ms) => (
              <>
                <circle cx="50" cy="50" r={radiusOf(ms)} />
                <text x="50" y={49.2 - radiusOf(ms)}>{`${ms} ms`}</text>
              </>
            ))}
            <polyline points={String(route().flatMap(({ x, y }) => [x, y]))} />
            <For each={arrowsAlong(route())}>
              {({ x, y, degrees }) => (
                <path
                  d="M1.8 0-1.6 1.6-.8 0-1.6-1.6Z"
                  transform={`translate(${x} ${y}) rotate(${degrees})`}
                />
              )}
            </For>
          </svg>
          <For each={[...positions().keys()]}>
            {(name) => (
              <span
                title={name}
                style={{ "--x": positions().get(name)?.x, "--y": positions().get(name)?.y }}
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
          {texts.help} {route().length > 1 && texts.arrows}
        </p>
        <Table
          label={texts.list}
          items={all()}
          columns={[
            [texts.neighbour, ({ name }) => <NaraLink name={name} />],
            [texts.roundTrip, roundTrip],
          ]}
        />
      </Show>
    </>
  );
};
