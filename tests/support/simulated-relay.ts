/**
 * A relay on the in-memory network. Production code chooses the addresses of its naras, answers
 * their look-ups, and decides when to withdraw. Only the tunnels and the HTTP are simulated.
 */
import assert from "node:assert";
import { createListeners } from "../../src/nara/base/listeners.ts";
import type { BootstrapPeer, MeshHandler, MeshTransport } from "../../src/nara/base/ports.ts";
import { err } from "../../src/nara/base/result.ts";
import { scopeClock } from "../../src/nara/base/scoped-clock.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { emptyResponse } from "../../src/nara/mesh/wire/http.ts";
import { meshUrl } from "../../src/nara/mesh/wire/protocol.ts";
import type { Nara } from "../../src/nara/nara.ts";
import type { ClientIp } from "../../src/relay/admission/client-ips.ts";
import { createRelayContext } from "../../src/relay/base/context.ts";
import {
  isOwnAddress,
  labelOfName,
  parseMeshAddress,
  privateAddressOf,
  publicAddressOf,
  type RelayEndpoint,
} from "../../src/relay/mesh/addresses.ts";
import { createConnectedNaras } from "../../src/relay/mesh/connected-naras.ts";
import { directoryFor, watchAnnouncements } from "../../src/relay/mesh/directory.ts";
import {
  type MeshDirection,
  surveyPlaza,
  watchOutsideMesh,
} from "../../src/relay/mesh/outside-mesh.ts";
import { deriveRelayOptions, parseRelayOptions } from "../../src/relay/options/options.ts";
import type { Simulation } from "../../src/simulation/simulation.ts";
import { firstVillage } from "../../src/tunnel/handshake.ts";
import { type JoinOptions, type Network, seedOf } from "./network.ts";

/** Whether the relay runs with its default options, or with `--tailnet`. */
export type RelaySetup = "default" | "tailnet";

const tailnetHost = "100.64.1.1";

function endpointOf(setup: RelaySetup): RelayEndpoint | undefined {
  const parsed = parseRelayOptions([], {});
  assert(parsed.ok && parsed.value.type === "run");
  // The parser would look for the tailnet on the real machine, so the flag is set afterwards.
  const values = { ...parsed.value.options, ...(setup === "tailnet" && { tailnet: true }) };
  const addresses = [
    { name: "tailscale0", address: tailnetHost, family: "IPv4", internal: false },
  ] as const;
  const options = deriveRelayOptions(values, { addresses, isOnPlatform: false });
  assert(options.ok);
  return options.value.endpoint;
}

/** Creates a relay that is stopped. */
export function createSimulatedRelay(network: Pick<Simulation, "createPorts">, setup: RelaySetup) {
  const endpoint = endpointOf(setup);
  const ports = network.createPorts("relay", tailnetHost);
  const blocked = new Set<MeshDirection>();
  let withdrawals = 0;
  let run: ReturnType<typeof startRun> | undefined;
  const current = () => {
    if (run === undefined) throw new Error("the relay has never been started");
    return run;
  };
  const status = () => current().outside.status();
  const connected = createConnectedNaras({
    clock: ports.clock,
    endpoint,
    status,
    onArrival: () => {},
  });

  const sendOutside = async (via: MeshTransport, ...request: Parameters<MeshTransport["send"]>) => {
    if (blocked.has("outbound")) return err({ type: "unreachable" as const, message: "no route" });
    const response = await via.send(...request);
    if (response.ok) current().outside.recordTraffic("outbound");
    return response;
  };

  function startRun() {
    const clock = scopeClock(ports.clock);
    const context = { ...createRelayContext(ports.log), ...ports, clock };
    const announced = watchAnnouncements(context, ports.plaza, () => {});
    const ping = { method: "GET", target: "/ping", headers: new Map(), body: new Uint8Array() };
    const limits = { deadlineMs: 5000, maxBodyBytes: Infinity };
    const outside = watchOutsideMesh({
      ...context,
      ...surveyPlaza(context, announced, connected, endpoint),
      endpoint,
      ping: (address): void => void sendOutside(ports.mesh, meshUrl(address), ping, limits),
    });
    let { mesh } = outside.status();
    outside.onChange(() => {
      if (mesh === "public" && outside.status().mesh === "withdrawn") withdrawals += 1;
      ({ mesh } = outside.status());
      connected.updateAll();
    });
    return { clock, announced, outside };
  }

  const serveOutside = (name: string, tunnel: MeshTransport, handler: MeshHandler) =>
    endpoint &&
    network
      .createPorts(name, publicAddressOf(labelOfName(name), endpoint))
      .mesh.serve(async (request) => {
        // A firewall drops the packets, so the caller times out.
        if (blocked.has("inbound")) return new Promise(() => {});
        if (tunnel.unreachableReason() !== undefined) return emptyResponse(502);
        current().outside.recordTraffic("inbound");
        return handler(request);
      });

  /** Connects a nara, whose `tunnel` must be at its private address, and returns its transport. */
  const connect = (
    nara: BootstrapPeer & { readonly isResident?: boolean },
    tunnel: MeshTransport,
  ): MeshTransport => {
    const member = { ...nara, village: firstVillage };
    const changes = createListeners<void>();
    let address: string | undefined;
    let leave = (): void => {};
    const update = (next: { readonly address: string }): void => {
      ({ address } = next);
      changes.notify();
    };
    tunnel.onChange(changes.notify);
    void connected.add({
      ...member,
      clientIp: {} as ClientIp,
      welcome(first, onLeave) {
        leave = onLeave;
        update(first);
        return async () => err("unreachable");
      },
      update,
      dismiss: () => {},
    });
    return {
      ...tunnel,
      // Like the real tunnel, the transport keeps its address while the relay is down.
      address: () => address,
      relayStatus: () => (run && tunnel.unreachableReason() === undefined ? status() : undefined),
      onChange: changes.add,
      async hints(peer) {
        if (address === undefined || tunnel.unreachableReason() !== undefined) return [];
        const names = { ownerOf: async () => undefined };
        const deps = { ...ports, ...current(), connected, names, bootstrapPeers: [] };
        const directory = directoryFor(deps, member);
        return peer === undefined ? directory.list() : directory.find(peer);
      },
      serve(handler) {
        const stops = [tunnel.serve(handler), serveOutside(nara.name, tunnel, handler)];
        return () => {
          for (const stop of [...stops, leave]) stop?.();
        };
      },
      send(baseUrl, ...request) {
        const target = parseMeshAddress(baseUrl.replace("http://", ""));
        return target?.label !== undefined && isOwnAddress(target, endpoint)
          ? tunnel.send(meshUrl(privateAddressOf(target.label)), ...request)
          : sendOutside(tunnel, baseUrl, ...request);
      },
    };
  };

  return {
    connect,
    status,
    /** The directions in which no request passes between this relay and outside naras. */
    blocked,
    /** Returns how often the relay has withdrawn the addresses of its naras. */
    withdrawals: () => withdrawals,
    start(): void {
      run = startRun();
      connected.updateAll();
    },
    stop(): void {
      void current().announced.stop();
      current().clock.close();
    },
  };
}

/** Creates a stopped relay whose `join` starts a nara that is connected to it. */
export function createNetworkRelay(network: Network, setup: RelaySetup) {
  const relay = createSimulatedRelay(network, setup);
  const join = (name: string, options: JoinOptions = {}, isResident = false): Nara => {
    const { seed = `${name} of the seed`, wrapMesh = (mesh: MeshTransport) => mesh } = options;
    const publicKey = encodeBase64(network.crypto.keyPair(seedOf(seed)).publicKey);
    return network.join(name, {
      ...options,
      meshIp: privateAddressOf(labelOfName(name)),
      wrapMesh: (tunnel) => wrapMesh(relay.connect({ name, publicKey, isResident }, tunnel)),
    });
  };
  return { ...relay, join };
}
