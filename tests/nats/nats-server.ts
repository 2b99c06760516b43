/** A real nats-server on a free port of 127.0.0.1, for tests. */
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { startProgram } from "../e2e/support/program.ts";

export interface NatsServer {
  /** `nats://127.0.0.1:port`. */
  readonly url: string;
  signal(name: NodeJS.Signals): void;
  stop(): Promise<void>;
}

/** @param port the port of an earlier server. Without it, a free port is used. */
export async function startNatsServer(
  port = -1,
  options: readonly string[] = [],
): Promise<NatsServer> {
  // Debian installs servers into folders that are not in the PATH of ordinary users.
  const folders = [...(process.env.PATH ?? "").split(delimiter), "/usr/sbin", "/usr/local/sbin"];
  const command = folders.map((folder) => join(folder, "nats-server")).find(existsSync);
  if (command === undefined) {
    throw new Error("nats-server is not installed: apt-get install nats-server (or nats.io)");
  }
  const ready = /client connections on 127\.0\.0\.1:(\d+)[\s\S]*Server is ready/;
  const program = await startProgram(
    command,
    ["-a", "127.0.0.1", "-p", String(port), ...options],
    ready,
  );
  return {
    url: `nats://127.0.0.1:${program.readyMatch[1]}`,
    signal: (name) => void (program.pid && process.kill(program.pid, name)),
    stop: program.stop,
  };
}
