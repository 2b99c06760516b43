/**
 * The server's single NATS connection, which the bus and the store share. If a node fails or hangs,
 * it fails over to the next one.
 *
 * The NATS client's own reconnection is disabled, because it supports only one password for all
 * addresses, and because it waits indefinitely to flush its socket to a hung node.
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
import type { UrlWithCredentials } from "../../adapters/plaza/plaza-url.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import type { Cancel, Log } from "../../nara/base/ports.ts";
import { err, errorMessage, ok, type Result } from "../../nara/base/result.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import { hostOfUrl } from "../../relay/base/network-address.ts";
import { readTextFile } from "../../relay/base/text-file.ts";
import { createWarn } from "../../relay/base/warn.ts";
import { parseNatsUrl } from "./nats-url.ts";

export interface NatsLinkOptions {
  /** Each is `nats://[user:password@]host[:port]` or `tls://…`. */
  readonly urls: readonly string[];
  readonly credentials?: NatsCredentialOptions;
  readonly log: Log;
}

export interface NatsLink {
  /** Returns the current connection, or undefined during a failover. */
  connection(): NatsConnection | undefined;
  /** Calls the listener when the connection is lost, and when a new one is established. */
  onChange(listener: () => void): Cancel;
  /**
   * Describes the outage if NATS has been unreachable for longer than a failover takes. Otherwise
   * returns undefined.
   */
  outage(): string | undefined;
  /** Calls the listener when an outage begins. */
  onLost(listener: (reason: string) => void): Cancel;
  close(): Promise<void>;
}

interface NatsNode {
  readonly address: UrlWithCredentials;
  readonly connection: NatsConnection;
}

/** The prefix of all bus subjects, and of the inbox for responses. */
export const subjectRoot = "nara.2";

const defaultPort = 4222;
const checkEveryMs = 500;
const pingTimeoutMs = 2_500;
const connectTimeoutMs = 2_000;
/**
 * Report an outage only after this time. An outage disconnects all MQTT clients, and a normal
 * failover to another NATS node is shorter.
 */
const outageAfterMs = 10_000;

/**
 * Connects to the first reachable node, or returns an error if there is none. After that, it
 * reconnects indefinitely.
 */
export async function openNatsLink({
  urls,
  credentials = {},
  log,
}: NatsLinkOptions): Promise<Result<NatsLink>> {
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
  let outage: string | undefined;
  let isClosed = false;

  async function failOver(): Promise<void> {
    const lost = node.address;
    const cause = await node.connection.closed();
    warn(`disconnected from NATS at ${nameOf(lost)}${cause ? `: ${cause.message}` : ""}`);
    const timer = setTimeout(() => {
      outage = `NATS cannot be reached at ${addresses.map(nameOf).join(", ")}`;
      warn(outage);
      losses.notify(outage);
    }, outageAfterMs).unref();
    while (!isClosed && node.connection.isClosed()) {
      const others = addresses.filter((address) => address !== lost);
      const next = await connectToFirst([...others, lost], credentials);
      if (next.ok) node = next.value;
      else {
        if (outage !== undefined) warnRarely("nats", next.error);
        await sleep(checkEveryMs, undefined, { ref: false });
      }
    }
    clearTimeout(timer);
    outage = undefined;
    if (isClosed) return node.connection.close();
    changes.notify();
    warn(`reconnected to NATS at ${nameOf(node.address)}`);
  }

  /** Logs the errors that NATS reports asynchronously, such as exceeding the subscription limit. */
  async function logErrors(connection: NatsConnection): Promise<void> {
    for await (const status of connection.status()) {
      // Skip permission errors. `validateConnection` provokes them at startup, and reports them
      // itself.
      if (status.type === "error" && !(status.error instanceof PermissionViolationError))
        warnRarely("nats", `NATS reports: ${status.error.message}`);
    }
  }

  async function watch(): Promise<void> {
    while (!isClosed) {
      void logErrors(node.connection);
      while (await respondsToPing(node.connection))
        await sleep(checkEveryMs, undefined, { ref: false });
      await node.connection.close();
      changes.notify();
      if (!isClosed) await failOver();
    }
  }

  void watch();
  return ok({
    connection: () => (node.connection.isClosed() ? undefined : node.connection),
    onChange: changes.add,
    outage: () => outage,
    onLost: losses.add,
    async close() {
      isClosed = true;
      await node.connection.close();
    },
  });
}

/**
 * Connects to the first usable address. Credential files are read on every call, so that they can
 * be rotated without a restart.
 */
async function connectToFirst(
  addresses: readonly UrlWithCredentials[],
  options: NatsCredentialOptions,
): Promise<Result<NatsNode>> {
  const credentials = loadNatsCredentials(options);
  if (!credentials.ok) return credentials;
  const { authenticator, tls } = credentials.value;
  const errors: string[] = [];
  // Probe all nodes in parallel, so that several hung nodes cost only one timeout.
  const probes = addresses.map((address) => [address, probeNode(address.url, tls)] as const);
  for (const [address, greeting] of probes) {
    const { url } = address;
    try {
      const probeError = await greeting;
      if (probeError !== undefined) throw new Error(probeError);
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
      if (connection.info?.jetstream) return ok({ address, connection });
      await connection.close();
      throw new Error("JetStream is not enabled. Start it with --jetstream");
    } catch (error) {
      // The reset that follows a rejected certificate can overtake the alert that explains it.
      const mayLackCertificate = tls !== undefined && /ECONNRESET|EPIPE/.test(errorMessage(error));
      const hint = mayLackCertificate
        ? ". If it requires a client certificate, check --nats-tlscert and --nats-tlskey"
        : "";
      errors.push(`NATS at ${nameOf(address)} cannot be used: ${explainError(error)}${hint}`);
    }
  }
  return err(errors.join("; "));
}

function explainError(error: unknown): string {
  const message = errorMessage(error);
  if (/self.signed|unable to (verify|get)/.test(message))
    return `${message}. Specify its CA certificate with \`--nats-tlsca FILE\``;
  if (/alert (bad certificate|certificate|unknown ca)/.test(message))
    return "it requires a valid client certificate (--nats-tlscert and --nats-tlskey)";
  if (/wrong version number/.test(message)) return "it does not expect --nats-tlsfirst";
  if (/Authorization Violation/.test(message))
    return `${message}. The credentials are missing, wrong or expired`;
  return message;
}

/**
 * Checks that a node sends its greeting on a new socket. Resolves with an error message, or with
 * undefined on success. The probe is needed because the NATS client can leak its socket if a node
 * never responds.
 */
function probeNode(url: URL, tls: NatsCredentials["tls"]): Promise<string | undefined> {
  const target = { host: hostOfUrl(url), port: Number(url.port || defaultPort) };
  const servername = isIP(target.host) ? "" : target.host;
  const socket = tls?.handshakeFirst
    ? connectTls({ ...target, ...tls, servername })
    : createConnection(target);
  return new Promise<string | undefined>((resolve) => {
    socket.setTimeout(connectTimeoutMs, () => {
      const mayAwaitTls = !socket.connecting && !tls?.handshakeFirst;
      resolve(
        mayAwaitTls ? "timeout. If it has handshake_first, use `--nats-tlsfirst`" : "timeout",
      );
    });
    socket.on("data", () => resolve(undefined));
    socket.on("error", (error) => resolve(errorMessage(error) || "connection failed"));
    socket.on("close", () => resolve("connection closed"));
  }).finally(() => socket.destroy());
}

/**
 * Resolves with whether NATS replies to a ping in time. A reply also confirms that NATS has
 * processed everything that was sent before.
 */
export function respondsToPing(connection: NatsConnection): Promise<boolean> {
  return new Promise((resolve) => {
    // If the event loop was blocked, the reply may already be waiting in the socket. `setImmediate`
    // lets Node read the socket before the ping is declared failed.
    const timer = setTimeout(() => setImmediate(resolve, false), pingTimeoutMs);
    void Promise.allSettled([connection.flush()]).then(([{ status }]) => {
      clearTimeout(timer);
      resolve(status === "fulfilled");
    });
  });
}

const nameOf = ({ url }: UrlWithCredentials): string => `${url.protocol}//${url.host}`;

/** The `--nats-…` options, which are named after those of the `nats` CLI. */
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
  /** Undefined if the options have no credentials, in which case those in the URL apply. */
  readonly authenticator: Authenticator | undefined;
  /** Undefined if no option requires TLS. */
  readonly tls: { ca?: string; cert?: string; key?: string; handshakeFirst?: true } | undefined;
}

/**
 * Returns the authenticator for a URL's credentials. As in all NATS clients, a user name without a
 * password is a token.
 */
function authenticatorOfUrl({ user, password }: UrlWithCredentials): Authenticator[] {
  if (user === undefined) return [];
  return [password ? usernamePasswordAuthenticator(user, password) : tokenAuthenticator(user)];
}

/**
 * Loads the credentials and TLS settings, and validates the files that the options name. Error
 * messages never quote a secret.
 */
function loadNatsCredentials(options: NatsCredentialOptions): Result<NatsCredentials> {
  try {
    return ok({ authenticator: loadAuthenticator(options), tls: loadTls(options) });
  } catch (error) {
    if (error instanceof CredentialsError) return err(error.message);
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

/** Signs a dummy nonce to validate the key, because an authenticator parses its key lazily. */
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

/**
 * Reads and parses a credentials file. Errors name the option instead of the path, because the
 * operator may have passed the secret itself as the path.
 */
function loadFile<Parsed>(
  option: string,
  path: string,
  expected: string,
  parse: (text: string) => Parsed,
): Parsed {
  const text = readTextFile(path);
  if (!text.ok) throw new CredentialsError(`the file of ${option} ${text.error}`);
  try {
    return parse(text.value);
  } catch {
    throw new CredentialsError(`the file of ${option} does not contain ${expected}`);
  }
}
