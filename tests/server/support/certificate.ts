/** Generates X.509 certificates (RFC 5280 §4.1) for tests, because Node can only parse them. */
import { generateKeyPairSync, sign } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";

/**
 * Writes a new self-signed certificate for 127.0.0.1 and its private key, and returns both paths.
 */
export function writeTestCertificate(folder: string) {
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

/** Encodes one DER element (X.690 §8.1) of up to 64 KB. */
function element(tag: number, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const { length } = content;
  const longLength = length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  const head = [tag, ...(length < 0x80 ? [length] : longLength)];
  return Buffer.concat([Buffer.from(head), content]);
}
const sequence = (...parts: readonly Buffer[]): Buffer => element(0x30, ...parts);
const integer = (value: number): Buffer => element(0x02, Buffer.from([value]));
