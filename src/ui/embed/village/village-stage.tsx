/** The stage of a website village: the host and the guests, each in its place (places.ts). */

import { createMemo, createSignal, onCleanup, onMount, Show } from "solid-js";
import type { SleepingGuest } from "../../../app/view/sleeping-guest.ts";
import type { EmbeddedNara, NeighbourView } from "../../../app/view/view.ts";
import { phrase, type ShownText } from "../../../locales/phrase.ts";
import type { CreatureAppearance } from "../../../shared/creature/drawing.ts";
import type { NameResolver, ShownName } from "../../../shared/display-name.ts";
import { Rows } from "../../components/boundary.tsx";
import { Prose } from "../../components/nara-name.tsx";
import type { ScenePage } from "../../features/scene/scene-player.ts";
import type { Company } from "./company.ts";
import { placeNaras } from "./places.ts";
import { gameIn, isGuest } from "./shown-in-village.ts";
import { VillageNara } from "./village-nara.tsx";

/** The most guests that are drawn, including the user's, so that a busy village stays legible. */
const maxDrawn = 12;

/** Creates the elements of the stage, and follows their size. */
export function createVillageStage(hasHost: () => boolean) {
  const things = (<div class="things" aria-hidden="true" />) as HTMLElement;
  const area = (<div class="stage" />) as HTMLElement;
  const [room, setRoom] = createSignal({ width: 0, height: 0, top: 0, lineHeight: 0 });
  const measure = () =>
    setRoom({
      width: area.clientWidth,
      height: area.clientHeight,
      top: area.offsetTop,
      lineHeight: 1.25 * Number.parseFloat(getComputedStyle(document.documentElement).fontSize),
    });
  const observer = new ResizeObserver(measure);
  observer.observe(area);
  onMount(measure);
  onCleanup(() => observer.disconnect());
  const place = (count: number) => placeNaras(room(), count, hasHost(), room().lineHeight);
  return {
    area,
    things,
    room,
    place,
    /** How many guests fit, including the user's. */
    capacity: createMemo(() => place(maxDrawn).guests.length),
    partOf: (name: string | undefined, part: string): HTMLElement | undefined =>
      area.querySelector<HTMLElement>(`[data-nara="${CSS.escape(name ?? "")}"] ${part}`) ??
      undefined,
  };
}

interface VillageStageProps {
  readonly page: ScenePage;
  readonly stage: ReturnType<typeof createVillageStage>;
  readonly company: Company | undefined;
  readonly shownAs: CreatureAppearance | undefined;
  readonly host: EmbeddedNara | undefined;
  readonly hostName: ShownName | undefined;
  readonly isHostGreeted: boolean;
  readonly isWaving: boolean | undefined;
  readonly chosenName: string | undefined;
  readonly shownName: NameResolver;
  /** The SVG of the landscape, which ends just below the naras' feet. */
  readonly scenery: string | undefined;
  onTap(name: string, isAsleep: boolean): void;
}

export const VillageStage = (props: VillageStageProps) => {
  const { stage, shownName } = props;
  const { village: texts, embed } = props.page.catalogue;
  const drawn = createMemo(() => {
    const { company } = props;
    const all = company ? [company.me, ...company.cast(), ...company.sleepers()] : [];
    return all.slice(0, stage.capacity());
  });
  const places = createMemo(() => stage.place(drawn().length));
  const played = () => props.company?.played() ?? [];

  const Guest = (guest: {
    readonly nara: NeighbourView | SleepingGuest | Company["me"];
    readonly at: number;
  }) => {
    const { nara } = guest;
    const isMe = nara === props.company?.me;
    const isAsleep = props.company?.sleepers().some((sleeper) => sleeper === nara) === true;
    const appearance = () => (isMe && props.shownAs) || nara;
    const label = (): ShownText => {
      const name = shownName(appearance().name);
      if (isMe) return texts.yourNaraNamed(name);
      return isAsleep ? texts.sleeperNamed(name) : phrase`${name}`;
    };
    return (
      <VillageNara
        name={nara.name}
        appearance={appearance()}
        place={places().guests[guest.at]}
        label={label()}
        isAsleep={isAsleep}
        hasLeft={"online" in nara && nara.online !== "ONLINE"}
        isPressed={isMe ? undefined : nara.name === props.chosenName}
        classList={{ me: isMe, acting: props.company?.isActing(nara.name) }}
        onTap={() => props.onTap(nara.name, isAsleep)}
      >
        <span
          class="name"
          translate={isMe ? "yes" : "no"}
          classList={{ person: isGuest(nara.name) && !isAsleep }}
        >
          {isMe
            ? `${props.shownAs ? shownName(props.shownAs.name) : texts.you}${props.isWaving ? " 👋" : ""}`
            : shownName(nara.name)}
        </span>
      </VillageNara>
    );
  };
  const Host = (host: { readonly nara: EmbeddedNara }) => {
    const caption = () => (props.hostName ? texts.residentChosen(props.hostName) : "");
    return (
      <VillageNara
        name={host.nara.name}
        appearance={host.nara}
        place={places().host}
        label={caption()}
        isAsleep={!host.nara.isOnline}
        isPressed={host.nara.name === props.chosenName}
        classList={{ host: true, greeted: props.isHostGreeted }}
        onTap={() => props.onTap(host.nara.name, false)}
      >
        <span class="name">
          <Prose boldNames text={caption()} />
        </span>
      </VillageNara>
    );
  };

  stage.area.append(
    (
      <ul
        classList={{
          "my-scene": played()[0]?.isMine,
          crowd: played().length > 1,
          game: played().some(gameIn),
          nameless: !places().hasNames,
        }}
        aria-label={embed.villageTitle}
        style={{ "--nara-gap": `${places().gap}px` }}
      >
        <Show when={props.host}>{(nara) => <Host nara={nara()} />}</Show>
        <Rows each={drawn()}>{(nara, at) => <Guest nara={nara} at={at()} />}</Rows>
      </ul>
    ) as HTMLElement,
    stage.things,
  );
  // The edge of the landscape must not run through the host's name.
  const ground = (): number =>
    stage.room().top + stage.room().height - places().front * (props.host ? 1 : 0.5);
  return (
    <>
      <Show when={props.scenery}>
        {(svg) => (
          <div
            class="scenery"
            aria-hidden="true"
            style={{ height: `${ground()}px` }}
            innerHTML={svg()}
          />
        )}
      </Show>
      {stage.area}
    </>
  );
};
