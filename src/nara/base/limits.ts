/**
 * Limits on everything that comes from outside. Each comment gives the reason. The messages of the
 * reference stay far below all of them (docs/reference/protocol/*).
 */

/** Bytes of one plaza message. A full howdy of the reference with 10 neighbours and 500 observations is ~120 KB. */
export const maxFrameBytes = 256 * 1024;
/** Nesting of arrays and objects; the deepest reference message (howdy neighbour observation) has 5. */
export const maxDepth = 16;
/** Code points of a name (docs/reference/differences.md, Presence). */
export const maxNameCodePoints = 63;
/** UTF-8 bytes of any other string in a message. */
export const maxStringBytes = 4096;
/**
 * UTF-8 bytes of a string that the nara remembers, such as an id, a key, an address or a word. The
 * longest flair that the reference makes has about 150.
 */
export const maxFieldBytes = 256;
/** Entries of any list or map in a plaza message. */
export const maxEntries = 5000;
/** Restarts of one nara. A nara that restarts every minute for two years has about as many. */
export const maxRestarts = 1_000_000;
/** Longest accepted round trip in ms. The reference gives up after 5 s (presence-and-life §6). */
export const maxRttMs = 60_000;
/**
 * Voters of one checkpoint. The reference stores 10 (docs/reference/protocol/mesh-runtime-checkpoints.md §5).
 */
export const maxVoters = 20;
/**
 * Events that are dated further in the future than this are dropped (docs/reference/differences.md,
 * Trust).
 */
export const maxFutureNs = 60_000_000_000n;
/**
 * Events that a nara sends in one sync answer (docs/reference/protocol/events-and-ledger.md §6) or in one
 * zine.
 */
export const maxSyncEvents = 5000;
/**
 * Events that a nara reads from one zine, sync answer or import. It is more than a page usually has,
 * because a page contains all events of its last moment.
 */
export const maxBatchEvents = 2 * maxSyncEvents;
/** Events in one such list. Those after {@link maxBatchEvents} are counted, but not read. */
export const maxCountedEvents = 100_000;
/** Bytes of a body with such a list: 5000 checkpoints with 20 voters each have 12 MB. */
export const maxBatchBytes = 16 * 1024 * 1024;
/** Bytes of a file with saved memories: 320 000 events (identity.md §7, hog) of 1.5 KB. */
export const maxDumpBytes = 512 * 1024 * 1024;
/**
 * Hops of a postcard. With strings of maximal length, the message that announces its return still
 * fits into one plaza message.
 */
export const maxPostcardHops = 250;
/**
 * Longest accepted coordinate in ms. It is longer than any measured round trip
 * (docs/reference/protocol/presence-and-life.md §6).
 */
export const maxCoordinateMs = 100_000;
/**
 * How much time a nara spends on answers to others, in milliseconds per second. By default, a
 * server runs seven naras in one process. Together they take about a third of its time, and the
 * rest is left for pages, plaza and tunnels.
 */
export const answeringMsPerS = 50;
/**
 * How many milliseconds of such work a nara does without a pause after a quiet time. Four naras
 * with the longest memory that start at the same time, and find only this neighbour, need 4 s:
 * 16 samples and 32 pages of 20 ms each. Go naras do not ask again after a refusal, so they must get
 * these 4 s, although they have to leave a part to others. Half of this time is reserved for naras that have been known for long
 * (mesh/endpoints/work-budget.ts).
 */
export const maxAnsweringBurstMs = 10_000;
/**
 * Client IPs whose share of that work is counted. One that is forgotten starts again at zero, but
 * the sum over all callers stays limited.
 */
export const maxCallers = 5_000;
/**
 * Messages that wait until the id of a nara named in them is known. Five votes decide a checkpoint,
 * and each nara gets one checkpoint a day, so 64 are enough for 500 naras.
 */
export const maxPostponed = 64;
/**
 * UTF-16 units of each waiting message. A checkpoint with {@link maxVoters} voters has about 3,500.
 */
export const maxPostponedUnits = 4096;
/**
 * How long to wait until every nara on the plaza has published a newspaper, which contains its id.
 * Naras publish one at least every 300 s (docs/reference/protocol/presence-and-life.md §2).
 */
export const newspaperWaitMs = 310_000;
/** Base64 characters of a soul and its name, encrypted with a link code or a recovery key. */
export const maxWrappedSoulBytes = 1024;

/**
 * After this time away, the page tells a person what has happened, and residents welcome the nara back.
 * A page that is reloaded gets neither.
 */
export const minAbsenceMs = 300_000;

/** A nara teases the same neighbour at most once in this time (docs/reference/protocol/tables/tease-reasons.json). */
export const teaseCooldownS = 300;

/**
 * After nearly eight minutes, neighbours have reported when a new nara started, so they can vote. A nara
 * that knows no such report does not ask earlier, unless it is a resident with enough guides.
 */
export const maxWaitForFirstReportMs = 470_000;
/**
 * Shortest time between two checkpoints about the same nara. A limit is needed, because checkpoints
 * are forgotten last. In the reference, an owner has to wait a day.
 */
export const minCheckpointIntervalS = 600;

/**
 * Largest size of a note in UTF-8 bytes. The encrypted note is always small enough to be stored,
 * even if each byte needs an escape of six characters.
 */
export const maxNoteBytes = 8 * 1024;
