/**
 * A resident's connection to the mesh. It needs no tunnel: the relay calls its handler, and it calls the
 * relay. Decoding a list of events takes many times the memory of its bytes, so all residents share one
 * semaphore for that.
 */

import pLimit from "p-limit";
import {
  createServing,
  toCallResponse,
  toMeshRequest,
  toMeshResult,
  toRequestHead,
} from "../../adapters/mesh/tunnel-client.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import { accept, refuse } from "../../nara/base/outcome.ts";
import type { Cancel, Clock, MeshSend, MeshTransport } from "../../nara/base/ports.ts";
import { withDeadline } from "../../nara/mesh/client.ts";
import type { Call } from "../../tunnel/tunnel.ts";
import { limits } from "../base/limits.ts";
import type { MemoryHold, Source } from "../entry/sources.ts";
import type { Directory } from "./directory.ts";

/** For one list of events. */
export interface ReadPermit {
  /** Resolves when the list may be read. */
  wait(): Promise<void>;
  /** Also works before the permit has come, or if nobody has waited for it. */
  release(): void;
}

/** @returns creates a permit */
export function createReadPermits(): () => ReadPermit {
  const limit = pLimit(limits.server.listsAtOnce);
  return () => {
    let given: Promise<Cancel> | undefined;
    return {
      async wait() {
        given ??= new Promise((onGiven) => void limit(() => new Promise<void>(onGiven)));
        await given;
      },
      release: () => void given?.then((giveBack) => giveBack()),
    };
  };
}

interface ResidentMeshDeps {
  readonly clock: Pick<Clock, "after">;
  /** Of all residents. The answers to their calls count as its memory. */
  readonly source: Source;
  newPermit(): ReadPermit;
  readonly route: Call;
  readonly directory: Directory;
}

export function createResidentMesh(deps: ResidentMeshDeps) {
  const { clock, source, newPermit, route } = deps;
  const serving = createServing();
  const changes = createListeners<void>();
  let place = { address: "", trouble: "the relay has no address yet" };
  /** Resolves when the resident has verified all events that it has read so far. */
  let verified: Promise<unknown> = Promise.resolve();

  const sendCounted =
    (hold: MemoryHold): MeshSend =>
    async (baseUrl, request, { maxBodyBytes }) => {
      await new Promise<void>(source.inTurn);
      const result = await route(toRequestHead(request, baseUrl), request.body);
      const bytes = result.ok ? result.value.body.length : 0;
      if (bytes > maxBodyBytes) return toMeshResult(refuse("too large"));
      return toMeshResult(hold(bytes) ? result : refuse("busy"));
    };

  const askForList: MeshTransport["askForList"] = async (ask) => {
    const hold = source.hold();
    let isAsking = true;
    const permit = newPermit();
    try {
      return await ask({
        // The resident has its own deadline, so an answer may come after it has given up.
        send: sendCounted((bytes) => isAsking && hold(bytes)),
        waitForReadPermit: permit.wait,
      });
    } finally {
      isAsking = false;
      // In the next turn, the resident has begun to verify the events (`askForList`).
      setImmediate(async () => {
        await verified;
        hold(0);
        permit.release();
      });
    }
  };

  const call: Call = async (head, body) => {
    const handler = serving.handler();
    if (handler === undefined) return refuse("unreachable");
    const { wait: waitForReadPermit, release } = newPermit();
    const request = toMeshRequest(head, body);
    const response = await handler({ ...request, waitForReadPermit });
    release();
    return accept(toCallResponse(response));
  };

  return {
    /** Calls the resident. */
    call,
    /** @param trouble why it has no address, or "" */
    setAddress(address: string, trouble: string): void {
      place = { address, trouble };
      changes.notify();
    },
    transport: {
      send(baseUrl, request, bounds) {
        const hold = source.hold();
        const sent = sendCounted(hold)(baseUrl, request, bounds).finally(() => hold(0));
        return withDeadline(clock, bounds, sent);
      },
      askForList,
      keepMemoryUntil(taken) {
        verified = Promise.allSettled([verified, taken]).then(() => {});
      },
      hints: (name) => (name ? deps.directory.find(name) : deps.directory.list()),
      findOwners: deps.directory.findOwners,
      serve: serving.serve,
      address: () => place.address,
      trouble: () => place.trouble,
      onChange: changes.add,
    } satisfies MeshTransport,
  };
}
