/**
 * RPC that lets an admin command use the key-value store and the message bus of a running server.
 * The server locks its data folder by listening on a Unix socket. That socket also carries the RPC,
 * so file permissions provide the access control. Each message is one line: a V8 structured clone
 * in base64.
 */
import type { Socket } from "node:net";
import { createInterface } from "node:readline";
import { deserialize, serialize } from "node:v8";
import { err, errorMessage, ok, type Result } from "../../nara/base/result.ts";
import type { Store, StoredEntry, Table, TableSpec } from "../store/store.ts";
import type { Bus } from "./bus.ts";

export interface RemoteServer {
  readonly store: Store;
  readonly bus: Pick<Bus, "publish" | "request">;
}

type Procedures = ReturnType<typeof createProcedures>;
type TableMethod = Exclude<keyof Table, "scan">;
type Request = [id: number, procedure: keyof Procedures, args: unknown[]];
type Response = [id: number, result: Result<unknown>];

/**
 * Serves the calls of one admin command. Requests are not validated, because the caller could
 * modify the store's files directly anyway.
 */
export function serveCommand(connection: Socket, server: RemoteServer): void {
  const procedures = createProcedures(server);
  receive<Request>(connection, ([id, name, args]) => {
    void (async () => Reflect.apply(procedures[name], undefined, args))()
      .then(ok, (error) => err(errorMessage(error)))
      .then((result) => send<Response>(connection, [id, result]));
  });
}

function createProcedures({ store, bus }: RemoteServer) {
  const scans: AsyncIterator<StoredEntry>[] = [];
  return {
    table: (spec: TableSpec, method: TableMethod, args: unknown[]): Promise<unknown> =>
      Reflect.apply(store.table(spec)[method], undefined, args),
    startScan: (spec: TableSpec) =>
      scans.push(store.table(spec).scan()[Symbol.asyncIterator]()) - 1,
    continueScan: (scan: number) => scans[scan]?.next(),
    usage: store.usage,
    publish: bus.publish,
    request: bus.request,
  };
}

/**
 * Returns proxies for the server's store and bus. If the connection is lost, `store.outage` reports
 * it, and pending calls never settle.
 */
export function connectToServer(connection: Socket): RemoteServer {
  const pending = new Map<number, (result: Result<unknown>) => void>();
  let lastId = 0;
  receive<Response>(connection, ([id, result]) => {
    pending.get(id)?.(result);
    pending.delete(id);
  });

  async function call<Name extends keyof Procedures>(
    name: Name,
    ...args: Parameters<Procedures[Name]>
  ): Promise<Awaited<ReturnType<Procedures[Name]>>> {
    lastId += 1;
    send<Request>(connection, [lastId, name, args]);
    const result = await new Promise<Result<unknown>>((resolve) => pending.set(lastId, resolve));
    if (!result.ok) throw new Error(result.error);
    return result.value as Awaited<ReturnType<Procedures[Name]>>;
  }

  function table(spec: TableSpec): Table {
    const remote = <Method extends TableMethod>(method: Method) =>
      ((...args: unknown[]) => call("table", spec, method, args)) as Table[Method];
    return {
      get: remote("get"),
      put: remote("put"),
      create: remote("create"),
      replace: remote("replace"),
      delete: remote("delete"),
      list: remote("list"),
      usage: remote("usage"),
      async *scan() {
        const scan = await call("startScan", spec);
        for (;;) {
          const next = await call("continueScan", scan);
          if (next === undefined || next.done) return;
          yield next.value;
        }
      },
    };
  }

  return {
    store: {
      isDurable: true,
      table,
      scrub: async () => {},
      usage: () => call("usage"),
      outage: () => (connection.destroyed ? "the server has stopped" : undefined),
      // A half-close is enough, because the server handles everything that was sent before it.
      close: () => new Promise((resolve) => connection.end(() => resolve())),
    },
    bus: {
      publish: (...args) => void call("publish", ...args),
      request: (...args) => call("request", ...args),
    },
  };
}

function send<Message>(connection: Socket, message: Message): void {
  if (connection.writable) connection.write(`${serialize(message).toString("base64")}\n`);
}

function receive<Message>(connection: Socket, handle: (message: Message) => void): void {
  createInterface({ input: connection })
    .on("error", () => connection.destroy())
    .on("line", (line) => {
      try {
        handle(deserialize(Buffer.from(line, "base64")));
      } catch {
        connection.destroy();
      }
    });
}
