/**
 * Creates the view of a nara, and notifies pages of each change. The view is always computed from
 * the state of the nara. Only the last lines of the timeline are kept here.
 */
import { type DropReason, isSuspicious } from "../base/drops.ts";
import { msOf } from "../base/nanoseconds.ts";
import type { Cancel, Clock } from "../base/ports.ts";
import type { CurrentTexts, Texts, Wording, Words } from "../base/texts.ts";
import { isEvidence } from "../events/social.ts";
import type { SyncEvent } from "../events/sync-event.ts";
import type { Identity } from "../identity/identity.ts";
import { characterName, findCharacter } from "../identity/looks.ts";
import type { Neighbour } from "../neighbours/neighbour.ts";
import type { Runtime } from "../runtime/runtime.ts";
import type { Service, TimelineNote } from "../runtime/service.ts";
import { joinTables, readViews } from "../runtime/service-api.ts";
import type { Presence } from "../services/presence/presence.ts";
import type { ServiceViews } from "../services/service-list.ts";
import type { KeyConflict } from "../trust/keyring.ts";
import { descriptionOf, isReport, lineOf } from "./event-entries.ts";
import type { MeView, NeighbourView, PlazaView, TimelineEntry } from "./view.ts";
import { isPersonal, type NaraView, type NaraViewDelta, viewParts } from "./view-parts.ts";

/** Parts of the view for which `nara.ts` provides a function that reads them. */
const providedParts = ["mesh", "clout", "memory"] as const;
type ProvidedPart = (typeof providedParts)[number];

/** `meshChanged()` and so on: this part of the view has changed and must be sent. */
type ProvidedPartChanged = { readonly [Part in ProvidedPart as `${Part}Changed`]: () => void };

export interface ViewFeed extends ProvidedPartChanged {
  view(): NaraView;
  /** Only this part of the view, which takes less time. */
  me(): MeView;
  watch(listener: (delta: NaraViewDelta) => void): Cancel;
  serviceChanged(service: Service): void;
  meChanged(): void;
  neighbourChanged(name: string): void;
  neighbourGone(name: string): void;
  addNote(note: TimelineNote): void;
  remembered(event: SyncEvent): void;
  /** The nara does not remember this event, but its owner wants to know of it. */
  ignored(event: SyncEvent): void;
  plazaChanged(plaza: PlazaView): void;
  dropped(reason: DropReason): void;
  keyRefused(conflict: KeyConflict): void;
}

type ProvidedPartReaders = { readonly [Part in ProvidedPart]: () => NaraView[Part] };

export interface ViewFeedParts extends ProvidedPartReaders {
  readonly identity: Identity;
  readonly clock: Pick<Clock, "nowNs" | "monotonicMs" | "after">;
  readonly texts: CurrentTexts;
  readonly runtime: Runtime;
  readonly presence: Presence;
  ownerMayTeaseAtMs(name: string): number;
}

type NewLine = Pick<TimelineEntry, "kind" | "about" | "icon" | "isMine"> &
  Pick<TimelineNote, "words"> &
  Partial<TimelineEntry>;

/** Smaller changes come from the network, not from a clock. */
const minSkewChangeMs = 1000;
const isSkewChange = (beforeMs: number | null, nowMs: number | null): boolean =>
  beforeMs === null || nowMs === null
    ? beforeMs !== nowMs
    : Math.abs(nowMs - beforeMs) >= minSkewChangeMs;
/** Time between two messages with the same part. */
const partPauseMs = 500;
/** The same for the views of services, which show what the user is waiting for, such as a letter. */
const servicePauseMs = 50;
/** Older events are not added to the timeline. People can find them in the memory. */
const maxTimelineAgeNs = 3_600_000_000_000n;
/** Teases, waves and stamps of this nara are added for a week, so that a person who returns sees them. */
const maxPersonalAgeNs = 7n * 24n * maxTimelineAgeNs;
/** Reports of several naras with the same text are about the same news if they differ by less. */
const sameNewsMs = 600_000;

/**
 * @param parts is first called when the nara is complete, because the feed, the runtime and
 * presence need each other
 */
export function createViewFeed(parts: () => ViewFeedParts): ViewFeed {
  const watchers = new Set<(delta: NaraViewDelta) => void>();
  let timeline: NaraView["timeline"] = [];
  /** The texts that the lines of `timeline` have. */
  let timelineTexts: Texts | undefined;
  const wordings = new WeakMap<TimelineEntry, Wording<Words>>();
  let lines = 0;
  let lastMeText = "";
  let lastSkewMs: number | null = null;
  let wasOpen = false;
  const scheduled = new Set<ProvidedPart | Service>();
  const pausedUntilMs = new Map<ProvidedPart | Service, number>();

  const notify = (delta: NaraViewDelta): void => {
    for (const watcher of [...watchers]) watcher(delta);
  };
  /**
   * Sends what `read` returns, as soon as the present task has ended, but at most once in
   * {@link partPauseMs} for each source. Changes in the meantime cause no further message.
   */
  const sendSoon = (source: ProvidedPart | Service, read: () => NaraViewDelta): void => {
    if (watchers.size === 0 || scheduled.has(source)) return;
    const { clock } = parts();
    scheduled.add(source);
    const waitMs = Math.max(0, (pausedUntilMs.get(source) ?? 0) - clock.monotonicMs());
    clock.after(waitMs, () => {
      scheduled.delete(source);
      const pauseMs =
        typeof source === "string" ? partPauseMs : (source.viewIntervalMs ?? servicePauseMs);
      pausedUntilMs.set(source, clock.monotonicMs() + pauseMs);
      notify(read());
    });
  };
  const nowMs = (): number => msOf(parts().clock.nowNs());

  const inWords = (
    line: Omit<TimelineEntry, keyof Words>,
    words: Wording<Words>,
  ): TimelineEntry => {
    const entry = { ...line, ...words(parts().texts()) };
    wordings.set(entry, words);
    return entry;
  };

  /** The lines in the present language. */
  const currentTimeline = (): NaraView["timeline"] => {
    if (timelineTexts !== parts().texts()) {
      timelineTexts = parts().texts();
      timeline = timeline.map((entry) => inWords(entry, wordings.get(entry) ?? (() => entry)));
    }
    return timeline;
  };

  const addLine = ({ words, ...line }: NewLine): void => {
    lines += 1;
    const entry = inWords(
      { id: `line-${lines}`, atMs: nowMs(), signed: true, isEvent: false, ...line },
      words,
    );
    timeline = viewParts.timeline.apply(currentTimeline(), [entry]);
    if (timeline.includes(entry)) notify({ timeline: [entry] });
  };

  const addEvent = (event: SyncEvent): void => {
    const mayBeOld = event.kind === "social" && isPersonal(lineOf(event, parts().identity.name));
    if (parts().clock.nowNs() - event.tsNs > (mayBeOld ? maxPersonalAgeNs : maxTimelineAgeNs))
      return;
    const words = (texts: Texts) => descriptionOf(event, texts);
    const line = { ...lineOf(event, parts().identity.name), ...words(parts().texts()) };
    if (isOldNews(event, line)) return;
    const signed = parts().runtime.ledger.trustOf(event.id)?.proof !== "vouched";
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

  const conflictsChanged = (name: string): void => {
    if (parts().presence.neighbour(name) !== undefined) feed.neighbourChanged(name);
  };

  const feed: ViewFeed = {
    ...(Object.fromEntries(
      providedParts.map((part) => [
        `${part}Changed`,
        () => sendSoon(part, () => ({ [part]: parts()[part]() })),
      ]),
    ) as ProvidedPartChanged),
    cloutChanged: () => notify({ clout: parts().clout() }),
    serviceChanged: (service) =>
      sendSoon(service, () => readViews(parts().runtime.apis.get(service) ?? {})),
    view() {
      const { runtime, presence } = parts();
      const view: Omit<NaraView, keyof ServiceViews> = {
        me: feed.me(),
        neighbours: presence.neighbours().map((neighbour) => neighbourView(neighbour, parts())),
        timeline: currentTimeline(),
        plaza: runtime.plaza(),
        drops: runtime.drops.all().filter(({ reason }) => isSuspicious(reason)),
        clockSkewMs: runtime.clockSkewMs(),
        ...(Object.fromEntries(providedParts.map((part) => [part, parts()[part]()])) as Pick<
          NaraView,
          ProvidedPart
        >),
      };
      return joinTables<object>([...runtime.apis.values()].map(readViews), view) as NaraView;
    },
    me: () => meView(parts()),
    watch(listener) {
      const watcher = (delta: NaraViewDelta): void => listener(delta);
      watchers.add(watcher);
      return () => watchers.delete(watcher);
    },
    meChanged() {
      if (watchers.size === 0) return;
      const me = feed.me();
      const text = JSON.stringify(me);
      if (text !== lastMeText) notify({ me });
      lastMeText = text;
      const skewMs = parts().runtime.clockSkewMs();
      if (!isSkewChange(lastSkewMs, skewMs)) return;
      lastSkewMs = skewMs;
      notify({ clockSkewMs: skewMs });
    },
    neighbourChanged(name) {
      if (watchers.size === 0) return;
      const neighbour = parts().presence.neighbour(name);
      if (neighbour !== undefined)
        notify({ neighbours: new Map([[name, neighbourView(neighbour, parts())]]) });
    },
    neighbourGone: (name) => notify({ neighbours: new Map([[name, null]]) }),
    addNote: (note) => addLine({ ...note, isMine: true }),
    remembered(event) {
      feed.memoryChanged();
      addEvent(event);
    },
    ignored: addEvent,
    plazaChanged(plaza) {
      notify({ plaza });
      if (plaza.state === "open") {
        addLine({ ...plazaLine, icon: "⛲", words: (texts) => texts.timeline.plazaOpen });
      } else if (wasOpen) {
        addLine({ ...plazaLine, icon: "🌧️", words: (texts) => texts.timeline.plazaLost });
      }
      wasOpen = plaza.state === "open";
    },
    dropped(reason) {
      if (!isSuspicious(reason)) return;
      const count = parts()
        .runtime.drops.all()
        .find((drop) => drop.reason === reason);
      if (count !== undefined) notify({ drops: new Map([[reason, count]]) });
    },
    keyRefused({ name, times }) {
      conflictsChanged(name);
      if (times > 1) return;
      addLine({
        kind: "key-conflict",
        about: name,
        icon: "🎭",
        words: (texts) => texts.timeline.keyConflict(name),
        isMine: false,
      });
    },
  };
  return feed;
}

const plazaLine = { kind: "plaza", about: "", isMine: true } as const;

function meView({ identity, runtime, presence }: ViewFeedParts): MeView {
  const own = presence.own;
  return {
    name: identity.name,
    id: identity.id,
    aura: own.aura(),
    personality: identity.personality,
    flair: own.flair(),
    barrio: own.barrio(),
    trend: own.trend().name,
    trendEmoji: own.trend().emoji,
    buzz: own.buzz(),
    chattiness: own.chattiness(),
    gemstone: identity.gemstone,
    publicKey: runtime.me.publicKey,
    bondValid: identity.bondValid,
    booting: own.booting(),
    lastStartAtMs: own.life().lastRestartS * 1000,
    restarts: own.life().restarts,
    guideCount: runtime.mesh.guides().length,
  };
}

function neighbourView(
  neighbour: Neighbour,
  { presence, runtime, ownerMayTeaseAtMs }: ViewFeedParts,
): NeighbourView {
  const { name, status, life, greetedMe } = neighbour;
  const isGuide = runtime.trust.tierOf(name) === "guide";
  const character = isGuide ? findCharacter(runtime.mesh.guides(), name) : undefined;
  return {
    name,
    nickname: character === undefined ? status.nickname : characterName(character),
    character,
    id: status.id,
    aura: status.aura,
    personality: status.personality,
    flair: status.flair,
    barrio: presence.own.barrioOf(neighbour),
    trend: status.trend,
    trendEmoji: status.trendEmoji,
    buzz: status.buzz,
    chattiness: status.chattiness,
    publicKey: status.publicKey,
    online: life.online,
    lastSeenAtMs: life.lastSeenS * 1000,
    firstSeenAtMs: life.startTimeS * 1000,
    lastRestartAtMs: life.lastRestartS * 1000,
    restarts: life.restarts,
    version: status.version,
    memoryMode: status.memoryMode,
    greetedMe,
    ownerMayTeaseAtMs: ownerMayTeaseAtMs(name),
    isGuide,
    keyConflicts: runtime.keyring.conflictsOf(name),
  };
}
