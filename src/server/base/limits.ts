/**
 * The resource limits and rate limits of the server (docs/explanation/server.md). Each limit
 * is far above what a well-behaved nara needs. Field sizes of protocols and retry delays are
 * defined next to the code that uses them.
 *
 * docs/reference/limits.md is generated from this table, so each limit needs a comment of exactly
 * one line that is written for operators.
 *
 * Terms used below:
 * - A tunnel is the WebSocket from a nara in a browser to the relay, the server's reverse proxy for
 *   mesh requests.
 * - The store is the server's key-value database, and the bus carries messages between the servers
 *   of a cluster.
 * - A link code is a one-time code that transfers a soul to another device.
 * - A nara's appearance is the data needed to draw it.
 * - Go naras run the reference implementation.
 */
const kb = 1024;
const mb = 1024 * kb;
export const secondMs = 1000;
export const minuteMs = 60 * secondMs;
export const dayMs = 24 * 60 * minuteMs;

export const limits = {
  /** Per client IP: one IPv4 address or one IPv6 /56. Sized for 100 users behind one NAT. */
  clientIp: {
    /** Open connections of all kinds, capped at a quarter of the server's connection limit. */
    connections: 2000,
    /** Connections above that limit that are accepted only to tell the client why it is rejected. */
    spareConnections: 100,
    /** Buffered bytes: partial messages, pending requests and unsent responses. */
    memoryBytes: 128 * mb,
    /** Rate limit for new connections, HTTP requests and mesh requests. Some weigh more (see `cost`). */
    requests: { perSecond: 500, burst: 25_000 },
    /** Rate limit for publishing on all plazas. A message is charged its size plus 1 KB, once per 100 connected clients. */
    publishedBytes: { perSecond: 128 * kb, burst: 8 * mb },
    /** Queued bytes for the external broker (`--plaza`). Further messages are dropped. */
    uplinkBytes: 512 * kb,
    /** CPU time for parsing incoming bytes. A client IP that exceeds it is disconnected and briefly banned. */
    cpuMs: { perSecond: 300, burst: 600 },
    /** CPU time for handling HTTP, mesh and API requests. Above it, the client IP's further requests are delayed. */
    handlerMs: { perSecond: 400, burst: 3000 },
    /** Maximum share of each shared pool: mesh addresses, plaza connections, link codes, `--max-users` and in-memory tables. */
    share: 0.75,
    /** Slots of each pool that a client IP may hold even if they exceed its share. */
    minSlots: 16,
    /** Embedded naras that a client IP may pat (click to greet) per day. Each nara counts once. */
    pattedNaras: 50,
    /** Fair scheduling: requests of one client IP that are handled per iteration of the event loop. */
    tasksPerTurn: 16,
    /** Fair scheduling: time for one client IP per iteration of the event loop. */
    turnMs: 5,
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
    /** Recovery entries: souls that are encrypted with a recovery key. */
    recovery: { entries: 600, bytes: mb },
    /** Tombstones. Each erased nara has two. */
    erasures: { entries: 300, bytes: mb },
    /** Abuse reports. */
    reports: { entries: 100, bytes: 512 * kb },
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
  /** Weights of expensive operations in the request rate limit, in requests. */
  cost: {
    /** A TLS handshake. */
    tlsHandshake: 10,
    /** Verifying a signature, for a tunnel handshake or a last will. */
    proof: 20,
    /** A look-up of naras or of a stored secret, or the first request to an external address. */
    lookUp: 20,
    /** One attempt to send a push notification, charged to the sender of the mail. */
    push: 50,
    /** Rendering a picture, or creating a link code. */
    file: 250,
  },
  /** Per connection. */
  connection: {
    /** Maximum MQTT packet size: the largest message that a nara accepts, plus its topic. */
    packetBytes: 257 * kb,
    /** Maximum size of a mesh body, or of a WebSocket message to a plaza. HTTP headers are limited to 16 KB. */
    bodyBytes: 4 * mb,
    /** Send queue. Above half of this size, the client misses plaza messages. Above all of it, the client is disconnected. */
    queueBytes: 2 * mb,
    /** Timeout for a handshake, an MQTT CONNECT, HTTP request headers, and an idle keep-alive connection. */
    deadlineMs: 10 * secondMs,
    /** Time within which a client must read pending data, reply to a ping, and complete a partial message. */
    heartbeatMs: minuteMs,
  },
  /** Per server. */
  server: {
    /** Open connections, capped at half of the process's limit on open files. */
    connections: 10_000,
    /** Soft limit for the buffered bytes of all client IPs together. */
    memoryBytes: 512 * mb,
    /** Bytes that each client IP may still buffer while the soft limit is exceeded. */
    minMemoryBytes: mb,
    /** Hard limit for the buffered bytes of all client IPs together. Only a distributed flood reaches it. */
    maxMemoryBytes: 640 * mb,
    /** Interval at which expired entries are deleted, and at which a database that has failed to write is tried again. */
    expiryIntervalMs: 10 * secondMs,
    /** Time for which writes wait while the database is being rebuilt, or is locked by another program. */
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
    /** Entries in each in-memory cache, such as those of idle client IPs and of announced naras. */
    cacheEntries: 20_000,
    /** Event lists (responses to sync requests) that all residents together process concurrently. */
    concurrentLists: 4,
    /** Polling rate for naras that are embedded in websites. With more watched naras, updates are delayed. */
    lookUpsPerSecond: 200,
    /** Rate limit for the hey_there messages whose signature the relay verifies. */
    heyTheres: { perSecond: 200, burst: 2000 },
    /** Rate limit for log warnings that clients can trigger. */
    warnings: { perSecond: 0.1, burst: 20 },
    /** Timeout for a graceful shutdown. */
    stopMs: 2500,
    /** Additional shutdown time for persisting the residents' events, or for `--export-events`. */
    dumpMs: 20 * secondMs,
    /** Maximum number of residents. For load tests with more naras, use the simulation. */
    residents: 200,
  },
  /** Per plaza. */
  plaza: {
    /** Topic filters per client. A nara needs 14. */
    filters: 32,
    /** Messages that are queued for delivery, or for the external broker (`--plaza`). Further messages are dropped. */
    queueBytes: 16 * mb,
    /** Idle timeout before the residents of an empty village stop. It bridges page navigations. */
    idleMs: minuteMs,
  },
  /** Numbered villages, to which the server assigns the naras of its users. */
  village: {
    /** MQTT clients per village and server. New naras are only assigned up to `--village-size`. */
    clients: 2000,
    /** An invited nara joins its friend's village up to this multiple of `--village-size`. */
    invitedFactor: 1.2,
    /** Rate limit for requests for one nara's past events. Go naras serve every such request, whatever its size. */
    eventRequests: { perSecond: 1 / 15, burst: 12 },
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
  },
  /** Outgoing mesh requests to naras on other servers. */
  egress: {
    /** Timeout for the `/ping` that checks whether an address belongs to a nara. Go naras use the same value. */
    pingMs: 2 * secondMs,
    /** How long a successful check of an address is cached. */
    successTtlMs: 5 * minuteMs,
    /** How long a failed check of an address is cached. */
    failureTtlMs: 10 * secondMs,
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
