/** Starts real NATS nodes with JetStream on free ports of 127.0.0.1, for tests. */
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { startProgram } from "../e2e/support/program.ts";
import { freeRange } from "../support/free-ports.ts";

export interface NatsServer {
  /** `nats://127.0.0.1:port`. */
  readonly url: string;
  signal(name: NodeJS.Signals): void;
  /** Restarts a node that has exited, with the same port and data. */
  restart(): Promise<void>;
  /** Kills the node, and deletes its data. */
  stop(): Promise<void>;
}

export interface NatsCluster {
  readonly urls: readonly string[];
  readonly nodes: readonly NatsServer[];
  stop(): Promise<void>;
}

const deployedConfig = join(import.meta.dirname, "../../deploy/nats.conf");

export async function startNatsServer(
  options: readonly string[] = [],
  hasJetStream = true,
): Promise<NatsServer> {
  // Debian installs servers into folders that are not in the PATH of ordinary users.
  const folders = [...(process.env.PATH ?? "").split(delimiter), "/usr/sbin", "/usr/local/sbin"];
  const command = folders.map((folder) => join(folder, "nats-server")).find(existsSync);
  if (command === undefined) {
    throw new Error("nats-server is not installed: apt-get install nats-server (or nats.io)");
  }
  const { first: port } = await freeRange();
  const folder = mkdtempSync(join(tmpdir(), "nara-nats-"));
  const jetStream = hasJetStream ? ["--jetstream", "--store_dir", folder] : [];
  // Debian 12 has NATS 2.9, which rejects the deployment's settings.
  const isCurrent = !execFileSync(command, ["--version"], { encoding: "utf8" }).includes("v2.9.");
  const settings =
    hasJetStream && isCurrent && !options.includes("--config") ? ["--config", deployedConfig] : [];
  const all = ["-a", "127.0.0.1", "-p", String(port), ...settings, ...jetStream, ...options];
  const start = () => startProgram(command, all, /Server is ready/);
  let program = await start();
  let isKilled = false;
  const signal = (name: NodeJS.Signals): void => {
    if (!isKilled && program.pid !== undefined) process.kill(program.pid, name);
    isKilled ||= name === "SIGKILL";
  };
  return {
    url: `nats://127.0.0.1:${port}`,
    signal,
    async restart() {
      await program.stop();
      program = await start();
      isKilled = false;
    },
    async stop() {
      signal("SIGKILL");
      await program.stop();
      rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
    },
  };
}

/** Starts three nodes. JetStream may not have elected a leader yet when the promise resolves. */
export async function startNatsCluster(options: readonly string[] = []): Promise<NatsCluster> {
  const { first } = await freeRange();
  const routes = [0, 1, 2].map((index) => `nats://127.0.0.1:${first + index}`);
  const common = ["--cluster_name", "nara", "--routes", routes.join(","), ...options];
  const nodes = await Promise.all(
    routes.map((route, index) =>
      startNatsServer(["--name", `node-${index}`, "--cluster", route, ...common]),
    ),
  );
  return {
    urls: nodes.map(({ url }) => url),
    nodes,
    stop: async () => void (await Promise.all(nodes.map((node) => node.stop()))),
  };
}
