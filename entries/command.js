#!/usr/bin/env node
/**
 * The `nara-tab` command. This folder is not generated, so a package that was installed without
 * scripts still has its entry points, and they can say that the build is missing.
 *
 * Node resolves all imports before it runs any code, so the library's entry points cannot check
 * that themselves. They first import `#build`, the file that a build writes last, whose name is the
 * advice (see package.json). Node and bundlers print that name if the file is missing.
 */
import { existsSync } from "node:fs";

if (!existsSync(new URL(import.meta.resolve("#build")))) {
  console.error(
    "nara-tab was installed without its build, because scripts were turned off. " +
      "Uninstall it, and install or pack it again with --ignore-scripts=false.",
  );
  process.exit(1);
}
await import("../dist/server/main.js");
