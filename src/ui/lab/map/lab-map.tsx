/** The map of the whole network. Its badges and arrows are all about one topic. */

import { createMemo, Show } from "solid-js";
import { judgeBelief } from "../../../lab/contract/comparisons.ts";
import type { BeliefQuestion, EventFate, NaraTruth } from "../../../lab/contract/snapshot.ts";
import { useDisplay } from "../../context/display-context.ts";
import { useNetworkTexts } from "../../features/network/base/network-texts.ts";
import { lookOf } from "../../features/network/map/signals.ts";
import type { SkyLink, SkyNode } from "../../features/network/map/sky/model.ts";
import { Sky } from "../../features/network/map/sky/sky.tsx";
import { formatCell } from "../../features/network/opinions/grid-model.ts";
import { useLab } from "../base/lab-context.ts";
import { formatRunTime } from "../base/run-time.ts";
import { leadingGuide, topicOf } from "../base/topic.ts";
import { NaraControls } from "../controls/nara-controls.tsx";
import { MemoryBar, MemoryLegend } from "./memory-bar.tsx";
import { scatter } from "./scatter.ts";
import { createTrafficFeed } from "./traffic-feed.ts";

const fateTones = {
  stored: "social",
  ignored: "ping",
  forgotten: "ping",
  replaced: "ping",
  rejected: "presence",
} as const;

interface LabMapProps {
  readonly selected: NaraTruth | undefined;
  /** Whether the actions of the selected nara appear beside it. */
  readonly showsControls: boolean;
  readonly onSelect: (name: string | undefined) => void;
}

type Marks = Pick<SkyNode, "badge" | "note" | "ring">;

export const LabMap = (props: LabMapProps) => {
  const { frame } = useLab();
  const texts = useLab().texts.page.map;
  const mapTexts = useNetworkTexts("map");
  const { tiers } = useNetworkTexts("page");
  const { names } = useDisplay();
  const { feed, sceneKey, stepped } = createTrafficFeed();
  const findNara = (name: string) => frame.naras.find((nara) => nara.name === name);
  const topic = createMemo(() => (props.selected?.note ? "stash" : topicOf(frame)));
  const showsMemory = createMemo(
    () => ["memory", "stash"].includes(topic()) || !leadingGuide(frame),
  );
  const fates = createMemo(() => new Map(frame.spread?.fates.map((fate) => [fate.nara, fate])));
  const confidants = () => findNara(frame.subject)?.confidants ?? [];
  const isSeparated = (name: string) => frame.network.separated.some((other) => other === name);

  const markFate = (fate: EventFate): Marks => ({
    badge: {
      text: texts.fates[fate.type === "stored" && fate.path === "own" ? "own" : fate.type],
      tone: fateTones[fate.type],
    },
  });
  const markStash = ({ name, note }: NaraTruth): Marks => {
    if (name === frame.subject && note)
      return { badge: { text: texts.note(note), tone: "milestone" } };
    return confidants().includes(name) ? { note: texts.confidant } : {};
  };
  /** All naras catch up while they boot, but only one that has restarted has anything to recall. */
  const helpersOf = ({ restarts, memory }: NaraTruth) => (restarts > 0 ? memory.remindedBy : []);
  const markMemory = (nara: NaraTruth): Marks => {
    const { forgetting } = nara.memory;
    if (helpersOf(nara).length > 0) return { note: texts.remembering };
    return {
      note:
        forgetting && (forgetting === "milestone" ? texts.full : texts.forgets(tiers[forgetting])),
    };
  };
  const markBelief = ({ name }: NaraTruth, question: BeliefQuestion): Marks => {
    const [truth, belief] = [
      findNara(frame.subject),
      frame.beliefs.find(({ holder }) => holder === name),
    ];
    if (name === frame.subject) return { ring: "sighting" };
    if (!truth || !belief?.online) return {};
    const { online, restarts = 0, uptimeS = 0, clout } = belief;
    const subject = names.shownName(frame.subject);
    const text = {
      online: online === "ONLINE" ? texts.sees(subject) : texts.misses(subject),
      restarts: texts.counts(restarts),
      uptimeS: `${subject}: ${formatRunTime(uptimeS * 1000)}`,
      clout: `${subject}: ${formatCell(clout)}`,
    }[question];
    return {
      badge: {
        text,
        tone: judgeBelief(question, belief, truth) === "wrong" ? "milestone" : "sighting",
      },
    };
  };
  const marksOf = (nara: NaraTruth): Marks => {
    const [shown, fate] = [topic(), fates().get(nara.name)];
    if (nara.state !== "running") return { note: texts.states[nara.state] };
    if (shown === "spread") return fate ? markFate(fate) : {};
    if (shown === "stash") return markStash(nara);
    return shown === "memory" || shown === "chaos" ? markMemory(nara) : markBelief(nara, shown);
  };
  const nodes = createMemo(() =>
    frame.naras.map(
      (nara): SkyNode => ({
        name: nara.name,
        label: names.shownName(nara.name),
        isAsleep: nara.state !== "running",
        isSeparated: isSeparated(nara.name),
        ...marksOf(nara),
      }),
    ),
  );

  const links = (): readonly SkyLink[] => {
    switch (topic()) {
      case "stash":
        // After a restart, the note travels the other way.
        return confidants().map((confidant) =>
          findNara(frame.subject)?.restarts
            ? { from: confidant, to: frame.subject, tone: "milestone" }
            : { from: frame.subject, to: confidant, tone: "milestone" },
        );
      case "memory":
      case "chaos":
        return frame.naras.flatMap((nara) =>
          helpersOf(nara).map((from): SkyLink => ({ from, to: nara.name, tone: "sighting" })),
        );
      case "spread":
        return [...fates().values()].flatMap((fate) =>
          "from" in fate && fate.from && fate.from !== fate.nara
            ? { from: fate.from, to: fate.nara, tone: fateTones[fate.type] }
            : [],
        );
      default:
        return [];
    }
  };
  const describeStep = (): string | undefined => {
    const [first, ...others] = stepped();
    if (first === undefined) return undefined;
    const { from, message, isBlocked } = first;
    const to = message.peer ? names.shownName(message.peer) : texts.everybody;
    const route = `${names.shownName(from)} → ${to}: ${lookOf(message, mapTexts).label}`;
    return [route, isBlocked && texts.blocked, others.length > 0 && texts.more(others.length)]
      .filter(Boolean)
      .join(" · ");
  };

  return (
    <section
      class="night lab-map"
      classList={{ "is-playing": frame.playback.state === "playing" }}
      aria-label={mapTexts.title}
    >
      <Sky
        label={mapTexts.naras}
        nodes={nodes()}
        layOut={scatter}
        // An arrow from before the partition would seem to pierce it.
        links={links().filter(({ from, to }) => isSeparated(from) === isSeparated(to))}
        feed={feed}
        isPaused={frame.playback.state !== "playing"}
        sceneKey={sceneKey()}
        selected={props.selected?.name}
        onSelect={props.onSelect}
        formatRtt={mapTexts.milliseconds}
        partitionLabel={texts.partition}
        carried={(name) => (
          <Show when={showsMemory() && findNara(name)}>
            {(nara) => <MemoryBar nara={nara()} />}
          </Show>
        )}
        overlay={(layout) => (
          <Show when={props.showsControls && props.selected} keyed>
            {(nara) => <NaraControls nara={nara} slot={layout().slots.get(nara.name)} />}
          </Show>
        )}
        legend={() => (
          <>
            <b role="status">{describeStep()}</b>
            <Show
              when={showsMemory()}
              fallback={
                <span>
                  {topic() === "spread"
                    ? texts.arrows
                    : texts.beliefsAbout(names.shownName(frame.subject))}
                </span>
              }
            >
              <MemoryLegend />
            </Show>
          </>
        )}
      />
    </section>
  );
};
