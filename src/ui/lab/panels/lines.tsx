/** Puts the journal and the fates of an event into words, as lines of a log. */

import type { TracedEvent } from "../../../app/view/trace-view.ts";
import type { LabAction } from "../../../lab/contract/script.ts";
import type { EventFate, EventSpread, JournalEntry } from "../../../lab/contract/snapshot.ts";
import { describeFailure } from "../../../locales/event-wording.ts";
import type { Phrase, ShownText } from "../../../locales/phrase.ts";
import { withDetail } from "../../../nara/base/failure.ts";
import type { ShownName } from "../../../shared/display-name.ts";
import { categoryOf, type EventCategory } from "../../../worker/protocol.ts";
import { Face } from "../../components/creature.tsx";
import { Prose } from "../../components/nara-name.tsx";
import { useDisplay, useTexts } from "../../context/display-context.ts";
import { useNetworkTexts } from "../../features/network/base/network-texts.ts";
import { LogLine } from "../../features/network/log/log-list.tsx";
import { describeReason, describeWithObserver } from "../../features/network/log/log-wording.ts";
import { useLab } from "../base/lab-context.ts";
import { formatRunTime } from "../base/run-time.ts";

/** A line shares no objects with the frame, so later frames cannot change it. */
export interface Line {
  readonly key: string;
  readonly atMs: number;
  readonly nara: string | undefined;
  readonly sentence: ShownText;
  readonly note?: ShownText;
  readonly category?: EventCategory | undefined;
  /** The event that activating the line follows. */
  readonly eventId?: string;
  /** True if the line is about the event above it. */
  readonly isNested?: boolean;
}

export const LabLine = (props: Line) => (
  <LogLine
    time={formatRunTime(props.atMs)}
    category={props.category}
    picture={props.nara && <Face name={props.nara} size={28} />}
    note={props.note && <Prose text={props.note} />}
  >
    <Prose boldNames text={props.sentence} />
  </LogLine>
);

type Shown<Action> = {
  [Key in keyof Action]: Key extends "nara" | "target" ? ShownName : Action[Key];
};

export function useWording() {
  const { journal, fates } = useLab().texts.panels;
  const { catalogue, names } = useDisplay();
  const { shownName } = names;
  const texts = useNetworkTexts("log");
  const { messages } = useNetworkTexts("map");
  const errors = useTexts("errors");

  const describeEvent = (event: TracedEvent): Phrase => {
    // The log would call an unsigned event hearsay, but here it may be a forgery.
    const sentence = describeWithObserver(event, { texts, catalogue, names });
    return event.isHearsay ? texts.claim(sentence) : sentence;
  };
  const describeEntry = (entry: JournalEntry): Line => {
    const { key, atMs, type } = entry;
    if (type === "action") {
      const { action } = entry;
      const sentences: {
        [Action in LabAction as Action["type"]]: (action: Shown<Action>) => ShownText;
      } = journal.actions;
      // TypeScript cannot correlate the action with the function that its type selects.
      const toSentence = sentences[action.type] as (action: object) => ShownText;
      const nara = "nara" in action ? action.nara : undefined;
      const target = "target" in action ? action.target : undefined;
      const sentence = toSentence({
        ...action,
        nara: shownName(nara ?? ""),
        target: shownName(target ?? ""),
      });
      return { key, atMs, nara, sentence, note: journal.by[entry.by] };
    }
    const { nara } = entry;
    const line = { key, atMs, nara };
    if (type === "failure")
      return {
        ...line,
        sentence: journal.failure(shownName(nara)),
        note: withDetail(String(describeFailure(errors, entry.error, shownName)), entry.error),
      };
    if (type === "unreachable")
      return { ...line, sentence: journal.unreachable(shownName(nara), shownName(entry.peer)) };
    const { event } = entry;
    return {
      ...line,
      sentence: describeEvent(event),
      category: categoryOf(event),
      eventId: event.id,
    };
  };
  const describeFate = (fate: EventFate) => {
    const { type } = fate;
    const nara = shownName(fate.nara);
    if (type === "replaced") return { sentence: fates[type](nara) };
    if (type === "forgotten")
      return { sentence: fates[type](nara), note: fates.causes[fate.cause] };
    const { path } = fate;
    const from = fate.from ? shownName(fate.from) : undefined;
    const sentence = fates[type === "stored" && path === "own" ? "created" : type](nara, from);
    if (type !== "stored")
      return { sentence, note: describeReason(fate.reason, fate.objection, { texts }) };
    if (path === "own") return { sentence };
    return {
      sentence,
      note: path === "zine" || path === "sync" ? messages[path] : texts.paths[path](),
    };
  };
  const describeFates = ({ event, fates }: EventSpread): Line[] =>
    fates.map((fate, index) => ({
      key: `${event.id}.${index}`,
      atMs: fate.atMs,
      nara: fate.nara,
      category: categoryOf(event),
      ...describeFate(fate),
    }));
  return { describeEvent, describeEntry, describeFates };
}
