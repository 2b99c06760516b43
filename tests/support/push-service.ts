/**
 * A fake Web Push service. It decrypts messages as a browser does, independently of the server's
 * push library.
 */
import { createDecipheriv, createECDH, hkdfSync } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingHttpHeaders } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { seededBytes } from "./seeds/seeded-process.ts";

export async function startPushService() {
  const browserKeys = createECDH("prime256v1");
  const [publicKey, auth] = [browserKeys.generateKeys(), seededBytes(16)];
  const derive = (secret: Uint8Array, salt: Uint8Array, info: string | Buffer, bytes: number) =>
    Buffer.from(hkdfSync("sha256", secret, salt, info, bytes));

  /** Decrypts a body that consists of a single record (RFC 8291 §3.4, RFC 8188 §2). */
  const decrypt = (body: Buffer): string => {
    const [salt, senderKey, record] = [
      body.subarray(0, 16),
      body.subarray(21, 86),
      body.subarray(86),
    ];
    const info = Buffer.concat([Buffer.from("WebPush: info\0"), publicKey, senderKey]);
    const secret = derive(browserKeys.computeSecret(senderKey), auth, info, 32);
    const decipher = createDecipheriv(
      "aes-128-gcm",
      derive(secret, salt, "Content-Encoding: aes128gcm\0", 16),
      derive(secret, salt, "Content-Encoding: nonce\0", 12),
    ).setAuthTag(record.subarray(-16));
    const padded = Buffer.concat([decipher.update(record.subarray(0, -16)), decipher.final()]);
    return padded.subarray(0, padded.lastIndexOf(2)).toString();
  };

  const received: {
    readonly headers: IncomingHttpHeaders;
    readonly text: string;
    readonly path: string | undefined;
  }[] = [];
  const nextResponse = { status: 201 };
  const server = createServer(async (request, response) => {
    received.push({
      path: request.url,
      headers: request.headers,
      text: decrypt(await buffer(request)),
    });
    response.writeHead(nextResponse.status, { location: "/elsewhere", "retry-after": "1" }).end();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const keys = { p256dh: publicKey.toString("base64url"), auth: auth.toString("base64url") };
  return {
    host,
    received,
    nextResponse,
    subscription: { endpoint: `http://${host}/push/1`, keys },
    stop: () => void server.close(),
  };
}
