/**
 * The tunnel of a resident. It works like any other tunnel, but both ends are in this process,
 * without a socket.
 */
import {
  createNaraRequestMemory,
  createTunnelHints,
  createTunnelSend,
  serveExchange,
} from "../../adapters/mesh/tunnel-exchanges.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import type { MeshSend, MeshTransport } from "../../nara/base/mesh-transport.ts";
import { refuse } from "../../nara/base/outcome.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { createServing } from "../../nara/mesh/serving.ts";
import {
  createStreams,
  type FrameTransport,
  type StreamLimits,
  type Streams,
  streamLimits,
} from "../../tunnel/streams.ts";
import { readingMsPerTurn } from "../limits.ts";
import type { ResidentMemory } from "./resident-memory.ts";

/** A resident's connection to the mesh. */
export interface ResidentMesh extends MeshTransport {
  /** Ends the tunnel. After some days, others may take the name. */
  disconnect(): void;
}

export interface ResidentTunnel {
  readonly mesh: ResidentMesh;
  /** The nara's end of the tunnel. */
  readonly streams: Streams;
  /** Connects the relay's end with the nara's end. */
  transportTo(relaySide: () => Streams): FrameTransport;
  setAddress(address: string, trouble: string): void;
}

/**
 * Without a limit for silence. When this machine sleeps, both ends sleep, so a long silence does
 * not mean that one is gone.
 */
export const residentStreamLimits = (limits: StreamLimits = streamLimits): StreamLimits => ({
  ...limits,
  silenceMs: Number.POSITIVE_INFINITY,
});

/**
 * @param limits from `residentStreamLimits`.
 * @param memory shared by all residents.
 */
export function createResidentTunnel(
  clock: Clock,
  limits: StreamLimits,
  memory: ResidentMemory,
): ResidentTunnel {
  const serving = createServing();
  const requestMemory = createNaraRequestMemory();
  let address = "";
  let trouble = "the relay has no address yet";
  const changes = createListeners<void>();
  let relaySide: () => Streams | undefined = () => undefined;
  const toRelay = createFrameQueue((frame) => relaySide()?.receive(frame));
  const streams = createStreams({
    side: "nara",
    clock,
    limits,
    transport: {
      send: toRelay,
      unsentBytes: () => 0,
      close: () => relaySide()?.connectionLost("the nara has left"),
    },
    serve: (head, exchange) =>
      memory.countRequest(exchange, (counted) => {
        let isCancelled = false;
        const handler = serving.handler();
        const limited = handler && memory.limitRequests(handler, () => isCancelled);
        const listener = serveExchange(limited, requestMemory, head, counted);
        return {
          ...listener,
          onCancel: (reason) => {
            isCancelled = true;
            listener.onCancel(reason);
          },
        };
      }),
    onClosed: (reason) => setAddress("", reason),
  });
  const toNara = createFrameQueue(streams.receive);
  const setAddress = (nextAddress: string, nextTrouble: string): void => {
    address = nextAddress;
    trouble = nextTrouble;
    changes.notify();
  };
  const openStreams = (): Streams | undefined => (address === "" ? undefined : streams);
  const send: MeshSend = async (baseUrl, request, bounds) => {
    let hasNoRoom = false;
    const counted = memory.countAnswers(streams, () => {
      hasNoRoom = true;
    });
    const sent = await createTunnelSend(() => openStreams() && counted)(baseUrl, request, bounds);
    // The tunnel reports "unreachable" then, and the resident would conclude that the address is wrong.
    return hasNoRoom ? refuse({ type: "busy", why: "too many answers are arriving" }) : sent;
  };
  return {
    streams,
    setAddress,
    transportTo: (side) => {
      relaySide = side;
      return {
        send: toNara,
        unsentBytes: () => 0,
        close: (reason) => streams.connectionLost(reason),
      };
    },
    mesh: {
      send,
      ...memory.limitAnswers(send),
      hints: createTunnelHints(openStreams),
      serve: serving.serve,
      address: () => address,
      trouble: () => trouble,
      onChange: changes.add,
      disconnect: () => streams.close("the nara has left"),
    },
  };
}

/**
 * Delivers frames in order, but only in a later turn of the event loop, when the sender has
 * finished its work. Frames take turns with everything else, like those of WebSockets (reading-turns.ts).
 */
function createFrameQueue(receive: (frame: Uint8Array) => void): (frame: Uint8Array) => void {
  let waiting: Uint8Array[] = [];
  const deliver = (): void => {
    const endMs = performance.now() + readingMsPerTurn;
    const frames = waiting.slice();
    let delivered = 0;
    try {
      for (const frame of frames) {
        delivered += 1;
        receive(frame);
        if (performance.now() >= endMs) break;
      }
    } finally {
      waiting = waiting.slice(delivered);
      if (waiting.length > 0) setImmediate(deliver);
    }
  };
  return (frame) => {
    waiting.push(frame);
    if (waiting.length === 1) setImmediate(deliver);
  };
}
