/**
 * Defines the interface between the host (the worker that serves pages) and the nara that it runs.
 * Also resolves the nara's start settings and addresses, and specifies how a changed setting is
 * applied.
 *
 * A website village is the separate plaza of a third-party site that embeds naras.
 */

import { parsePlazaUrl, socketUrl } from "../../adapters/plaza/plaza-url.ts";
import type { AppNara, AppNaraDeps } from "../../app/app-nara.ts";
import type { ApiError, ServerApi } from "../../app/base/server-api.ts";
import type { Handover, HandoverOptions } from "../../app/device/handover.ts";
import type { DeviceService as AppDeviceService } from "../../app/outputs/outputs.ts";
import type { NaraGate } from "../../app/services/gate.ts";
import type { UserData } from "../../app/user-data/user-data.ts";
import type { TraceBatch } from "../../app/view/trace-view.ts";
import type { BaseView, NaraView, NaraViewDelta } from "../../app/view/view-parts.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import type { MemoryProfile } from "../../nara/identity/host.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import type { CommandsOf, ViewsOf } from "../../nara/runtime/service-api.ts";
import { hasServer } from "../base/own-server.ts";
import { resolveMemoryProfile, type SettingName, type Settings } from "../storage/settings.ts";
import type { websiteVillageService } from "./website-village.ts";

type DeviceService = AppDeviceService | ReturnType<typeof websiteVillageService>;
export type DeviceCommands = CommandsOf<DeviceService>;
/** The state that pages see of a nara in a browser. */
export type PageView = NaraView & ViewsOf<DeviceService>;
/** The parts of the view that a website's guest has too. */
export type GuestView = BaseView & Pick<PageView, "mesh" | "ownName" | "sync">;
/** The view of either kind of nara. */
export type HostedView = GuestView & Partial<PageView>;

type MethodsUsedByHost =
  | ("start" | "stop" | "watch" | "flushView")
  | ("syncNow" | "addCookieKey" | "unsubscribePush")
  | ("stopWithoutChau" | "life")
  | ("setMemory" | "setTransport")
  | ("exportEvents" | "importEvents" | "exportUserData" | "importUserData");

/** Returns what a page may see of each output of a nara (app/gate/gate.ts). */
export interface PageGate extends Pick<NaraGate, "onChange"> {
  admitView(view: HostedView): HostedView;
  admitDelta(delta: NaraViewDelta): NaraViewDelta;
  admitTrace(batch: TraceBatch): TraceBatch;
  admitResult(command: string, result: unknown): unknown;
}

export interface HostedNara extends Pick<AppNara<DeviceService>, MethodsUsedByHost> {
  view(): HostedView;
  readonly commands: AppNara["runtime"]["commands"];
  readonly userData: Pick<UserData, "load">;
  readonly gate: PageGate;
  watchTrace(listener: (batch: TraceBatch) => void): Cancel;
  /** Enables or disables the public web API. */
  setPublicWebApi(isPublic: boolean): void;
  /**
   * Returns whether other naras are reachable now. Pings the broker, because a connection can die
   * silently.
   */
  canReachPeers(): Promise<boolean>;
  /**
   * Stops the nara, and erases it on its server. After an error, it is unknown whether the server
   * has erased it. The error `unsupported` means that there is no server with this API.
   */
  erase(): Promise<Result<unknown, ApiError>>;
  serverState: ServerApi["state"];
}

/** Creates naras with the browser's cryptography and network connections. */
export interface NaraFactory {
  /** Returns the soul's public key in base64. */
  publicKeyOf(identity: Identity): string;
  create(
    identity: Identity,
    settings: StartSettings,
    continuation: Pick<AppNaraDeps, "earlierLife" | "onReplaced" | "onSignedOut"> & {
      /** Called when the server reports that this nara has been erased. */
      onErased?(): void;
      /** Called when this nara lives in another village, where it must start with an empty memory. */
      onMoved?(): void;
      /** Called when the name is taken, and may be replaced without asking the user. */
      replaceName(ownedName?: string): Promise<unknown>;
    },
  ): HostedNara;
  /** Absent for a website's guests, which have no user data. */
  createHandover?(
    identity: Identity,
    settings: StartSettings,
    options: HandoverOptions & { onErased(): void },
  ): Handover;
  /** Like `HostedNara.erase`, for a nara that is not running. Absent for a website's guests. */
  erase?(
    identity: Identity,
    settings: StartSettings,
  ): Promise<Result<unknown, ApiError | "storage" | "signed-out">>;
}

/** The stored settings, resolved for this device and for the page's server. */
export interface StartSettings extends Omit<Settings, "memory" | "plazaUrl">, NaraAddresses {
  readonly memory: MemoryProfile;
  /** The website village that the nara joins, or undefined for its usual plaza. */
  readonly village: string | undefined;
  /** The name of the inviting nara, whose village a new nara asks to join. */
  readonly invitedBy?: string | undefined;
  /** What follows the `#` in the first page's URL. It may be the code of a closed village. */
  readonly invitation?: string | undefined;
}

/**
 * Resolves the stored settings into those that a nara starts with.
 *
 * @param pageOrigin the origin of the pages
 * @param deviceGib the device's RAM in GiB, or undefined if the browser does not report it
 * @param village a website village, or undefined for the usual plaza
 */
export function startSettings(
  settings: Settings,
  pageOrigin: string,
  deviceGib: number | undefined,
  village: string | undefined,
): StartSettings {
  return {
    ...settings,
    ...(village === undefined
      ? plazaAddresses(settings.plazaUrl, pageOrigin)
      : villageAddresses(village, pageOrigin)),
    memory: resolveMemoryProfile(settings.memory, deviceGib),
    village,
  };
}

/** A function that updates the running nara, or `restart` if the nara must be recreated. */
type ApplySetting = "restart" | ((nara: HostedNara, settings: StartSettings) => void);

/** How a change of each setting is applied. */
export const settingAppliers: { readonly [Name in SettingName]: ApplySetting } = {
  plazaUrl: "restart",
  memory: (nara, { memory }) => nara.setMemory(memory),
  transport: (nara, { transport }) => nara.setTransport(transport),
  publicWebApi: (nara, { publicWebApi }) => nara.setPublicWebApi(publicWebApi),
};

/**
 * The paths of the plaza and the relay on a nara server. The relay forwards mesh requests for naras
 * in browsers.
 */
const plazaPath = `${import.meta.env.BASE_URL}mqtt`;
const relayPath = `${import.meta.env.BASE_URL}tunnel`;

export type PlazaUrlError =
  | { readonly code: "invalid-address"; readonly detail: string }
  | { readonly code: "hash-in-address" | "insecure-address"; readonly address: string };

/**
 * Validates a broker URL that the user has entered. An empty string selects the page's server.
 *
 * @param pageOrigin the page's origin. Because of mixed content rules, an HTTPS page may use
 *   `ws://` only for loopback hosts.
 */
export function validatePlazaUrl(input: string, pageOrigin: string): Result<string, PlazaUrlError> {
  const text = input.trim();
  if (text === "") return ok("");
  const parsed = parsePlazaUrl(text, ["wss", "ws"]);
  if (!parsed.ok) return err({ code: "invalid-address", detail: parsed.error });
  const { scheme, host, address } = parsed.value;
  if (text.includes("#")) return err({ code: "hash-in-address", address });
  if (pageOrigin.startsWith("https:") && scheme === "ws" && !isLoopback(host)) {
    return err({ code: "insecure-address", address });
  }
  return ok(text);
}

/** The URLs to which a nara connects. */
export interface NaraAddresses {
  /**
   * With static file hosting, this is "" unless the user has set a broker. `config.json` then names
   * the broker.
   */
  readonly plazaUrl: string;
  /** The relay of the page's server (docs/reference/tunnel.md §1). Static file hosting has none. */
  readonly relayUrl: string | undefined;
}

export const plazaAddresses = (plazaUrl: string, pageOrigin: string): NaraAddresses => ({
  plazaUrl: plazaUrl || (hasServer ? socketUrl(plazaPath, pageOrigin) : ""),
  relayUrl: hasServer ? socketUrl(relayPath, pageOrigin) : undefined,
});

/**
 * Returns the addresses for a website village. The nara gets no relay, so that the village's events
 * cannot spread over the mesh.
 */
export const villageAddresses = (village: string, pageOrigin: string): NaraAddresses => ({
  plazaUrl: socketUrl(`${plazaPath}/${encodeURIComponent(village)}`, pageOrigin),
  relayUrl: undefined,
});

/** Returns whether browsers trust the host without TLS (W3C Secure Contexts §3.1). */
function isLoopback(host: string): boolean {
  return (
    host === "localhost" ||
    host.endsWith(".localhost") ||
    host === "::1" ||
    /^127(\.\d{1,3}){3}$/.test(host)
  );
}
