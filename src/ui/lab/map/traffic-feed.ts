/** Turns the messages in the frames into the sky's signals. */
import { createSignal } from "solid-js";
import type { LabFrame } from "../../../lab/contract/player-api.ts";
import type { SentMessage } from "../../../lab/contract/snapshot.ts";
import { useNetworkTexts } from "../../features/network/base/network-texts.ts";
import { lookOf } from "../../features/network/map/signals.ts";
import type { SkySignal } from "../../features/network/map/sky/model.ts";
import type { SignalFeed } from "../../features/network/map/sky/traffic-layer.tsx";
import { useLab } from "../base/lab-context.ts";
import { leadingGuide } from "../base/topic.ts";

export function createTrafficFeed() {
  const { onFrame } = useLab();
  const texts = useNetworkTexts("map");
  const [sceneKey, setSceneKey] = createSignal(0);
  /** The messages that a step or an action has sent during a pause. */
  const [stepped, setStepped] = createSignal<readonly SentMessage[]>([]);

  const signalOf = ({ from, message, isBlocked }: SentMessage): SkySignal => {
    // The number of events is a detail for the line below the sky.
    const { tone, label } = lookOf({ ...message, eventCount: undefined }, texts);
    // Pings and statuses are so frequent that they would crowd out everything else.
    const isRoutine = tone === "ping" || message.kind === "newspaper";
    const look = { from, tone, importance: isRoutine ? "routine" : "notable" } as const;
    return message.transport === "plaza" || message.peer === undefined
      ? { ...look, type: "ripple", importance: "routine" }
      : {
          ...look,
          type: "flight",
          to: message.peer,
          isBlocked,
          label: isRoutine || message.isResponse ? undefined : label,
        };
  };

  let previous: LabFrame | undefined;
  const feed: SignalFeed = (show) =>
    onFrame((frame) => {
      const before = previous ?? frame;
      previous = frame;
      const states = [before.playback.state, frame.playback.state];
      const isStep = states.every((state) => state === "paused");
      const hasJumped =
        states.includes("replaying") ||
        frame.nowMs < before.nowMs ||
        frame.guide?.step !== before.guide?.step;
      const hasMoved = frame.nowMs !== before.nowMs;
      // Earlier messages would seem to pierce a new partition.
      const hasNewSides = frame.network.separated.join() !== before.network.separated.join();
      if (hasJumped || hasNewSides || (isStep && hasMoved)) setSceneKey((key) => key + 1);
      if (hasMoved || frame.traffic.length > 0)
        setStepped(isStep && !hasJumped ? frame.traffic : []);
      if (hasJumped || frame.inspected) return;
      const kinds = isStep ? undefined : leadingGuide(frame)?.messages;
      const matters = ({ message }: SentMessage) =>
        kinds?.some((kind) => message.kind.startsWith(kind)) ?? true;
      show(frame.traffic.filter(matters).map(signalOf));
    });

  return { feed, sceneKey, stepped };
}
