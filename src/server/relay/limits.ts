/** Limits for tunnels, and for those who call naras through them. */
import { streamLimits } from "../../tunnel/streams.ts";
import type { Rate } from "../entry/token-bucket.ts";
import type { ClientCountLimits } from "../limits.ts";
import type { SlowReaderLimits } from "../plaza/slow-readers.ts";

export interface MeshLimits extends ClientCountLimits {
  /** Body of a request to a nara. The largest zine of our naras is much smaller. */
  readonly maxRequestBytes: number;
  /**
   * Requests to one nara a second over a longer time, and as many pings. In a network of 500 naras
   * each gets fewer than ten a second, and one request costs the relay 0.2 ms.
   */
  readonly requestsPerSecond: number;
  /** Requests to one nara at the same time. All of 500 naras may greet a newcomer. */
  readonly requestBurst: number;
  /**
   * Requests from one source to one nara, and as many pings. Another relay with 300 naras sends 5 a
   * second (`toTarget`), and half of them may greet a newcomer at the same time.
   */
  readonly requestsFromSource: Rate;
  /** Connections to one nara's address at the same time. */
  readonly maxCallers: number;
  /** How many of them may come from one address, which may be another relay with many naras. */
  readonly maxCallersPerAddress: number;
  /** Connections to all naras of this relay together. */
  readonly maxCallersOfAll: number;
  /**
   * Time for a whole request head. A whole request has six times as long. Peers give up after 5 s.
   */
  readonly callerTimeoutMs: number;
}

export const meshLimits: MeshLimits = {
  maxClients: 2_000,
  maxClientsPerAddress: 256,
  maxRequestBytes: 4 * 1024 * 1024,
  requestsPerSecond: 100,
  requestBurst: 500,
  requestsFromSource: { perSecond: 10, burst: 250 },
  maxCallers: 256,
  maxCallersPerAddress: 64,
  maxCallersOfAll: 3_500,
  callerTimeoutMs: 10_000,
};

/** Bytes of the requests of one source that a page has not read yet (unread-requests.ts). */
export const unreadRequestLimits = {
  /** A link of 400 kbit/s needs 1.3 s for this. With a round trip of 50 ms, a source can send about 1 MB a second. */
  bodiesWaitAtBytes: 64 * 1024,
  /** Bodies leave at least 32 KB of this free. That is enough for 64 signed requests, whose heads have about 400 bytes. */
  headsRefusedAtBytes: 112 * 1024,
};

/** Memory that Node and `ws` need for each unsent frame, besides its bytes. */
export const unsentFrameBytes = 256;
/**
 * Time in which the nara must read each frame. It is checked at this interval, so the longest wait
 * is twice as long. An honest nara has at most 512 KB to read first (docs/reference/tunnel.md §4), for which
 * 9 KB/s are enough.
 */
export const frameReadTimeoutMs = 60_000;
/** If all 2000 tunnels read slowly, about 190 KB may wait for each. */
export const slowTunnels: SlowReaderLimits = {
  readAheadBytes: 64 * 1024,
  maxQueuedBytes: streamLimits.maxUnsentBytes,
  maxQueuedBytesOfAll: 256 * 1024 * 1024,
};
/**
 * How long an unused connection stays open. Go's client would keep it for 90 s, but closing it
 * earlier does no harm.
 */
export const callerKeepAliveMs = 15_000;
/**
 * How often Node looks for callers that take too long. Its default of 30 s would let them stay that
 * long.
 */
export const callersCheckedEveryMs = 2_000;
/** A name belongs to its key for this time after the nara was last seen (docs/reference/tunnel.md §2). */
export const nameKeptMs = 7 * 24 * 60 * 60 * 1_000;
/**
 * This time after a new name was claimed, it is free again if its nara is gone and was connected for
 * less than `minNewNamePresenceMs` in total. Otherwise anybody could take hundreds of names for a
 * week within seconds, even without getting an address.
 */
export const newNameCheckedAfterMs = 10 * 60_000;
export const minNewNamePresenceMs = 30_000;
/**
 * If a nara answered at the address that it announced on the plaza, tunnels with another key cannot
 * take its name for this time, even when the nara is away for a moment.
 */
export const nameReservedMs = 24 * 60 * 60 * 1_000;
/**
 * How many names are remembered. Each takes 250 bytes. In the 7 days that they are kept, one
 * address can bring at most 10 336 new ones (`newNames`), and an IPv6 /48 four times as many.
 */
export const maxNames = 100_000;
/**
 * When there is no room for new names, naras lose theirs if they were connected for less than this
 * time in total. All 2000 tunnels together can have 56 000 longer visits in 7 days, so a flood
 * cannot keep newcomers out for a week.
 */
export const shortPresenceMs = 6 * 60 * 60 * 1_000;
/** How many names are removed together when there is no more room. */
export const namesEvictedAtOnce = 1_000;
/**
 * Pause between two such removals, because finding the names takes up to 100 ms. It leaves room for
 * 100 newcomers a second.
 */
export const evictNamesEveryMs = 10_000;
/** New names from one address: an office at the same time, then one a minute. */
export const newNames = { perSecond: 1 / 60, burst: 256 };
/**
 * Handshakes from one address: all naras of an office after the relay was away, then ten a second.
 */
export const handshakes = { perSecond: 10, burst: 512 };
/** A limit for each address, such as `handshakes`, is tracked for at most this many addresses. */
export const maxSources = 20_000;

/** Limits for the bodies that all residents together have in memory (resident-memory.ts). */
export interface ResidentMemoryLimits {
  /** Requests and answers that are not complete yet. A sample of 5000 events has about 3 MB. */
  readonly arrivingBytes: number;
  /** Complete requests with their heads, until their handlers return. 3000 short ones of one source fit. */
  readonly runningRequestBytes: number;
  /** Imports that are read before they are proven. Each 256 KB count as one, and take up to 50 ms. */
  readonly unprovenImportsPerMinute: number;
  /** Complete zines that are not answered yet. Seven of the largest fit, four from one source. */
  readonly completeZineBytes: number;
  /** All other complete requests. They are counted separately, because a postcard waits for its next carrier. */
  readonly completeRequestBytes: number;
  /** Complete lists in answers, until their events are verified. Five of the largest fit. */
  readonly completeAnswerBytes: number;
  /**
   * Another list of up to 256 KB is read only while those that are being read may need less heap than
   * this. That allows 16 of the largest, or 64 zines of 20 KB.
   */
  readonly heapOfSmallLists: number;
  /** The same for larger lists: three samples of 1000 events, or one of 5000. */
  readonly heapOfLargeLists: number;
  /**
   * Residents ask for events only while the complete answers have fewer bytes. So residents that start
   * together ask as fast as they can read, and no answer has to be refused.
   */
  readonly askBelowBytes: number;
  /** Questions for events that wait for their answers at the same time. */
  readonly questionsAtOnce: number;
  /** A question no longer counts after this time, so that slow naras do not delay other questions. */
  readonly questionPlaceMs: number;
  /**
   * If this many questions of one resident wait, further ones skip the queue. `maxOpenQuestions` then
   * limits them.
   */
  readonly waitingQuestionsOfResident: number;
}

export const residentMemoryLimits: ResidentMemoryLimits = {
  arrivingBytes: 64 * 1024 * 1024,
  runningRequestBytes: 64 * 1024 * 1024,
  unprovenImportsPerMinute: 20,
  completeZineBytes: 32 * 1024 * 1024,
  completeRequestBytes: 16 * 1024 * 1024,
  completeAnswerBytes: 96 * 1024 * 1024,
  heapOfSmallLists: 64 * 1024 * 1024,
  heapOfLargeLists: 16 * 1024 * 1024,
  askBelowBytes: 16 * 1024 * 1024,
  questionsAtOnce: 8,
  questionPlaceMs: 1_000,
  waitingQuestionsOfResident: 64,
};

/** Limits for requests that naras with a tunnel send to other servers. */
export interface EgressLimits {
  /**
   * Open requests of one nara. A gossip round sends 5, a start some more
   * (docs/reference/protocol/events-and-ledger.md §6).
   */
  readonly maxOpen: number;
  /**
   * Open requests of all naras. One source gets a quarter, as of `toTarget` and the rates below it.
   * Of those rates, each address also has a small share of its own (`shareOfAddress`).
   */
  readonly maxOpenOfAll: number;
  /**
   * Requests of one nara, also at the same time. Even a very active nara sends fewer than ten a
   * second.
   */
  readonly requestsPerMinute: number;
  /**
   * Bytes of one nara in both directions, also at the same time. 50 000 events at the start are 30
   * MB.
   */
  readonly bytesPerMinute: number;
  /** The reference's client waits 5 s (docs/reference/protocol/mesh-runtime-checkpoints.md §1). */
  readonly connectMs: number;
  /** A request fails if its connection transfers nothing for this time. */
  readonly silenceMs: number;
  /** Bytes of the status line and headers of an answer. */
  readonly maxHeadBytes: number;
  /** A budget that was not used for this time is full again, so it is forgotten. */
  readonly fullAfterMs: number;
  /**
   * Different targets of one nara in a minute. When a nara starts, it calls up to 32 strangers from
   * two lists (docs/reference/tunnel.md §5) and about 10 neighbours.
   */
  readonly targetsPerMinute: number;
  /**
   * Requests from one nara to one target, so that no nara alone uses up what all may send there. A
   * nara that starts with a single neighbour requests about 50 pages of memories from it.
   */
  readonly requestsPerMinuteToTarget: number;
  /**
   * Requests from all naras to one target. 300 naras that start at the same time and know the same
   * 10 Go naras send each of them about 600 requests. Later they send 5 a second, in rounds of 5
   * zines every 30 s.
   */
  readonly toTarget: Rate;
  /**
   * Requests from all naras to one IP address, which may be another relay with 300 naras or a
   * machine with 10.
   */
  readonly toAddress: Rate;
  /**
   * First requests to targets at one IP address, which may not be naras. 500 is every port of
   * another relay (`--mesh-ports`), called at the same time after a restart.
   */
  readonly pingsToAddress: Rate;
}

export const egressLimits: EgressLimits = {
  maxOpen: 16,
  maxOpenOfAll: 1_000,
  requestsPerMinute: 600,
  bytesPerMinute: 64 * 1024 * 1024,
  connectMs: 5_000,
  silenceMs: 15_000,
  maxHeadBytes: 16 * 1024,
  fullAfterMs: 90_000,
  targetsPerMinute: 60,
  requestsPerMinuteToTarget: 120,
  toTarget: { perSecond: 20, burst: 600 },
  toAddress: { perSecond: 100, burst: 3_000 },
  pingsToAddress: { perSecond: 5, burst: 500 },
};
/**
 * How long the relay waits for the answer to its own `/ping`, like the reference
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1, Discovery).
 */
export const naraPingMs = 2_000;
/** A name of 63 letters, a key and an address take 3 KB if every character is escaped. */
export const maxPingAnswerBytes = 4 * 1024;
/** The relay does not ask a nara again for this time after it has answered. */
export const naraKeptMs = 5 * 60_000;
/**
 * The relay does not ask a target again for this time if no nara answered there. It is short,
 * because a nara may start there at any moment. A stranger's server gets at most 6 requests a
 * minute.
 */
export const noNaraKeptMs = 10_000;
/**
 * How often this machine's own addresses are read. They rarely change, and a DNS lookup can take 2
 * s.
 */
export const ownNetworksReadEveryMs = 60_000;
/** How many targets are remembered: as many as there may be announcements. */
export const maxTargets = 20_000;

/** How many hey_theres are verified a second. A plaza of 1000 naras that restarts produces 200. */
export const heyTheresPerSecond = 200;
/**
 * Additional hey_theres that are verified for each known nara. 20 000 naras add at most 333 a
 * second.
 */
export const heyTheresPerKnownNara: Rate = { perSecond: 1 / 60, burst: 1 };
/** A hey_there or chau with the longest fields that naras accept is smaller. */
export const maxIntroductionBytes = 4 * 1024;
/** How many announcements are remembered. Each takes 1 KB. */
export const maxAnnouncements = 20_000;
/** An older hey_there or chau was probably recorded, and sent again by somebody else. */
export const maxIntroductionAgeS = 300;
/**
 * How many chaus are kept for naras with a tunnel, and for those whose tunnel has just ended. Each
 * takes 1 KB, and never more than 4.
 */
export const maxKeptChaus = 10_000;
/**
 * How many of `count` addresses the naras of one IPv4 address or IPv6 /64 may have. An eighth is 62
 * of the usual 500, which is enough for an office. Where there are few addresses, as at home, all
 * naras may come from one source.
 */
export const maxAddressesPerSource = (count: number): number => Math.max(16, Math.floor(count / 8));
/** A port that another program was using is tried again after this time. */
export const busySlotRetryMs = 60_000;
/**
 * How often one nara may ask for the list of naras. It asks every 5 min, and for up to 6 names a
 * minute (key-lookup.ts). At its start it also asks for each guide (services/guides/guides.ts).
 */
export const directoryRequests = { perSecond: 1 / 10, burst: 20 };
/**
 * How many naras of one IPv4 address or IPv6 /64 appear in one list, so that there is room for
 * others.
 */
export const maxListedPerSource = 2;
/** Requests that a nara answers at the same time. It refuses more (docs/reference/tunnel.md §4). */
export const maxExchanges = streamLimits.maxStreams;
/** How long a new tunnel waits until other relays can find its nara. The bus may be unavailable. */
export const busRegistrationTimeoutMs = 1_000;
/** How long running exchanges may take to end when the relay stops. */
export const drainMs = 1_000;
