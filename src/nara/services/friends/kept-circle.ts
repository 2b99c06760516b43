/** Keeps the circle on the device. A stored circle that could not be read is never overwritten. */
import { type Outcome, refuse } from "../../base/outcome.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { type Circle, emptyCircle, mergeInto, readCircle } from "./circle.ts";

type CommandResult<Result> = Outcome<Result> | Promise<Outcome<Result>>;

export interface KeptCircle {
  /** Change it only after `load` has succeeded, and then call `save`. */
  readonly circle: Circle;
  /** Resolves with whether the stored circle has been read. After a failure, each call tries again. */
  load(): Promise<boolean>;
  /** Shows the circle, and stores it. Resolves with whether it will last. Without a device, memory is enough. */
  save(): Promise<boolean>;
  /** The same command, which waits for `load`, and is refused if that fails. */
  afterLoading<Args extends readonly unknown[], Result>(
    run: (...args: Args) => CommandResult<Result>,
  ): (...args: Args) => Promise<Outcome<Result>>;
}

export function keepCircle(nara: ServiceContext): KeptCircle {
  const { device } = nara;
  const key = `friends of ${nara.me.publicKey}`;
  const circle = emptyCircle();

  const read = async (): Promise<true> => {
    const text = await device?.read(key);
    if (text === undefined) return true;
    const stored = readCircle(text);
    if (stored === undefined) throw new Error("they are damaged");
    mergeInto(circle, stored);
    Object.assign(circle, { pats: stored.pats, push: stored.push });
    nara.viewChanged();
    return true;
  };
  let loading: Promise<boolean> | undefined;
  const load = (): Promise<boolean> => {
    loading ??= read().catch((error: unknown) => {
      loading = undefined;
      nara.log.warn(`the stored friends cannot be read: ${error}`);
      return false;
    });
    return loading;
  };

  let written: Promise<unknown> = load();
  /** The write that has not begun yet. It serves all changes until then. */
  let nextWrite: Promise<boolean> | undefined;
  const write = async (): Promise<boolean> => {
    nextWrite = undefined;
    return device?.write(key, JSON.stringify(circle)).catch(() => false) ?? true;
  };

  return {
    circle,
    load,
    save() {
      nara.viewChanged();
      nextWrite ??= written.then(write);
      written = nextWrite;
      return nextWrite;
    },
    afterLoading:
      (run) =>
      async (...args) =>
        (await load()) ? run(...args) : refuse(nara.texts().friends.unreadableFriends),
  };
}
