/** A mesh in memory. Requests are function calls, and tests can cause failures. */
import { createListeners } from "../base/listeners.ts";
import { accept, type Outcome, refuse } from "../base/outcome.ts";
import type {
  Clock,
  MeshBounds,
  MeshFailure,
  MeshHandler,
  MeshHint,
  MeshRequest,
  MeshResponse,
  MeshTransport,
} from "../base/ports.ts";
import { meshUrl } from "../mesh/wire/protocol.ts";
import type { DeliveryDelays } from "./network-conditions.ts";

/** A request and its answer. */
export interface MeshTraffic {
  /** The address of the sender. */
  readonly from: string;
  readonly baseUrl: string;
  readonly request: MeshRequest;
  readonly response: MeshResponse;
}

export interface InMemoryMesh {
  /** @param meshIp the address of the new nara, as in its hey_there */
  join(meshIp: string): MeshTransport;
  /** All requests that were answered, the oldest first. */
  readonly traffic: readonly MeshTraffic[];
  /** Makes this address unreachable until `restore`. */
  cut(meshIp: string): void;
  restore(meshIp: string): void;
  /**
   * Disconnects a nara from its relay until `plugIn`. It has no address, cannot send requests, and
   * knows it.
   */
  unplug(meshIp: string): void;
  plugIn(meshIp: string): void;
  /** Adds a nara to the ones that the relay knows. */
  list(hint: MeshHint): void;
  /** Changes all answers on their way; undefined ends it. */
  tamper(change: ((response: MeshResponse) => MeshResponse) | undefined): void;
}

export interface InMemoryMeshSettings {
  readonly clock: Pick<Clock, "after">;
  /** In each direction. */
  readonly latencyMs?: number;
  /**
   * Delays of requests and answers between two addresses (`MeshIP`), instead of `latencyMs`. If a
   * request arrives twice, the first answer counts.
   */
  readonly deliveryDelaysMs?: DeliveryDelays;
  /** Gets all traffic. Then `traffic` stays empty. */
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

  /** One promise for each copy that arrives. There is none if the message is lost. */
  const travel = (from: string, to: string): Promise<void>[] =>
    deliveryDelaysMs(from, to).map(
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
    { maxBodyBytes }: MeshBounds,
  ): Promise<Outcome<MeshResponse, MeshFailure>> => {
    const to = addresses.get(baseUrl) ?? "";
    const ask = async (arrived: Promise<void>): Promise<Outcome<MeshResponse, MeshFailure>> => {
      await arrived;
      const handler = handlers.get(baseUrl);
      if (handler === undefined || isCut(baseUrl)) {
        return refuse({ type: "unreachable", why: `nobody listens at ${baseUrl}` });
      }
      // Both sides get the same bytes, which nobody may change.
      const answer = await handler({ ...request, headers: new Map(request.headers) });
      await first(travel(to, from));
      if (isCut(baseUrl)) return refuse({ type: "unreachable", why: "the connection broke" });
      const response = change(answer);
      if (response.body.length > maxBodyBytes) {
        return refuse({ type: "too_large", why: `more than ${maxBodyBytes} bytes` });
      }
      const exchanged = { from, baseUrl, request, response };
      if (settings.onTraffic === undefined) traffic.push(exchanged);
      else settings.onTraffic(exchanged);
      return accept(response);
    };
    return first(travel(from, to).map(ask));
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
      address: () => (unplugged.has(meshUrl(meshIp)) ? "" : meshIp),
      trouble: () => (unplugged.has(meshUrl(meshIp)) ? "the relay is out of reach" : ""),
      onChange: changes.add,
      hints: async (name) =>
        [...listed.values()].filter(
          (one) => one.meshIp !== meshIp && (name === undefined || one.name === name),
        ),
      serve(handler) {
        addresses.set(meshUrl(meshIp), meshIp);
        handlers.set(meshUrl(meshIp), handler);
        return () => {
          if (handlers.get(meshUrl(meshIp)) === handler) handlers.delete(meshUrl(meshIp));
        };
      },
      send: (baseUrl, request, bounds) =>
        new Promise((resolve) => {
          const cancel = clock.after(bounds.deadlineMs, () =>
            resolve(refuse({ type: "timeout", why: `no answer within ${bounds.deadlineMs} ms` })),
          );
          const isOff = (): boolean => unplugged.has(meshUrl(meshIp));
          const off = () => refuse({ type: "unreachable" as const, why: "the relay is gone" });
          const sent = isOff()
            ? Promise.resolve(off())
            : exchange(meshIp, baseUrl, request, bounds);
          void sent.then((outcome) => {
            cancel();
            resolve(isOff() ? off() : outcome);
          });
        }),
    }),
  };
}

/** The first result. Without any promise, the result never resolves. */
const first = <Value>(promises: readonly Promise<Value>[]): Promise<Value> =>
  promises.length === 1 && promises[0] !== undefined ? promises[0] : Promise.race(promises);
