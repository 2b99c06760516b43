/** The rows of the `nara-tab` command, on a week-old village with many stored users. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { type BuiltServer, startBuiltServer } from "../support/built-server.ts";
import { waitUntil } from "../support/wait-until.ts";
import type { WeekOldVillage } from "../support/week-old-village.ts";
import { createRecoveryCheck, isRestored } from "./inputs.ts";
import { addStoredUsers, userName } from "./stored-users.ts";
import { type Interface, type Row, timeOf, timeOfRequest } from "./table.ts";

interface Session {
  readonly checkout: string;
  readonly dataDir: string;
  /** A folder for other files. */
  readonly folder: string;
  readonly village: WeekOldVillage;
  /** The response times of the server since its start, in ms. */
  readonly responsesMs: number[];
  /** Runs from the row that starts it. */
  server?: BuiltServer;
}

/** Returns the milliseconds for which a Node process runs, and fails if the process does. */
export const runNode = (args: readonly string[]): Promise<number> =>
  timeOf(() => promisify(execFile)(process.execPath, args));

const runCommand = ({ checkout }: Session, ...args: string[]): Promise<number> =>
  runNode([`${checkout}/dist/server/main.js`, ...args]);

const onData =
  (...args: string[]): Row<Session>["measure"] =>
  (session) =>
    runCommand(session, ...args, "--data-dir", session.dataDir);

const exportFile = ({ folder }: Session): string => join(folder, "export");

/** Waits for a state of the starting server, and meanwhile times its health checks. */
function watchUntil(
  { server, responsesMs }: Session,
  what: string,
  isReached: (server: BuiltServer) => boolean,
): Promise<void> {
  if (server === undefined) throw new Error("The server has not been started.");
  return waitUntil(what, async () => {
    responsesMs.push(await timeOfRequest(`${server.url}/healthz`));
    return isReached(server);
  });
}

export const command: Interface<Session> = {
  async withSession(checkout, input, work) {
    const { dataDir, ...village } = await input.copyVillage();
    await addStoredUsers(dataDir, input.size.users);
    const session: Session = {
      checkout,
      dataDir,
      folder: input.newFolder(),
      village,
      responsesMs: [],
    };
    await work(session).finally(() => session.server?.stop());
  },
  rows: [
    { feature: "--help", maxRatio: 2, growth: "none", measure: onData("--help") },
    {
      feature: "the first command after an upgrade",
      maxRatio: 60,
      growth: "linear",
      isOnce: true,
      measure: onData("status"),
    },
    { feature: "status", maxRatio: 4, growth: "none", measure: onData("status") },
    { feature: "reports", maxRatio: 4, growth: "none", measure: onData("reports") },
    { feature: "inspect", maxRatio: 4, growth: "none", measure: onData("inspect", userName(1)) },
    {
      feature: "block",
      maxRatio: 6,
      growth: "none",
      isOnce: true,
      measure: onData("block", userName(2)),
    },
    {
      feature: "erase",
      maxRatio: 6,
      growth: "none",
      isOnce: true,
      measure: onData("erase", userName(3), "--yes"),
    },
    { feature: "sweep", maxRatio: 40, growth: "linear", isOnce: true, measure: onData("sweep") },
    {
      feature: "export",
      maxRatio: 40,
      growth: "linear",
      isOnce: true,
      measure: (session) => onData("export", exportFile(session))(session),
    },
    {
      feature: "import",
      maxRatio: 60,
      growth: "linear",
      isOnce: true,
      measure: (session) =>
        runCommand(session, "import", exportFile(session), "--data-dir", `${session.folder}/data`),
    },
    {
      feature: "a start, until the address is printed",
      maxRatio: 20,
      growth: "none",
      isOnce: true,
      measure: async (session) => {
        session.server = await startBuiltServer(
          ["--data-dir", session.dataDir, "--verbose"],
          [],
          session.checkout,
        );
        return session.server.startMs;
      },
    },
    {
      feature: "then, until the residents have their memories back",
      maxRatio: 100,
      growth: "linear",
      isOnce: true,
      measure: (session) =>
        timeOf(() => watchUntil(session, "all residents are restored", isRestored)),
    },
    {
      feature: "the slowest response while the residents start",
      maxRatio: 4,
      growth: "none",
      isOnce: true,
      async measure(session) {
        const hasRecovered = createRecoveryCheck(session.village);
        await watchUntil(session, "all residents have recovered", hasRecovered);
        return Math.max(...session.responsesMs);
      },
    },
    {
      feature: "health",
      maxRatio: 3,
      growth: "none",
      measure: (session) => runCommand(session, "health", "--port", `${session.server?.port}`),
    },
    {
      feature: "doctor --quick",
      maxRatio: 40,
      growth: "none",
      isOnce: true,
      measure: (session) => runCommand(session, "doctor", `${session.server?.url}`, "--quick"),
    },
  ],
};
