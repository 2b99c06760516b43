/**
 * The API that a service exposes to the UI or to a library user: views (named parts of the nara's
 * visible state) and commands. A service returns both from `setup`. The nara's methods, the
 * protocol between page and worker, and their types are all derived from this API.
 *
 * Invariants:
 * - View names and command names are unique within a nara.
 * - A command runs only with arguments that have passed its schemas, whoever calls it.
 * - Views, arguments and results are plain data, because they are cloned between threads.
 */
import * as v from "valibot";
import type { Failure } from "../base/failure.ts";
import { maxStringBytes } from "../base/limits.ts";
import { err, ok, type Result } from "../base/result.ts";

/**
 * What a service offers to users. The names must be unique within a nara.
 *
 * @category Services
 */
export interface ServiceApi {
  /**
   * A getter for each part of the view, which returns plain data that `structuredClone` can copy. Call
   * `nara.viewChanged` when the value of a getter changes, or its watchers are not told.
   */
  readonly views?: Readonly<Record<string, () => NonNullable<unknown> | null>>;
  /** The commands, declared with `command`. Each becomes a method of the nara. */
  readonly commands?: Readonly<Record<string, ServiceCommand<never>>>;
}

/**
 * A command of a service, as returned by {@link command}.
 *
 * @category Services
 */
export interface ServiceCommand<
  Args extends readonly unknown[],
  Returned = Result<unknown, Failure> | Promise<Result<unknown, Failure>>,
> {
  /** One schema for each parameter of `run`. */
  readonly takes: readonly v.GenericSchema[];
  /**
   * Whether the command needs the network immediately. If so, it is rejected in read-only mode, and
   * in a page that is offline.
   */
  readonly sends: boolean;
  /**
   * Whether the command has no side effects and uses no timers. If so, it still works after the
   * nara has stopped.
   */
  readonly onlyReads?: boolean;
  /** Runs the command. It fails with `err({ code, …details })`. */
  readonly run: (...args: Args) => Returned;
}

/**
 * The failures that any command may have, besides its own.
 *
 * @category Services
 */
export type CommandError = Failure<"read-only" | "invalid-input" | "stopped" | "unexpected">;

/**
 * One schema for each parameter.
 *
 * @category Services
 */
export type SchemasOf<Args> = NoInfer<{
  readonly [At in keyof Args]-?: v.GenericSchema<unknown, Args[At]>;
}>;

/**
 * Declares a command. The compiler checks that the schemas match the parameters of `run`.
 *
 * @category Services
 */
export const command = <
  Args extends readonly unknown[],
  Returned extends ReturnType<ServiceCommand<never>["run"]>,
>(
  declared: Omit<ServiceCommand<Args, Returned>, "takes"> & {
    readonly takes: SchemasOf<Args>;
  },
): ServiceCommand<Args, Returned> => declared;

/** Declares a synchronous, read-only command that cannot fail. */
export const query = <Args extends readonly unknown[], Output>(
  takes: SchemasOf<Args>,
  read: (...args: Args) => Output,
) =>
  command<Args, Result<Readonly<Output>, never>>({
    takes,
    sends: false,
    onlyReads: true,
    run: (...args) => ok(read(...args)),
  });

/**
 * The valibot schema of a name, an id or a short message, for the `takes` of a command. It is not a
 * codec: in a `struct` or a `list`, use `text`.
 *
 * @category Services
 */
export const shortText = v.pipe(
  v.string(),
  v.maxLength(maxStringBytes, `a text can have at most ${maxStringBytes} characters`),
);

/**
 * The combined view type of a union of services.
 *
 * @category Services
 */
export type ViewsOf<Services> = {
  readonly [Name in keyof Offered<Services, "views">]: Offered<
    Services,
    "views"
  >[Name] extends () => infer Value
    ? Value
    : never;
};

/**
 * The commands of a union of services, as methods.
 *
 * @typeParam Added the properties that the host adds to each failure
 * @category Services
 */
export type CommandsOf<Services, Added = unknown> = {
  readonly [Name in keyof Offered<Services, "commands">]: Offered<
    Services,
    "commands"
  >[Name] extends ServiceCommand<infer Args, infer Returned>
    ? (...args: Args) => Promise<ResultOf<Awaited<Returned>, Added>>
    : never;
};

/** The value that each of some commands returns on success. */
export type ResultsOf<Commands> = {
  readonly [Name in keyof Commands]: Commands[Name] extends (...args: never) => infer Returned
    ? Extract<Awaited<Returned>, { ok: true; value: unknown }>["value"]
    : never;
};

/** Merges the results that a command can return, and adds the failures of every command. */
type ResultOf<Returned, Added> = Result<
  Extract<Returned, { value: unknown }>["value"],
  (Extract<Returned, { error: Failure }>["error"] | CommandError) & Added
>;

/**
 * The views or commands of all services as one type. Inference in a parameter position converts the
 * union to an intersection.
 */
type Offered<Services, Kind extends keyof ServiceApi> = (
  Services extends { setup(...args: never): Record<Kind, infer Table> }
    ? (table: Table) => void
    : never
) extends (table: infer All) => void
  ? All
  : never;

/** A command that validates its arguments at run time, so it accepts untrusted input. */
export interface CheckedCommand {
  readonly sends: boolean;
  readonly onlyReads: boolean;
  run(args: unknown): Promise<Result<unknown, Failure>>;
}

/** Prefixes valibot's message with the path of the value, such as `arguments[0].nickname`. */
function describeIssue({ path, message }: v.BaseIssue<unknown>): string {
  const steps = path?.map(({ key }) => (typeof key === "number" ? `[${key}]` : `.${String(key)}`));
  return `arguments${steps?.join("") ?? ""}: ${message}`;
}

/**
 * Returns the commands of all services by name, wrapped with argument validation and the check for
 * read-only mode.
 */
export function checkedCommands(
  apis: readonly ServiceApi[],
  isReadOnly: () => boolean,
): ReadonlyMap<string, CheckedCommand> {
  const checked = ({
    takes,
    sends,
    onlyReads = false,
    run,
  }: ServiceCommand<never>): CheckedCommand => ({
    sends,
    onlyReads,
    async run(args) {
      if (sends && isReadOnly()) return err({ code: "read-only" });
      const parsed = v.safeParse(v.tuple(takes), args);
      // The cast is safe, because `command` has checked that the schemas match the parameters.
      if (parsed.success) return run(...(parsed.output as never));
      return err({ code: "invalid-input", detail: describeIssue(parsed.issues[0]) });
    },
  });
  const all = joinTables(apis.map(({ commands = {} }) => commands));
  return new Map(Object.entries(all).map(([name, declared]) => [name, checked(declared)]));
}

/**
 * Ties commands to the lifetime of their nara. After the nara has stopped, commands fail with an
 * error, because without timers and a connection they would hang or only appear to succeed.
 * Read-only commands are not affected.
 */
export function scopeCommands(
  commands: ReadonlyMap<string, CheckedCommand>,
  hasStopped: () => boolean,
) {
  const pending = new Set<(result: Result<unknown, Failure>) => void>();
  const stopped = () => err({ code: "stopped" });
  const scoped = (inner: CheckedCommand): CheckedCommand => ({
    ...inner,
    run: (args) =>
      new Promise((resolve, reject) => {
        if (hasStopped()) return resolve(stopped());
        pending.add(resolve);
        void inner
          .run(args)
          .then(resolve, reject)
          .finally(() => pending.delete(resolve));
      }),
  });
  const all: typeof commands = new Map(
    [...commands].map(([name, inner]) => [name, inner.onlyReads ? inner : scoped(inner)]),
  );
  return {
    all,
    /** Resolves all pending commands with an error. */
    cancelAll(): void {
      for (const resolve of pending) resolve(stopped());
      pending.clear();
    },
  };
}

export const asMethods = (commands: ReadonlyMap<string, CheckedCommand>): object =>
  Object.fromEntries(
    [...commands].map(([name, { run }]) => [name, (...args: unknown[]) => run(args)]),
  );

/** Returns the current value of each view of a service. */
export const readViews = ({ views = {} }: ServiceApi): Record<string, unknown> =>
  Object.fromEntries(Object.entries(views).map(([name, read]) => [name, read()]));

/**
 * Copies the members of `tables` into `target`, and returns `target`.
 * @throws if a name is used twice
 */
export function joinTables<Table extends object>(
  tables: readonly Table[],
  target = {} as Table,
): Table {
  for (const table of tables) {
    const taken = Object.keys(table).find((name) => name in target);
    if (taken !== undefined) throw new Error(`a service uses the name “${taken}”, which is taken`);
    Object.assign(target, table);
  }
  return target;
}
