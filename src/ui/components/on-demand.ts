/** Loads scripts that the first screen does not need (docs/explanation/loading.md). */
import { type Accessor, createResource } from "solid-js";
import { NotLoaded } from "./part.tsx";

/** After this time, the enclosing `Part` reports the missing script. The download continues. */
const timeoutMs = 8000;

/**
 * Must be read inside a `Part`, which reports a failed download and retries it.
 *
 * @param load calls a dynamic `import()`
 * @param loaded the module, if the caller has cached it. It is then available synchronously
 * @returns undefined while the module is loading
 */
export function loadOnDemand<Module>(
  load: () => Promise<Module>,
  loaded?: Module,
): Accessor<Module | undefined> {
  const loadWithTimeout = (): Promise<Module> =>
    new Promise((resolve, reject) => {
      const fail = (): void => reject(new NotLoaded(load));
      const timer = setTimeout(fail, timeoutMs);
      // A pending timer would retain the component, with all its nodes.
      void load()
        .then(resolve, fail)
        .finally(() => clearTimeout(timer));
    });
  const [module] = createResource(() => loaded ?? loadWithTimeout());
  return module;
}
