/** The rows of the `nara-tab` command, on a week-old village with many stored users. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { type BuiltServer, startBuiltServer } from "../support/built-server.ts";
import { checkLog, type Work } from "../support/checks.ts";
import { waitUntil } from "../support/wait-until.ts";
import { type WeekOldVillage, waitUntilRestored } from "../support/week-old-village.ts";
import { createRecoveryCheck } from "./inputs.ts";
import { addStoredUsers, userName } from "./stored-users.ts";
import {
  type Content,
  countContent,
  type Interface,
  type Row,
  timeOf,
  timeOfRequest,
} from "./table.ts";

interface Session {
  readonly checkout: string;
  readonly dataDir: string;
  /** A folder for other files. */
  readonly folder: string;
  readonly village: WeekOldVillage;
  readonly users: number;
  /** The response times of the server since its start, in ms. */
  readonly responsesMs: number[];
  /** Runs from the row that starts it. */
  server?: BuiltServer;
}

/**
 * Returns the milliseconds for which a Node process runs, and fails if the process does.
 *
 * @param countWork reads from its output how much it has done
 */
export const runNode = (
  args: readonly string[],
  countWork?: (output: string) => Work,
): Promise<number> =>
  timeOf(async () => {
    const { stdout, stderr } = await promisify(execFile)(process.execPath, args);
    checkLog(stderr);
    return stdout + stderr;
  }, countWork);

type CountWork = (output: string, session: Session) => Work;

const prints =
  (...content: Content): CountWork =>
  (output) =>
    countContent("a command's output", output, content);

/** @param pattern captures a number that must be at least that of the stored users */
const coversUsers =
  (what: string, pattern: RegExp): CountWork =>
  (output, { users }) => ({ what, done: Number(pattern.exec(output)?.[1] ?? 0), claimed: users });

const runCommand = (
  session: Session,
  args: readonly string[],
  countWork: CountWork,
): Promise<number> =>
  runNode([`${session.checkout}/dist/server/main.js`, ...args], (output) =>
    countWork(output, session),
  );

const onData =
  (args: readonly string[], countWork: CountWork): Row<Session>["measure"] =>
  (session) =>
    runCommand(session, [...args, "--data-dir", session.dataDir], countWork);

const status = onData(["status"], coversUsers("users counted", /^users +(\d+)/m));

const exportFile = ({ folder }: Session): string => join(folder, "export");

/** Returns the starting server, and a function that times one of its health checks. */
function watchStart({ server, responsesMs }: Session) {
  if (server === undefined) throw new Error("The server has not been started.");
  const timeHealthCheck = async (): Promise<void> => {
    responsesMs.push(await timeOfRequest(`${server.url}/healthz`, ["ok"]));
  };
  return { server, timeHealthCheck };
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
      users: input.size.users,
      responsesMs: [],
    };
    await work(session).finally(() => session.server?.stop());
  },
  rows: [
    {
      feature: "--help",
      maxRatio: 2,
      growth: "none",
      measure: onData(["--help"], prints("--data-dir")),
    },
    {
      feature: "the first command after an upgrade",
      maxRatio: 60,
      growth: "linear",
      isOnce: true,
      measure: status,
    },
    { feature: "status", maxRatio: 4, growth: "none", measure: status },
    {
      feature: "reports",
      maxRatio: 4,
      growth: "none",
      measure: onData(["reports"], prints("no reports")),
    },
    {
      feature: "inspect",
      maxRatio: 4,
      growth: "none",
      measure: onData(["inspect", userName(1)], prints("mailboxes")),
    },
    {
      feature: "block",
      maxRatio: 6,
      growth: "none",
      isOnce: true,
      measure: onData(["block", userName(2)], prints("Blocked ", 2)),
    },
    {
      feature: "erase",
      maxRatio: 6,
      growth: "none",
      isOnce: true,
      measure: onData(["erase", userName(3), "--yes"], prints(`Erased ${userName(3)}`)),
    },
    {
      feature: "sweep",
      maxRatio: 40,
      growth: "linear",
      isOnce: true,
      measure: onData(["sweep"], prints("Removed all mentions")),
    },
    {
      feature: "export",
      maxRatio: 40,
      growth: "linear",
      isOnce: true,
      measure: (session) =>
        onData(
          ["export", exportFile(session)],
          coversUsers("entries exported", /Exported (\d+)/),
        )(session),
    },
    {
      feature: "import",
      maxRatio: 60,
      growth: "linear",
      isOnce: true,
      measure: (session) =>
        runCommand(
          session,
          ["import", exportFile(session), "--data-dir", `${session.folder}/data`],
          coversUsers("entries imported", /Imported (\d+)/),
        ),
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
      measure(session) {
        const { server, timeHealthCheck } = watchStart(session);
        return timeOf(() => waitUntilRestored(server, session.village, timeHealthCheck));
      },
    },
    {
      feature: "the slowest response while the residents start",
      maxRatio: 4,
      growth: "none",
      isOnce: true,
      async measure(session) {
        const { server, timeHealthCheck } = watchStart(session);
        const hasRecovered = createRecoveryCheck(session.village, session.checkout);
        await waitUntil("all residents have recovered", () =>
          timeHealthCheck().then(() => hasRecovered(server)),
        );
        return Math.max(...session.responsesMs);
      },
    },
    {
      feature: "health",
      maxRatio: 3,
      growth: "none",
      measure: (session) =>
        runCommand(session, ["health", "--port", `${session.server?.port}`], prints("is healthy")),
    },
    {
      feature: "doctor --quick",
      maxRatio: 40,
      growth: "none",
      isOnce: true,
      measure: (session) =>
        runCommand(session, ["doctor", `${session.server?.url}`, "--quick"], prints(/^ok /m)),
    },
  ],
};
