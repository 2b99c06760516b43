/**
 * The second stage of a host: the nara, and the parts of the host that depend on its code. The first
 * stage only selects the soul, and may import nothing but types from here
 * (docs/explanation/browser.md).
 */
import { unwrapSoul } from "../../app/base/ciphers.ts";
import { inviterIn } from "../../app/services/friends/invitation.ts";
import type { NaraFactory } from "../hosted-nara/hosted-nara.ts";
import {
  becomeNewDevice,
  clearExceptReplaced,
  deleteCache,
  markNameEstablished,
  resumeDevice,
  unlistStoredDevice,
} from "../storage/stored-user-data.ts";
import { type CommandDeps, createHostCommands } from "./commands.ts";
import { createDispatcher } from "./dispatcher.ts";
import type { NaraRunner } from "./nara-runner.ts";
import type { RunnerRuntime } from "./runner-states.ts";

export interface HostRuntime extends RunnerRuntime {
  createDispatcher(runner: NaraRunner, deps: CommandDeps): ReturnType<typeof createDispatcher>;
  readonly unwrapSoul: typeof unwrapSoul;
}

export const createHostRuntime = (naraFactory: NaraFactory): HostRuntime => ({
  naraFactory,
  createDispatcher: (runner, deps) => createDispatcher(runner, createHostCommands(runner, deps)),
  inviterIn,
  markNameEstablished,
  clearExceptReplaced,
  becomeNewDevice,
  unlistStoredDevice,
  resumeDevice,
  deleteCache,
  unwrapSoul,
});
