/**
 * Standing: whose words count when this nara decides what to believe about others. The rules and
 * their reasons are in docs/explanation/standing.md. Naras are compared by their keys, because a name
 * can get another owner.
 */

import type { LifeFacts } from "../projections/opinion.ts";
import type { Keyring } from "./keyring.ts";

/** How long a nara has been known, and how much of this time it was online. */
export interface Acquaintance {
  readonly knownMinutes: number;
  readonly onlineMinutes: number;
}

/** What a guide says about a nara that it knows. */
export interface GuideReport extends Acquaintance {
  /** Base64. */
  readonly publicKey: string;
  readonly hasStanding: boolean;
  /** Undefined if the guide does not know when the nara started. */
  readonly life?: LifeFacts | undefined;
  /** Used to find the report, because its receiver may not know the key yet. */
  readonly name?: string;
}

export interface EarlierAcquaintance extends Acquaintance {
  /** What this nara knew about its life. Undefined if that may be out of date. */
  readonly life?: LifeFacts | undefined;
}

export interface Standing {
  /** Whether the words of the nara with this name count. */
  has(name: string): boolean;
  /** The same for a key, base64. */
  hasKey(publicKey: string): boolean;
  isGuide(name: string): boolean;
  /** This nara has no guides, and is in its first ten minutes with neighbours. */
  trustsEverybody(): boolean;
  /** This nara has guides, but none of them has answered yet. */
  waitsForGuides(): boolean;
  /** A report with the life of a nara. It is from the guide that has known the nara for longest. */
  reportWithLifeOf(name: string): GuideReport | undefined;
  /** Whether more than half of the guides list this key for this name. */
  isListedByMostGuides(name: string, publicKey: string): boolean;
  /** See `EarlierAcquaintance`. */
  storedLifeOf(name: string): LifeFacts | undefined;
  /** A number that changes whenever somebody has gained or lost standing. */
  version(): number;
  /** The longest acquaintance that this nara or one of its guides has with a nara. */
  acquaintanceWith(name: string): Acquaintance;
  /** The same for a key, base64. */
  acquaintanceWithKey(publicKey: string): Acquaintance;
  /**
   * Whether the nara has standing, or this nara or one of its guides has seen it online for ten
   * minutes. Anybody can invent thousands of others within a moment.
   */
  hasStayed(name: string): boolean;
  /** The keys to which this nara gives standing, without those that only its guides know. */
  ownKeys(): ReadonlySet<string>;
  /**
   * Tells for how long others were online before this nara started. They do not get standing for it,
   * but are more important than newcomers.
   */
  setEarlierAcquaintances(byKey: ReadonlyMap<string, EarlierAcquaintance>): void;
  /** Replaces the guides. Reports of earlier guides no longer count. */
  setGuides(publicKeys: readonly string[]): void;
  /** Replaces what a guide has reported before. */
  setReports(guide: string, reports: readonly GuideReport[]): void;
  /** The owner of this key has voted in a proven checkpoint. It may have left, so it may be no neighbour. */
  meetVoter(publicKey: string): void;
  /** To be called every minute with all neighbours. */
  minutePassed(neighbours: readonly { readonly name: string; readonly isOnline: boolean }[]): void;
}

/** Without guides, everybody whom a nara meets in this time gets standing. */
const trustingMinutes = 10;
/** See `hasStayed`. */
const minutesToStay = 10;
const minutesPerDay = 1440;
const minutesPerWeek = 7 * minutesPerDay;
/** Each week, every five naras with standing make room for one more. */
const sponsorsPerNewcomer = 5;

export interface StandingParts {
  /** The key of this nara, base64. */
  readonly me: string;
  /** Only the main name of a key gets its standing and its minutes. */
  readonly keyring: Pick<Keyring, "keyOf" | "keyOfMainName">;
}

export function createStanding({ me, keyring }: StandingParts): Standing {
  const { keyOfMainName } = keyring;
  let guides: ReadonlySet<string> = new Set();
  let reportsByGuide: ReadonlyMap<string, readonly GuideReport[]> = new Map();
  /** Keys to which more than half of the guides give standing. */
  let recommended: ReadonlySet<string> = new Set();
  let reported: ReadonlyMap<string, Acquaintance> = new Map();
  let reportsWithLife: ReadonlyMap<string | undefined, GuideReport> = new Map();
  const metAtStart = new Set<string>();
  let minutesWithNeighbours = 0;
  const admittedByAge = new Set<string>();
  let acquaintances: ReadonlyMap<string, Acquaintance> = new Map();
  let earlierAcquaintances: ReadonlyMap<string, EarlierAcquaintance> = new Map();
  /** Grows by the number of naras with standing each minute. */
  let sponsoredMinutes = 0;
  let version = 0;

  const trustsEverybody = (): boolean =>
    guides.size === 0 && minutesWithNeighbours < trustingMinutes;

  const ownKeys = (): ReadonlySet<string> =>
    new Set([me, ...guides, ...admittedByAge, ...(guides.size === 0 ? metAtStart : [])]);

  const hasKey = (publicKey: string): boolean =>
    trustsEverybody() ||
    publicKey === me ||
    guides.has(publicKey) ||
    recommended.has(publicKey) ||
    admittedByAge.has(publicKey) ||
    (guides.size === 0 && metAtStart.has(publicKey));

  const acquaintanceWithKey = (publicKey: string): Acquaintance =>
    longer(
      longer(acquaintances.get(publicKey), reported.get(publicKey)),
      earlierAcquaintances.get(publicKey),
    );

  const readReports = (): void => {
    const counts = new Map<string, number>();
    const longest = new Map<string, Acquaintance>();
    const all = [...reportsByGuide.values()].flat();
    for (const report of all) {
      const { publicKey, hasStanding } = report;
      if (hasStanding) counts.set(publicKey, (counts.get(publicKey) ?? 0) + 1);
      longest.set(publicKey, longer(report, longest.get(publicKey)));
    }
    const most = [...counts].filter(([, count]) => 2 * count > guides.size);
    recommended = new Set(most.map(([publicKey]) => publicKey));
    reported = longest;
    reportsWithLife = new Map(
      all
        .filter(({ life }) => life !== undefined)
        .sort((one, other) => one.knownMinutes - other.knownMinutes)
        .map((report) => [report.name, report]),
    );
    version += 1;
  };

  /** Gives standing to the nara that was online for longest, if it is time for another one. */
  const admitSteadiest = (): void => {
    const needed = sponsorsPerNewcomer * minutesPerWeek;
    const sponsors = new Set([...ownKeys(), ...recommended]).size;
    sponsoredMinutes = Math.min(needed, sponsoredMinutes + sponsors);
    if (sponsoredMinutes < needed) return;
    const [steadiest] = [...acquaintances]
      .filter(([publicKey, known]) => isSteady(known) && !hasKey(publicKey))
      .sort(([, one], [, other]) => other.onlineMinutes - one.onlineMinutes);
    if (steadiest === undefined) return;
    admittedByAge.add(steadiest[0]);
    sponsoredMinutes = 0;
    version += 1;
  };

  const has = (name: string): boolean => {
    const publicKey = keyOfMainName(name);
    return publicKey !== undefined && hasKey(publicKey);
  };

  // No key is "", so nothing is found for a name without a key.
  const acquaintanceWith = (name: string): Acquaintance =>
    acquaintanceWithKey(keyOfMainName(name) ?? "");

  return {
    has,
    hasKey,
    isGuide: (name) => guides.has(keyOfMainName(name) ?? ""),
    trustsEverybody,
    waitsForGuides: () => guides.size > 0 && reportsByGuide.size === 0,
    reportWithLifeOf(name) {
      const report = reportsWithLife.get(name);
      const publicKey = keyring.keyOf(name);
      return publicKey === undefined || publicKey === report?.publicKey ? report : undefined;
    },
    isListedByMostGuides(name, publicKey) {
      const agreeing = [...reportsByGuide.values()].filter((reports) =>
        reports.some((report) => report.name === name && report.publicKey === publicKey),
      );
      return 2 * agreeing.length > guides.size;
    },
    storedLifeOf: (name) => earlierAcquaintances.get(keyOfMainName(name) ?? "")?.life,
    version: () => version,
    acquaintanceWith,
    acquaintanceWithKey,
    hasStayed: (name) => has(name) || acquaintanceWith(name).onlineMinutes >= minutesToStay,
    ownKeys,
    setEarlierAcquaintances(byKey) {
      earlierAcquaintances = byKey;
    },
    setGuides(publicKeys) {
      guides = new Set(publicKeys.filter((publicKey) => publicKey !== me));
      reportsByGuide = new Map([...reportsByGuide].filter(([guide]) => guides.has(guide)));
      readReports();
    },
    setReports(guide, reports) {
      if (!guides.has(guide)) return;
      reportsByGuide = new Map([...reportsByGuide, [guide, reports]]);
      readReports();
    },
    meetVoter(publicKey) {
      if (trustsEverybody()) metAtStart.add(publicKey);
    },
    minutePassed(neighbours) {
      const next = new Map<string, Acquaintance>();
      for (const { name, isOnline } of neighbours) {
        const publicKey = keyOfMainName(name);
        if (publicKey === undefined) continue;
        const { knownMinutes, onlineMinutes } = acquaintances.get(publicKey) ?? stranger;
        next.set(publicKey, {
          knownMinutes: knownMinutes + 1,
          onlineMinutes: onlineMinutes + (isOnline ? 1 : 0),
        });
      }
      acquaintances = next;
      if (trustsEverybody() && next.size > 0) {
        for (const publicKey of next.keys()) metAtStart.add(publicKey);
        minutesWithNeighbours += 1;
        version += 1;
      }
      admitSteadiest();
    },
  };
}

const stranger: Acquaintance = { knownMinutes: 0, onlineMinutes: 0 };

/** Somebody may have met a nara later, but seen it online for longer. */
const longer = (one: Acquaintance = stranger, other: Acquaintance = stranger): Acquaintance => ({
  knownMinutes: Math.max(one.knownMinutes, other.knownMinutes),
  onlineMinutes: Math.max(one.onlineMinutes, other.onlineMinutes),
});

/** It has been known for a day, and was online for at least half of that time. */
const isSteady = ({ knownMinutes, onlineMinutes }: Acquaintance): boolean =>
  knownMinutes >= minutesPerDay && 2 * onlineMinutes >= knownMinutes;

/** Free keys can use up a shared limit. So each of these groups has its own. */
export type StandingGroup = "standing" | "stayed" | "new";
export const standingGroupCount = 3;

/** The group of the least trusted of these naras. */
export function standingGroupOf(
  standing: Pick<Standing, "has" | "hasStayed">,
  names: readonly string[],
): StandingGroup {
  if (names.every((name) => standing.has(name))) return "standing";
  return names.every((name) => standing.hasStayed(name)) ? "stayed" : "new";
}
