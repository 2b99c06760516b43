/**
 * A module hook that resolves `nara-tab` to this package. A plugin can therefore import the library
 * from any folder, also if the server was installed globally or runs in a container.
 *
 * @type {import("node:module").ResolveHook}
 */
export const resolve = (specifier, context, nextResolve) =>
  nextResolve(
    specifier,
    /^nara-tab(\/|$)/.test(specifier) ? { ...context, parentURL: import.meta.url } : context,
  );
