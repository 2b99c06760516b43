/**
 * Implements the `Plaza` port with mqtt.js (MQTT 3.1.1), on top of any duplex stream.
 *
 * Each `connect` makes one attempt with a clean session. The adapter sets no last will, queues
 * nothing while offline, publishes no retained messages, and leaves reconnecting to the caller
 * (docs/reference/protocol/presence-and-life.md §1).
 */
import type { Duplex } from "node:stream";
import { bytesToHex } from "@noble/hashes/utils.js";
import type { IClientOptions, MqttClient } from "mqtt";
import type {
  Plaza,
  PlazaAttempt,
  PlazaClosed,
  PlazaError,
  PlazaLink,
} from "../../nara/base/ports.ts";
import { createWatchdog, type Watchdog } from "../../nara/base/watchdog.ts";
import { parseBlockedReason } from "../../shared/server-contract.ts";
import { timers } from "../../shared/watched-fetch.ts";
import { createSystemRandom } from "../random.ts";

/**
 * The default of the reference implementation's MQTT library
 * (docs/reference/protocol/presence-and-life.md §1).
 */
export const keepAliveS = 30;
/**
 * Timeout for a graceful close, in case the broker never acknowledges the last messages or never
 * closes its socket.
 */
const closeTimeoutMs = 2_000;

/**
 * Maximum number of QoS 1 messages in flight. mqtt.js buffers each one until the broker
 * acknowledges it. Naras publish few such messages, so only a broker that never acknowledges them
 * reaches this limit.
 */
const maxUnacknowledged = 100;

/** The CONNACK return code "server unavailable" (MQTT 3.1.1 §3.2.2.3). */
export const serverUnavailable = 3;
/** The SUBACK return code for a rejected topic filter (MQTT 3.1.1 §3.9.3). */
const subscribeFailure = 0x80;

/** The transport of one MQTT session. */
export interface BrokerConnection {
  /** Accepts writes even before the connection is open. */
  readonly stream: Duplex;
  /**
   * Resolves to the reason why the connection closed, if known. Call it only after the stream has
   * closed.
   */
  explain(): Promise<PlazaError | undefined>;
  /** Returns how the server turned this client away, if it did. Call it only after `explain`. */
  refusal?(): Omit<PlazaClosed, "error"> | undefined;
}

export interface MqttPlazaOptions {
  /** The broker's URL, without credentials. */
  readonly address: string;
  readonly user?: string | undefined;
  readonly password?: string | undefined;
  /** The client class of mqtt.js. By default, it is imported on demand. */
  readonly clientClass?: typeof MqttClient;
  openConnection(): BrokerConnection;
}

/**
 * Loads mqtt.js on demand, as scripts/mqtt/plugin.mjs bundles it. Keeping the library in a separate
 * chunk makes the nara appear half a second earlier on a slow connection.
 */
export const loadMqttJs = async () => (await import("mqtt")).default;

export function createMqttPlaza(settings: MqttPlazaOptions): Plaza {
  return {
    address: settings.address,
    connect: (attempt) => openLink(settings, attempt),
  };
}

function openLink(settings: MqttPlazaOptions, attempt: PlazaAttempt): PlazaLink {
  let state: "opening" | "open" | "closing" | "closed" = "opening";
  let client: MqttClient | undefined;
  let unacknowledged = 0;
  /**
   * One entry per outstanding PINGREQ, with the callbacks that wait for its PINGRESP. Brokers
   * respond in order.
   */
  const pings: (() => void)[][] = [];
  /** The subscriptions that were requested together, and will share one SUBSCRIBE packet. */
  const subscriptions: { readonly filter: string; resolve(isGranted: boolean): void }[] = [];
  let firstError: unknown;
  let watchdog: Watchdog | undefined;
  let hasStalled = false;
  let markEnded = (): void => {};
  const ended = new Promise<void>((resolve) => {
    markEnded = resolve;
  });

  const finish = async (connection?: BrokerConnection): Promise<void> => {
    if (state === "closed") return;
    const [isClosedLocally, wasOpen] = [state === "closing", state === "open"];
    state = "closed";
    watchdog?.stop();
    const stall: PlazaError = wasOpen
      ? { code: "silent" }
      : { code: "timeout", address: settings.address };
    const ownReason = isClosedLocally
      ? parseCloseReason(leftReason)
      : hasStalled
        ? stall
        : undefined;
    const explanation = ownReason ?? (await connection?.explain());
    const error = describeMqttError(firstError);
    markEnded();
    attempt.onClosed({
      error: hasSpecificReturnCode(firstError) ? error : (explanation ?? error),
      ...connection?.refusal?.(),
    });
  };

  const start = async (): Promise<void> => {
    const Client = await (settings.clientClass ??
      loadMqttJs().then(({ MqttClient }) => MqttClient));
    if (state !== "opening") return;
    const connection = settings.openConnection();
    client = new Client(() => connection.stream, optionsOf(settings, attempt.clientId));
    watchdog = createWatchdog({ clock: timers, probe: () => client?.sendPing(), onStalled });
    watchdog.expect();
    // On a slow link, a PINGRESP may be queued behind many messages. The watchdog counts those too.
    client.onKeepaliveTimeout = client.sendPing;
    // Watch for CONNACK directly. The `connect` event fires several timers later, because mqtt.js
    // first checks its message store.
    client.on("packetreceive", ({ cmd }) => {
      watchdog?.feed();
      if (cmd === "connack") queueMicrotask(open);
      if (cmd === "pingresp") for (const onResponse of pings.shift() ?? []) onResponse();
    });
    client.on("packetsend", ({ cmd }) => {
      if (cmd === "pingreq") pings.push([]);
      if (cmd === "pingreq" || cmd === "subscribe") watchdog?.expect();
    });
    client.on("message", (topic, payload, { retain }) => {
      const frame = { topic, payload: Uint8Array.from(payload), retained: retain };
      // Call the handler in a microtask, because mqtt.js stops reading if one of its listeners
      // throws.
      queueMicrotask(() => {
        if (state === "open" || state === "closing") attempt.onFrame(frame);
      });
    });
    client.on("error", (error) => {
      firstError ??= error;
      destroy();
    });
    client.on("close", () => void finish(connection));
  };

  const open = (): void => {
    if (state !== "opening" || !client?.connected) return;
    state = "open";
    attempt.onOpen();
  };

  const destroy = (): void => {
    client?.end(true);
    client?.stream.destroy();
  };

  const onStalled = (): void => {
    hasStalled = true;
    destroy();
  };

  const sendSubscriptions = (): void => {
    const batch = subscriptions.splice(0);
    const settle = (codes: readonly unknown[] = []): void => {
      for (const [index, { resolve }] of batch.entries())
        resolve(Number(codes[index]) < subscribeFailure);
    };
    const filters = batch.map(({ filter }) => filter);
    if (client === undefined || state !== "open") settle();
    else
      client.subscribe(filters, { qos: 0 }, (_error, _grants, suback) => settle(suback?.granted));
  };

  start().catch((error: unknown) => {
    firstError ??= error;
    return finish();
  });

  return {
    subscribe: (filter) =>
      new Promise((resolve) => {
        if (state !== "open") return resolve(false);
        if (subscriptions.push({ filter, resolve }) === 1) queueMicrotask(sendSubscriptions);
      }),
    ping: () =>
      new Promise((resolve) => {
        if (client === undefined || state !== "open") return;
        client.once("packetreceive", () => resolve());
        client.sendPing();
      }),
    whenRead: () =>
      new Promise((resolve) => {
        if (client === undefined || state !== "open") return;
        client.sendPing();
        pings.at(-1)?.push(resolve);
      }),
    publish: (topic, payload, qos) => {
      if (!client?.connected || state !== "open") return false;
      if (qos === 1 && unacknowledged >= maxUnacknowledged) return false;
      unacknowledged += qos;
      client.publish(topic, payload as Buffer, { qos }, () => {
        unacknowledged -= qos;
      });
      return true;
    },
    close: () => {
      if (state === "opening" || state === "open") {
        const isOpen = state === "open";
        state = "closing";
        if (client === undefined) queueMicrotask(() => void finish());
        else if (isOpen) client.end();
        else destroy();
        const deadline = setTimeout(destroy, closeTimeoutMs);
        void ended.then(() => clearTimeout(deadline));
      }
      return ended;
    },
  };
}

const optionsOf = ({ user, password }: MqttPlazaOptions, clientId: string): IClientOptions => ({
  clientId,
  protocolVersion: 4,
  clean: true,
  keepalive: keepAliveS,
  reconnectPeriod: 0,
  resubscribe: false,
  queueQoSZero: false,
  timerVariant: "native",
  // Do not precompute the encodings of all 16-bit numbers, which costs time and memory.
  writeCache: false,
  ...(user === undefined ? {} : { username: user }),
  ...(password === undefined ? {} : { password }),
});

/**
 * Returns whether the error has a CONNACK return code that explains the rejection. "Server
 * unavailable" does not count, because in that case the WebSocket close reason is more specific.
 */
function hasSpecificReturnCode(error: unknown): boolean {
  const code = typeof error === "object" && error !== null && "code" in error ? error.code : 0;
  return typeof code === "number" && code !== 0 && code !== serverUnavailable;
}

// ── Client ids ───────────────────────────────────────────────────────────────────────────────

/**
 * A client id starts with the nara's name, truncated to this length, to make the broker's log
 * readable.
 */
const maxNameLength = 32;
/** 96 random bits make the id unguessable. */
const randomByteCount = 12;

/**
 * Returns a new client id that consists of the name and a random suffix, such as `alice-5f0c…`.
 *
 * Accents are stripped and other special characters become `_`, because NATS rejects ids with dots,
 * spaces or wildcards. The id must be unguessable, because a broker disconnects a client when
 * another client connects with the same id.
 */
export function newClientId(name: string): string {
  const withoutAccents = name.normalize("NFKD").replace(/\p{M}/gu, "");
  const plain = withoutAccents.replace(/[^A-Za-z0-9_-]/gu, "_").slice(0, maxNameLength);
  return `${plain}-${bytesToHex(createSystemRandom().bytes(randomByteCount))}`;
}

/** Wraps a plaza so that each connection uses a new, unguessable client id. */
export const withNewClientIds = (plaza: Plaza): Plaza => ({
  ...plaza,
  connect: (attempt) => plaza.connect({ ...attempt, clientId: newClientId(attempt.clientId) }),
});

// ── Errors of mqtt.js and of sockets ──

/**
 * Messages for Node's socket error codes. They never appear in a browser, and are therefore not
 * translated.
 */
const networkReasons: Readonly<Record<string, string>> = {
  ECONNREFUSED: "connection refused by",
  ENOTFOUND: "host not found:",
  EAI_AGAIN: "DNS lookup failed for host:",
  ETIMEDOUT: "timed out connecting to",
  EHOSTUNREACH: "there is no route to",
  ENETUNREACH: "there is no route to",
  ECONNRESET: "connection reset by",
  EPIPE: "connection reset by",
};

/**
 * The topic on which a nara registers its last will with the broker of a website village. The
 * broker intercepts these messages and does not deliver them to clients. The payload is a signed
 * chau event, or empty to withdraw the previous one.
 */
export const lastWillTopic = "chau";
/** The same for a guest that ends with its page. The broker does not wait for it to reconnect. */
export const immediateWillTopic = "chau/now";

export const leftReason = "left the plaza";
/**
 * The WebSocket close code that a nara server sends if it cannot reach its upstream broker. The
 * close reason has the details. The code is in the private-use range (RFC 6455 §7.4.2).
 */
export const noBrokerCode = 4502;
/**
 * The WebSocket close codes with which a server rejects a client: "policy violation" and "try again
 * later".
 */
export const rejectionCloseCodes: readonly number[] = [1008, 1013];

/** Classifies an error from mqtt.js or its stream. */
export function describeMqttError(error: unknown): PlazaError {
  const { code, message = "" } = readErrorFields(error);
  return typeof code === "number"
    ? { code: "refused", returnCode: code }
    : { code: "lost", detail: message };
}

/**
 * Explains an error of a Node socket for the server's log, including DNS and TLS errors.
 *
 * @param address the broker's URL, without credentials
 */
export function describeNodeSocketError(error: unknown, address: string): PlazaError {
  const { code, message = "" } = readErrorFields(error);
  const detail = typeof code === "string" && explainSocketCode(code, message, address);
  return detail ? { code: "closed", detail } : describeMqttError(error);
}

function explainSocketCode(code: string, message: string, address: string): string | undefined {
  const known = networkReasons[code];
  if (known !== undefined) return `${known} ${address}`;
  // An alert comes from the other side (RFC 8446 §6). During a write, Node reports it as EPROTO.
  if (/^ERR_SSL_.*ALERT_/.test(code) || /SSL routines.* alert /.test(message))
    return `the broker at ${address} refused our TLS handshake (${code}). If it requires a client certificate, ask its owner for a password instead`;
  if (/CERT|SELF_SIGNED|ISSUER|ALTNAME|UNABLE_TO_VERIFY|^ERR_TLS/.test(code))
    return `nara-tab refused the certificate of ${address} (${code}). ${certificateRemedy(code)}, or skip the check with --plaza-insecure, as Go naras do`;
  if (code === "EPROTO" || code.startsWith("ERR_SSL")) return `${address} does not support TLS`;
  return undefined;
}

function certificateRemedy(code: string): string {
  if (code.includes("ALTNAME")) return "Use the host name that the certificate is for";
  if (/EXPIRED|NOT_YET_VALID/.test(code))
    return "Check this machine's clock, have the certificate renewed";
  return "Name the PEM file of its CA in NODE_EXTRA_CA_CERTS";
}

/** Parses the reason with which a server has closed a connection. */
export function parseCloseReason(detail: string): PlazaError {
  const block = parseBlockedReason(detail);
  return block ? { code: "blocked", contact: block.contact } : { code: "closed", detail };
}

/**
 * Classifies a WebSocket `close` event. Returns undefined if an established connection closed
 * without a reason.
 *
 * @param opened whether the socket had been open
 */
export function describeWebSocketClose(
  closed: { readonly code: number; readonly reason: string },
  opened: boolean,
  address: string,
): PlazaError | undefined {
  const detail = closed.reason.replace(/[\p{C}\s]+/gu, " ").trim();
  if (closed.code === noBrokerCode) return { code: "no-broker", detail };
  if (closed.code === 1001) return { code: "going-away" };
  if (closed.code === 1012) return { code: "restarting", detail };
  if (detail !== "") return parseCloseReason(detail);
  return opened ? undefined : { code: "no-response", address };
}

function readErrorFields(error: unknown): {
  readonly code: string | number | undefined;
  readonly message: string | undefined;
} {
  if (typeof error !== "object" || error === null) return { code: undefined, message: undefined };
  const code = "code" in error ? error.code : undefined;
  const message = "message" in error ? error.message : undefined;
  return {
    code: typeof code === "string" || typeof code === "number" ? code : undefined,
    message: typeof message === "string" ? message.slice(0, 120) : undefined,
  };
}
