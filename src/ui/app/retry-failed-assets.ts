/**
 * Reloads the page after a failed download (docs/explanation/browser.md). The build inlines this
 * script into the HTML, because a separate file could fail to load itself. As the page's
 * first script, it also opens the worker.
 */
import { broken as en } from "../../locales/en/startup.ts";
import { broken as es } from "../../locales/es/startup.ts";
import type { Language } from "../../locales/languages.ts";
import { backoffMs } from "../../nara/base/retry.ts";
import {
  downloadAgain,
  downloadBackoff,
  onDownloadFailed,
  retryDownload,
  watchDownload,
} from "../../shared/retry-download.ts";
import { openWorkerEarly } from "../../worker/page/early-worker.ts";

const maxReloads = 4;
const reloadsKey = "nara-reloads";

type Asset = HTMLScriptElement | HTMLLinkElement;
const urlOf = (file: Asset): string => ("src" in file ? file.src : file.href);
/** CDNs and ad blockers inject files of their own, which the page's policy usually blocks. */
const isOurs = (url: string): boolean =>
  url.startsWith(`${location.origin}/`) && url.includes("/assets/");

/** Returns undefined if storage is blocked. A reload could then loop, and would lose drafts. */
function countReloads(): number | undefined {
  try {
    return Number(sessionStorage.getItem(reloadsKey));
  } catch {
    return undefined;
  }
}

/** Reloads only once all files have arrived, which rules out the browser's offline page. */
async function repairAndReload(isBroken: () => boolean): Promise<void> {
  if (document.querySelector<HTMLInputElement>("input:read-write:focus, textarea:focus")?.value)
    throw new Error("The user is typing.");
  const files = document.querySelectorAll<Asset>("script[src], link[href]");
  for (const url of [...files].map(urlOf).filter(isOurs)) if (isBroken()) await downloadAgain(url);
  const reloads = countReloads();
  if (!isBroken() || reloads === undefined) return;
  // At the limit, start a new count, but leave the next reload to the user.
  const mayReload = reloads < maxReloads;
  sessionStorage.setItem(reloadsKey, String(mayReload ? reloads + 1 : 0));
  if (mayReload) location.reload();
}

/** Adds a notice to the static splash screen. Later screens report failures themselves. */
function showNotice(): void {
  const texts = { en, es }[navigator.language.slice(0, 2) as Language] ?? en;
  const notice = document.createElement("p");
  notice.setAttribute("role", "alert");
  notice.textContent = texts.notLoaded;
  const button = document.createElement("button");
  button.textContent = texts.reload;
  button.onclick = () => location.reload();
  document.querySelector(".splash noscript")?.after(notice, button);
}

/** Returns the function that handles a failed download. */
function createRecovery(): (signal?: AbortSignal) => void {
  /** One signal for each failed download. It is aborted if the file has arrived after all. */
  const failures: AbortSignal[] = [];
  const isBroken = (): boolean => failures.some(({ aborted }) => !aborted);
  return (signal = new AbortController().signal) => {
    if (failures.length === 0) showNotice();
    const isRecovering = isBroken();
    failures.push(signal);
    if (isRecovering) return;
    const delayMs = backoffMs(downloadBackoff, countReloads() ?? 0);
    setTimeout(() => retryDownload(() => repairAndReload(isBroken)), delayMs);
  };
}

function watchAssets(): void {
  const recover = createRecovery();
  const checkAsset = ({ target, type }: Event): void => {
    const isStyle = target instanceof HTMLLinkElement && target.relList.contains("stylesheet");
    if (!(isStyle || target instanceof HTMLScriptElement) || !isOurs(urlOf(target))) return;
    if (type === "error" || (isStyle && target.sheet?.cssRules.length === 0)) recover();
  };
  onDownloadFailed(recover);
  void watchDownload(new Promise((resolve) => addEventListener("DOMContentLoaded", resolve)));
  document.addEventListener("error", checkAsset, true);
  document.addEventListener("load", checkAsset, true);
  // A truncated script fires no `error` event on its element, but throws a `SyntaxError`.
  addEventListener("error", ({ error, filename }) => {
    if (error instanceof SyntaxError && isOurs(filename) && document.readyState !== "complete")
      recover();
  });
}

openWorkerEarly();
watchAssets();
