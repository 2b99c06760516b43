/**
 * What a service offers to the owner of its nara: parts of the view, and commands. `setup` returns
 * them. The methods of a nara, the page protocol and all their types follow from that.
 *
 * - Each name of a part or a command exists once in a nara.
 * - A command runs only with arguments that its schemas have parsed, whoever calls it.
 * - Parts, arguments and results are plain data, because they are copied between threads.
 */
import * as v from "valibot";
import { maxStringBytes } from "../base/limits.ts";
import { accept, type Outcome, refuse } from "../base/outcome.ts";
import { type CurrentTexts, withDetail } from "../base/texts.ts";

export interface ServiceApi {
  /** A function for each part. Call `nara.viewChanged` when one would return something new. */
  readonly views?: Readonly<Record<string, () => NonNullable<unknown> | null>>;
  readonly commands?: Readonly<Record<string, ServiceCommand<never, unknown>>>;
}

export interface ServiceCommand<Args extends readonly unknown[], Result> {
  /** One schema for each parameter of `run`. */
  readonly takes: readonly v.GenericSchema[];
  /** It sends something now. It is refused in read-only mode, and in a page without a connection. */
  readonly sends: boolean;
  /** It changes nothing and waits for no timer, so it still works after the nara has stopped. */
  readonly onlyReads?: boolean;
  /** A refusal is a sentence for people. */
  readonly run: (...args: Args) => Outcome<Result> | Promise<Outcome<Result>>;
}

/** One schema for each parameter. */
export type SchemasOf<Args> = NoInfer<{
  readonly [At in keyof Args]-?: v.GenericSchema<unknown, Args[At]>;
}>;

/** Declares a command. The compiler checks that the schemas fit the parameters of `run`. */
export const command = <Args extends readonly unknown[], Result>(
  declared: Omit<ServiceCommand<Args, Result>, "takes"> & {
    readonly takes: SchemasOf<Args>;
  },
): ServiceCommand<Args, Result> => declared;

/** Declares a command that only reads the state of the nara, synchronously. It cannot be refused. */
export const query = <Args extends readonly unknown[], Result>(
  takes: SchemasOf<Args>,
  read: (...args: Args) => Result,
) =>
  command<Args, Readonly<Result>>({
    takes,
    sends: false,
    onlyReads: true,
    run: (...args) => accept(read(...args)),
  });

/** The schema of a name, an id or a short message. */
export const shortText = v.pipe(
  v.string(),
  v.maxLength(maxStringBytes, `a text can have at most ${maxStringBytes} characters`),
);

/** The parts of the view of a union of services. */
export type ViewsOf<Services> = {
  readonly [Name in keyof Offered<Services, "views">]: Offered<
    Services,
    "views"
  >[Name] extends () => infer Value
    ? Value
    : never;
};

/** The commands of a union of services, as methods. */
export type CommandsOf<Services> = {
  readonly [Name in keyof Offered<Services, "commands">]: Offered<
    Services,
    "commands"
  >[Name] extends ServiceCommand<infer Args, infer Result>
    ? (...args: Args) => Promise<Outcome<Result>>
    : never;
};

/** The views or commands of all services in one type. Inferring a parameter turns their union into an intersection. */
type Offered<Services, Kind extends keyof ServiceApi> = (
  Services extends { setup(...args: never): Record<Kind, infer Table> }
    ? (table: Table) => void
    : never
) extends (table: infer All) => void
  ? All
  : never;

/** A command that can be called with anything. */
export interface CheckedCommand {
  readonly sends: boolean;
  readonly onlyReads: boolean;
  run(args: unknown): Promise<Outcome<unknown>>;
}

/** The commands of all services by name. */
export function checkedCommands(
  apis: readonly ServiceApi[],
  texts: CurrentTexts,
  isReadOnly: () => boolean,
): ReadonlyMap<string, CheckedCommand> {
  const checked = ({
    takes,
    sends,
    onlyReads = false,
    run,
  }: ServiceCommand<never, unknown>): CheckedCommand => ({
    sends,
    onlyReads,
    async run(args) {
      if (sends && isReadOnly()) return refuse(texts().refusals.readOnly);
      const parsed = v.safeParse(v.tuple(takes), args);
      // `command` has checked that the schemas fit the parameters.
      if (parsed.success) return run(...(parsed.output as never));
      return refuse(withDetail(texts(), texts().host.invalidInput, parsed.issues[0].message));
    },
  });
  const all = joinTables(apis.map(({ commands = {} }) => commands));
  return new Map(Object.entries(all).map(([name, declared]) => [name, checked(declared)]));
}

/**
 * Ties commands to the lifetime of their nara. A stopped nara has no timers and no connection, so a
 * command would hang or only seem to succeed. Those that only read are not affected.
 */
export function scopeCommands(
  commands: ReadonlyMap<string, CheckedCommand>,
  texts: CurrentTexts,
  hasStopped: () => boolean,
) {
  const pending = new Set<(outcome: Outcome<unknown>) => void>();
  const stopped = () => refuse(texts().refusals.stopped);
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
    /** Settles the commands that are still running with a refusal. */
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

/** The present values of the parts of one service. */
export const readViews = ({ views = {} }: ServiceApi): Record<string, unknown> =>
  Object.fromEntries(Object.entries(views).map(([name, read]) => [name, read()]));

/** Adds the members of the other tables to the first one. @throws if a name is used twice */
export function joinTables<Table extends object>(
  tables: readonly Table[],
  first = {} as Table,
): Table {
  for (const table of tables) {
    const taken = Object.keys(table).find((name) => name in first);
    if (taken !== undefined) throw new Error(`a service uses the name “${taken}”, which is taken`);
    Object.assign(first, table);
  }
  return first;
}
