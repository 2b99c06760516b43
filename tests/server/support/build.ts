import buildIfNeeded from "../../e2e/support/build-if-needed.ts";

/** Builds the server before the tests, unless `SERVER_BUILD` names another build. */
export function setup(): void {
  if (process.env.SERVER_BUILD === undefined) buildIfNeeded();
}
