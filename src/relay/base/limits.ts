/**
 * The resource limits and rate limits of the relay (docs/explanation/relay.md). Each limit
 * is far above what a well-behaved nara needs. Field sizes of protocols and retry delays are
 * defined next to the code that uses them.
 *
 * docs/reference/limits.md refers operators to this table, so write its comments for them.
 */
export const kb = 1024;
export const mb = 1024 * kb;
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
    /** Maximum share of each shared pool: plaza connections, link codes, `--max-users` and in-memory tables. */
    share: 0.75,
    /** Slots of each pool that a client IP may hold even if they exceed its share. */
    minSlots: 16,
    /** Fair scheduling: requests of one client IP that are handled per iteration of the event loop. */
    tasksPerTurn: 16,
    /** Fair scheduling: time for one client IP per iteration of the event loop. */
    turnMs: 5,
  },
  /** Weights of expensive operations in the request rate limit, in requests. */
  cost: {
    /** A TLS handshake. */
    tlsHandshake: 10,
    /** Verifying a signature, for a tunnel handshake or a last will. */
    proof: 20,
    /** Checking the sender of a plaza message in the first village. */
    statement: 3,
    /** A look-up of naras or of a stored secret, or the first request to an external address. */
    lookUp: 20,
    /** Each KB of a gzipped mesh request beyond eight times its compressed size. */
    expandedKilobyte: 20,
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
    /** Entries in each in-memory cache, such as those of idle client IPs and of announced naras. */
    cacheEntries: 20_000,
    /** Rate limit for the presence messages whose signature the relay verifies. */
    heyTheres: { perSecond: 200, burst: 2000 },
    /** Rate limit for log warnings that clients can trigger. */
    warnings: { perSecond: 0.1, burst: 20 },
    /** Timeout for a graceful shutdown. */
    stopMs: 2500,
  },
  /** Admission control, per server. An arrival is a new tunnel, or a new guest of a website village. */
  arrivals: {
    /** Initial and minimum rate, which applies whatever the lag. Further arrivals wait. */
    rate: { perSecond: 4, burst: 12 },
    /** Arrivals per second by which the rate grows each second, while naras keep arriving. */
    increasePerSecond: 1,
    /** Highest rate, if the event loop does not lag at all. */
    maxPerSecond: 50,
    /** Mean lag of the event loop at which the rate has fallen back to its minimum. */
    lagMs: 5,
    /** Time for which a waiting connection is held, before it is closed with a retry time. */
    holdMs: 2 * secondMs,
    /** Time within which a client IP may replace a closed connection without waiting, so that a reload triggers no last will. */
    returnMs: 45 * secondMs,
  },
  /** Per plaza. */
  plaza: {
    /** MQTT clients per server. New naras are only assigned to a village up to `--village-size`. */
    clients: 2000,
    /** Rate limit for requests for one nara's past events. Go naras serve every such request, whatever its size. */
    eventRequests: { perSecond: 1 / 15, burst: 12 },
    /** Topic filters per client. A nara needs 14. */
    filters: 32,
    /** Messages that are queued for delivery, or for the external broker (`--plaza`). Further messages are dropped. */
    queueBytes: 16 * mb,
  },
  /** Public mesh addresses, per server or cluster. Each diverts some of the pings among Go naras. */
  addresses: {
    /** Naras that have a public address at the same time. */
    capacity: 4,
    /** Residents among them. */
    residents: 1,
    /** Time for which a visitor must have been connected to get an address while they are scarce. */
    stayMs: 2 * minuteMs,
    /** Silence after which a tunnel with a public address is closed, and its last will is published. */
    silenceMs: 20 * secondMs,
    /** Time for which an address stays unused after its holder has left, and the others count as scarce. */
    cooldownMs: 10 * minuteMs,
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
  /** Name reservations of `nara-tab relay`, which holds them in memory. */
  names: {
    /** Reserved names. */
    capacity: 100_000,
    /** Reservations that one client IP, or the external broker, may create or renew per day. */
    perDay: 2000,
    /** Time after its last use for which even a full registry keeps a name, and an announced address is known. */
    ttlMs: 7 * dayMs,
  },
};

/** The capacity of an `LRUCache`. Its option `max` would allocate all entries in advance. */
export const cacheCapacity = { maxSize: limits.server.cacheEntries, sizeCalculation: () => 1 };
