/** Exits with advice unless the tools for building and testing are installed. */
import { existsSync } from "node:fs";

if (!existsSync("node_modules/vite")) {
  console.error(
    'The development dependencies are missing. Run "npm install --include=dev", which installs ' +
      "them even if NODE_ENV is production.",
  );
  process.exit(1);
}
