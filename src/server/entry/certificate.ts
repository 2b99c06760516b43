/** The certificate of `--tls-cert` and `--tls-key`, and its renewal while the server runs. */
import { constants, createPrivateKey, X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { createSecureContext, type SecureContextOptions, type Server } from "node:tls";
import { isDeepStrictEqual } from "node:util";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Log } from "../../nara/base/ports.ts";
import { errorReason } from "../base/error-code.ts";

const readEveryMs = 60_000;

export interface CertificateFiles {
  /** The certificate, followed by those that connect it with a certificate authority. */
  readonly certFile: string;
  readonly keyFile: string;
}

export interface Certificate {
  readonly files: CertificateFiles;
  /** What the files contain, and how the server uses it. */
  readonly secureContext: SecureContextOptions;
}

/** A refusal names the wrong file. */
export function readCertificate(files: CertificateFiles): Outcome<Certificate> {
  const { certFile, keyFile } = files;
  const cert = readPem(certFile, "certificate", (text) => new X509Certificate(text));
  if (!cert.ok) return cert;
  const key = readPem(keyFile, "private key", createPrivateKey);
  if (!key.ok) return key;
  if (!cert.value.parsed.checkPrivateKey(key.value.parsed)) {
    return refuse(
      `the private key in ${keyFile} does not belong to the certificate in ${certFile}`,
    );
  }
  const secureContext: SecureContextOptions = {
    cert: cert.value.text,
    key: key.value.text,
    // With TLS 1.2, clients could repeat the handshake in a connection, which no limit counts.
    secureOptions: constants.SSL_OP_NO_RENEGOTIATION,
  };
  try {
    createSecureContext(secureContext);
  } catch (error) {
    // For example, the key is too short.
    return refuse(`the certificate in ${certFile} cannot be used (${errorReason(error)})`);
  }
  return accept({ files, secureContext });
}

/**
 * Reads the files again every minute, and uses a renewed certificate for new connections. If the
 * files are wrong, the server keeps the last certificate, and logs the reason once.
 */
export function renewCertificate(server: Server, certificate: Certificate, log: Log): void {
  let last: Outcome<Certificate> = accept(certificate);
  const timer = setInterval(() => {
    const read = readCertificate(certificate.files);
    if (isDeepStrictEqual(read, last)) return;
    last = read;
    if (!read.ok) {
      const text = `the server keeps its old certificate: ${read.refusal}`;
      return log({ level: "warn", service: "web", text });
    }
    server.setSecureContext(read.value.secureContext);
    log({ level: "info", service: "web", text: "the server uses its renewed certificate" });
  }, readEveryMs);
  server.once("close", () => clearInterval(timer));
}

function readPem<Parsed>(
  file: string,
  what: string,
  parse: (text: string) => Parsed,
): Outcome<{ readonly text: string; readonly parsed: Parsed }> {
  let text: string;
  try {
    text = readFileSync(file, "utf8");
  } catch (error) {
    return refuse(`${what} file ${file} cannot be read (${errorReason(error)})`);
  }
  try {
    return accept({ text, parsed: parse(text) });
  } catch {
    return refuse(`${file} contains no readable ${what} in PEM format`);
  }
}
