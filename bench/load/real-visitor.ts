/** A real nara of the library, and what is measured at it. */
import { createNara } from "../../src/index.ts";
import { createMemoryDevice } from "../../src/nara/testing/memory-device.ts";
import type { LoadUser } from "./correspondence.ts";
import type { ReceivedBytes, VisitorSockets } from "./visitor-socket.ts";

export interface RealVisitor extends Pick<VisitorSockets, "received"> {
  readonly user: LoadUser;
  isOnline(): boolean;
  /** Undefined until these minutes are over. */
  firstThreeMinutes(): ReceivedBytes | undefined;
  /** The mean of a minute after them. Undefined until half a minute of it has passed. */
  laterMinute(): ReceivedBytes | undefined;
  /** All that it has ever believed MISSING. Nobody leaves, so each of them is a mistake. */
  readonly missing: ReadonlySet<string>;
  neighboursOnline(): number;
  /** The restarts that it counts for all its neighbours together. */
  restarts(): { readonly ofVisitors: number; readonly ofResidents: number };
}

const minuteMs = 60_000;

/** Start one after the other, because the library takes the global WebSocket. */
export async function startRealVisitor(
  server: string,
  { WebSocket, received }: VisitorSockets,
): Promise<RealVisitor> {
  globalThis.WebSocket = WebSocket;
  const nara = await createNara({ server, device: createMemoryDevice() });
  const missing = new Set<string>();
  let first: { readonly bytes: ReceivedBytes; readonly endMs: number } | undefined;
  setTimeout(() => {
    first = { bytes: received(), endMs: performance.now() };
  }, 3 * minuteMs);
  // Watching would compute the whole view for each change. Nobody is MISSING for less than a second.
  setInterval(() => {
    for (const { name, online } of nara.view().neighbours)
      if (online === "MISSING") missing.add(name);
  }, 1000);
  nara.start();

  const restartsOf = (areGuides: boolean): number =>
    nara
      .view()
      .neighbours.filter(({ isGuide }) => isGuide === areGuides)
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
      return plaza.state === "open" && mesh.trouble === "";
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
    neighboursOnline: () => nara.view().neighbours.filter((one) => one.online === "ONLINE").length,
    restarts: () => ({ ofVisitors: restartsOf(false), ofResidents: restartsOf(true) }),
  };
}
