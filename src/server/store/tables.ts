/**
 * The catalogue of the store's tables, with their TTLs and capacities. Export, erasure and metrics
 * iterate over it, and docs/reference/limits.md refers operators to it.
 */

import { dayMs, minuteMs, secondMs } from "../../relay/base/limits.ts";
import { limits } from "../base/limits.ts";

export interface TableSpec {
  /** Part of the stored format. Consists of a–z, digits and "-", because it names a NATS bucket. */
  readonly name: string;
  /** The time after its last write at which an entry is deleted. */
  readonly ttlMs: number;
  /**
   * A constant, or a function of `--max-users`. A full table rejects new keys. Entries are never
   * evicted before they expire, not even if the capacity is lowered.
   */
  readonly maxEntries: number | ((maxUsers: number) => number);
}

export type TableId = keyof typeof tables;

/** At this capacity and above, the daily quotas of one client IP cannot fill any table. */
export const defaultMaxUsers = 150_000;

export const maxEntriesOf = ({ maxEntries }: TableSpec, maxUsers: number): number =>
  typeof maxEntries === "number" ? maxEntries : maxEntries(maxUsers);

/**
 * A capacity for an average number of entries per user. Averages do not hold for a few users, so it
 * never falls below that of a default server.
 */
const perUser = (entries: number) => (maxUsers: number) =>
  Math.ceil(entries * Math.max(maxUsers, defaultMaxUsers));

/** The TTL of user data: a year after the last visit, plus a month because renewal is monthly. */
const userDataMs = 365 * dayMs + limits.api.renewalMs;

export const tables = {
  /** One row for each name: its key, village and appearance. Each part has a shorter term of its own (name-row.ts). */
  naras: { name: "naras", ttlMs: 3660 * dayMs, maxEntries: perUser(5) },
  /** Names that have connected in the last day, for the metric of daily active users. */
  activeUsers: { name: "active-users", ttlMs: dayMs, maxEntries: perUser(2) },
  /** A slot for each nara that has a mailbox or synced data. It only counts users, for `--max-users`. */
  registrations: { name: "registrations", ttlMs: userDataMs, maxEntries: (users) => users },
  /** Encrypted segments of synced user data, up to 96 KB each and 256 per user. */
  segments: { name: "segments", ttlMs: userDataMs, maxEntries: perUser(8) },
  /** Overflow for segments that replace larger ones while `segments` is full. */
  reserveSegments: { name: "reserve-segments", ttlMs: userDataMs, maxEntries: perUser(0.5) },
  /** Recovery entries: souls that are encrypted with a recovery key. */
  recovery: { name: "recovery", ttlMs: userDataMs, maxEntries: perUser(2) },
  /** The index of recovery entries by owner, for erasure. */
  recoveryIndex: { name: "recovery-index", ttlMs: userDataMs, maxEntries: perUser(2) },
  /** Tombstones: hashes of the names and public keys of erased naras. */
  erasures: { name: "erasures", ttlMs: userDataMs, maxEntries: perUser(2) },
  /** The recent guests of each website. */
  guests: {
    name: "guests",
    ttlMs: limits.website.guestTtlMs,
    maxEntries: limits.website.remembered,
  },
  /** The name, link and pinned postcard of each closed village. The TTL runs from a member's last visit. */
  closedVillages: { name: "closed-villages", ttlMs: userDataMs, maxEntries: perUser(0.25) },
  /** The members of closed villages. The TTL runs from the member's last visit. */
  members: { name: "members", ttlMs: userDataMs, maxEntries: perUser(2) },
  /** An entry for each village that a key has founded in the last day. */
  foundings: { name: "foundings", ttlMs: dayMs, maxEntries: perUser(0.25) },
  /** Abuse reports that members have sent to their keepers, and that none has dismissed. */
  villageReports: { name: "village-reports", ttlMs: 30 * dayMs, maxEntries: 5000 },
  /** The souls of the residents of each village. */
  souls: { name: "souls", ttlMs: 3650 * dayMs, maxEntries: perUser(0.5) },
  /** Leases that decide which server runs the residents of a village. Another server takes over when one expires. */
  leases: { name: "leases", ttlMs: 20 * secondMs, maxEntries: perUser(0.5) },
  /** The listed sites and the tallies of pats of each nara, up to 24 KB. The TTL runs from the last pat, visit of its user, or reader of a listed site. */
  pats: { name: "pats", ttlMs: 365 * dayMs, maxEntries: perUser(2) },
  /** Keyed hashes of the client IPs that have patted a nara today, for deduplication. */
  patters: { name: "patters", ttlMs: dayMs, maxEntries: perUser(0.5) },
  /** The persisted state of the first village's residents, in chunks of up to 1 MB. A chunk is deleted when its content is pruned. */
  backup: { name: "backup", ttlMs: 3650 * dayMs, maxEntries: 10_000 },
  /** The persisted state of the residents of all other villages. */
  villageBackups: { name: "village-backups", ttlMs: 90 * dayMs, maxEntries: perUser(2) },
  /** The encrypted notes that residents hold as confidants, up to 88 KB each. The TTL runs from the owner's last visit, and outlasts the residents' memory of the owner. */
  stashes: { name: "stashes", ttlMs: 100 * dayMs, maxEntries: perUser(1) },
  /** Who may send mail to each nara, up to 256 KB each. The TTL runs from the nara's last visit. */
  mailboxes: { name: "mailboxes", ttlMs: userDataMs, maxEntries: perUser(1) },
  /** Undelivered encrypted mail, up to 16 KB per message. */
  mail: { name: "mail", ttlMs: 30 * dayMs, maxEntries: perUser(2) },
  /** The push subscriptions of each user. The TTL runs from the last visit. */
  pushSubscriptions: { name: "push-subscriptions", ttlMs: userDataMs, maxEntries: perUser(1) },
  /** Hashes of device and sender for recent notifications. An entry suppresses further notifications for that pair. */
  notified: { name: "notified", ttlMs: 60 * minuteMs, maxEntries: perUser(0.5) },
  /** The VAPID key pair with which the server signs push notifications. */
  pushKeys: { name: "push-keys", ttlMs: 3650 * dayMs, maxEntries: 10 },
  /** Encrypted souls in transit to a device that is being linked, up to 1 KB each. */
  rendezvous: { name: "rendezvous", ttlMs: 5 * minuteMs, maxEntries: 2000 },
  /** Abuse reports that the operator has not dismissed. */
  reports: { name: "reports", ttlMs: 30 * dayMs, maxEntries: 5000 },
  /** Names, public keys and networks that the operator has blocked. */
  blocks: { name: "blocks", ttlMs: 3650 * dayMs, maxEntries: 10_000 },
  /** Last wills: chaus that the server publishes for naras that have disconnected and do not return. */
  chaus: { name: "chaus", ttlMs: 2 * minuteMs, maxEntries: 10_000 },
  /** Metadata of the store, such as its format version. */
  meta: { name: "meta", ttlMs: 3650 * dayMs, maxEntries: 10 },
} satisfies Record<string, TableSpec>;
