/** The timeline: one line for each recent event, each note of a service, and each change of the connection. */
import { msOf } from "../base/nanoseconds.ts";
import type { Texts, Wording, Words } from "../base/texts.ts";
import { isEvidence } from "../events/social.ts";
import type { SyncEvent } from "../events/sync-event.ts";
import { builtInService, type TimelineNote } from "../runtime/service.ts";
import { descriptionOf, isReport, lineOf } from "../services/recall/event-entries.ts";
import type { KeyConflict } from "../trust/keyring.ts";
import type { PlazaView, TimelineEntry } from "./view.ts";
import { isPersonal, type NaraView, viewParts } from "./view-parts.ts";

type NewLine = Pick<TimelineEntry, "kind" | "about" | "icon" | "isMine"> &
  Pick<TimelineNote, "words"> &
  Partial<TimelineEntry>;

/** Older events are not added to the timeline. People can find them in the memory. */
const maxTimelineAgeNs = 3_600_000_000_000n;
/** Teases, waves and stamps of this nara are added for a week, so that a person who returns sees them. */
const maxPersonalAgeNs = 7n * 24n * maxTimelineAgeNs;
/** Reports of several naras with the same text are about the same news if they differ by less. */
const sameNewsMs = 600_000;

export const timelineService = builtInService({
  name: "timeline",
  setup(nara) {
    const { me, clock, ledger, texts } = nara;
    let timeline: NaraView["timeline"] = [];
    /** The texts that the lines of `timeline` have. */
    let timelineTexts: Texts | undefined;
    const wordings = new WeakMap<TimelineEntry, Wording<Words>>();
    let lineCount = 0;
    let wasPlazaOpen = false;
    const nowMs = (): number => msOf(clock.nowNs());

    const inWords = (
      line: Omit<TimelineEntry, keyof Words>,
      words: Wording<Words>,
    ): TimelineEntry => {
      const entry = { ...line, ...words(texts()) };
      wordings.set(entry, words);
      return entry;
    };

    /** The lines in the present language. */
    const currentTimeline = (): NaraView["timeline"] => {
      if (timelineTexts !== texts()) {
        timelineTexts = texts();
        timeline = timeline.map((entry) => inWords(entry, wordings.get(entry) ?? (() => entry)));
      }
      return timeline;
    };

    const addLine = ({ words, ...line }: NewLine): void => {
      lineCount += 1;
      const entry = inWords(
        { id: `line-${lineCount}`, atMs: nowMs(), signed: true, isEvent: false, ...line },
        words,
      );
      timeline = viewParts.timeline.apply(currentTimeline(), [entry]);
      if (timeline.includes(entry)) nara.patchView(() => ({ timeline: [entry] }));
    };

    const addEvent = (event: SyncEvent): void => {
      const mayBeOld = event.kind === "social" && isPersonal(lineOf(event, me.name));
      if (clock.nowNs() - event.tsNs > (mayBeOld ? maxPersonalAgeNs : maxTimelineAgeNs)) return;
      const words = (texts: Texts) => descriptionOf(event, texts);
      const line = { ...lineOf(event, me.name), ...words(texts()) };
      if (isOldNews(event, line)) return;
      const signed = ledger.trustOf(event.id)?.proof !== "vouched";
      addLine({ ...line, words, id: event.id, atMs: Math.min(nowMs(), msOf(event.tsNs)), signed });
    };

    /**
     * Whether the timeline needs no line for an event: it only shows that somebody is online, it is
     * a backfill, or another nara has reported the same.
     */
    const isOldNews = (
      event: SyncEvent,
      { text, about, action }: Pick<TimelineEntry, "text" | "about" | "action">,
    ): boolean => {
      if (event.kind === "ping" || (event.kind === "observation" && action === "backfill"))
        return true;
      if (event.kind === "social" && isEvidence(event.payload)) return true;
      if (!isReport(event)) return false;
      const { online_state, reason } = { online_state: "", reason: "", ...event.payload };
      // The hey_there or chau has its own line.
      if (online_state === "ONLINE" || online_state === "OFFLINE") return true;
      const saysSame = (entry: TimelineEntry): boolean =>
        entry.text === text ||
        (reason === "offline" && entry.kind === "chau" && entry.about === about);
      const atMs = msOf(event.tsNs);
      return currentTimeline().some(
        (entry) => saysSame(entry) && Math.abs(entry.atMs - atMs) < sameNewsMs,
      );
    };

    const addPlazaLine = ({ state }: PlazaView): void => {
      const line = { kind: "plaza", about: "", isMine: true } as const;
      if (state === "open")
        addLine({ ...line, icon: "⛲", words: (texts) => texts.timeline.plazaOpen });
      else if (wasPlazaOpen)
        addLine({ ...line, icon: "🌧️", words: (texts) => texts.timeline.plazaLost });
      wasPlazaOpen = state === "open";
    };

    const addKeyConflict = ({ name, times }: KeyConflict): void => {
      if (times > 1) return;
      addLine({
        kind: "key-conflict",
        about: name,
        icon: "🎭",
        words: (texts) => texts.timeline.keyConflict(name),
        isMine: false,
      });
    };

    nara.onEvent(addEvent);
    nara.onNote((note) => addLine({ ...note, isMine: true }));
    nara.plaza.onChange(addPlazaLine);
    nara.keyring.onConflict(addKeyConflict);
    return { views: { timeline: currentTimeline } };
  },
});
