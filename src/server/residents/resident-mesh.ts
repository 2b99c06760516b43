/**
 * The mesh transport of a resident, which is a nara that runs in the server process. The resident
 * and the relay (the server's reverse proxy for mesh requests) call each other directly, without a
 * socket.
 *
 * Decoding a list of events takes many times its size in memory, so all residents share a semaphore
 * that limits how many lists are decoded concurrently.
 */

import pLimit from "p-limit";
import {
  createHandlerSlot,
  toCallResponse,
  toMeshRequest,
  toMeshResult,
  toRequestHead,
} from "../../adapters/mesh/tunnel-client.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import type {
  BootstrapPeer,
  Cancel,
  Clock,
  MeshSend,
  MeshTransport,
} from "../../nara/base/ports.ts";
import { err, ok } from "../../nara/base/result.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import { withDeadline } from "../../nara/mesh/client.ts";
import type { ClientIp, ClientIps, MemoryHold } from "../../relay/admission/client-ips.ts";
import type { Boundary } from "../../relay/base/boundary.ts";
import type { RelayContext } from "../../relay/base/context.ts";
import type { NaraInVillage } from "../../relay/mesh/connected-naras.ts";
import type { Directory } from "../../relay/mesh/directory.ts";
import type { Relay } from "../../relay/mesh/relay.ts";
import type { SendRequest } from "../../tunnel/tunnel.ts";
import { limits } from "../base/limits.ts";
import type { ClusterRelays } from "../cluster/cluster-relays.ts";
import { ignoreStoreError } from "../store/failures.ts";

/** The relay as the residents use it. */
export interface ResidentRelay {
  /**
   * Connects a resident to the mesh. Its address is assigned asynchronously, and reported through
   * `onChange`.
   */
  connectResident(
    resident: NaraInVillage,
    bootstrapPeers: readonly BootstrapPeer[],
  ): MeshTransport & { leave(): void };
  /**
   * Returns whether a nara has a tunnel to this server, or has opened one to another server of the
   * cluster.
   */
  hasVisitor(name: string): boolean;
}

interface ResidentRelayDeps extends Pick<RelayContext, "boundaryAt"> {
  readonly clock: Pick<Clock, "after">;
  readonly clientIps: Pick<ClientIps, "residents">;
  readonly relay: Relay;
  readonly otherRelays: Pick<ClusterRelays, "hasSeen">;
  /** The identities of the first village's residents. */
  readonly identities: readonly Identity[];
}

export function createResidentRelay(deps: ResidentRelayDeps): ResidentRelay {
  const { clock, relay, otherRelays } = deps;
  const clientIp = deps.clientIps.residents;
  const residentNames = new Set(deps.identities.map(({ name }) => name));
  const boundary = deps.boundaryAt("resident");
  const newPermit = createReadPermits();
  return {
    connectResident(resident, bootstrapPeers) {
      const route = containRequests(relay.routeFrom(resident, clientIp), boundary);
      const directory = relay.directoryOf(resident, bootstrapPeers);
      const mesh = createResidentMesh({ clock, clientIp, newPermit, route, directory });
      let disconnect: Cancel = () => {};
      const arrived = relay.connected.add({
        ...resident,
        isResident: true,
        clientIp,
        dismiss: (_code, reason) => mesh.setStatus({ unreachableReason: reason }),
        update: mesh.setStatus,
        welcome(status, leave) {
          disconnect = leave;
          mesh.setStatus(status);
          return containRequests(mesh.handleRequest, boundary);
        },
      });
      return {
        ...mesh.transport,
        village: () => resident.village,
        leave: () => void arrived.then(() => disconnect()),
      };
    },
    hasVisitor: (name) =>
      (relay.connected.byName.has(name) || otherRelays.hasSeen(name)) && !residentNames.has(name),
  };
}

/** A resident has no connection to close, so an exception fails only the request. */
const containRequests =
  (send: SendRequest, { report }: Boundary): SendRequest =>
  (...request) =>
    send(...request).catch((error: unknown) => {
      report(error);
      return err("failed");
    });

/** A permit of the semaphore, for decoding one list of events. */
export interface ReadPermit {
  /** Resolves when the permit is acquired. */
  wait(): Promise<void>;
  /**
   * Releases the permit. It is safe to call before `wait` has resolved, or without calling `wait`
   * at all.
   */
  release(): void;
}

/** Creates the semaphore, and returns a factory for its permits. */
function createReadPermits(): () => ReadPermit {
  const limit = pLimit(limits.hosting.concurrentLists);
  return () => {
    let acquired: Promise<Cancel> | undefined;
    return {
      async wait() {
        acquired ??= new Promise((onAcquired) => void limit(() => new Promise<void>(onAcquired)));
        await acquired;
      },
      release: () => void acquired?.then((release) => release()),
    };
  };
}

interface ResidentMeshDeps {
  readonly clock: Pick<Clock, "after">;
  /**
   * The pseudo client IP that all residents share. Responses to their requests are charged to its
   * memory quota.
   */
  readonly clientIp: ClientIp;
  newPermit(): ReadPermit;
  readonly route: SendRequest;
  readonly directory: Directory;
}

function createResidentMesh(deps: ResidentMeshDeps) {
  const { clock, clientIp, newPermit, route } = deps;
  const serving = createHandlerSlot();
  const changes = createListeners<void>();
  let status: MeshStatus = { unreachableReason: "the relay has no address yet" };
  /** Resolves when the resident has verified all events that it has decoded so far. */
  let verified: Promise<unknown> = Promise.resolve();

  const sendWithMemoryHold =
    (hold: MemoryHold): MeshSend =>
    async (baseUrl, request, { maxBodyBytes }) => {
      await new Promise<void>(clientIp.schedule);
      const result = await route(toRequestHead(request, baseUrl), request.body);
      const bytes = result.ok ? result.value.body.length : 0;
      if (bytes > maxBodyBytes) return toMeshResult(err("too large"));
      return toMeshResult(hold(bytes) ? result : err("busy"));
    };

  const withListRequest: MeshTransport["withListRequest"] = async (run) => {
    const hold = clientIp.hold();
    let isActive = true;
    const permit = newPermit();
    try {
      return await run({
        // A response may arrive after the resident's own timeout, and must not be charged then.
        send: sendWithMemoryHold((bytes) => isActive && hold(bytes)),
        waitForReadPermit: permit.wait,
      });
    } finally {
      isActive = false;
      // The resident verifies the decoded events in the background, and the permit must be held
      // until then. Wait for one turn of the event loop, so that `verified` includes that work.
      setImmediate(async () => {
        await verified;
        hold(0);
        permit.release();
      });
    }
  };

  const handleRequest: SendRequest = async (head, body) => {
    const handler = serving.handler();
    if (handler === undefined) return err("unreachable");
    const { wait: waitForReadPermit, release } = newPermit();
    const request = toMeshRequest(head, body);
    const response = await handler({ ...request, waitForReadPermit }).finally(release);
    return ok(toCallResponse(response));
  };

  return {
    /** Delivers an incoming request to the resident. */
    handleRequest,
    setStatus(next: MeshStatus): void {
      status = next;
      changes.notify();
    },
    transport: {
      send(baseUrl, request, bounds) {
        const hold = clientIp.hold();
        const sent = sendWithMemoryHold(hold)(baseUrl, request, bounds).finally(() => hold(0));
        return withDeadline(clock, bounds, sent);
      },
      withListRequest,
      holdReadPermitUntil(ingested) {
        verified = Promise.allSettled([verified, ingested]).then(() => {});
      },
      hints: async (name) =>
        (await (name ? deps.directory.find(name) : deps.directory.list()).catch(
          ignoreStoreError,
        )) ?? [],
      // Undefined means that there was no response, so the resident retries.
      findOwners: (names) => deps.directory.findOwners(names).catch(ignoreStoreError),
      serve: serving.serve,
      address: () => status.address,
      unreachableReason: () => status.unreachableReason,
      onChange: changes.add,
    } satisfies MeshTransport,
  };
}

/** The mesh address of a resident, or the reason why the resident has none. */
interface MeshStatus {
  readonly address?: string;
  readonly unreachableReason?: string;
}
