/**
 * The one connection of a server to NATS, for its bus and its store. If a node ends or hangs, it moves to the next.
 *
 * The reconnection of the NATS client is off. It has one password for all addresses, and waits for ever to empty
 * its socket to a node that hangs.
 */
import { X509Certificate } from "node:crypto";
import { createConnection, isIP } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { connect as connectTls, createSecureContext } from "node:tls";
import {
  type Authenticator,
  connect,
  credsAuthenticator,
  type NatsConnection,
  nkeyAuthenticator,
  PermissionViolationError,
  tokenAuthenticator,
  usernamePasswordAuthenticator,
} from "@nats-io/transport-node";
import {
  parseUrlWithCredentials,
  type UrlWithCredentials,
} from "../../adapters/plaza/plaza-url.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import { accept, errorMessage, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Cancel, Log } from "../../nara/base/ports.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import { createWarn } from "../base/context.ts";
import { readTextFile } from "../base/file-system.ts";
import { hostOfUrl } from "../base/network-address.ts";

export interface NatsLinkOptions {
  /** Each is `nats://[user:password@]host[:port]` or `tls://…`. */
  readonly urls: readonly string[];
  readonly credentials?: NatsCredentialOptions;
  readonly log: Log;
}

export interface NatsLink {
  /** Undefined between two nodes. */
  connection(): NatsConnection | undefined;
  /** Calls the listener when a connection is lost, and when there is a new one. */
  onChange(listener: () => void): Cancel;
  /** "" unless there has been no connection for some time. */
  trouble(): string;
  /** Calls the listener when `trouble` begins. */
  onLost(listener: (reason: string) => void): Cancel;
  close(): Promise<void>;
}

interface NatsNode {
  readonly address: UrlWithCredentials;
  readonly connection: NatsConnection;
}

/** All subjects of the bus, and the inbox for responses, begin with this. */
export const subjectRoot = "nara.2";

const defaultPort = 4222;
const checkEveryMs = 500;
const pingTimeoutMs = 2_500;
const connectTimeoutMs = 2_000;
/** Trouble disconnects all clients of the plazas, so a move to another node must be none. */
const troubleAfterMs = 10_000;

/** Refuses if no address answers now. Later it tries for ever. */
export async function openNatsLink({
  urls,
  credentials = {},
  log,
}: NatsLinkOptions): Promise<Outcome<NatsLink>> {
  const addresses: UrlWithCredentials[] = [];
  for (const parsed of urls.map(parseNatsUrl)) {
    if (!parsed.ok) return parsed;
    addresses.push(parsed.value);
  }
  const first = await connectToFirst(addresses, credentials);
  if (!first.ok) return first;
  const [changes, losses] = [createListeners<void>(), createListeners<string>()];
  const warn = (text: string): void => log({ level: "warn", service: "nats", text });
  const warnRarely = createWarn(log, () => performance.now());
  let node = first.value;
  let trouble = "";
  let isClosed = false;

  async function replaceNode(): Promise<void> {
    const lost = node.address;
    const cause = await node.connection.closed();
    warn(`NATS at ${nameOf(lost)} is lost${cause ? `: ${cause.message}` : ""}`);
    const timer = setTimeout(() => {
      trouble = `NATS cannot be reached at ${addresses.map(nameOf).join(", ")}`;
      warn(trouble);
      losses.notify(trouble);
    }, troubleAfterMs).unref();
    while (!isClosed && node.connection.isClosed()) {
      const others = addresses.filter((address) => address !== lost);
      const next = await connectToFirst([...others, lost], credentials);
      if (next.ok) node = next.value;
      else {
        if (trouble !== "") warnRarely("nats", next.refusal);
        await sleep(checkEveryMs, undefined, { ref: false });
      }
    }
    clearTimeout(timer);
    trouble = "";
    if (isClosed) return node.connection.close();
    changes.notify();
    warn(`NATS is back, at ${nameOf(node.address)}`);
  }

  /** NATS reports some errors without a reference to their cause, such as the limit on subscriptions. */
  async function logErrors(connection: NatsConnection): Promise<void> {
    for await (const status of connection.status()) {
      // Permissions are probed at the start, which reports them in one line.
      if (status.type === "error" && !(status.error instanceof PermissionViolationError))
        warnRarely("nats", `NATS reports: ${status.error.message}`);
    }
  }

  async function watch(): Promise<void> {
    while (!isClosed) {
      void logErrors(node.connection);
      while (await answersPing(node.connection))
        await sleep(checkEveryMs, undefined, { ref: false });
      await node.connection.close();
      changes.notify();
      if (!isClosed) await replaceNode();
    }
  }

  void watch();
  return accept({
    connection: () => (node.connection.isClosed() ? undefined : node.connection),
    onChange: changes.add,
    trouble: () => trouble,
    onLost: losses.add,
    async close() {
      isClosed = true;
      await node.connection.close();
    },
  });
}

/** The files of the credentials are read each time, so they can be rotated without a restart. */
async function connectToFirst(
  addresses: readonly UrlWithCredentials[],
  options: NatsCredentialOptions,
): Promise<Outcome<NatsNode>> {
  const credentials = loadNatsCredentials(options);
  if (!credentials.ok) return credentials;
  const { authenticator, tls } = credentials.value;
  const refusals: string[] = [];
  // All are asked at the same time, so that several nodes that hang cost one timeout.
  const probes = addresses.map((address) => [address, greetingProblem(address.url, tls)] as const);
  for (const [address, greeting] of probes) {
    const { url } = address;
    try {
      const problem = await greeting;
      if (problem !== "") throw new Error(problem);
      // Without `host`, Node would verify the certificate of an IP address against "localhost".
      const tlsOptions = { ...tls, host: hostOfUrl(url) };
      const connection = await connect({
        servers: url.host,
        authenticator: authenticator ?? authenticatorOfUrl(address),
        ...(url.protocol === "tls:" || tls !== undefined ? { tls: tlsOptions } : {}),
        inboxPrefix: `${subjectRoot}.inbox`,
        name: "nara-tab",
        noEcho: true,
        reconnect: false,
        timeout: connectTimeoutMs,
      });
      if (connection.info?.jetstream) return accept({ address, connection });
      await connection.close();
      throw new Error("it has no JetStream. Start it with --jetstream");
    } catch (error) {
      refusals.push(`NATS at ${nameOf(address)} cannot be used: ${explainError(error)}`);
    }
  }
  return refuse(refusals.join("; "));
}

function explainError(error: unknown): string {
  const message = errorMessage(error);
  if (/self.signed|unable to (verify|get)/.test(message))
    return `${message}. Give the certificate of its CA with --nats-tlsca`;
  if (/alert (bad certificate|certificate|unknown ca)/.test(message))
    return "it requires a valid client certificate (--nats-tlscert and --nats-tlskey)";
  if (/wrong version number/.test(message)) return "it does not expect --nats-tlsfirst";
  if (/Authorization Violation/.test(message))
    return `${message}. The credentials are missing, wrong or expired`;
  return message;
}

/** "" if the node greets a new socket. The NATS client could leave its socket open if it does not. */
function greetingProblem(url: URL, tls: NatsCredentials["tls"]): Promise<string> {
  const target = { host: hostOfUrl(url), port: Number(url.port || defaultPort) };
  const servername = isIP(target.host) ? "" : target.host;
  const socket = tls?.handshakeFirst
    ? connectTls({ ...target, ...tls, servername })
    : createConnection(target);
  return new Promise<string>((resolve) => {
    socket.setTimeout(connectTimeoutMs, () => {
      const mayAwaitTls = !socket.connecting && !tls?.handshakeFirst;
      resolve(mayAwaitTls ? "timeout. If it has handshake_first, add --nats-tlsfirst" : "timeout");
    });
    socket.on("data", () => resolve(""));
    socket.on("error", (error) => resolve(errorMessage(error) || "connection failed"));
    socket.on("close", () => resolve("connection closed"));
  }).finally(() => socket.destroy());
}

/** NATS answers when it has handled everything that was sent before. */
export function answersPing(connection: NatsConnection): Promise<boolean> {
  return new Promise((resolve) => {
    // If this process was busy, the answer may wait in the socket. It is read before an immediate.
    const timer = setTimeout(() => setImmediate(resolve, false), pingTimeoutMs);
    void Promise.allSettled([connection.flush()]).then(([{ status }]) => {
      clearTimeout(timer);
      resolve(status === "fulfilled");
    });
  });
}

const nameOf = ({ url }: UrlWithCredentials): string => `${url.protocol}//${url.host}`;

/** The options `--nats-…`, which are named after those of the `nats` CLI. */
export interface NatsCredentialOptions {
  readonly natsUser?: string | undefined;
  readonly natsPassword?: string | undefined;
  readonly natsToken?: string | undefined;
  readonly natsNkey?: string | undefined;
  readonly natsCreds?: string | undefined;
  readonly natsTlsca?: string | undefined;
  readonly natsTlscert?: string | undefined;
  readonly natsTlskey?: string | undefined;
  readonly natsTlsfirst?: boolean;
}

export interface NatsCredentials {
  /** Undefined if the options have no credentials. Those in the URL then apply. */
  readonly authenticator: Authenticator | undefined;
  /** Undefined if no option requires TLS. */
  readonly tls: { ca?: string; cert?: string; key?: string; handshakeFirst?: true } | undefined;
}

export function parseNatsUrl(text: string): Outcome<UrlWithCredentials> {
  const parsed = parseUrlWithCredentials(text);
  return parsed !== undefined && /^(nats|tls):\/\/[^/?#]+\/?$/.test(parsed.url.href)
    ? accept(parsed)
    : refuse("each address must be like nats://HOST:4222 or tls://USER:PASSWORD@HOST:4222");
}

/** As in all NATS clients, a user without a password is a token. */
function authenticatorOfUrl({ user, password }: UrlWithCredentials): Authenticator[] {
  if (user === undefined) return [];
  return [password ? usernamePasswordAuthenticator(user, password) : tokenAuthenticator(user)];
}

/**
 * The addresses, credentials and TLS settings with which a server connects to NATS. No error quotes any of them.
 *
 * Reads and validates the files that the options name.
 */
function loadNatsCredentials(options: NatsCredentialOptions): Outcome<NatsCredentials> {
  try {
    return accept({ authenticator: loadAuthenticator(options), tls: loadTls(options) });
  } catch (error) {
    if (error instanceof CredentialsError) return refuse(error.message);
    throw error;
  }
}

class CredentialsError extends Error {}

function loadAuthenticator(options: NatsCredentialOptions): Authenticator | undefined {
  const { natsUser, natsPassword, natsToken, natsNkey, natsCreds } = options;
  if (natsUser !== undefined) return usernamePasswordAuthenticator(natsUser, natsPassword);
  if (natsToken !== undefined) return tokenAuthenticator(natsToken);
  if (natsNkey !== undefined) {
    return loadFile("--nats-nkey", natsNkey, "the NKey seed of a user (SU…)", (text) =>
      validateSigning(nkeyAuthenticator(utf8(/\bSU[A-Z2-7]{56}\b/.exec(text)?.[0] ?? ""))),
    );
  }
  if (natsCreds === undefined) return undefined;
  // The client requires Unix line endings, also after the last line.
  return loadFile("--nats-creds", natsCreds, "a user JWT and an NKey seed", (text) =>
    validateSigning(credsAuthenticator(utf8(`${text.replaceAll("\r", "")}\n`))),
  );
}

/** An authenticator parses its key only when it signs. */
function validateSigning(authenticator: Authenticator): Authenticator {
  authenticator("nonce");
  return authenticator;
}

function loadTls(options: NatsCredentialOptions): NatsCredentials["tls"] {
  const { natsTlsca, natsTlscert, natsTlskey, natsTlsfirst } = options;
  const loadCertificate = (option: string, path: string): string =>
    loadFile(option, path, "a certificate in PEM format", (pem) => {
      new X509Certificate(pem);
      return pem;
    });
  const tls: NatsCredentials["tls"] = natsTlsfirst ? { handshakeFirst: true } : {};
  if (natsTlsca !== undefined) tls.ca = loadCertificate("--nats-tlsca", natsTlsca);
  if (natsTlscert !== undefined && natsTlskey !== undefined) {
    const cert = loadCertificate("--nats-tlscert", natsTlscert);
    const expected = "the unencrypted private key of --nats-tlscert in PEM format";
    tls.cert = cert;
    tls.key = loadFile("--nats-tlskey", natsTlskey, expected, (key) => {
      createSecureContext({ cert, key });
      return key;
    });
  }
  return Object.keys(tls).length === 0 ? undefined : tls;
}

/** Errors name the option instead of the path, because the secret itself may have been given as the path. */
function loadFile<Parsed>(
  option: string,
  path: string,
  expected: string,
  parse: (text: string) => Parsed,
): Parsed {
  const text = readTextFile(path);
  if (!text.ok) throw new CredentialsError(`the file of ${option} ${text.refusal}`);
  try {
    return parse(text.value);
  } catch {
    throw new CredentialsError(`the file of ${option} does not contain ${expected}`);
  }
}
