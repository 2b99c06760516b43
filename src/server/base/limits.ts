/**
 * How much the server accepts and keeps (docs/explanation/server.md). Each limit leaves honest naras far more
 * than they need. The sizes of a protocol's fields, and pauses between attempts, stand beside their code.
 * A test writes this table into docs/reference/limits.md, so each limit has one line with its meaning.
 */
const kb = 1024;
const mb = 1024 * kb;
const secondMs = 1000;
const minuteMs = 60 * secondMs;
export const dayMs = 24 * 60 * minuteMs;
const renewalMs = 30 * dayMs;
/** At least a year after the last visit, although entries are renewed only monthly. */
const userDataMs = 365 * dayMs + renewalMs;

export const limits = {
  /** One IPv4 address, or one IPv6 /56. A class of 100 people fits. */
  source: {
    /** Open connections of all kinds. At most a quarter of those of the server. */
    connections: 2000,
    /** Further connections, which only learn why they are refused. */
    spareConnections: 100,
    /** Bytes that the server keeps for it: unfinished messages, open calls, unread answers. */
    memoryBytes: 128 * mb,
    /** Connections, HTTP requests and calls on the mesh. Some cost more than one. */
    requests: { perSecond: 500, burst: 25_000 },
    /** What it publishes on all plazas. A message counts 1 KB more, and once for every 100 readers. */
    publishedBytes: { perSecond: 128 * kb, burst: 8 * mb },
    /** Its messages that wait for the broker of `--plaza`. Further ones are dropped. */
    uplinkBytes: 512 * kb,
    /** Processor time that the server needs to read its bytes. Above it, the source loses all connections. */
    readingMs: { perSecond: 300, burst: 600 },
    /** Its part of mesh addresses, places on a plaza, link codes and in-memory tables. */
    share: 0.75,
    /** Places of each kind that it may have, even if they are more than its share. */
    leastPlaces: 16,
    /** Embedded naras that it can pat on one day. Each of them counts one pat. */
    pattedNaras: 50,
    /** Requests that are answered for it in one turn of the event loop. */
    turnTasks: 16,
    /** Time for these requests. */
    turnMs: 5,
  },
  /** Net growth of each table that one source may cause in a day (UTC), at each server. */
  daily: {
    /** Names that are claimed or renewed. This also bounds the homes. */
    names: { entries: 2000, bytes: mb },
    /** Naras that get their first mailbox or synced copy. */
    registrations: { entries: 300, bytes: mb },
    /** Mailboxes. */
    mailboxes: { entries: 300, bytes: 2 * mb },
    /** Mail that is sent, minus today's mail that is acknowledged. */
    mail: { entries: 5000, bytes: 32 * mb },
    /** Segments of synced copies. */
    segments: { entries: 1000, bytes: 48 * mb },
    /** Users with push subscriptions. */
    pushSubscriptions: { entries: 300, bytes: mb },
    /** Wrapped souls. */
    recovery: { entries: 600, bytes: mb },
    /** Tombstones. Each erased nara leaves two. */
    erasures: { entries: 300, bytes: mb },
    /** Abuse reports. */
    reports: { entries: 100, bytes: 512 * kb },
  },
  /** The server API. */
  api: {
    /** Handlers that run at the same time for one source. Further requests wait, and count as its memory. */
    concurrency: 32,
    /** This much of a request or a response counts as one more request. */
    perRequestBytes: 4 * kb,
    /** The reported text in an abuse report. A longer one is truncated. */
    reportedBytes: 16 * kb,
    /** A visit renews the data of a user at most this often. */
    renewalMs,
  },
  /** What counts as more than one request. */
  cost: {
    /** A connection with TLS. */
    tlsHandshake: 10,
    /** A signature that the server verifies, for a tunnel or a kept chau. */
    proof: 20,
    /** A list of naras, or the first call to an address elsewhere. */
    lookUp: 20,
    /** An attempt to notify one device. The sender of the mail pays for it. */
    push: 50,
    /** A picture that is drawn, or a link code that is created. */
    file: 250,
  },
  /** Each connection. */
  connection: {
    /** Size: one packet on a plaza. It is the largest message that a nara accepts, and its topic. */
    packetBytes: 257 * kb,
    /** Size: one body on the mesh, or one WebSocket message to a plaza. The head of a request has 16 KB. */
    bodyBytes: 4 * mb,
    /** Queue: bytes that wait for its reader. Above half of it, it misses messages of the plaza. */
    queueBytes: 2 * mb,
    /** Deadline: for a handshake, a CONNECT, the head of a request, and the next request. */
    deadlineMs: 10 * secondMs,
    /** Heartbeat: it must read, answer a ping, and finish what it has begun to send. */
    heartbeatMs: minuteMs,
  },
  /** The whole server. */
  server: {
    /** Open connections. At most half of the files that the process may open. */
    connections: 10_000,
    /** Bytes that it keeps for all sources. */
    memoryBytes: 512 * mb,
    /** Bytes that each source may still keep above that. */
    leastMemoryBytes: mb,
    /** Hard limit for all sources together. Only a flood from many sources reaches it. */
    maxMemoryBytes: 640 * mb,
    /** Bytes that wait for a slow disk in each table, or for the bus in each direction. */
    backlogBytes: 48 * mb,
    /** A server that has missed the message about an erasure finds its tombstones after this time. */
    tombstoneReloadMs: 5 * minuteMs,
    /** Bytes of each table on a server without a data folder. Further writes fail. */
    memoryTableBytes: 256 * mb,
    /** Pictures of naras in memory, with up to 400 KB each. As many may wait to be drawn. */
    pictures: 64,
    /** Entries in each list in memory, such as idle sources and announced naras. */
    remembered: 20_000,
    /** Lists of events that all residents read at the same time. */
    listsAtOnce: 4,
    /** Look-ups of naras that websites show. If there are more naras, their news come later. */
    lookUpsPerSecond: 200,
    /** Hey_theres that the relay verifies. */
    heyTheres: { perSecond: 200, burst: 2000 },
    /** Warnings in the log that others cause. */
    warnings: { perSecond: 0.1, burst: 20 },
    /** Time to stop. */
    stopMs: 2500,
    /** More time to stop, with a backup or `--dump`. */
    dumpMs: 20 * secondMs,
    /** Residents. More are a load test, for which the simulation is better. */
    residents: 200,
  },
  /** Each plaza. */
  plaza: {
    /** Topic filters of one client. A nara needs 14. */
    filters: 32,
    /** Messages that wait for their delivery, or for the broker of `--plaza`. Further ones are dropped. */
    waitingBytes: 16 * mb,
    /** An empty village keeps its residents for this time, because people go from page to page. */
    emptyMs: minuteMs,
  },
  /** The server's own villages. */
  village: {
    /** Clients of one village at one server. It takes newcomers only up to `--village-size`. */
    clients: 2000,
    /** Invited newcomers join their friend until the village has this many times its size. */
    invitedFactor: 1.2,
    /** Requests for old events to one nara. A Go nara answers all of them at any length. */
    eventRequests: { perSecond: 1 / 15, burst: 12 },
    /** Villages whose residents run on one server. One with naras is never closed for another. */
    hosted: 100,
    /** Resting villages that one source may have woken. */
    ofSource: 16,
    /** Requests that opening a village counts as. */
    cost: 200,
    /** Residents of each village but the first. */
    residents: 3,
    /** Events that each of these residents remembers. */
    events: 5000,
  },
  /** The villages of websites. */
  website: {
    /** Readers of one village at one server. */
    clients: 250,
    /** Requests for old events to one nara. Ours answer only a few of them. */
    eventRequests: { perSecond: 10, burst: 1000 },
    /** Villages whose residents run on one server. One with readers is never closed for another. */
    hosted: 32,
    /** Resting villages that one source may have woken. */
    ofSource: 24,
    /** Requests that opening a village counts as. */
    cost: 1000,
    /** Residents of each village: enough for the first reader to have company. */
    residents: 2,
    /** New residents replace those that have heard this much. A message counts 2 KB more. */
    heardBytes: 4 * mb,
  },
  /** Calls to naras at other servers. */
  egress: {
    /** Time for the relay's own `/ping`, as in the reference. */
    pingMs: 2 * secondMs,
    /** A nara that has answered is not checked again for this time. */
    answeredMs: 5 * minuteMs,
    /** An address without a nara is not checked again for this time. */
    silentMs: 10 * secondMs,
  },
  /** Sealed mail that waits for one nara. Receipts, waves and moves count like letters. */
  post: {
    /** From all senders. */
    mailbox: 500,
    /** From one sender. */
    sender: 50,
    /** From all who have an invitation, and whom the nara does not know yet. */
    invited: 100,
    /** Friend requests, which anybody can send. Each sender has at most one. */
    friendRequests: 5,
  },
  /** Notifications, which go to the push services of browsers. */
  push: {
    /** Open requests. Further notifications are retried. */
    atOnce: 100,
    /** A notification expires after this time, or when the quiet hours begin. */
    ttlMs: dayMs,
    /** Retries after transient failures. */
    retries: 10,
    /** The delay before the first retry. It doubles each time. */
    firstRetryMs: 5 * secondMs,
    /** Notifications that wait for a retry. Further ones get a single attempt. */
    retrying: 10_000,
    /** Time for one request. */
    deadlineMs: 10 * secondMs,
    /** The body of an answer. */
    answerBytes: 16 * kb,
  },
  /** The tables of the store. A full table takes no new entries. */
  store: {
    /** The key that each name belongs to, after its nara was last here. */
    names: { keptMs: 7 * dayMs, maxEntries: 50_000 },
    /** The names that have connected in the last day, for the metric of daily active users. */
    activeUsers: { keptMs: dayMs, maxEntries: 250_000 },
    /** The village of each nara, after it was last here. */
    homes: { keptMs: 90 * dayMs, maxEntries: 250_000 },
    /** The key and the village of each nara that has a mailbox or a synced copy. */
    registrations: { keptMs: userDataMs, maxEntries: 150_000 },
    /** Encrypted segments of user data, with up to 96 KB of base64 each. One user may have 256. */
    segments: { keptMs: userDataMs, maxEntries: 500_000 },
    /** Segments that replace larger ones while that table is full. */
    reserveSegments: { keptMs: userDataMs, maxEntries: 50_000 },
    /** Souls that are wrapped with recovery keys. */
    recovery: { keptMs: userDataMs, maxEntries: 300_000 },
    /** Tombstones: hashes of the names and keys of erased naras. */
    erasures: { keptMs: userDataMs, maxEntries: 150_000 },
    /** The looks of naras that residents have met, for embeds and pictures. */
    metLooks: { keptMs: 90 * dayMs, maxEntries: 50_000 },
    /** The same for naras that a website has asked for. */
    embeddedLooks: { keptMs: 365 * dayMs, maxEntries: 50_000 },
    /** The souls of the residents of each village. */
    souls: { keptMs: 3650 * dayMs, maxEntries: 50_000 },
    /** Which server runs the residents of a village. Another one takes over when the entry has expired. */
    leases: { keptMs: 20 * secondMs, maxEntries: 50_000 },
    /** The number of pats that wait for a nara, after the last one. */
    pats: { keptMs: 365 * dayMs, maxEntries: 50_000 },
    /** Hashes of the sources that have patted a nara today. */
    patters: { keptMs: dayMs, maxEntries: 50_000 },
    /** Chunks of the first village's backup, with up to 1 MB each. They are deleted when the residents forget their content. */
    backup: { keptMs: 3650 * dayMs, maxEntries: 10_000 },
    /** The same for all other villages. */
    villageBackups: { keptMs: 90 * dayMs, maxEntries: 200_000 },
    /** Who may write to a nara, after it was last here. Each has up to 256 KB. */
    mailboxes: { keptMs: userDataMs, maxEntries: 150_000 },
    /** Sealed mail between friends, with up to 16 KB each. */
    mail: { keptMs: 30 * dayMs, maxEntries: 200_000 },
    /** The push subscriptions of each user, after the last visit. */
    pushSubscriptions: { keptMs: userDataMs, maxEntries: 150_000 },
    /** Hashes of which device was notified of which friend. There is no further notification while the entry lasts. */
    notified: { keptMs: 60 * minuteMs, maxEntries: 50_000 },
    /** The pair of keys with which the server signs notifications. */
    pushKeys: { keptMs: 3650 * dayMs, maxEntries: 10 },
    /** Wrapped souls on their way to a device that is being linked, with up to 1 KB each. */
    rendezvous: { keptMs: 5 * minuteMs, maxEntries: 2000 },
    /** Abuse reports that the operator has not dismissed. */
    reports: { keptMs: 30 * dayMs, maxEntries: 5000 },
    /** Names, keys and networks that the operator has blocked. */
    blocks: { keptMs: 3650 * dayMs, maxEntries: 10_000 },
    /** Chaus of naras that have just disappeared. */
    chaus: { keptMs: 2 * minuteMs, maxEntries: 10_000 },
    /** Facts about the store itself, such as its format version. */
    meta: { keptMs: 3650 * dayMs, maxEntries: 10 },
  },
};
