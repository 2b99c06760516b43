/** Conversations with the main port, the mesh port and the residents' web APIs. */
import { tunnelQuery } from "../../../../src/tunnel/handshake.ts";
import { connectBytes, subscribeBytes } from "../plaza-client.ts";
import { rawSocket, upgradeText } from "../web-client.ts";
import { type HttpMessage, meshRequest, signedRequest } from "./messages.ts";
import { type Mutator, mutate } from "./mutator.ts";
import { type Attempt, type Outcome, responseTimeoutMs, type SendInput, within } from "./target.ts";

const hash = "ab".repeat(32);

export const sendToMeshPort: SendInput = (attempt) => {
  const { port, username } = new URL(`http://${attempt.resident.address}`);
  return send(attempt, Number(port), (m) => {
    const authorization = `Basic ${Buffer.from(m.text(`${username}:`)).toString("base64")}`;
    return encode(m, meshRequest(m, attempt), { authorization });
  });
};

export const sendToWebApi: SendInput = (attempt) =>
  send(attempt, attempt.resident.apiPort, (m) =>
    encode(m, webApiRequest(m, attempt), { origin: "http://localhost" }),
  );

export const sendToMainPort: SendInput = (attempt) =>
  send(attempt, attempt.relay.server.port, (m) =>
    m.pick([browse, browse, browse, callNara, upgrade])(m, attempt),
  );

function webApiRequest(m: Mutator, { me, resident }: Attempt): HttpMessage {
  const name = m.pick([me.name, resident.name]);
  const inspected = [
    `events?limit=5&offset=1&service=social&subject=${name}&since=1`,
    `event/${hash}`,
    "checkpoints",
    `checkpoint/${name}`,
    "projections",
    `uptime/${name}`,
    ...["online_status", "clout", "opinion"].map((type) => `projection/${type}/${name}`),
  ];
  const reads = [
    ...["/api.json", "/narae.json", "/metrics", "/events", "/proximity", "/network/map"],
    ...["/social/clout", "/social/teases", "/social/recent", "/world/journeys"],
    ...[`/status/${name}.json`, `/profile/${name}.json`, "/api/stash/status"],
    ...inspected.map((path) => `/api/inspector/${path}`),
  ];
  const target = m.pick([...reads, "/world/start", "/api/stash/update", "/api/events/import"]);
  return signedRequest(
    me,
    m.text(target),
    reads.includes(target) ? undefined : m.json('{"message":"hi"}'),
  );
}

function browse(m: Mutator, { resident: { name } }: Attempt): readonly Buffer[] {
  const reads = [
    ...["/", "/healthz", "/readyz", "/metrics", "/operator.json", "/reconnect", "/licences.txt"],
    ...[`/nara/${name}`, `/card/${name}.png`, `/embed/${name}`, `/embed/${name}/news`],
    ...["/village/blog.example", `/recovery/souls/${hash}`, `/rendezvous/${hash}`],
    `/rendezvous/${hash}/status`,
    `/oembed?url=http://localhost/nara/${name}&format=json&maxwidth=300`,
  ];
  const [method, target, body = ""] = m.pick<readonly [string, string, string?]>([
    ...reads.map((path) => ["GET", path] as const),
    [m.pick(["HEAD", "OPTIONS", "TRACE", "CONNECT", "POST"]), m.pick(reads)],
    ["POST", "/diagnostics?nonce=1&origin=http://localhost", "probe"],
    ["POST", `/embed/${name}/pat`],
    ["PUT", `/rendezvous/${hash}`, "soul"],
    [m.pick(["PUT", "POST", "DELETE"]), "/recovery/cookie/80", hash],
  ]);
  return encode(
    m,
    { method, target: m.text(target), fields: [], body: body && m.text(body) },
    m.pick<Record<string, string>>([
      {
        origin: "http://localhost",
        "sec-fetch-site": "same-origin",
        cookie: `nara-recovery=${hash}`,
      },
      {
        accept: "text/html",
        "accept-encoding": "br, gzip;q=0.5",
        "if-none-match": '"1"',
        range: "bytes=0-9",
      },
      {
        "x-forwarded-for": "192.0.2.1",
        "x-forwarded-proto": "https",
        "x-forwarded-host": "localhost",
        "nara-nonce": "1",
      },
    ]),
  );
}

function callNara(m: Mutator, attempt: Attempt): readonly Buffer[] {
  const request = m.pick([meshRequest, webApiRequest])(m, attempt);
  return encode(
    m,
    { ...request, target: `/naras/${m.text(attempt.resident.name)}${request.target}` },
    {},
  );
}

/** Returns a WebSocket handshake and raw frames: a fragmented message with a ping in between. */
function upgrade(m: Mutator, { me }: Attempt): readonly Buffer[] {
  const [path, protocol] = m.pick([
    ["/mqtt?village=1", "mqtt"],
    ["/mqtt/blog.example", "mqtt"],
    [`/tunnel${tunnelQuery("127.0.0.1")}`, "nara-tunnel"],
  ]);
  const frame = (start: number, payload: Buffer) =>
    m.bytes(Buffer.from([start, 0x80 | payload.length, 0, 0, 0, 0, ...payload]));
  return [
    Buffer.from(m.text(upgradeText(m.text(path), protocol))),
    frame(0x02, connectBytes(me.name)),
    frame(0x89, Buffer.from("ping")),
    frame(0x80, subscribeBytes("#")),
  ];
}

function encode(
  m: Mutator,
  { method, target, fields, body }: HttpMessage,
  headers: Record<string, string>,
): readonly Buffer[] {
  const length = Buffer.byteLength(body);
  const lines = [["host", "localhost"], ...Object.entries(headers), ...fields].map((field) =>
    field.join(": "),
  );
  const chunk = length === 0 ? "" : `${length.toString(16)}\r\n${body}\r\n`;
  const rest = m.pick([
    `content-length: ${length}\r\n\r\n${body}`,
    `transfer-encoding: chunked\r\n\r\n${chunk}0\r\n\r\n`,
  ]);
  const request = Buffer.from(
    `${method} ${target} HTTP/1.1\r\n${m.text(lines.join("\r\n"))}\r\n${rest}`,
  );
  return [request];
}

async function send(
  { input, from }: Attempt,
  port: number,
  build: (m: Mutator) => readonly Buffer[],
): Promise<Outcome> {
  const { framed, bytes } = mutate(input, (m) => {
    const messages = build(m);
    const framed = Buffer.concat(messages);
    return {
      framed,
      bytes: m.pick([true, false]) ? m.bytes(framed) : Buffer.concat(m.sequence(messages)),
    };
  });
  const socket = rawSocket(port, from);
  const responded = new Promise<string>((resolve) =>
    socket.once("data", (data) => resolve(String(data))).once("close", () => resolve("")),
  );
  socket.write(bytes);
  const response = await within(responseTimeoutMs(bytes.equals(framed)), responded);
  socket.destroy();
  return response ? outcomeOfResponse(Number(response.split(" ")[1]), response) : "unanswered";
}

/** A nara logs nothing when one of its endpoints throws, so only the status shows it. */
export function outcomeOfResponse(status: number, text: string): Outcome {
  // As in Go, the event stream responds with 500 where it cannot stream.
  if (status === 500 && !text.includes("SSE not supported")) return "threw";
  if (status === 429 || status === 503) return "limited";
  return status < 400 ? "accepted" : "rejected";
}
