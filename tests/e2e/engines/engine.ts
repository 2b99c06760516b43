import { existsSync } from "node:fs";

/** The browser operations that the cross-engine tests need. Each engine has its own driver. */
export interface Engine {
  /** Opens each tab in its own window, so that all tabs are visible pages, as in Playwright. */
  openTab(url: string): Promise<Tab>;
  /** Closes the browser and deletes its profile. */
  close(): Promise<void>;
}

export interface Tab {
  /**
   * Evaluates a JavaScript expression in the tab. The value must be JSON-serialisable, or a promise
   * of such a value.
   */
  evaluate(expression: string): Promise<unknown>;
  /** Returns a PNG image of the viewport. */
  screenshot(): Promise<Buffer>;
  reload(): Promise<void>;
  close(): Promise<void>;
}

/**
 * Returns `path` if the program exists.
 * @throws if it is missing, because a skipped engine must never look like a passed test.
 */
export function requireProgram(path: string, debianPackage: string): string {
  if (!existsSync(path)) {
    throw new Error(
      `${path} is missing. On Debian, install it with: apt-get install ${debianPackage}`,
    );
  }
  return path;
}
