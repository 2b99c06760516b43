/**
 * A visitor of the load test that runs a real nara from the library, and the measurements taken on
 * it.
 */

import { createNodePlaza } from "../../src/adapters/plaza/mqtt-node.ts";
import { createMemoryDevice } from "../../src/app/testing/memory-device.ts";
import { createNaraOn } from "../../src/library/create-nara.ts";
import { checkLogLine } from "../support/checks.ts";
import type { LoadUser } from "./correspondence.ts";
import type { ReceivedBytes, VisitorSockets } from "./visitor-socket.ts";

export interface RealVisitor extends Pick<VisitorSockets, "received"> {
  readonly user: LoadUser;
  isOnline(): boolean;
  /** Returns the bytes received in the first three minutes, or undefined until they have passed. */
  firstThreeMinutes(): ReceivedBytes | undefined;
  /**
   * Returns the mean bytes per minute after the first three minutes, or undefined until another 30
   * s have passed.
   */
  laterMinute(): ReceivedBytes | undefined;
  /**
   * Names of all neighbours that this nara has ever marked MISSING. No visitor leaves, so each is a
   * false positive.
   */
  readonly missing: ReadonlySet<string>;
  neighboursOnline(): number;
  /** Returns the sum of the restarts that this nara counts for its neighbours. */
  restarts(): { readonly ofVisitors: number; readonly ofResidents: number };
}

const minuteMs = 60_000;

/** Starts a real nara. Resolves when it is connected, and rejects if the library gives up. */
export async function startRealVisitor(
  server: string,
  { openSocket, received }: VisitorSockets,
): Promise<RealVisitor> {
  const nara = await createNaraOn(
    {
      createPlaza: (url) => createNodePlaza({ url }),
      sendsHeaders: false,
      openSocket,
    },
    { server, device: createMemoryDevice(), log: checkLogLine },
  );
  await nara.start({ timeoutMs: Number.POSITIVE_INFINITY });
  const missing = new Set<string>();
  let first: { readonly bytes: ReceivedBytes; readonly endMs: number } | undefined;
  setTimeout(() => {
    first = { bytes: received(), endMs: performance.now() };
  }, 3 * minuteMs);
  // Poll, because `watch` would recompute the whole view on every change. The MISSING state always
  // lasts longer than the polling interval.
  setInterval(() => {
    for (const { name, online } of nara.view().neighbours)
      if (online === "MISSING") missing.add(name);
  }, 1000);

  const restartsOf = (ofResidents: boolean): number =>
    nara
      .view()
      .neighbours.filter(({ isBootstrapPeer }) => isBootstrapPeer === ofResidents)
      .reduce((sum, { restarts }) => sum + restarts, 0);

  return {
    user: {
      publicKey: nara.view().me.publicKey,
      commands: nara,
      syncState: () => nara.view().sync.state,
    },
    received,
    missing,
    isOnline() {
      const { plaza, mesh } = nara.view();
      return plaza.state === "open" && mesh.error === undefined;
    },
    firstThreeMinutes: () => first?.bytes,
    laterMinute() {
      const minutes = (performance.now() - (first?.endMs ?? Infinity)) / minuteMs;
      if (first === undefined || minutes < 0.5) return undefined;
      return {
        plaza: (received().plaza - first.bytes.plaza) / minutes,
        tunnel: (received().tunnel - first.bytes.tunnel) / minutes,
      };
    },
    neighboursOnline: () =>
      nara.view().neighbours.filter((peer) => peer.online === "ONLINE").length,
    restarts: () => ({ ofVisitors: restartsOf(false), ofResidents: restartsOf(true) }),
  };
}
