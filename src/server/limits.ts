/**
 * Limits for clients of the plaza and for HTTP. Each number leaves an honest nara far more room
 * than it needs, and stops others before they disturb anybody.
 */
import { maxFrameBytes } from "../nara/base/limits.ts";
import { maxSilenceUncallableS } from "../nara/neighbours/evidence.ts";
import type { Rate } from "./entry/token-bucket.ts";

/** Limits for one connection to the plaza. */
export interface PlazaClientLimits {
  /** Time from the connection to its CONNECT. A page sends it in its first packet. */
  readonly firstPacketTimeoutMs: number;
  /** One PUBLISH: the largest payload that a nara accepts, and its topic. */
  readonly maxPublishBytes: number;
  /**
   * Any other packet. Allows a CONNECT with a name, a user and a password of a kilobyte each, and a
   * SUBSCRIBE with the 14 filters of a nara.
   */
  readonly maxOtherPacketBytes: number;
  /** Packets a second over a longer time. A very active nara sends about 5. */
  readonly packetsPerSecond: number;
  /**
   * Packets at the same time. A nara that greets a full plaza of 500 with howdys needs a quarter of
   * this.
   */
  readonly packetBurst: number;
  /**
   * Packets of all connections with one address, pings and acknowledgements included. 200 naras
   * behind one address that acknowledge 35 messages a second each send 7000.
   */
  readonly packetsPerAddress: Rate;
  /** Bytes a second over a longer time: eight full howdys of 120 KB. */
  readonly bytesPerSecond: number;
  /** Bytes at the same time: 64 full howdys. */
  readonly byteBurst: number;
  /**
   * Bytes of all connections with one address. Honest clients do not reach this, because `publishing`
   * delays them earlier. At most `maxWaitingBytesOfAll` can wait there, and the burst is twice that.
   */
  readonly bytesPerAddress: Rate;
  /**
   * Topic filters in all SUBSCRIBE and UNSUBSCRIBE packets of one connection. A nara needs 14.
   */
  readonly maxFilters: number;
  /** Bytes of all filters that one connection subscribes to. Those of a nara with the longest name have 1.2 KB. */
  readonly maxFilterBytes: number;
  /**
   * Length of a filter or a topic: `nara/ledger/…/response` with a name of 63 code points of 4
   * bytes.
   */
  readonly maxTopicBytes: number;
  /** Bytes that may wait for a slow reader, besides the kernel's buffers: 16 full howdys. Villages use the value of the plaza (shared-limits.ts). */
  readonly maxQueuedBytes: number;
  /** Bytes that may wait for all slow readers of the plaza and the villages together. Each may have `readAheadBytes` more. */
  readonly maxQueuedBytesOfAll: number;
  /**
   * While more than this many bytes wait for a reader, it misses the messages that others publish above their shares. Up to
   * 2 MB more may wait in the buffers of the system.
   */
  readonly behindAboveBytes: number;
  /** Where the broker can wait, it is paused while more bytes than this wait for a reader. */
  readonly readAheadBytes: number;
  /**
   * Time between two checks for progress. A client with an unfinished packet or unread data is
   * disconnected if it has made no progress since the last check. 257 KB in a minute is 4 KB/s.
   */
  readonly progressTimeoutMs: number;
  readonly publishing: PublishLimits;
  readonly senderNames: SenderNameLimits;
  /**
   * Requests for old events that reach one nara (`nara/ledger/NAME/request`). A Go nara answers all of
   * them at any length. One address can use a quarter of this.
   */
  readonly eventRequestsPerNara: Rate;
}

/** In how many different names clients may greet others or publish newspapers (sender-names.ts). */
export interface SenderNameLimits {
  /** Names per connection. A connection belongs to one nara, which may be renamed. */
  readonly maxNamesPerClient: number;
  /**
   * New names per address. Names that the address used recently are free. Allows an office or a
   * server with as many naras as the plaza admits, then one newcomer every 10 s.
   */
  readonly newNamesPerAddress: Rate;
}

/**
 * How much clients may publish before their messages are delayed, in bytes a second. Each
 * subscriber gets a copy, so all messages must fit through the slowest page's connection. A nara
 * publishes 2 to 15 messages of up to 3 KB a minute.
 */
export interface PublishLimits {
  /**
   * Added to the size of each message, because even the smallest message costs the broker and all
   * readers some work.
   */
  readonly bytesPerMessage: number;
  /**
   * Added for each client that gets a copy. A tiny message to 1000 clients costs the server 25 ms,
   * so one address can use at most half of a processor core with them.
   */
  readonly bytesPerCopy: number;
  /**
   * One address may always publish this much, whatever others publish. It is enough for 2 very
   * active naras, and for 8 howdys at the same time to 1000 clients. 50 addresses that flood the
   * plaza get 200 KB a second.
   */
  readonly alwaysPerAddress: Rate;
  /**
   * All clients with one address, as in an office or on a server. 200 naras that join within 80 s
   * publish 90 KB a second during that time. 60 naras that join within 10 s publish 2 MB in their
   * first minute (`npm run bench -- mesh`, with `bytesPerMessage`).
   */
  readonly perAddress: Rate;
  /**
   * All addresses together: a quarter of what a page with 1 MB a second can read. A burst fits into
   * the queue of a slow reader (`maxQueuedBytes`).
   */
  readonly ofAll: Rate;
  /**
   * Copies of messages that all clients together get every 20 ms. The server delivers one in 20 to
   * 30 µs and does nothing else in this time. 1000 naras that are all excited publish 35 messages a
   * second (docs/explanation/scale.md), and this is enough for 50.
   */
  readonly copiesPerRound: number;
  /** Bytes that may wait for one client before its connection is no longer read: 4 full howdys. */
  readonly maxWaitingBytes: number;
  /**
   * Bytes that may wait for all clients together, in the plaza and in all villages. Above it, clients are
   * disconnected. Each client is no longer read from when it has used its part of half of this.
   */
  readonly maxWaitingBytesOfAll: number;
}

/**
 * One WebSocket message to the plaza. The largest packet fits. Some clients put everything that they
 * have to send into one message, and 100 howdys of 3 KB fit, too.
 */
export const maxWebSocketMessageBytes = maxFrameBytes + 64 * 1024;
/**
 * How long the `ws` package waits for the other end's answer when it closes a connection itself.
 */
export const webSocketCloseTimeoutMs = 1_000;
/**
 * How much Node reads from a socket after it was paused. It keeps these bytes as a list of pieces,
 * which may have one byte each.
 */
export const readAheadOfPausedBytes = 1024;
/** How many WebSocket frames may arrive, with pings, pongs and empty ones. */
export interface FrameLimits {
  readonly perConnection: Rate;
  readonly perSource: Rate;
  /**
   * Pieces below 16 bytes in which no frame begins. With TLS a client decides how many pieces arrive, and
   * each costs the server as much as a frame. One for each frame is free, because some browsers send
   * the head of a frame by itself.
   */
  readonly maxTinyPieces: number;
  /**
   * Time between two checks for progress. A connection is closed if the message that was unfinished
   * at the last check is still unfinished. 320 KB in a minute is 5 KB/s. It is also closed if the client has
   * not answered the ping that it got at the last check.
   */
  readonly progressTimeoutMs: number;
}

/**
 * A nara sends about 5 frames a second to the plaza, and 128 through its tunnel for a body of 4 MB. A
 * program that acknowledges each message of a busy plaza sends 35 a second, so 256 of them behind one
 * address send 9000.
 */
export const frameLimits: FrameLimits = {
  perConnection: { perSecond: 5_000, burst: 20_000 },
  perSource: { perSecond: 20_000, burst: 100_000 },
  maxTinyPieces: 1_000,
  progressTimeoutMs: 60_000,
};
/** Time for the bytes of one source in one turn of the event loop (reading-turns.ts). */
export const readingMsPerTurn = 10;
/**
 * Requests of one source for pages that the server begins to answer in one turn of the event loop
 * (request-turns.ts). Each takes up to 2 ms.
 */
export const requestsPerTurn = 4;
/**
 * Pieces of less than 512 bytes that may arrive over TLS for one HTTP request, and on any connection that is
 * being closed. Each costs as much as a kilobyte, and browsers send a request in a few.
 */
export const smallPieces = { belowBytes: 512, max: 100 };
/** A longer unfinished message counts for `maxUnfinishedLongMessages`. Naras here publish up to 3 KB. */
export const shortMessageBytes = 64 * 1024;
/** Time for a whole request for a page. Honest browsers need much less. */
export const httpRequestTimeoutMs = 10_000;
/** A renewed certificate is used after this time at the latest. */
export const certificateReadEveryMs = 60_000;
/** How often Node looks for slow requests. Its default of 30 s would be added to their time. */
export const requestsCheckedEveryMs = 2_000;
/** A connection without any byte in either direction is closed after this time. */
export const httpIdleTimeoutMs = 30_000;
/**
 * Requests that a connection may send before it has their answers. Browsers and Go programs wait for
 * each answer before they send the next request. The second one may arrive before Node reports that
 * the first answer was sent. One address can send this many through 1250 connections at the same
 * moment. Parsing them keeps the server busy for 0.4 s.
 */
export const maxUnansweredRequests = 2;
/**
 * Characters in the path and query of a request. Decoders throw an error for each broken escape such as
 * `%ff`, and each takes 11 µs.
 */
export const maxTargetLength = { valid: 4_096, withBrokenEscapes: 256 };
/** Requests with this many headers are refused. Browsers send about 20, and proxies add a few. */
export const maxRequestHeaders = 200;
/** Time for reading a whole answer. The page's largest file has 320 KB, so 3 KB/s are enough. */
export const answerReadTimeoutMs = 120_000;

export const plazaClientLimits: PlazaClientLimits = {
  firstPacketTimeoutMs: 5_000,
  maxPublishBytes: maxFrameBytes + 1024,
  maxOtherPacketBytes: 4 * 1024,
  packetsPerSecond: 200,
  packetBurst: 2_000,
  packetsPerAddress: { perSecond: 10_000, burst: 100_000 },
  bytesPerSecond: 1024 * 1024,
  byteBurst: 8 * 1024 * 1024,
  bytesPerAddress: { perSecond: 1024 * 1024, burst: 64 * 1024 * 1024 },
  maxFilters: 32,
  maxFilterBytes: 2 * 1024,
  maxTopicBytes: 300,
  maxQueuedBytes: 2 * 1024 * 1024,
  maxQueuedBytesOfAll: 256 * 1024 * 1024,
  behindAboveBytes: 256 * 1024,
  readAheadBytes: 64 * 1024,
  progressTimeoutMs: 60_000,
  publishing: {
    bytesPerMessage: 1024,
    bytesPerCopy: 5,
    alwaysPerAddress: { perSecond: 4 * 1024, burst: 64 * 1024 },
    perAddress: { perSecond: 128 * 1024, burst: 1024 * 1024 },
    ofAll: { perSecond: 256 * 1024, burst: 1024 * 1024 },
    copiesPerRound: 1_000,
    maxWaitingBytes: 512 * 1024,
    maxWaitingBytesOfAll: 32 * 1024 * 1024,
  },
  senderNames: { maxNamesPerClient: 4, newNamesPerAddress: { perSecond: 1 / 10, burst: 256 } },
  eventRequestsPerNara: { perSecond: 1 / 15, burst: 12 },
};

/** How many clients may be connected at the same time. */
export interface ClientCountLimits {
  readonly maxClients: number;
  /**
   * Per IPv4 address or IPv6 /64. It is enough for an office with one address. A /56 may have twice
   * as many, a /48 four times (sources.ts).
   */
  readonly maxClientsPerAddress: number;
}

export const plazaClientCounts: ClientCountLimits = {
  maxClients: 1_000,
  maxClientsPerAddress: 256,
};

/**
 * The plazas for the readers of other websites (villages.ts). They share the limits of processor time and
 * of waiting messages with the plaza of the server (shared-limits.ts).
 */
export const villageLimits = {
  maxVillages: 32,
  /**
   * Villages that open. Each takes up to 50 ms, so all together use at most a tenth of a processor core. One
   * address can use a quarter of this.
   */
  openings: { perSecond: 2, burst: 20 } satisfies Rate,
  /**
   * Each address can always open one more village a minute, whatever others open. 100 addresses that do so
   * use another tenth of a processor core.
   */
  openingsAlwaysPerAddress: { perSecond: 1 / 60, burst: 1 } satisfies Rate,
  readers: { maxClients: 200, maxClientsPerAddress: 50 } satisfies ClientCountLimits,
  /**
   * Names in which one address may speak in a village at the same time. It is enough for an office in which
   * 20 people read the same website. A name counts for as long as others may see it online after its last
   * message, so an address cannot collect more readers over time. Readers need up to 5 s to notice the silence.
   */
  namesPerAddress: { max: 20, countedMs: (maxSilenceUncallableS + 5) * 1_000 },
  /**
   * After a message, no new address may use its name for this time. A reader leaves a chau every 15 s, and one
   * may be late. A reader whose address changes must wait this long.
   */
  nameReservedMs: 35_000,
  /** Enough for the first reader to have company. */
  residents: 2,
  /**
   * New residents replace those of a village when they have heard this much together. A nara alone may keep
   * tens of megabytes about invented names, which is too much for the residents of all villages. Each message
   * counts more than its length, because of the records that it causes. With one reader, this takes more
   * than an hour.
   */
  heardByResidents: { maxBytes: 4 * 1024 * 1024, bytesPerMessage: 2 * 1024 },
  /** A reader who goes from page to page meets the same residents again. */
  keptEmptyMs: 60_000,
  /** A nara that has lost its connection is back within 34 s, and leaves a new chau within 5 s more. */
  keptChauMs: 45_000,
  /** Connections that end and leave a chau to publish. All readers of an office may lose theirs together. */
  keptChausPerAddress: { perSecond: 1 / 10, burst: 50 } satisfies Rate,
  /** Chaus of one connection that may cancel a waiting one. Each costs a signature check. A nara sends one every 15 s. */
  chauChecksPerClient: { perSecond: 1 / 5, burst: 2 } satisfies Rate,
  plaza: {
    ...plazaClientLimits,
    maxPublishBytes: 64 * 1024,
    // There are no Go naras, and ours answer only a few of these requests.
    eventRequestsPerNara: { perSecond: 10, burst: 1_000 },
    publishing: {
      ...plazaClientLimits.publishing,
      ofAll: { perSecond: 32 * 1024, burst: 256 * 1024 },
    },
  } satisfies PlazaClientLimits,
};

/**
 * Clients that have sent a part of a long message, and not yet the rest. The server keeps up to 320 KB
 * for each, so 40 MB for all. This holds for WebSocket messages, and again for the MQTT packets in them.
 */
export const maxUnfinishedLongMessages = 128;
/**
 * New connections from one address to the page's server, and as many to the plaza over TCP. A TLS
 * handshake costs the server up to 5 ms, so one address can use a tenth of a processor core. An office
 * of 128 people can load the page at the same time, because a browser opens up to 8 connections.
 */
export const newConnections: Rate = { perSecond: 20, burst: 1_000 };
/**
 * TLS handshakes of one source that the server begins before it has finished the last ones. Together they
 * keep it busy for 40 ms. With 50 ms from the client to the server and back, 160 clients can connect in
 * a second.
 */
export const maxUnfinishedHandshakes = 8;
/**
 * Requests to the page's server from one address. Allows an office of 256 people that load the page
 * at the same time.
 */
export const pageRequests = { perSecond: 50, burst: 8_192 };
/**
 * Requests to the residents' web APIs from one address. Allows a few dashboards that ask every
 * second.
 */
export const webApiRequests = { perSecond: 50, burst: 500 };
/**
 * Warnings about plaza clients, and about refused hosts and origins. Others can cause as many as they
 * like: 20 at the same time, then 6 a minute.
 */
export const clientWarnings = { perSecond: 1 / 10, burst: 20 };
/** How many warnings about refused hosts and origins are remembered, so that none is repeated. */
export const maxLoggedOnce = 100;

/**
 * Parcels of naras that move to another device (meeting-places.ts). All together have at most 64 MB,
 * and one address can use an eighth of the room.
 */
export const movingLimits = {
  /** Enough time to scan or type a code. */
  keptMs: 5 * 60_000,
  maxParcels: 64,
  uploadsPerAddress: { perSecond: 1 / 60, burst: 8 },
};

/**
 * Streams of news for embedded naras. A popular website can have this many readers at the same time.
 * Each of them needs a connection, and the page's server has at most 5000 (connections.ts).
 */
export const embedWatchers: ClientCountLimits = { maxClients: 2_000, maxClientsPerAddress: 500 };

/**
 * Pictures of naras for other websites (cards/cards.ts). Drawing one takes 50 ms, so `drawings` uses at
 * most a tenth of a processor core. One address can use a quarter of that. Each address can always have
 * one more drawn a minute, whatever others use. 100 addresses that do so use another tenth. A picture
 * needs up to 400 KB in both formats.
 */
export const cardLimits = {
  keptMs: 60_000,
  maxKept: 64,
  drawings: { perSecond: 2, burst: 40 },
  alwaysPerAddress: { perSecond: 1 / 60, burst: 1 },
};

/** Time for the whole shutdown, residents' chau included (docs/reference/server.md). */
export const shutdownDeadlineMs = 2_500;
/**
 * Added to the shutdown time when memories must be written. A slow disk writes 100 MB in that time.
 */
export const dumpDeadlineMs = 20_000;
/** Time between two updates of the files beside the souls. A crash loses later changes. */
export const stateFilesWrittenEveryMs = 60_000;
/** The first update comes earlier. By then, the residents have joined and said hey_there. */
export const stateFilesFirstWrittenMs = 20_000;
/** Time between two residents that join, so that not all howdys come at the same time. */
export const residentStaggerMs = 400;
/** A vote about a checkpoint needs six neighbours, so seven residents can vote about each of them. */
export const defaultResidents = 7;
/** More residents on one machine are a load test. The simulation is better for that. */
export const maxResidents = 200;
/** Souls that are minted for each resident. The most different ones are used. */
export const candidatesPerResident = 12;
/** A broker that breaks more often within a minute is not started again. */
export const maxBrokerRestartsPerMinute = 5;
/** After this time without data, the kernel checks whether a TCP connection is still alive. */
export const tcpProbeAfterMs = 30_000;
/** How often the server checks whether its machine has slept. Each sleep costs up to this much uptime. */
export const sleepCheckedEveryMs = 2000;
