/**
 * The entry point of the worker that hosts the user's nara. It is the first of two stages
 * (docs/explanation/browser.md).
 */
import { startHost } from "./browser-host.ts";

startHost(() => import("./browser-runtime.ts"));
