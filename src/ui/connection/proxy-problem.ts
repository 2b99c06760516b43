/**
 * Finds out whether a proxy keeps the nara from its server. Browsers hide why a WebSocket handshake
 * has failed, so the page probes the server after a failure.
 */
import { type Accessor, createEffect, createMemo, createSignal, on } from "solid-js";
import type { Interception } from "../../shared/proxies.ts";
import { interceptionEvent, probeServer } from "../../worker/base/own-server.ts";
import { listen, runAfter } from "../base/scoped.ts";
import { isOfflineByChoice, isServerBusy } from "./connection-status.ts";
import type { NaraClient } from "./nara-client.ts";

export type ProxyProblem = Interception | "websockets-blocked";

/** Plain HTTP, or the path of a WebSocket. */
type ProbeTarget = "http" | "/mqtt" | "/tunnel";

/** Shorter interruptions are not probed. */
const probeDelayMs = 1500;
const handshakeTimeoutMs = 10_000;

export function trackProxyProblem(client: NaraClient): Accessor<ProxyProblem | undefined> {
  const [problem, setProblem] = createSignal<ProxyProblem>();
  const suspect = createMemo(() => findFailingEndpoint(client));
  let probes = 0;
  const probe = async (): Promise<void> => {
    const current = ++probes;
    if (document.hidden || (suspect() === undefined && problem() === undefined)) return;
    const found = await diagnose(suspect() ?? "http");
    if (current === probes) setProblem(found);
  };
  // The plaza's state changes with each attempt, so probes follow its backoff.
  const nextAttempt = createMemo(() => {
    const plaza = suspect() === "/mqtt" ? client.view.plaza : undefined;
    return plaza?.state === "offline" ? plaza.nextTryAtMs : undefined;
  });
  createEffect(on([suspect, nextAttempt], () => runAfter(probeDelayMs, probe)));
  listen(document, "visibilitychange", probe);
  listen(window, interceptionEvent, ({ detail }: CustomEvent<Interception>) => setProblem(detail));
  return problem;
}

/** Returns the endpoint that may be failing without an explanation from the server. */
function findFailingEndpoint(client: NaraClient): ProbeTarget | undefined {
  const { status } = client.host();
  // Reading the recovery cookie may have failed.
  if (status === "no-nara") return "http";
  if (status !== "running") return undefined;
  const { view, settings } = client;
  if (isServerBusy(view) || view.ownName.refusal) return undefined;
  const { plaza, mesh } = view;
  if (plaza.state === "connecting") return plaza.attempt > 1 ? "/mqtt" : undefined;
  if (plaza.state === "offline" && !isOfflineByChoice(plaza) && settings().plazaUrl === "")
    return plaza.isRejected ? undefined : "/mqtt";
  return mesh.error === undefined ? undefined : "/tunnel";
}

async function diagnose(endpoint: ProbeTarget): Promise<ProxyProblem | undefined> {
  const server = await probeServer();
  if (server === "unreachable") return undefined;
  if (server !== "reachable") return server;
  if (endpoint === "http") return undefined;
  // The server completes every handshake, even to reject a client, unless it has just stopped.
  const isBlocked = (await failsHandshake(endpoint)) && (await probeServer()) === "reachable";
  return isBlocked ? "websockets-blocked" : undefined;
}

/** A timeout is no failure, because a busy server delays handshakes. */
function failsHandshake(path: string): Promise<boolean> {
  const socket = new WebSocket(location.origin.replace(/^http/, "ws") + path);
  return new Promise<boolean>((resolve) => {
    socket.onerror = () => resolve(true);
    socket.onopen = () => resolve(false);
    setTimeout(resolve, handshakeTimeoutMs, false);
  }).finally(() => socket.close());
}
