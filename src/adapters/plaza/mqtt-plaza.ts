/**
 * Connects to a plaza with mqtt.js (MQTT 3.1.1), over any stream. Each `connect` is one attempt with a
 * clean session. It has no will, queues and retains nothing, and does not reconnect
 * (docs/reference/protocol/presence-and-life.md §1).
 */
import type { Duplex } from "node:stream";
import { bytesToHex } from "@noble/hashes/utils.js";
import type { IClientOptions, MqttClient } from "mqtt";
import type { Plaza, PlazaAttempt, PlazaLink } from "../../nara/base/ports.ts";
import { type CurrentTexts, english, type Texts } from "../../nara/base/texts.ts";
import { createSystemRandom } from "../random.ts";

/** docs/reference/protocol/presence-and-life.md §1: the reference's library defaults. */
const keepAliveS = 30;
const connectTimeoutMs = 10_000;
/**
 * Longest time for closing the connection. The broker may not acknowledge the last messages, or may not
 * close its socket.
 */
const closeTimeoutMs = 2_000;

/**
 * mqtt.js keeps each message of QoS 1 until the broker acknowledges it. Naras publish few of them, so this
 * many wait only at a broker that does not acknowledge any.
 */
const maxUnacknowledged = 100;

/** CONNACK return code of MQTT 3.1.1 §3.2.2.3. */
const serverUnavailable = 3;
/** §3.9.3: a SUBACK's code for a filter that is refused. */
const refusedFilter = 0x80;

/** A connection to a broker, for one session. */
export interface BrokerConnection {
  /** Accepts bytes even before the connection is open. */
  readonly stream: Duplex;
  /** Why the connection closed, if it is known. To be called after it has closed. */
  explain(): Promise<string | undefined>;
  /** To be called after `explain`. */
  isRefused?(): boolean;
}

export interface MqttPlazaSettings {
  /** Without credentials. */
  readonly address: string;
  readonly user?: string | undefined;
  readonly password?: string | undefined;
  /**
   * Whether mqtt.js computes the bytes of 65,536 numbers before its first packet. This is worth it for
   * programs that write many packets. It applies to the whole process.
   */
  readonly writeCache: boolean;
  /** The language of the reasons for closing. The default is English. */
  readonly texts?: CurrentTexts | undefined;
  openConnection(): BrokerConnection;
}

/** Loads mqtt.js. It has its own file in the built page, so that a page shows its nara half a second earlier on a slow link. */
export const loadMqttJs = async () => (await import("mqtt")).default;

export function createMqttPlaza(settings: MqttPlazaSettings): Plaza {
  return {
    address: settings.address,
    connect: (attempt) => openLink(settings, attempt),
  };
}

function openLink(settings: MqttPlazaSettings, attempt: PlazaAttempt): PlazaLink {
  let life: "opening" | "open" | "closing" | "closed" = "opening";
  let client: MqttClient | undefined;
  let unacknowledged = 0;
  /** For each ping without an answer, those who wait for it. Brokers answer in order. */
  const pings: (() => void)[][] = [];
  let fault: unknown;
  let connectDeadline: ReturnType<typeof setTimeout> | undefined;
  let hasTimedOut = false;
  let markEnded = (): void => {};
  const ended = new Promise<void>((resolve) => {
    markEnded = resolve;
  });

  const finish = async (connection?: BrokerConnection): Promise<void> => {
    if (life === "closed") return;
    const [weLeft, wasOpen] = [life === "closing", life === "open"];
    life = "closed";
    clearTimeout(connectDeadline);
    const explanation = weLeft ? leftReason : await connection?.explain();
    const texts = settings.texts?.() ?? english;
    const { silentPlaza, timeout } = texts.unreachable;
    const silence = wasOpen ? silentPlaza : timeout(settings.address);
    const faultReason = hasTimedOut ? silence : reasonOf(fault, texts);
    markEnded();
    attempt.onClosed({
      reason: explainsRefusal(fault) ? faultReason : (explanation ?? faultReason),
      ...(connection?.isRefused?.() && { isRefused: true }),
    });
  };

  const start = async (): Promise<void> => {
    const mqttJs = await loadMqttJs();
    if (life !== "opening") return;
    const connection = settings.openConnection();
    client = new mqttJs.MqttClient(() => connection.stream, optionsOf(settings, attempt.clientId));
    // mqtt.js has such timeouts too, but its errors for them have no code.
    connectDeadline = setTimeout(giveUp, connectTimeoutMs);
    waitForLatePingAnswers(client, giveUp);
    // The `connect` event comes several timers later, because mqtt.js first looks for stored messages.
    client.on("packetreceive", ({ cmd }) => {
      if (cmd === "connack") queueMicrotask(open);
      if (cmd === "pingresp") for (const onAnswer of pings.shift() ?? []) onAnswer();
    });
    client.on("packetsend", ({ cmd }) => cmd === "pingreq" && pings.push([]));
    client.on("message", (topic, payload, { retain }) => {
      const frame = { topic, payload: Uint8Array.from(payload), retained: retain };
      // Called outside mqtt.js, because it stops reading after an error in a handler.
      queueMicrotask(() => {
        if (life === "open" || life === "closing") attempt.onFrame(frame);
      });
    });
    client.on("error", (error) => {
      fault ??= error;
      drop();
    });
    client.on("close", () => void finish(connection));
  };

  const open = (): void => {
    if (life !== "opening" || !client?.connected) return;
    life = "open";
    clearTimeout(connectDeadline);
    attempt.onOpen();
  };

  const drop = (): void => {
    client?.end(true);
    client?.stream.destroy();
  };

  const giveUp = (): void => {
    hasTimedOut = true;
    drop();
  };

  start().catch((error: unknown) => {
    fault ??= error;
    return finish();
  });

  return {
    subscribe: (filter) =>
      new Promise((resolve) => {
        if (client === undefined || life !== "open") return resolve(false);
        client.subscribe(filter, { qos: 0 }, (error, granted) => {
          resolve(error == null && granted?.[0] !== undefined && granted[0].qos < refusedFilter);
        });
      }),
    ping: () =>
      new Promise((resolve) => {
        if (client === undefined || life !== "open") return;
        client.once("packetreceive", () => resolve());
        client.sendPing();
      }),
    whenRead: () =>
      new Promise((resolve) => {
        if (client === undefined || life !== "open") return;
        client.sendPing();
        pings.at(-1)?.push(resolve);
      }),
    publish: (topic, payload, qos) => {
      if (!client?.connected || life !== "open") return false;
      if (qos === 1 && unacknowledged >= maxUnacknowledged) return false;
      unacknowledged += qos;
      client.publish(topic, payload as Buffer, { qos }, () => {
        unacknowledged -= qos;
      });
      return true;
    },
    close: () => {
      if (life === "opening" || life === "open") {
        const isOpen = life === "open";
        life = "closing";
        if (client === undefined) queueMicrotask(() => void finish());
        else if (isOpen) client.end();
        else drop();
        const deadline = setTimeout(drop, closeTimeoutMs);
        void ended.then(() => clearTimeout(deadline));
      }
      return ended;
    },
  };
}

/**
 * On a slow link, the answer to a ping may wait behind many messages, and mqtt.js would close the connection.
 * Those messages show that it works. So ping again, which also tells the broker that this client is alive.
 */
function waitForLatePingAnswers(client: MqttClient, giveUp: () => void): void {
  let hasHeardSincePing = false;
  client.on("message", () => {
    hasHeardSincePing = true;
  });
  client.on("packetsend", ({ cmd }) => {
    if (cmd === "pingreq") hasHeardSincePing = false;
  });
  client.onKeepaliveTimeout = () => (hasHeardSincePing ? client.sendPing() : giveUp());
}

const optionsOf = (
  { user, password, writeCache }: MqttPlazaSettings,
  clientId: string,
): IClientOptions => ({
  clientId,
  protocolVersion: 4,
  clean: true,
  keepalive: keepAliveS,
  reconnectPeriod: 0,
  resubscribe: false,
  queueQoSZero: false,
  timerVariant: "native",
  writeCache,
  ...(user === undefined ? {} : { username: user }),
  ...(password === undefined ? {} : { password }),
});

/**
 * Whether the broker's code explains the refusal. Code 3 does not: the WebSocket's close reason has more
 * details.
 */
function explainsRefusal(fault: unknown): boolean {
  const code = typeof fault === "object" && fault !== null && "code" in fault ? fault.code : 0;
  return typeof code === "number" && code !== 0 && code !== serverUnavailable;
}

// ── Client ids ───────────────────────────────────────────────────────────────────────────────

/** The name helps to read the broker's log. */
const maxNameLength = 32;
/** 96 bits that nobody guesses. */
const randomByteCount = 12;

/**
 * The name and a random part, as `alice-5f0c…`. Accents are left out, other letters and dots
 * become `_`, because NATS refuses ids with dots, spaces and wildcards. The id must be unguessable,
 * because a broker disconnects a client when another one connects with the same id.
 */
export function newClientId(name: string): string {
  const withoutAccents = name.normalize("NFKD").replace(/\p{M}/gu, "");
  const plain = withoutAccents.replace(/[^A-Za-z0-9_-]/gu, "_").slice(0, maxNameLength);
  return `${plain}-${bytesToHex(createSystemRandom().bytes(randomByteCount))}`;
}

/** The same plaza, where each connection has an id that nobody can guess. */
export const withNewClientIds = (plaza: Plaza): Plaza => ({
  ...plaza,
  connect: (attempt) => plaza.connect({ ...attempt, clientId: newClientId(attempt.clientId) }),
});

// ── Errors of libraries and sockets, as one short sentence for a user ────────────────────────

/** Only Node has these codes, so no page shows them. */
const networkReasons: Readonly<Record<string, string>> = {
  ECONNREFUSED: "no response from",
  ENOTFOUND: "there is no such host:",
  EAI_AGAIN: "the host's name cannot be looked up:",
  ETIMEDOUT: "timed out connecting to",
  EHOSTUNREACH: "there is no route to",
  ENETUNREACH: "there is no route to",
  ECONNRESET: "the connection was cut by",
  EPIPE: "the connection was cut by",
};

export const leftReason = "left the plaza";
/**
 * A server closes WebSockets with this code if it cannot reach its broker. The reason has the details.
 * The code is from the range for private use (RFC 6455 §7.4.2).
 */
export const noBrokerCode = 4502;
/** The close codes "policy violation" and "try again later". */
export const refusalCodes: readonly number[] = [1008, 1013];

export function reasonOf(fault: unknown, { unreachable }: Texts = english): string {
  const { code, message = "" } = faultParts(fault);
  return typeof code === "number" ? unreachable.refused(code) : unreachable.lost(message);
}

/**
 * The same for the sockets of Node, which say more.
 *
 * @param address of the plaza, without credentials
 */
export function reasonOfNodeSocket(fault: unknown, address: string): string {
  const { code } = faultParts(fault);
  if (typeof code === "string") {
    const known = networkReasons[code];
    if (known !== undefined) return `${known} ${address}`;
    if (/CERT|SELF_SIGNED|ISSUER|ALTNAME|^ERR_TLS/.test(code)) {
      return `the certificate of ${address} is not valid (${code})`;
    }
    if (code === "EPROTO" || code.startsWith("ERR_SSL")) return `${address} does not speak TLS`;
  }
  return reasonOf(fault);
}

/** A server has answered the request for a WebSocket with this HTTP status. */
export const reasonOfHttpAnswer = (status: number | undefined, address: string): string =>
  `${address} answers, but not with a plaza (HTTP ${status})`;

/**
 * Why a WebSocket closed, if its `close` event says it.
 *
 * @param opened the socket was open before.
 */
export function reasonOfWebSocket(
  closed: { readonly code: number; readonly reason: string },
  opened: boolean,
  address: string,
  { unreachable }: Texts = english,
): string | undefined {
  const reason = closed.reason.replace(/[\p{C}\s]+/gu, " ").trim();
  if (closed.code === noBrokerCode) return unreachable.noBroker(reason);
  if (closed.code === 1001) return unreachable.goingAway;
  if (closed.code === 1012) return unreachable.restarting(reason);
  if (reason !== "") return unreachable.closedByPlaza(reason);
  return opened ? undefined : unreachable.nobodyAnswers(address);
}

function faultParts(fault: unknown): {
  readonly code: string | number | undefined;
  readonly message: string | undefined;
} {
  if (typeof fault !== "object" || fault === null) return { code: undefined, message: undefined };
  const code = "code" in fault ? fault.code : undefined;
  const message = "message" in fault ? fault.message : undefined;
  return {
    code: typeof code === "string" || typeof code === "number" ? code : undefined,
    message: typeof message === "string" ? message.slice(0, 120) : undefined,
  };
}
