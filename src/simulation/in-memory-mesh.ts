/**
 * An in-memory mesh with fault injection. Requests are function calls. It also simulates
 * the relay, the server that gives naras their mesh addresses.
 */
import { createListeners } from "../nara/base/listeners.ts";
import type {
  Clock,
  MeshFailure,
  MeshHandler,
  MeshHint,
  MeshRequest,
  MeshRequestLimits,
  MeshResponse,
  MeshTransport,
} from "../nara/base/ports.ts";
import { err, ok, type Result } from "../nara/base/result.ts";
import { meshUrl } from "../nara/mesh/wire/protocol.ts";
import type { DeliveryDelays } from "./network-conditions.ts";

/** A request and its response. */
export interface MeshTraffic {
  /** The address of the sender. */
  readonly from: string;
  readonly baseUrl: string;
  readonly request: MeshRequest;
  readonly response: MeshResponse;
}

export interface InMemoryMesh {
  /** Returns the transport for a new nara at the mesh address `meshIp`. */
  join(meshIp: string): MeshTransport;
  /** All completed requests, oldest first. */
  readonly traffic: readonly MeshTraffic[];
  /** Makes this address unreachable until `restore`. */
  cut(meshIp: string): void;
  restore(meshIp: string): void;
  /**
   * Disconnects a nara from the relay until `plugIn`. Unlike with `cut`, the nara notices: it loses
   * its address and cannot send requests.
   */
  unplug(meshIp: string): void;
  plugIn(meshIp: string): void;
  /** Adds a nara to the relay's directory, which `hints` searches. */
  list(hint: MeshHint): void;
  /** Applies `change` to all responses in transit. Pass undefined to stop. */
  tamper(change: ((response: MeshResponse) => MeshResponse) | undefined): void;
}

export interface InMemoryMeshSettings {
  readonly clock: Pick<Clock, "after">;
  /** One-way latency. */
  readonly latencyMs?: number;
  /**
   * Per-message delays between two mesh addresses; overrides `latencyMs`. If a request is delivered
   * twice, the first response wins.
   */
  readonly deliveryDelaysMs?: DeliveryDelays;
  /** Receives each completed request. If set, `traffic` stays empty. */
  readonly onTraffic?: (exchange: MeshTraffic) => void;
}

export function createInMemoryMesh(settings: InMemoryMeshSettings): InMemoryMesh {
  const { clock, latencyMs = 0 } = settings;
  const deliveryDelaysMs = settings.deliveryDelaysMs ?? (() => [latencyMs]);
  const handlers = new Map<string, MeshHandler>();
  /** Addresses by base URL. */
  const addresses = new Map<string, string>();
  const cut = new Set<string>();
  const unplugged = new Set<string>();
  const listed = new Map<string, MeshHint>();
  const changes = createListeners<void>();
  const traffic: MeshTraffic[] = [];
  let change: (response: MeshResponse) => MeshResponse = (response) => response;

  const isCut = (baseUrl: string): boolean => cut.has(baseUrl) || unplugged.has(baseUrl);

  /**
   * Returns one promise per delivered copy of a message, earliest first, which resolves on arrival.
   * A lost message has no copies.
   */
  const travel = (from: string, to: string): Promise<void>[] =>
    deliveryDelaysMs(from, to)
      .toSorted((a, b) => a - b)
      .map(
        (ms) =>
          new Promise((resolve) => {
            if (ms === 0) resolve();
            else clock.after(ms, resolve);
          }),
      );

  const exchange = async (
    from: string,
    baseUrl: string,
    request: MeshRequest,
    { maxBodyBytes }: MeshRequestLimits,
  ): Promise<Result<MeshResponse, MeshFailure>> => {
    const to = addresses.get(baseUrl) ?? "";
    const deliver = async (arrived: Promise<void>): Promise<Result<MeshResponse, MeshFailure>> => {
      await arrived;
      const handler = handlers.get(baseUrl);
      if (handler === undefined || isCut(baseUrl)) {
        return err({ type: "unreachable", message: `nothing listens at ${baseUrl}` });
      }
      // The body is shared rather than copied, so neither side may modify it.
      const original = await handler({ ...request, headers: new Map(request.headers) });
      await first(travel(to, from));
      if (isCut(baseUrl)) return err({ type: "unreachable", message: "the connection broke" });
      const response = change(original);
      if (response.body.length > maxBodyBytes) {
        return err({ type: "too_large", message: `more than ${maxBodyBytes} bytes` });
      }
      const exchanged = { from, baseUrl, request, response };
      if (settings.onTraffic === undefined) traffic.push(exchanged);
      else settings.onTraffic(exchanged);
      return ok(response);
    };
    // The caller gets the response to its request, and not the rejection of a duplicate.
    return first(travel(from, to).map(deliver).slice(0, 1));
  };

  return {
    traffic,
    cut: (meshIp) => void cut.add(meshUrl(meshIp)),
    restore: (meshIp) => void cut.delete(meshUrl(meshIp)),
    unplug(meshIp) {
      unplugged.add(meshUrl(meshIp));
      changes.notify();
    },
    plugIn(meshIp) {
      unplugged.delete(meshUrl(meshIp));
      changes.notify();
    },
    list: (hint) => void listed.set(hint.name, hint),
    tamper(next) {
      change = next ?? ((response) => response);
    },
    join: (meshIp) => ({
      address: () => (unplugged.has(meshUrl(meshIp)) ? undefined : meshIp),
      unreachableReason: () =>
        unplugged.has(meshUrl(meshIp)) ? "the relay is out of reach" : undefined,
      onChange: changes.add,
      hints: async (name) =>
        [...listed.values()].filter(
          (hint) => hint.meshIp !== meshIp && (name === undefined || hint.name === name),
        ),
      serve(handler) {
        addresses.set(meshUrl(meshIp), meshIp);
        handlers.set(meshUrl(meshIp), handler);
        return () => {
          if (handlers.get(meshUrl(meshIp)) === handler) handlers.delete(meshUrl(meshIp));
        };
      },
      send: (baseUrl, request, limits) =>
        new Promise((resolve) => {
          const cancel = clock.after(limits.deadlineMs, () =>
            resolve(
              err({ type: "timeout", message: `no response within ${limits.deadlineMs} ms` }),
            ),
          );
          const isOff = (): boolean => unplugged.has(meshUrl(meshIp));
          const off = () => err({ type: "unreachable" as const, message: "the relay is gone" });
          const sent = isOff()
            ? Promise.resolve(off())
            : exchange(meshIp, baseUrl, request, limits);
          void sent.then((result) => {
            cancel();
            resolve(isOff() ? off() : result);
          });
        }),
    }),
  };
}

/** Resolves like `Promise.race`: to the first result, or never if `promises` is empty. */
const first = <Value>(promises: readonly Promise<Value>[]): Promise<Value> =>
  promises.length === 1 && promises[0] !== undefined ? promises[0] : Promise.race(promises);
