import { existsSync } from "node:fs";

/** What the core test needs of a browser. There is one driver for each engine. */
export interface Engine {
  openTab(url: string): Promise<Tab>;
  /** Closes the browser and deletes its profile. */
  close(): Promise<void>;
}

export interface Tab {
  /** @param expression JavaScript. Its value must be JSON, and may be a promise. */
  evaluate(expression: string): Promise<unknown>;
  reload(): Promise<void>;
  close(): Promise<void>;
}

/** @throws if the program is missing. A missing engine must never look like a passed test. */
export function requireProgram(path: string, debianPackage: string): string {
  if (!existsSync(path)) {
    throw new Error(
      `${path} is missing. On Debian, install it with: apt-get install ${debianPackage}`,
    );
  }
  return path;
}
