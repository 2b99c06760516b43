/** Starts servers. A refusal says which option to change. */
import type { AddressInfo, Server } from "node:net";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";

export interface ListenOptions {
  readonly host: string;
  /** 0 takes any free port. */
  readonly port: number;
  /** The option that a person should change when this fails. */
  readonly optionToChange: string;
}

/** Resolves with the port. */
export function listenOn(server: Server, options: ListenOptions): Promise<Outcome<number>> {
  return new Promise((resolve) => {
    const onError = (error: NodeJS.ErrnoException): void =>
      resolve(refuse(listenErrorText(error, options)));
    server.on("error", onError);
    server.listen(options.port, options.host, () => {
      server.off("error", onError);
      resolve(accept((server.address() as AddressInfo).port));
    });
  });
}

/**
 * `host:port` for a URL. A server that listens on all addresses has the same URL as the default one, because
 * a browser keeps another nara for each host name.
 */
export function hostAndPort(host: string, port: number): string {
  const isAnyAddress = host === "0.0.0.0" || host === "::";
  const name = isAnyAddress ? "127.0.0.1" : host;
  return `${name.includes(":") ? `[${name}]` : name}:${port}`;
}

function listenErrorText(
  error: NodeJS.ErrnoException,
  { host, port, optionToChange }: ListenOptions,
): string {
  switch (error.code) {
    case "EADDRINUSE":
      return `port ${port} on ${host} is already in use: choose another with ${optionToChange}`;
    case "EACCES":
      return `port ${port} may not be opened by this user: choose another with ${optionToChange}`;
    case "EADDRNOTAVAIL":
    case "ENOTFOUND":
    case "EAI_AGAIN":
      return `${host} is no address of this machine: choose another with --host`;
    default:
      return `port ${port} on ${host} cannot be opened (${error.code ?? error.message})`;
  }
}
