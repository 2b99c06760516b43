/**
 * The entry point of the worker that hosts a website's guest. It has only one stage, because a
 * village shows nothing until its guest runs.
 */
import { unwrapSoul } from "../../app/base/ciphers.ts";
import { ok } from "../../nara/base/result.ts";
import type { NaraFactoryDeps } from "../hosted-nara/browser-ports.ts";
import { createGuestFactory } from "../hosted-nara/guest-nara.ts";
import { startHost } from "./browser-host.ts";
import { createCommonCommands, createDispatcher } from "./dispatcher.ts";
import type { HostRuntime } from "./host-runtime.ts";

const createRuntime = async (factoryDeps: NaraFactoryDeps): Promise<HostRuntime> => ({
  naraFactory: await createGuestFactory(factoryDeps),
  createDispatcher: (runner, deps) => createDispatcher(runner, createCommonCommands(runner, deps)),
  unwrapSoul,
  // Nobody invites a guest, and no server registers its name.
  inviterIn: () => undefined,
  markNameEstablished: async () => ok(undefined),
  // A guest stores nothing about others.
  deleteCache: async () => ok(undefined),
  // A guest has no list of devices.
  becomeNewDevice: async () => {},
  resumeDevice: async () => {},
  unlistStoredDevice: async () => false,
  // A guest that is replaced is not archived.
  clearExceptReplaced: ({ storage }) => storage.clear(),
});

startHost(async () => ({ createRuntime }));
