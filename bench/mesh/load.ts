/**
 * An HTTP load generator. It sends POST requests over keep-alive connections, as another nara
 * would, either at a fixed rate (open loop) or as fast as possible (closed loop).
 */
import { Agent, request } from "node:http";

export const createKeepAliveAgent = (): Agent => new Agent({ keepAlive: true, maxSockets: 64 });

/** Sends one request, and resolves to its latency in ms. Rejects if the status is not 200. */
export function sendRequest(agent: Agent, url: string, body: Buffer): Promise<number> {
  const sentMs = performance.now();
  return new Promise((resolve, reject) => {
    const headers = { "content-type": "application/json", "content-length": body.length };
    const outgoing = request(url, { agent, method: "POST", headers }, (incoming) => {
      incoming.resume();
      incoming.once("end", () => {
        if (incoming.statusCode === 200) resolve(performance.now() - sentMs);
        else reject(new Error(`${url} responded with status ${incoming.statusCode}`));
      });
    });
    outgoing.once("error", reject);
    outgoing.end(body);
  });
}

/**
 * Sends `perS` requests per second without waiting for the responses. Resolves to the latency of
 * each request in ms.
 */
export async function sendAtRate(
  url: string,
  body: Buffer,
  { perS, count, agent }: { readonly perS: number; readonly count: number; readonly agent: Agent },
): Promise<readonly number[]> {
  const startMs = performance.now();
  const requests: Promise<number>[] = [];
  await new Promise<void>((resolve) => {
    const timer = setInterval(() => {
      const due = Math.min(count, Math.floor(((performance.now() - startMs) / 1000) * perS));
      while (requests.length < due) requests.push(sendRequest(agent, url, body));
      if (requests.length < count) return;
      clearInterval(timer);
      resolve();
    }, 1);
  });
  return Promise.all(requests);
}

/**
 * Keeps `parallelRequests` requests in flight until `count` have been sent. Resolves to the
 * throughput in requests per second.
 */
export async function sendAsFastAsPossible(
  urls: readonly string[],
  body: Buffer,
  {
    parallelRequests,
    count,
    agent,
  }: { readonly parallelRequests: number; readonly count: number; readonly agent: Agent },
): Promise<number> {
  const startMs = performance.now();
  let sent = 0;
  const sendNext = async (): Promise<void> => {
    while (sent < count) {
      const url = urls[sent++ % urls.length] ?? "";
      await sendRequest(agent, url, body);
    }
  };
  await Promise.all(Array.from({ length: parallelRequests }, sendNext));
  return count / ((performance.now() - startMs) / 1000);
}
