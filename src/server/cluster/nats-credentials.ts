/** The addresses, credentials and TLS settings with which a server connects to NATS. No error quotes any of them. */
import { X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { createSecureContext } from "node:tls";
import {
  type Authenticator,
  credsAuthenticator,
  nkeyAuthenticator,
  tokenAuthenticator,
  usernamePasswordAuthenticator,
} from "@nats-io/transport-node";
import {
  parseUrlWithCredentials,
  type UrlWithCredentials,
} from "../../adapters/plaza/plaza-url.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import { errorReason } from "../base/error-code.ts";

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
export function authenticatorOfUrl({ user, password }: UrlWithCredentials): Authenticator[] {
  if (user === undefined) return [];
  return [password ? usernamePasswordAuthenticator(user, password) : tokenAuthenticator(user)];
}

/** Reads and validates the files that the options name. */
export function loadNatsCredentials(options: NatsCredentialOptions): Outcome<NatsCredentials> {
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
  let text: string;
  try {
    text = readFileSync(path, "utf8");
  } catch (error) {
    throw new CredentialsError(`the file of ${option} cannot be read (${errorReason(error)})`);
  }
  try {
    return parse(text);
  } catch {
    throw new CredentialsError(`the file of ${option} does not contain ${expected}`);
  }
}
