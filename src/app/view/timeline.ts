/**
 * Provides the timeline that the UI shows: one entry for each recent event, each text that a
 * service adds with `addNote`, each game, each change of the plaza connection, and the recovery of
 * the user's note.
 */
import { msOf } from "../../nara/base/nanoseconds.ts";
import { alwaysEnglish, type Texts, type Wording, type Words } from "../../nara/base/texts.ts";
import { isHeartbeat } from "../../nara/events/social.ts";
import type { SyncEvent } from "../../nara/events/sync-event.ts";
import { builtInService, type TimelineNote } from "../../nara/runtime/service.ts";
import { stashRecovered } from "../../nara/services/stash/messages.ts";
import type { KeyConflict } from "../../nara/trust/keyring.ts";
import { handIcons } from "../base/hands.ts";
import { descriptionOf, entryFieldsOf, isReport } from "../services/recall/event-entries.ts";
import {
  type FinishedGame,
  rockPaperScissorsService,
} from "../services/rock-paper-scissors/rock-paper-scissors.ts";
import type { PlazaView, TimelineEntry } from "./view.ts";
import { isPersonal, type NaraView, viewParts } from "./view-parts.ts";

type NewLine = Pick<TimelineEntry, "kind" | "about" | "icon" | "isMine"> &
  Pick<TimelineNote, "words"> &
  Partial<TimelineEntry>;

/** Older events are not added to the timeline. Users can still find them in the ledger. */
const maxTimelineAgeNs = 3_600_000_000_000n;
/**
 * The maximum age of personal events, such as teases, waves and postcard stamps that involve this
 * nara. The limit is a week, so that a returning user sees them.
 */
const maxPersonalAgeNs = 7n * 24n * maxTimelineAgeNs;
/** Observations with the same text are duplicates if their timestamps are within this window. */
const duplicateWindowMs = 600_000;

export const timelineService = builtInService({
  name: "timeline",
  needs: { games: rockPaperScissorsService },
  setup(nara, { games }) {
    const { me, clock, ledger } = nara;
    const texts = alwaysEnglish;
    let timeline: NaraView["timeline"] = [];
    /** The translations with which `timeline` was last rendered. */
    let timelineTexts: Texts | undefined;
    const wordings = new WeakMap<TimelineEntry, Wording<Words>>();
    let lineCount = 0;
    let wasPlazaOpen = false;
    const nowMs = (): number => msOf(clock.nowNs());

    const localise = (
      line: Omit<TimelineEntry, keyof Words>,
      words: Wording<Words>,
    ): TimelineEntry => {
      const entry = { ...line, ...words(texts()) };
      wordings.set(entry, words);
      return entry;
    };

    /** Returns the timeline, translating it again if the language has changed. */
    const currentTimeline = (): NaraView["timeline"] => {
      if (timelineTexts !== texts()) {
        timelineTexts = texts();
        timeline = timeline.map((entry) => localise(entry, wordings.get(entry) ?? (() => entry)));
      }
      return timeline;
    };

    const addLine = ({ words, ...line }: NewLine): void => {
      lineCount += 1;
      const entry = localise(
        { id: `line-${lineCount}`, atMs: nowMs(), signed: true, isEvent: false, ...line },
        words,
      );
      timeline = viewParts.timeline.apply(currentTimeline(), [entry]);
      if (timeline.includes(entry)) nara.patchView(() => ({ timeline: [entry] }));
    };

    const addEvent = (event: SyncEvent): void => {
      const mayBeOld = event.kind === "social" && isPersonal(entryFieldsOf(event, me.name));
      if (clock.nowNs() - event.tsNs > (mayBeOld ? maxPersonalAgeNs : maxTimelineAgeNs)) return;
      const words = (texts: Texts) => descriptionOf(event, texts);
      const line = { ...entryFieldsOf(event, me.name), ...words(texts()) };
      if (isRedundant(event, line)) return;
      const signed = ledger.trustOf(event.id)?.proof !== "vouched";
      addLine({ ...line, words, id: event.id, atMs: Math.min(nowMs(), msOf(event.tsNs)), signed });
    };

    /**
     * Returns whether an event needs no entry: a ping, a heartbeat, an observation that only
     * restates past history (a backfill), or an observation that duplicates an existing entry.
     */
    const isRedundant = (
      event: SyncEvent,
      { text, about, action }: Pick<TimelineEntry, "text" | "about" | "action">,
    ): boolean => {
      if (event.kind === "ping" || (event.kind === "observation" && action === "backfill"))
        return true;
      if (event.kind === "social" && isHeartbeat(event.payload)) return true;
      if (!isReport(event)) return false;
      const { online_state, reason } = { online_state: "", reason: "", ...event.payload };
      // The corresponding hey_there or chau already has an entry.
      if (online_state === "ONLINE" || online_state === "OFFLINE") return true;
      const isDuplicate = (entry: TimelineEntry): boolean =>
        entry.text === text ||
        (reason === "offline" && entry.kind === "chau" && entry.about === about);
      const atMs = msOf(event.tsNs);
      return currentTimeline().some(
        (entry) => isDuplicate(entry) && Math.abs(entry.atMs - atMs) < duplicateWindowMs,
      );
    };

    const addPlazaLine = ({ state }: PlazaView): void => {
      const line = { kind: "plaza", about: undefined, isMine: true } as const;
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

    const addGame = ({ name, mine, theirs, outcome, isChallenger }: FinishedGame): void =>
      addLine({
        kind: "game",
        action: outcome,
        about: name,
        icon: handIcons[mine],
        words: () => texts().rockPaperScissors.played(name, mine, theirs, outcome),
        isMine: true,
        isChallenger,
      });

    games.onFinished(addGame);
    nara.onEvent(addEvent);
    nara.onNote((note) => addLine({ ...note, isMine: true }));
    nara.plaza.onChange(addPlazaLine);
    nara.keyring.onConflict(addKeyConflict);
    nara.on(stashRecovered, ({ payload }) => {
      if (payload.count === 0) return;
      const words = (texts: Texts) => texts.timeline.noteRecovered;
      addLine({ kind: "stash", about: undefined, icon: "📝", words, isMine: true });
    });
    return { views: { timeline: currentTimeline } };
  },
});
