/** What a host needs of a nara, the settings that it starts with, and how changed ones are applied. */

import type { Outcome } from "../nara/base/outcome.ts";
import type { ApiError, ServerApi } from "../nara/base/server-api.ts";
import type { Identity } from "../nara/identity/identity.ts";
import type { MemoryProfile } from "../nara/identity/memory-mode.ts";
import type { Nara, NaraParts } from "../nara/nara.ts";
import { chosenMemory } from "./memory-choice.ts";
import type { Outbox } from "./outbox.ts";
import { type NaraAddresses, plazaAddresses, villageAddresses } from "./plaza-choice.ts";
import type { SettingName, Settings } from "./settings.ts";
import type { Strangers } from "./strangers.ts";
import type { Visits } from "./visits.ts";

type MethodsUsedByHost =
  | ("start" | "stop" | "view" | "watch")
  | ("syncNow" | "addCookieKey" | "unsubscribePush")
  | ("stopWithoutChau" | "life")
  | ("setMemory" | "setTransport")
  | ("memories" | "remember" | "recall" | "checkpoints")
  | ("stash" | "importUserData");

export interface HostedNara extends Pick<Nara, MethodsUsedByHost> {
  readonly commands: Nara["runtime"]["commands"];
  readonly userData: Pick<Nara["runtime"]["userData"], "load">;
  readonly strangers: Strangers;
  /** Switches the public web API on or off. */
  setPublicWebApi(isPublic: boolean): void;
  readonly visits: Pick<Visits, "last">;
  readonly outbox: Omit<Outbox, "start" | "stop">;
  /** See reachability.ts. */
  reachesOthers(): Promise<boolean>;
  /**
   * Stops the nara, and erases it at its server. After an error, the server may or may not have done so.
   * `unsupported`: there is no server that could.
   */
  erase(): Promise<Outcome<unknown, ApiError>>;
  serverState: ServerApi["state"];
}

/** Creates naras with the cryptography and the connections of this browser. */
export interface NaraMaker {
  /** Base64 of the key that the soul signs with. */
  publicKeyOf(identity: Identity): string;
  create(
    identity: Identity,
    settings: StartSettings,
    continuation: Pick<NaraParts, "earlierLife" | "onReplaced"> & {
      /** The server reports that this nara has been erased. */
      onErased?(): void;
    },
  ): HostedNara;
}

/** The settings, completed with what depends on the device and on the server of the page. */
export interface StartSettings extends Omit<Settings, "memory" | "plazaUrl">, NaraAddresses {
  readonly memory: MemoryProfile;
  /** The village of a website in which the nara is; "" while it is on its plaza. */
  readonly village: string;
  /** See `ServerConnectionParts`. */
  readonly invitedBy?: string | undefined;
}

/**
 * @param pageOrigin web origin of the pages.
 * @param deviceGib memory of the device, GiB; undefined if the browser does not say it.
 * @param village see {@link StartSettings}.
 */
export function startSettings(
  settings: Settings,
  pageOrigin: string,
  deviceGib: number | undefined,
  village: string,
): StartSettings {
  return {
    ...settings,
    ...(village === ""
      ? plazaAddresses(settings.plazaUrl, pageOrigin)
      : villageAddresses(village, pageOrigin)),
    memory: chosenMemory(settings.memory, deviceGib),
    village,
  };
}

/** `restart`: the nara must be stopped and created again. */
type ApplySetting = "restart" | ((nara: HostedNara, settings: StartSettings) => void);

/** How a changed setting is applied to a running nara. */
export const howToApply: { readonly [Name in SettingName]: ApplySetting } = {
  plazaUrl: "restart",
  memory: (nara, { memory }) => nara.setMemory(memory),
  transport: (nara, { transport }) => nara.setTransport(transport),
  publicWebApi: (nara, { publicWebApi }) => nara.setPublicWebApi(publicWebApi),
};
