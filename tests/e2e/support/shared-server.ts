import { test } from "@playwright/test";
import { startServer, type TestServer } from "./server.ts";

/**
 * Starts a server before the tests of a file, and stops it after them. Read `url` inside a test; the
 * server has not started before that.
 */
export function serverForAllTests(...options: readonly string[]): Pick<TestServer, "url"> {
  let server: TestServer;
  test.beforeAll(async () => {
    server = await startServer(...options);
  });
  test.afterAll(() => server.stop());
  return {
    get url() {
      return server.url;
    },
  };
}
