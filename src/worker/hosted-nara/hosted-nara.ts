/**
 * What a host needs of a nara, the settings and addresses that it starts with, and how changed settings are applied.
 */
import { parsePlazaUrl } from "../../adapters/plaza/plaza-url.ts";
import { socketUrl } from "../../adapters/server-connection.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { ApiError, ServerApi } from "../../nara/base/server-api.ts";
import { type Texts, withDetail } from "../../nara/base/texts.ts";
import type { MemoryProfile } from "../../nara/identity/host.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import type { Nara, NaraDeps } from "../../nara/nara.ts";
import type { CommandsOf, ViewsOf } from "../../nara/runtime/service-api.ts";
import type { NaraView } from "../../nara/view/view-parts.ts";
import { hasServer } from "../base/own-server.ts";
import { chosenMemory, type SettingName, type Settings } from "../storage/settings.ts";
import type { eventFilesService } from "./event-files.ts";
import type { outboxService } from "./outbox.ts";
import type { Strangers } from "./strangers.ts";
import type { visitsService } from "./visits.ts";

/** The services that only a nara in a browser has, because they use its files or its database. */
type DeviceService = ReturnType<
  typeof eventFilesService | typeof outboxService | typeof visitsService
>;
export type DeviceCommands = CommandsOf<DeviceService>;
/** The view of a nara in a browser. */
export type PageView = NaraView & ViewsOf<DeviceService>;
export type DeviceNara = Omit<Nara, "view"> & { view(): PageView } & DeviceCommands;

type MethodsUsedByHost =
  | ("start" | "stop" | "view" | "watch" | "flushView")
  | ("syncNow" | "addCookieKey" | "unsubscribePush")
  | ("stopWithoutChau" | "life")
  | ("setMemory" | "setTransport")
  | ("exportEvents" | "importEvents" | "importUserData");

export interface HostedNara extends Pick<DeviceNara, MethodsUsedByHost> {
  readonly commands: Nara["runtime"]["commands"];
  readonly userData: Pick<Nara["runtime"]["userData"], "load">;
  readonly strangers: Strangers;
  /** Switches the public web API on or off. */
  setPublicWebApi(isPublic: boolean): void;
  /** Pings the plaza, because a connection can die without notice. */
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
    continuation: Pick<NaraDeps, "earlierLife" | "onReplaced"> & {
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
  /** See `ServerConnectionOptions`. */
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

/** A nara server has a plaza and a relay at these paths. */
const plazaPath = `${import.meta.env.BASE_URL}mqtt`;
const relayPath = `${import.meta.env.BASE_URL}tunnel`;

/**
 * Checks the address of a broker that a person typed. "" stands for the server of the page.
 *
 * @param pageOrigin web origin of the page. Pages with https can open only `wss://`, or `ws://` to
 *   the same machine (mixed content).
 */
export function checkPlazaUrl(typed: string, pageOrigin: string, texts: Texts): Outcome<string> {
  const text = typed.trim();
  if (text === "") return accept("");
  const parsed = parsePlazaUrl(text, ["wss", "ws"]);
  if (!parsed.ok) return refuse(withDetail(texts, texts.host.badAddress, parsed.refusal));
  const { scheme, host, address } = parsed.value;
  if (text.includes("#")) return refuse(texts.host.hashInAddress(address));
  if (pageOrigin.startsWith("https:") && scheme === "ws" && !isLoopback(host)) {
    return refuse(texts.host.insecureAddress(address));
  }
  return accept(text);
}

/** The addresses to which a nara connects. The relay is "" for none. */
export interface NaraAddresses {
  /** "" for the one that a static host names in its `config.json`. */
  readonly plazaUrl: string;
  /** That of the server that serves the pages (docs/reference/tunnel.md §1). A static host has none. */
  readonly relayUrl: string;
}

export const plazaAddresses = (plazaUrl: string, pageOrigin: string): NaraAddresses => ({
  plazaUrl: plazaUrl || (hasServer ? socketUrl(plazaPath, pageOrigin) : ""),
  relayUrl: hasServer ? socketUrl(relayPath, pageOrigin) : "",
});

/** Without a relay, nothing that is said in the village of a website leaves it. */
export const villageAddresses = (village: string, pageOrigin: string): NaraAddresses => ({
  plazaUrl: socketUrl(`${plazaPath}/${encodeURIComponent(village)}`, pageOrigin),
  relayUrl: "",
});

/** Hosts that browsers trust without TLS (W3C Secure Contexts, §3.1). */
function isLoopback(host: string): boolean {
  return (
    host === "localhost" ||
    host.endsWith(".localhost") ||
    host === "::1" ||
    /^127(\.\d{1,3}){3}$/.test(host)
  );
}
