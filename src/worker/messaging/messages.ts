/** Set by vite.config.ts. There is no such constant in tests. */
declare const injectedBuildId: number;

/** Identifies the build. Only equality matters: after a rollback, an earlier build is the current one. */
export const buildId = typeof injectedBuildId === "undefined" ? 1 : injectedBuildId;

/** The version in the `welcome` of a host that is ending, for pages that should open another one. */
export const hostIsEnding = 0;
