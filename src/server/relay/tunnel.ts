/** The relay's end of one tunnel. */
import {
  createStreams,
  type FrameTransport,
  type Streams,
  type StreamsParts,
} from "../../tunnel/streams.ts";
import type { Registration } from "../bus/bus.ts";
import type { NetworkSource } from "../entry/sources.ts";
import { closeCode } from "../plaza/client-connection.ts";
import type { UnreadRequests } from "./unread-requests.ts";

export interface Tunnel {
  readonly streams: Streams;
  readonly source: NetworkSource;
  readonly isOfResident: boolean;
  /** Undefined for residents, which have no slow link. */
  readonly unreadRequests: UnreadRequests | undefined;
  /** Where other relays find this nara. They are released when the tunnel ends. */
  registrations: readonly Registration[];
  /** Sends the nara its address. */
  welcomeAt(address: string): void;
  /** Empty until `welcomeAt` was called. */
  address(): string;
  /** Closes the tunnel. */
  close(code: number, reason: string): void;
}

export interface TunnelTransport extends Omit<FrameTransport, "close"> {
  /** Also works before the tunnel is open. */
  close(code: number, reason: string): void;
}

export interface TunnelParts extends Pick<StreamsParts, "clock" | "limits" | "serve"> {
  /** The network from which the nara comes. */
  readonly source: NetworkSource;
  readonly isOfResident: boolean;
  readonly unreadRequests?: UnreadRequests;
  readonly transport: TunnelTransport;
  sendWelcome(address: string): void;
  /** Called before `close` does anything. */
  onClose(): void;
  /** @param isFault whether the tunnel ended because the nara broke a rule of tunnels. */
  onEnded(tunnel: Tunnel, reason: string, isFault: boolean): void;
}

export function createTunnel(parts: TunnelParts): Tunnel {
  const { clock, limits, serve, source, isOfResident, transport } = parts;
  let code: number = closeCode.policy;
  let isClosedByRelay = false;
  let givenAddress = "";
  const streams = createStreams({
    side: "relay",
    clock,
    limits,
    serve,
    transport: {
      send: transport.send,
      unsentBytes: transport.unsentBytes,
      close: (reason) => transport.close(code, reason),
    },
    onClosed: (reason, by) => {
      for (const registration of tunnel.registrations) registration.release();
      parts.onEnded(tunnel, reason, by === "us" && !isClosedByRelay);
    },
  });
  const tunnel: Tunnel = {
    streams,
    source,
    isOfResident,
    unreadRequests: parts.unreadRequests,
    registrations: [],
    welcomeAt: (address) => {
      givenAddress = address;
      parts.sendWelcome(address);
    },
    address: () => givenAddress,
    close: (newCode, reason) => {
      parts.onClose();
      code = newCode;
      isClosedByRelay = true;
      if (givenAddress !== "") return streams.close(reason);
      // Before the welcome there are no frames, so the reason cannot be sent in a goodbye frame.
      transport.close(code, reason);
      streams.connectionLost(reason);
    },
  };
  return tunnel;
}
