/**
 * The limits of the full server: those of the relay, and those of hosting.
 *
 * Terms used below:
 * - The store is the server's key-value database, and the bus carries messages between the servers
 *   of a cluster.
 */

import {
  dayMs,
  kb,
  mb,
  minuteMs,
  limits as relayLimits,
  secondMs,
} from "../../relay/base/limits.ts";
import { maxSleepingGuests } from "../../shared/server-contract.ts";

export const limits = {
  ...relayLimits,
  /** Storage, residents and embeds. This group and all below it do not apply to `nara-tab relay`. */
  hosting: {
    /** Interval at which expired entries are deleted, and at which a database that has failed to write or to scrub is tried again. */
    expiryIntervalMs: 10 * secondMs,
    /** Time for which writes wait while the database is being rebuilt, or is locked by another program. A blocked scrub is reported after the same time. */
    databaseLockMs: minuteMs,
    /** Pending writes when storage is slow (on NATS, per table), and pending bus traffic per direction. */
    backlogBytes: 48 * mb,
    /** Interval for reloading the tombstones of erased naras, in case a notification was lost. */
    tombstoneReloadMs: 5 * minuteMs,
    /** Minimum interval between two sweeps, which remove the mentions of erased naras from the store. */
    sweepIntervalMs: 6 * 60 * minuteMs,
    /** Maximum size of each table on a server that stores its data in memory. Further writes fail. */
    memoryTableBytes: 256 * mb,
    /** Cached pictures of naras (up to 400 KB each), and the length of the render queue. */
    pictures: 64,
    /** Event lists (responses to sync requests) that all residents together process concurrently. */
    concurrentLists: 4,
    /** Polling rate for naras that are embedded in websites. With more watched naras, updates are delayed. */
    lookUpsPerSecond: 200,
    /** Additional shutdown time for persisting the residents' events, or for `--export-events`. */
    dumpMs: 20 * secondMs,
    /** Maximum number of residents. For load tests with more naras, use the simulation. */
    residents: 200,
    /** Idle timeout before the residents of an empty village stop. It bridges page navigations. */
    idleMs: minuteMs,
    /** Embedded naras that a client IP may pat (click to greet) per day. Each nara counts once. */
    pattedNaras: 50,
  },
  /** Daily quotas (UTC) for the net growth of each table, per client IP and server. */
  daily: {
    /** Name reservations that are created or renewed. This also bounds village assignments. */
    names: { entries: 2000, bytes: mb },
    /** Registrations, which a nara gets with its first mailbox or synced data. */
    registrations: { entries: 300, bytes: mb },
    /** Mailboxes, which list who may send mail to a nara. */
    mailboxes: { entries: 300, bytes: 2 * mb },
    /** Sent mail, minus mail that is acknowledged on the day on which it was sent. */
    mail: { entries: 5000, bytes: 32 * mb },
    /** Encrypted segments of synced user data. */
    segments: { entries: 1000, bytes: 48 * mb },
    /** Users with push subscriptions. */
    pushSubscriptions: { entries: 300, bytes: mb },
    /** Lists of the sites on which users show their naras. */
    pats: { entries: 300, bytes: mb },
    /** Recovery entries: souls that are encrypted with a recovery key. */
    recovery: { entries: 600, bytes: mb },
    /** Tombstones. Each erased nara has two. */
    erasures: { entries: 300, bytes: mb },
    /** Abuse reports. */
    reports: { entries: 100, bytes: 512 * kb },
    closedVillages: { entries: 5, bytes: 64 * kb },
    members: { entries: 300, bytes: mb },
  },
  /** The row that the store has for each name. */
  names: {
    /** Interval at which the expired parts of all rows are deleted. Reads omit them at once. */
    pruneIntervalMs: 6 * 60 * minuteMs,
    /** Maximum size of a stored appearance, with its key and nickname. */
    appearanceBytes: 1500,
    /** Usage of the table from which only registered naras get a first appearance. */
    appearanceShare: 0.5,
  },
  /** The server API, which pages use for mail, sync and look-ups. */
  api: {
    /** Concurrent requests per client IP. Further requests are queued, and count towards its memory limit. */
    concurrency: 32,
    /** Each multiple of this size in a request or response is charged as one more request. */
    perRequestBytes: 4 * kb,
    /** Maximum size of the reported text in an abuse report. Longer texts are truncated. */
    reportedBytes: 16 * kb,
    /** Minimum interval between two renewals of the TTL of a user's data. */
    renewalMs: 30 * dayMs,
  },
  /** Numbered villages, to which the server assigns the naras of its users. */
  village: {
    /** An invited nara joins its friend's full village, unless this many are awake there. */
    maxAwake: 100,
    /** How many closed villages one key may found in a day. */
    foundings: 3,
    /** How many open reports a closed village holds. */
    reports: 50,
    /** The ledger capacity of a resident in a closed village, which may have four times the people. */
    closedEvents: 10_000,
    /** Villages whose residents run on one server. An occupied village is never evicted. */
    hosted: 100,
    /** Villages that one client IP may have started. */
    perClientIp: 16,
    /** Weight of opening a village in the request rate limit. */
    cost: 200,
    /** Residents per village, except in the first village. */
    residents: 3,
    /** Events in the ledger of each of these residents. */
    events: 5000,
  },
  /** Website villages, in which the visitors of an embedding website meet as guests. */
  website: {
    /** Guests per village and server. */
    clients: 250,
    /** Rate limit for requests for one nara's past events. Naras of nara-tab also throttle these themselves. */
    eventRequests: { perSecond: 10, burst: 1000 },
    /** Villages whose residents run on one server. A village with guests is never evicted. */
    hosted: 32,
    /** Villages that one client IP may have started. */
    perClientIp: 24,
    /** Weight of opening a village in the request rate limit. */
    cost: 1000,
    /** Residents per village, so that the first guest is not alone. */
    residents: 2,
    /** The residents are replaced after receiving this much, which bounds their memory. Each message adds 2 KB. */
    receivedBytes: 4 * mb,
    /** Stored regulars per website, and as many passers-by, who sleep in its village. */
    recentGuests: maxSleepingGuests,
    /** Time after its last visit at which a guest is forgotten. */
    guestTtlMs: 7 * dayMs,
    /** Websites whose recent guests are stored, in up to 4 KB each. */
    remembered: 1000,
  },
  /** Undelivered mail per recipient. Receipts, waves and game moves count like letters. */
  mail: {
    /** Messages from all senders together. */
    mailbox: 500,
    /** Messages from one sender. */
    sender: 50,
    /** Messages from all senders who hold an invitation but are not yet friends. */
    invited: 100,
    /** Friend requests, which anybody can send. At most one per sender is stored. */
    friendRequests: 5,
  },
  /** Web Push notifications. */
  push: {
    /** Concurrent requests to push services. Further notifications are retried later. */
    concurrency: 100,
    /** TTL of a notification. If the user has quiet hours, it expires when they begin. */
    ttlMs: dayMs,
    /** Retries after transient failures. */
    retries: 10,
    /** Delay before the first retry, with exponential backoff after that. */
    firstRetryMs: 5 * secondMs,
    /** Notifications that wait for a retry. Further notifications get a single attempt. */
    retrying: 10_000,
    /** Timeout for one request to a push service. */
    deadlineMs: 10 * secondMs,
    /** Maximum size of a response body. */
    responseBytes: 16 * kb,
  },
};
