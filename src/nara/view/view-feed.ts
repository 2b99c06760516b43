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
import { presenceService } from "../services/presence/presence.ts";
import { descriptionOf, isReport, lineOf } from "../services/recall/event-entries.ts";
import type { ServiceViews } from "../services/service-list.ts";
import { socialService } from "../services/social/social.ts";
import type { KeyConflict } from "../trust/keyring.ts";
import type { MeView, NeighbourView, PlazaView, TimelineEntry } from "./view.ts";
import { isPersonal, type NaraView, type NaraViewDelta, viewParts } from "./view-parts.ts";

export interface ViewFeedDeps {
  readonly identity: Identity;
  readonly clock: Pick<Clock, "nowNs" | "monotonicMs" | "after">;
  readonly texts: CurrentTexts;
  readonly runtime: Runtime;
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
/** Short, because most views show what the user is waiting for, such as a letter. */
const defaultViewIntervalMs = 50;
/** Older events are not added to the timeline. People can find them in the memory. */
const maxTimelineAgeNs = 3_600_000_000_000n;
/** Teases, waves and stamps of this nara are added for a week, so that a person who returns sees them. */
const maxPersonalAgeNs = 7n * 24n * maxTimelineAgeNs;
/** Reports of several naras with the same text are about the same news if they differ by less. */
const sameNewsMs = 600_000;

export function createViewFeed({ identity, clock, texts, runtime }: ViewFeedDeps) {
  const { mesh } = runtime;
  const presence = runtime.apiOf(presenceService);
  const social = runtime.apiOf(socialService);
  const watchers = new Set<(delta: NaraViewDelta) => void>();
  let timeline: NaraView["timeline"] = [];
  /** The texts that the lines of `timeline` have. */
  let timelineTexts: Texts | undefined;
  const wordings = new WeakMap<TimelineEntry, Wording<Words>>();
  let lines = 0;
  let lastMeText = "";
  let lastSkewMs: number | null = null;
  let wasOpen = false;
  const scheduled = new Set<Service>();
  const pausedUntilMs = new Map<Service, number>();

  const notify = (delta: NaraViewDelta): void => {
    for (const watcher of [...watchers]) watcher(delta);
  };
  /**
   * Sends the views of a service as soon as the present task has ended, but at most once in its
   * `viewIntervalMs`. Changes in the meantime cause no further message.
   */
  const serviceChanged = (service: Service): void => {
    if (watchers.size === 0 || scheduled.has(service)) return;
    const { viewIntervalMs = defaultViewIntervalMs } = service;
    const send = (): void => notify(readViews(runtime.apiOf(service)));
    if (viewIntervalMs === 0) {
      send();
      return;
    }
    scheduled.add(service);
    const waitMs = Math.max(0, (pausedUntilMs.get(service) ?? 0) - clock.monotonicMs());
    clock.after(waitMs, () => {
      scheduled.delete(service);
      pausedUntilMs.set(service, clock.monotonicMs() + viewIntervalMs);
      send();
    });
  };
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
    lines += 1;
    const entry = inWords(
      { id: `line-${lines}`, atMs: nowMs(), signed: true, isEvent: false, ...line },
      words,
    );
    timeline = viewParts.timeline.apply(currentTimeline(), [entry]);
    if (timeline.includes(entry)) notify({ timeline: [entry] });
  };

  const addEvent = (event: SyncEvent): void => {
    const mayBeOld = event.kind === "social" && isPersonal(lineOf(event, identity.name));
    if (clock.nowNs() - event.tsNs > (mayBeOld ? maxPersonalAgeNs : maxTimelineAgeNs)) return;
    const words = (texts: Texts) => descriptionOf(event, texts);
    const line = { ...lineOf(event, identity.name), ...words(texts()) };
    if (isOldNews(event, line)) return;
    const signed = runtime.ledger.trustOf(event.id)?.proof !== "vouched";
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

  const meView = (): MeView => {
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
      guideCount: mesh.guides().length,
    };
  };

  const neighbourView = (neighbour: Neighbour): NeighbourView => {
    const { name, status, life, greetedMe } = neighbour;
    const isGuide = runtime.trust.tierOf(name) === "guide";
    const character = isGuide ? findCharacter(mesh.guides(), name) : undefined;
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
      ownerMayTeaseAtMs: social.ownerMayTeaseAtMs(name),
      isGuide,
      keyConflicts: runtime.keyring.conflictsOf(name),
    };
  };

  const meChanged = (): void => {
    if (watchers.size === 0) return;
    const me = meView();
    const text = JSON.stringify(me);
    if (text !== lastMeText) notify({ me });
    lastMeText = text;
    const skewMs = runtime.clockSkewMs();
    if (!isSkewChange(lastSkewMs, skewMs)) return;
    lastSkewMs = skewMs;
    notify({ clockSkewMs: skewMs });
  };

  const neighbourChanged = (name: string): void => {
    if (watchers.size === 0) return;
    const neighbour = presence.neighbour(name);
    if (neighbour !== undefined)
      notify({ neighbours: new Map([[name, neighbourView(neighbour)]]) });
  };

  presence.onOwnChange(meChanged);
  presence.onNeighbourChange(neighbourChanged);
  presence.onNeighbourForgotten((name) => notify({ neighbours: new Map([[name, null]]) }));
  social.onOwnerTeased(neighbourChanged);
  runtime.ledger.onAdd(({ event }) => addEvent(event));
  let guides = mesh.guides();
  mesh.onChange(() => {
    if (mesh.guides() === guides) return;
    // The list of guides assigns the characters, and a restarted server may have new residents.
    for (const { name } of [...guides, ...mesh.guides()]) neighbourChanged(name);
    guides = mesh.guides();
  });

  return {
    view(): NaraView {
      const view: Omit<NaraView, keyof ServiceViews> = {
        me: meView(),
        neighbours: presence.neighbours().map(neighbourView),
        timeline: currentTimeline(),
        plaza: runtime.plaza(),
        drops: runtime.drops.all().filter(({ reason }) => isSuspicious(reason)),
        clockSkewMs: runtime.clockSkewMs(),
      };
      return joinTables<object>([...runtime.apis.values()].map(readViews), view) as NaraView;
    },
    me: meView,
    watch(listener: (delta: NaraViewDelta) => void): Cancel {
      const watcher = (delta: NaraViewDelta): void => listener(delta);
      watchers.add(watcher);
      return () => watchers.delete(watcher);
    },
    serviceChanged,
    addNote: (note: TimelineNote): void => addLine({ ...note, isMine: true }),
    /** The nara does not remember this event, but its owner wants to know of it. */
    ignored: addEvent,
    plazaChanged(plaza: PlazaView): void {
      notify({ plaza });
      if (plaza.state === "open") {
        addLine({ ...plazaLine, icon: "⛲", words: (texts) => texts.timeline.plazaOpen });
      } else if (wasOpen) {
        addLine({ ...plazaLine, icon: "🌧️", words: (texts) => texts.timeline.plazaLost });
      }
      wasOpen = plaza.state === "open";
    },
    dropped(reason: DropReason): void {
      if (!isSuspicious(reason)) return;
      const count = runtime.drops.all().find((drop) => drop.reason === reason);
      if (count !== undefined) notify({ drops: new Map([[reason, count]]) });
    },
    keyRefused({ name, times }: KeyConflict): void {
      neighbourChanged(name);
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
}

const plazaLine = { kind: "plaza", about: "", isMine: true } as const;
