/** Injected by vite.config.ts, and undefined in tests. */
declare const injectedBuildId: number;

/**
 * Identifies the build. Compare it only for equality: builds have no order, because a rollback
 * makes an earlier build current.
 */
export const buildId = typeof injectedBuildId === "undefined" ? 1 : injectedBuildId;
