/** The environment variables of the test workers, which the programs that they start inherit. */
import { realpathSync } from "node:fs";
import { fileURLToPath } from "node:url";

const fakeInternet = `--import=${new URL("../server/support/fake-internet.mjs", import.meta.url)}`;
const checkout = realpathSync(fileURLToPath(new URL("../..", import.meta.url)));

/**
 * Adds the variable that puts Node on the fake internet, where a broken guard can reach nothing.
 * Use it for a program that does not inherit the environment.
 */
export function onFakeInternet(env: NodeJS.ProcessEnv = {}): NodeJS.ProcessEnv {
  const { NODE_OPTIONS = "" } = env;
  if (NODE_OPTIONS.includes(fakeInternet)) return env;
  return { ...env, NODE_OPTIONS: `${fakeInternet} ${NODE_OPTIONS}`.trim() };
}

/**
 * Git refuses a repository of another user, such as the checkout of a container job. Whoever runs
 * the tests of this checkout already trusts it.
 */
function trustingCheckout(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const index = Number(env.GIT_CONFIG_COUNT ?? 0);
  return {
    ...env,
    GIT_CONFIG_COUNT: String(index + 1),
    [`GIT_CONFIG_KEY_${index}`]: "safe.directory",
    [`GIT_CONFIG_VALUE_${index}`]: checkout.replaceAll("\\", "/"),
  };
}

/** The configuration of each test runner calls this, before the runner starts its workers. */
export function setTestEnvironment(): void {
  Object.assign(process.env, trustingCheckout(onFakeInternet(process.env)));
}
