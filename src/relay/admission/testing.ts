/** Test fixtures: a client IP and a TLS certificate. */

import { generateKeyPairSync, sign } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after } from "../../adapters/clock.ts";
import { limits } from "../base/limits.ts";
import { type ClientIpLimits, createClientIp } from "./client-ips.ts";
import { createCpuMeter } from "./cpu-meter.ts";
import type { CertificateFiles } from "./http-server.ts";

/** Creates a client IP with a manual clock, and records which limits it exceeds. */
export function createTestClientIp(
  overrides: Partial<ClientIpLimits> = {},
  totalMemory = { bytes: 0 },
) {
  const time = { ms: 0 };
  const exceeded: string[] = [];
  const clientIp = createClientIp({
    network: "192.0.2.1",
    code: "code",
    limits: { ...limits.clientIp, ...overrides },
    totalMemory,
    clock: { nowNs: () => 0n, monotonicMs: () => time.ms, after },
    meter: createCpuMeter(() => () => 0),
    onLimitExceeded: (limit) => exceeded.push(limit),
  });
  return { clientIp, time, exceeded };
}

/**
 * Writes a self-signed certificate for 127.0.0.1 and its private key into `folder`. The X.509
 * structure (RFC 5280 §4.1) is encoded by hand, because Node cannot create certificates.
 */
export function writeTestCertificate(folder: string): CertificateFiles {
  const { publicKey, privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  // The object identifier of ecdsa-with-SHA256.
  const algorithm = sequence(element(0x06, Buffer.from("2a8648ce3d040302", "hex")));
  const noName = sequence();
  const validity = sequence(
    ...["000101000000Z", "491231235959Z"].map((time) => element(0x17, Buffer.from(time))),
  );
  const addresses = sequence(element(0x87, Buffer.from([127, 0, 0, 1])));
  const subjectAltName = element(0x06, Buffer.from([0x55, 0x1d, 0x11]));
  const content = sequence(
    element(0xa0, integer(2)),
    integer(1),
    algorithm,
    noName,
    validity,
    noName,
    publicKey.export({ type: "spki", format: "der" }),
    element(0xa3, sequence(sequence(subjectAltName, element(0x04, addresses)))),
  );
  const signature = element(0x03, Buffer.from([0]), sign("sha256", content, privateKey));
  const certificate = sequence(content, algorithm, signature).toString("base64");
  const files = { certFile: join(folder, "cert.pem"), keyFile: join(folder, "key.pem") };
  writeFileSync(
    files.certFile,
    `-----BEGIN CERTIFICATE-----\n${certificate}\n-----END CERTIFICATE-----\n`,
  );
  writeFileSync(files.keyFile, privateKey.export({ type: "pkcs8", format: "pem" }));
  return files;
}

/** Encodes one DER value (X.690 §8.1) of up to 64 KB. */
function element(tag: number, ...children: readonly Buffer[]): Buffer {
  const content = Buffer.concat(children);
  const { length } = content;
  const longLength = length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  const head = [tag, ...(length < 0x80 ? [length] : longLength)];
  return Buffer.concat([Buffer.from(head), content]);
}
const sequence = (...children: readonly Buffer[]): Buffer => element(0x30, ...children);
const integer = (value: number): Buffer => element(0x02, Buffer.from([value]));
