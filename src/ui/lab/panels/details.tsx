/** The one place for details: the selected nara, or else the panel of the current topic. */
import { createMemo, type ParentProps, Show } from "solid-js";
import type { NaraTruth } from "../../../lab/contract/snapshot.ts";
import { Face } from "../../components/creature.tsx";
import { useDisplay } from "../../context/display-context.ts";
import { useLab } from "../base/lab-context.ts";
import { leadingGuide, topicOf } from "../base/topic.ts";
import { BeliefsPanel } from "./beliefs-panel.tsx";
import { ChaosPanel } from "./chaos-panel.tsx";
import { JournalPanel } from "./journal-panel.tsx";
import { MemoryPanel } from "./memory-panel.tsx";
import { SpreadPanel } from "./spread-panel.tsx";
import { StashPanel } from "./stash-panel.tsx";

export const TopicDetails = () => {
  const { frame, texts } = useLab();
  const topic = createMemo(() => topicOf(frame));
  const subject = () => frame.naras.find(({ name }) => name === frame.subject);
  const panel = () => {
    const shown = topic();
    switch (shown) {
      case "spread":
        return <SpreadPanel />;
      case "chaos":
        return <Show when={frame.chaos}>{(chaos) => <ChaosPanel chaos={chaos()} />}</Show>;
      case "memory":
        return <Show when={subject()}>{(nara) => <MemoryPanel nara={nara()} />}</Show>;
      case "stash":
        return <Show when={subject()}>{(nara) => <StashPanel nara={nara()} />}</Show>;
      default:
        return <BeliefsPanel question={shown} />;
    }
  };
  return (
    <section class="lab-details" aria-label={texts.panels.details} tabindex="0">
      {panel()}
      <Show when={!leadingGuide(frame)}>
        <JournalPanel />
      </Show>
    </section>
  );
};

/** A column on a wide screen, and a sheet on a narrow one. Its children follow the header. */
export const NaraDetails = (
  props: ParentProps<{ readonly nara: NaraTruth; readonly onClose: () => void }>,
) => {
  const { frame, player, texts } = useLab();
  const { names, catalogue } = useDisplay();
  return (
    <section class="lab-details lab-sheet" aria-label={names.shownName(props.nara.name)}>
      <header>
        <Face name={props.nara.name} size={40} />
        <button type="button" class="primary" onClick={() => void player.inspect(props.nara.name)}>
          {props.nara.state === "running" ? texts.page.inspect : texts.page.inspectDown}
        </button>
        <button type="button" class="link" onClick={props.onClose}>
          {catalogue.common.close}
        </button>
      </header>
      {props.children}
      <Show when={topicOf(frame) === "chaos" && frame.chaos}>
        {(chaos) => <ChaosPanel chaos={chaos()} isBrief />}
      </Show>
      <MemoryPanel nara={props.nara} />
      <BeliefsPanel />
    </section>
  );
};
