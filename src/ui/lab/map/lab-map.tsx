/** The map of the whole network, with the followed event, the subject's stash and the traffic. */
import { createEffect, createMemo, createSignal, on, onCleanup, Show } from "solid-js";
import type { EventFate, NaraTruth, SentMessage } from "../../../lab/contract/snapshot.ts";
import { useDisplay } from "../../context/display-context.ts";
import { useNetworkTexts } from "../../features/network/base/network-texts.ts";
import { lookOf } from "../../features/network/map/signals.ts";
import type { Badge, SkyLink, SkyNode, SkySignal } from "../../features/network/map/sky/model.ts";
import { Sky } from "../../features/network/map/sky/sky.tsx";
import { formatCell } from "../../features/network/opinions/grid-model.ts";
import { useLab } from "../base/lab-context.ts";
import { formatRunTime } from "../base/run-time.ts";
import { NaraControls } from "../controls/nara-controls.tsx";
import { judgeBelief } from "../panels/comparisons.ts";
import { scatter } from "./scatter.ts";

const fateTones = {
  stored: "social",
  ignored: "ping",
  forgotten: "ping",
  rejected: "presence",
} as const;

export const LabMap = () => {
  const { frame, player, onFrame } = useLab();
  const texts = useLab().texts.page.map;
  const evidenceTexts = useLab().texts.experiments.evidence;
  const mapTexts = useNetworkTexts("map");
  const { names, catalogue } = useDisplay();
  const findNara = (name: string | undefined) => frame.naras.find((nara) => nara.name === name);
  const [selected, setSelected] = createSignal<string>();
  const select = (name: string | undefined): void => {
    setSelected(name);
    void player.focus({ subject: findNara(name)?.name });
  };
  let map!: HTMLElement;
  const deselect = (): void => {
    map.querySelector<HTMLElement>(".sky-nara[aria-pressed=true]")?.focus();
    select(undefined);
  };
  // A new run or a new step of an experiment has its own subject.
  const stage = createMemo(() => `${frame.script.seed} ${frame.guide?.step}`);
  createEffect(on(stage, () => setSelected(undefined)));
  const stepped = trackPausedTraffic();

  const fates = createMemo(() => new Map(frame.spread?.fates.map((fate) => [fate.nara, fate])));
  const describeFate = (fate: EventFate): string => {
    if (fate.type !== "stored") return texts.fates[fate.type];
    const delayMs = fate.atMs - (frame.spread?.fates[0]?.atMs ?? 0);
    return fate.path === "own" ? texts.fates.own : texts.knows(catalogue.common.duration(delayMs));
  };
  const confidants = () => findNara(frame.subject)?.confidants ?? [];
  /** An experiment's texts refer to beliefs and ledgers, whose panels are out of sight on a phone. */
  const evidenceOf = ({ name, heldEvents, maxEvents }: NaraTruth): Badge | undefined => {
    const truth = findNara(frame.subject);
    if (!truth || !frame.guide || frame.guide.phase === "abandoned") return undefined;
    const { question } = frame.guide;
    if (question === "online" && heldEvents >= maxEvents)
      return { text: evidenceTexts.fullLedger(heldEvents), tone: "ping" };
    const belief = frame.beliefs.find(({ holder }) => holder === name);
    if (!belief?.online || (question === "online" && belief.online !== "MISSING")) return undefined;
    const { restarts = 0, uptimeS = 0, clout } = belief;
    const subject = names.shownName(frame.subject);
    const text = {
      online: evidenceTexts.online(subject),
      restarts: `${subject}: ${evidenceTexts.restarts(restarts)}`,
      uptimeS: `${subject}: ${formatRunTime(uptimeS * 1000)}`,
      clout: `${subject}: ${formatCell(clout)}`,
    }[question];
    return judgeBelief(question, belief, truth) === "wrong"
      ? { text: `✗ ${text}`, tone: "checkpoint" }
      : { text, tone: "observation" };
  };
  const stashRoleOf = ({ name, note }: NaraTruth): Badge | undefined => {
    if (name === frame.subject && note) return { text: texts.note(note), tone: "checkpoint" };
    return confidants().includes(name)
      ? { text: mapTexts.stash.confidant, tone: "checkpoint" }
      : undefined;
  };
  /** A nara has only one badge, because a second one would seem to belong to its neighbour. */
  const badgeOf = (nara: NaraTruth, fate: EventFate | undefined): Badge | undefined => {
    const sent = stepped().find(({ from }) => from === nara.name);
    if (sent) return { text: texts.sends, tone: lookOf(sent.message, mapTexts).tone };
    return (
      stashRoleOf(nara) ??
      evidenceOf(nara) ??
      (fate && { text: describeFate(fate), tone: fateTones[fate.type] })
    );
  };
  const nodeOf = (nara: NaraTruth): SkyNode => {
    const { name, state } = nara;
    const fate = state === "running" ? fates().get(name) : undefined;
    return {
      name,
      label: names.shownName(name),
      note: state === "running" ? undefined : texts.states[state],
      isAsleep: state !== "running",
      isSeparated: frame.network.separated.includes(name),
      badge: badgeOf(nara, fate),
      ring: fate?.type === "stored" ? fateTones.stored : undefined,
    };
  };
  const nodes = createMemo(() => frame.naras.map(nodeOf));

  const signalOf = ({ from, message, isBlocked }: SentMessage): SkySignal => {
    const { tone, label, importance } = lookOf(message, mapTexts);
    // At speed, pings and statuses are so frequent that they would crowd out everything else.
    const isFast = frame.playback.state === "playing" && frame.speed > 1;
    const look =
      isFast && (tone === "ping" || message.kind === "newspaper")
        ? ({ from, tone, importance: "routine" } as const)
        : ({ from, tone, importance: "notable", label } as const);
    return message.transport === "plaza" || message.peer === undefined
      ? { ...look, type: "ripple", importance }
      : { ...look, type: "flight", to: message.peer, isBlocked };
  };
  const links = createMemo((): readonly SkyLink[] => [
    ...confidants().map((to): SkyLink => ({ from: frame.subject, to, tone: "checkpoint" })),
    ...[...fates().values()].flatMap((fate) =>
      fate.type !== "forgotten" && fate.from && fate.from !== fate.nara
        ? { from: fate.from, to: fate.nara, tone: fateTones[fate.type] }
        : [],
    ),
    ...stepped()
      .map(signalOf)
      .flatMap((sent) => (sent.type === "flight" && !sent.isBlocked ? sent : [])),
  ]);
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
    <section class="night lab-map" aria-label={mapTexts.title} ref={map}>
      <Sky
        label={mapTexts.naras}
        nodes={nodes()}
        layOut={scatter}
        links={links()}
        feed={(show) =>
          onFrame(({ traffic, inspected }) => inspected || show(traffic.map(signalOf)))
        }
        selected={findNara(selected())?.name}
        onSelect={select}
        formatRtt={mapTexts.milliseconds}
        partitionLabel={texts.partition}
        legend={() => (
          <>
            <b role="status">{describeStep()}</b>
            <span>{frame.network.isPlazaOn ? texts.legend : texts.plazaOff}</span>
          </>
        )}
      />
      <Show when={findNara(selected())} keyed fallback={<p class="lab-hint">{texts.hint}</p>}>
        {(nara) => <NaraControls nara={nara} onClose={deselect} />}
      </Show>
    </section>
  );
};

/** Tracks the messages that a step or an action has sent during a pause, until time moves on. */
function trackPausedTraffic(): () => readonly SentMessage[] {
  const [messages, setMessages] = createSignal<readonly SentMessage[]>([]);
  let pausedAtMs: number | undefined;
  onCleanup(
    useLab().onFrame(({ playback, traffic, nowMs }) => {
      const isPaused = playback.state === "paused";
      if (isPaused && pausedAtMs !== undefined && traffic.length > 0) setMessages(traffic);
      else if (nowMs !== pausedAtMs && messages().length > 0) setMessages([]);
      pausedAtMs = isPaused ? nowMs : undefined;
    }),
  );
  return messages;
}
