/**
 * Limits on untrusted input, and constants that several layers share. Messages from the Go
 * reference implementation stay far below all size limits (docs/reference/protocol/).
 */

/**
 * Maximum size of a plaza message. A full howdy from a Go nara, with 10 neighbours and 500
 * observations, is about 120 KB.
 */
export const maxFrameBytes = 256 * 1024;
/** Maximum JSON nesting depth. The deepest message of the protocol, a howdy, has depth 5. */
export const maxDepth = 16;
/** Maximum length of a name (docs/reference/differences.md, Presence). */
export const maxNameCodePoints = 63;
/** Maximum UTF-8 size of a string in a message, unless a stricter limit applies. */
export const maxStringBytes = 4096;
/**
 * Maximum UTF-8 size of a string that the nara stores, such as an id, a key or an address. The
 * longest such string from a Go nara is its list of emoji badges, at about 150 bytes.
 */
export const maxFieldBytes = 256;
/** Maximum number of entries in a list or map in a plaza message. */
export const maxEntries = 5000;
/** Maximum restart count of a nara: about one restart per minute for two years. */
export const maxRestarts = 1_000_000;
/**
 * Maximum round-trip time. Go naras time out after 5 s
 * (docs/reference/protocol/presence-and-life.md §6).
 */
export const maxRttMs = 60_000;
/**
 * Maximum number of voters in a checkpoint. Go naras store 10
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §5).
 */
export const maxVoters = 20;
/**
 * Tolerated clock skew. Events dated further in the future are dropped
 * (docs/reference/differences.md, Trust).
 */
export const maxFutureNs = 60_000_000_000n;
/**
 * Maximum number of events that a nara sends in one zine or sync response
 * (docs/reference/protocol/events-and-ledger.md §6).
 */
export const maxSyncEvents = 5000;
/**
 * Maximum number of events that a nara decodes from one zine, sync response or import. A page may
 * exceed {@link maxSyncEvents}, because events with the same timestamp are never split across
 * pages.
 */
export const maxBatchEvents = 2 * maxSyncEvents;
/**
 * Maximum length of an incoming event list. Events beyond {@link maxBatchEvents} are counted but
 * not decoded.
 */
export const maxCountedEvents = 100_000;
/**
 * Maximum size of an HTTP body with an event list. 5000 checkpoints with 20 voters each take 12 MB.
 */
export const maxBatchBytes = 16 * 1024 * 1024;
/**
 * Maximum size of an exported ledger: 320,000 events of 1.5 KB, which is the capacity of the
 * largest memory mode (docs/reference/protocol/identity.md §7).
 */
export const maxDumpBytes = 512 * 1024 * 1024;
/**
 * Maximum number of hops of a postcard. A postcard with this many hops still fits into one plaza
 * message ({@link maxFrameBytes}).
 */
export const maxPostcardHops = 250;
/**
 * Maximum magnitude of a network coordinate. It exceeds any measurable round-trip time
 * (docs/reference/protocol/presence-and-life.md §6).
 */
export const maxCoordinateMs = 100_000;
/** The largest error estimate of a network coordinate. */
export const maxCoordinateError = 2;
/**
 * CPU budget for serving mesh requests, in milliseconds per second. A server runs seven naras in
 * one process by default. Together they use at most 35 % of its CPU time, which leaves the rest for
 * the web server and the MQTT broker.
 */
export const servingBudgetMsPerS = 50;
/**
 * Burst size of the CPU budget for serving mesh requests (mesh/endpoints/work-budget.ts).
 *
 * One client IP may use 4.25 s of the burst. That lets four naras behind one IP fetch the largest
 * ledger at once, at about 1 s each. Go naras do not retry a rejected request.
 */
export const maxServingBurstMs = 10_000;
/**
 * Maximum number of client IPs whose use of the CPU budget is tracked. An evicted IP starts again
 * with a full allowance, but the overall budget still applies.
 */
export const maxTrackedClientIps = 5_000;
/**
 * Maximum number of postponed messages. A message that refers to an unknown nara id is postponed
 * until a newspaper announces that id. Only checkpoint messages are affected, and those are rare.
 */
export const maxPostponed = 64;
/**
 * Maximum length of a postponed message, in UTF-16 code units. A checkpoint with {@link maxVoters}
 * voters has about 3,500.
 */
export const maxPostponedUnits = 4096;
/**
 * Time within which every nara on the plaza announces its id in a newspaper. Naras publish a
 * newspaper at least every 300 s (docs/reference/protocol/presence-and-life.md §2).
 */
export const newspaperWaitMs = 310_000;
/**
 * Maximum base64 length of a soul and its name, encrypted for device linking or account recovery.
 */
export const maxWrappedSoulBytes = 1024;

/**
 * A user who returns after at least this time gets a summary of what they missed, and a greeting
 * from the residents. A page reload is too short to count.
 */
export const minAbsenceMs = 300_000;

/**
 * Minimum interval between two teases of the same neighbour
 * (docs/reference/protocol/tables/tease-reasons.json).
 */
export const teaseCooldownS = 300;

/**
 * Minimum interval between two checkpoints about the same nara. Checkpoints are evicted last, so
 * without a limit they could fill the ledger. Go naras wait a day.
 */
export const minCheckpointIntervalS = 600;

/**
 * The number of online neighbours that a checkpoint proposal needs: one more than it needs votes
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §5).
 */
export const minNeighboursForVote = 6;

/**
 * Maximum UTF-8 size of the note that a user stashes. The encrypted note fits into a stash even if
 * every byte needs a six-character JSON escape.
 */
export const maxNoteBytes = 8 * 1024;

/**
 * The maximum age of an event in an outgoing zine, and the maximum age of an incoming zine
 * (docs/reference/protocol/events-and-ledger.md §7).
 */
export const zineSpanNs = 300_000_000_000n;

/** The default port of a mesh address. Go naras can ping no other. */
export const meshPort = 7433;
