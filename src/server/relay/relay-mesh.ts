/**
 * The relay's end of all tunnels: opens them, gives their naras addresses, and closes them.
 * (docs/reference/server.md, The mesh)
 */
import type { IncomingMessage } from "node:http";
import type { WebSocket } from "ws";
import type { Guide } from "../../nara/base/mesh-transport.ts";
import type { Clock, Crypto, Log, Random } from "../../nara/base/ports.ts";
import { welcomeText } from "../../tunnel/handshake.ts";
import type { StreamLimits, Streams } from "../../tunnel/streams.ts";
import type { Bus } from "../bus/bus.ts";
import { createClientCounter } from "../entry/client-counter.ts";
import { closeWebSocket } from "../entry/close-web-socket.ts";
import { quarterPerSource } from "../entry/connections.ts";
import { resetConnection } from "../entry/end-connection.ts";
import type { EntryRules } from "../entry/entry-rules.ts";
import { createReadReceipts } from "../entry/read-receipts.ts";
import { type NetworkSource, unlimitedSource } from "../entry/sources.ts";
import { closeCode } from "../plaza/client-connection.ts";
import { createSlowReaderLimit, type SlowReaderLimit } from "../plaza/slow-readers.ts";
import { oneLine } from "../terminal-log.ts";
import type { Addresses } from "./addresses.ts";
import { type Addressing, createAddresses } from "./addressing.ts";
import { createAdmission, nameOfAnotherKey, tryLater } from "./admission.ts";
import { type AnnouncedNaras, createAnnouncedNaras } from "./announced-naras.ts";
import type { Announcements } from "./announcements.ts";
import { createDirectory } from "./directory.ts";
import { createEgress, type Egress } from "./egress.ts";
import { createEgressHint } from "./egress-hint.ts";
import type { EgressList } from "./egress-list.ts";
import { createEgressRules } from "./egress-rules.ts";
import { createFrameSender } from "./frame-sender.ts";
import { createKeptChaus } from "./kept-chaus.ts";
import {
  drainMs,
  type EgressLimits,
  egressLimits,
  type MeshLimits,
  meshLimits,
  type ResidentMemoryLimits,
  residentMemoryLimits,
  slowTunnels,
} from "./limits.ts";
import { createMetrics, type Metrics } from "./metrics.ts";
import { createNameConflicts, type NameConflicts } from "./name-conflicts.ts";
import { createNames } from "./names.ts";
import { indexOfAnnounced, indexOfTunnels } from "./nara-indexes.ts";
import { createOpenInternet, type OpenInternet, publicHostsOf } from "./open-internet.ts";
import { createRequestBudgets } from "./request-budgets.ts";
import { createResidentMemory } from "./resident-memory.ts";
import {
  createResidentTunnel,
  type ResidentMesh,
  type ResidentTunnel,
  residentStreamLimits,
} from "./resident-tunnel.ts";
import { type Resolve, resolveHost } from "./resolve.ts";
import { createRoutes } from "./routes.ts";
import type { TargetNara } from "./target-nara.ts";
import { createTunnel, type Tunnel, type TunnelParts } from "./tunnel.ts";
import { createTunnelHandshakes, goingAwayText, type ProvenNara } from "./tunnel-handshakes.ts";
import { createUnreadRequests } from "./unread-requests.ts";

export interface RelayMeshParts {
  readonly clock: Clock;
  readonly random: Random;
  readonly crypto: Crypto;
  readonly log: Log;
  /** The address to listen on. */
  readonly host: string;
  /**
   * The host by which others reach this machine. Undefined: the one on which the server listens.
   */
  readonly meshHost: string | undefined;
  /** The URLs at which browsers open this server's page. */
  readonly publicUrls?: readonly string[] | undefined;
  readonly addressing: Addressing;
  /** The guides of all naras that open a tunnel. */
  readonly guides?: readonly Guide[] | undefined;
  /**
   * Naras that announced their addresses on the plaza. Undefined: the relay is not connected to the
   * plaza.
   */
  readonly announcements?:
    | (AnnouncedNaras & Pick<Announcements, "isConnected" | "publishChau">)
    | undefined;
  readonly allowEgress?: EgressList | undefined;
  /** Resolves host names. Without it, this machine's own resolver. */
  readonly resolve?: Resolve | undefined;
  /**
   * Decides which addresses are allowed without the operator's list. Tests allow loopback
   * addresses.
   */
  readonly openInternet?: OpenInternet | undefined;
  readonly egressLimits?: EgressLimits | undefined;
  /** Connects this relay with others. Undefined: it is alone. */
  readonly bus?: Bus | undefined;
  /** The counters of the whole server. Without it, the relay has its own. */
  readonly metrics?: Metrics | undefined;
  readonly entries: EntryRules;
  readonly limits?: MeshLimits | undefined;
  readonly residentMemoryLimits?: ResidentMemoryLimits | undefined;
  readonly streamLimits?: StreamLimits | undefined;
}

export interface RelayMesh {
  /** Accepts a new WebSocket at `/tunnel`. */
  admit(socket: WebSocket, request: IncomingMessage): void;
  /**
   * Creates the mesh connection of a nara in this process. It gets its address soon (`onChange`).
   */
  connectResident(resident: {
    readonly name: string;
    readonly publicKey: Uint8Array;
  }): ResidentMesh;
  /** The naras that have a tunnel to this server now, without its residents. */
  visitorNames(): readonly string[];
  /** Prometheus' text format. */
  metrics(): string;
  /** To be called before the server stops, while its residents still listen. Otherwise these chaus would be lost. */
  publishWaitingChaus(): Promise<void>;
  /** Waits a moment for running exchanges, then closes all tunnels. */
  stop(): Promise<void>;
}

export function createRelayMesh(parts: RelayMeshParts): RelayMesh {
  const { clock, log, bus, entries } = parts;
  const limits = parts.limits ?? meshLimits;
  const metrics = parts.metrics ?? createMetrics();
  const nowMs = (): number => clock.monotonicMs();
  const logInfo = (text: string): void =>
    log({ level: "info", service: "mesh", text: oneLine(text) });
  const tunnels = new Map<string, Tunnel>();
  const visitorNames = (): readonly string[] =>
    [...tunnels].filter(([, { isOfResident }]) => !isOfResident).map(([name]) => name);
  const targetNara = (name: string): TargetNara => ({
    name,
    channel: () => tunnels.get(name)?.streams,
    unreadRequests: () => tunnels.get(name)?.unreadRequests,
  });

  const residentMemory = createResidentMemory(
    clock,
    parts.residentMemoryLimits ?? residentMemoryLimits,
  );
  const names = createNames(
    nowMs,
    (name) => tunnels.has(name),
    (name) => bus?.releaseName(name),
  );
  const requestBudgets = createRequestBudgets(limits, nowMs);
  const addresses: Addresses = createAddresses({
    ...parts,
    limits,
    metrics,
    entries,
    names,
    requestBudgets,
    findAtOtherRelay: (name) => bus && { name, channel: () => bus.openerFor(name) },
    onAddressLost: (name) => {
      const { code, counted, reason } = tryLater("no free address");
      metrics.refuse(counted);
      tunnels.get(name)?.close(code, reason);
    },
  });
  const announced = parts.announcements ?? createAnnouncedNaras(nowMs, 0);
  const { egress, nameConflicts } = createOutgoing(parts, announced, addresses, metrics);
  const keptChaus = createKeptChaus({
    clock,
    crypto: parts.crypto,
    announced,
    keyOf: names.keyOf,
    publish: (chau) => parts.announcements?.publishChau(chau),
  });
  const directory = createDirectory({
    nowMs,
    metrics,
    random: parts.random,
    known: [indexOfTunnels(tunnels, names), indexOfAnnounced(announced, names)],
  });
  const routes = createRoutes({
    nowMs,
    metrics,
    requestBudgets,
    bus,
    egress,
    directory,
    keptChaus,
    find: addresses.find,
  });

  const openTunnel: OpenTunnel = (name, source, more) =>
    createTunnel({
      clock,
      source,
      serve: (head, exchange) => routes.routeFromNara(name, source, head, exchange),
      onClose: () => keptChaus.forget(name),
      onEnded: (tunnel, reason, isFault) => {
        if (isFault) metrics.refuse(reason);
        logInfo(`${name}'s tunnel ended: ${reason}`);
        if (tunnels.get(name) !== tunnel) return;
        tunnels.delete(name);
        names.markAbsent(name);
        addresses.releaseLater(name);
        keptChaus.tunnelEnded(name);
      },
      ...more,
    });

  const admission = createAdmission({
    clock,
    metrics,
    bus,
    names,
    addresses,
    nameConflicts,
    keptChaus,
    routes,
    tunnels,
    targetNara,
    logInfo,
  });
  const limitSlowReader = createSlowReaderLimit(slowTunnels);
  const handshakes = createTunnelHandshakes({
    ...parts,
    limits,
    metrics,
    entries,
    onProven: (nara) =>
      void admission.admitVisitor(nara, () =>
        openVisitorTunnel(nara, parts, limitSlowReader, openTunnel),
      ),
  });

  const sumOf = (read: (streams: Streams) => number): number =>
    [...tunnels.values()].reduce((sum, { streams }) => sum + read(streams), 0);
  const openExchanges = (): number => sumOf((streams) => streams.openCount());

  return {
    admit: handshakes.admit,
    connectResident({ name, publicKey }) {
      const key = Buffer.from(publicKey).toString("base64");
      const earlier = tunnels.get(name);
      // Residents join some seconds after the start. A tunnel that took the name before must be
      // closed.
      if ((names.keyOf(name) ?? key) !== key && earlier?.isOfResident !== true) {
        earlier?.close(closeCode.policy, nameOfAnotherKey(name).reason);
        names.forget(name);
      }
      const limits = residentStreamLimits(parts.streamLimits);
      const residentTunnel = createResidentTunnel(clock, limits, residentMemory);
      const open = (): Tunnel => openResidentTunnel(name, residentTunnel, limits, openTunnel);
      void admission.admit(name, key, open).then((refusal) => {
        if (refusal !== undefined) residentTunnel.setAddress("", refusal.reason);
      });
      return residentTunnel.mesh;
    },
    visitorNames,
    metrics: () => {
      const residents = tunnels.size - visitorNames().length;
      return metrics.text({
        tunnels: tunnels.size - residents,
        residents,
        streams: openExchanges(),
        held_bytes: sumOf((streams) => streams.unconsumedBytes()),
        addresses: addresses.count(),
        announcements: announced.count(),
        plaza_heard: parts.announcements?.isConnected() === true ? 1 : 0,
        names: names.count(),
        bus_exchanges: bus?.count() ?? 0,
      });
    },
    publishWaitingChaus: keptChaus.publishWaiting,
    stop: async () => {
      handshakes.refuseNew();
      await addresses.stop();
      const deadlineMs = nowMs() + drainMs;
      while (openExchanges() > 0 && nowMs() < deadlineMs) {
        await new Promise<void>((resolve) => clock.after(20, resolve));
      }
      for (const tunnel of [...tunnels.values()]) tunnel.close(closeCode.goingAway, goingAwayText);
      keptChaus.stop();
      handshakes.closeAll();
      addresses.closeAll();
    },
  };
}

/** Sends the requests of naras to other servers, if the rules allow it. */
function createOutgoing(
  parts: RelayMeshParts,
  announced: AnnouncedNaras,
  { localAddressOf }: Pick<Addresses, "localAddressOf">,
  metrics: Metrics,
): { readonly egress: Egress; readonly nameConflicts: NameConflicts } {
  const nowMs = (): number => parts.clock.monotonicMs();
  const resolve = parts.resolve ?? resolveHost;
  const limits = parts.egressLimits ?? egressLimits;
  const rules = createEgressRules({
    nowMs,
    limits,
    allowed: parts.allowEgress ?? { authorities: [], ranges: [] },
    announced,
    openInternet:
      parts.openInternet ??
      createOpenInternet({
        nowMs,
        resolve,
        publicHosts: publicHostsOf(parts),
        addressing: parts.addressing,
      }),
    resolve,
    hint: createEgressHint(parts.log, parts.addressing),
  });
  const connections = createClientCounter(quarterPerSource(limits.maxOpenOfAll));
  return {
    egress: createEgress({ nowMs, metrics, connections, rules, limits, localAddressOf }),
    nameConflicts: createNameConflicts({ announced, egressRules: rules, connections }),
  };
}

/** Creates the relay's end of a tunnel for a nara with this name. */
type OpenTunnel = (
  name: string,
  source: NetworkSource,
  more: Pick<
    TunnelParts,
    "isOfResident" | "unreadRequests" | "limits" | "transport" | "sendWelcome"
  >,
) => Tunnel;

/** Undefined when the socket has closed in the meantime. */
function openVisitorTunnel(
  { name, source, socket, connection }: ProvenNara,
  { clock, guides = [], streamLimits }: RelayMeshParts,
  limitSlowReader: SlowReaderLimit,
  openTunnel: OpenTunnel,
): Tunnel | undefined {
  if (socket.readyState !== socket.OPEN) return undefined;
  const closeSlowTunnel = (): void => {
    streams.close("too slow a reader");
    resetConnection(connection);
  };
  const countUnsent = limitSlowReader(source, closeSlowTunnel);
  const sender = createFrameSender(socket, connection, clock, countUnsent, closeSlowTunnel);
  const tunnel = openTunnel(name, source, {
    isOfResident: false,
    unreadRequests: createUnreadRequests(createReadReceipts(socket)),
    limits: streamLimits,
    transport: {
      send: sender.send,
      unsentBytes: sender.unsentBytes,
      close: (code, reason) => closeWebSocket(socket, code, reason),
    },
    sendWelcome: (address) => socket.send(welcomeText({ address, guides })),
  });
  const { streams } = tunnel;
  socket.on("message", (data: Buffer, binary: boolean) => {
    if (!binary) return streams.close("text in a tunnel");
    streams.receive(data);
  });
  socket.on("close", () => {
    sender.stop();
    streams.connectionLost("the connection ended");
  });
  return tunnel;
}

function openResidentTunnel(
  name: string,
  { transportTo, setAddress }: ResidentTunnel,
  limits: StreamLimits,
  openTunnel: OpenTunnel,
): Tunnel {
  const transport = transportTo(() => tunnel.streams);
  const tunnel = openTunnel(name, unlimitedSource, {
    isOfResident: true,
    limits,
    transport: { ...transport, close: (_code, reason) => transport.close(reason) },
    sendWelcome: (address) => setAddress(address, ""),
  });
  return tunnel;
}
