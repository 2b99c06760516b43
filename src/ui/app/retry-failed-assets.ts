import type { Catalogue } from "../../locales/catalogue.ts";
import type { Language } from "../../locales/languages.ts";

/**
 * Retries the document's style sheets and initial scripts, with exponential backoff, if their
 * download fails or hangs (docs/explanation/browser.md). The build inlines the source of this
 * function into the HTML, so the function must not reference anything outside its own body.
 */
export function retryFailedAssets(textsIn: Readonly<Record<Language, Catalogue["broken"]>>): void {
  /** A download that takes longer than this is considered stalled. */
  const timeoutMs = 20_000;
  let hasStarted = false;
  let retryDelayMs = 1000;
  let isRestarting = false;
  let isOnlySlow = false;
  const scheduleRetry = (run: () => void): void => {
    setTimeout(run, retryDelayMs);
    retryDelayMs = Math.min(1.5 * retryDelayMs, 60_000);
  };

  type Asset = HTMLScriptElement | HTMLLinkElement;
  const urlOf = (file: Asset): string => ("src" in file ? file.src : file.href);
  /** CDNs and ad blockers inject files of their own, which the page's policy usually blocks. */
  const isOurs = (url: string): boolean =>
    url.startsWith(`${location.origin}/`) && url.includes("/assets/");

  const replaceStyles = (link: HTMLLinkElement): void => {
    const next = link.cloneNode() as HTMLLinkElement;
    next.href = `${link.href.split("?")[0]}?try=${Date.now()}`;
    link.replaceWith(next);
  };

  /** Downloads a script again. `cache: "reload"` also replaces a bad response in the HTTP cache. */
  const download = async (url: string): Promise<void> => {
    const signal = AbortSignal.timeout(3 * timeoutMs);
    const response = await fetch(url, { cache: "reload", signal });
    await response.blob();
    // A script is gone if the server has another build, which the reload will load.
    if (response.status !== 404 && !response.headers.get("content-type")?.includes("javascript"))
      throw new Error(response.url);
  };

  /**
   * Reloads the page once all scripts could be downloaded. Reloading while offline would show the
   * browser's error page.
   */
  const reloadWhenPossible = (): void => {
    const files = document.querySelectorAll<Asset>("script[src], link[rel=modulepreload]");
    Promise.all([...files].map(urlOf).filter(isOurs).map(download)).then(
      () => (isOnlySlow && hasStarted) || location.reload(),
      () => scheduleRetry(reloadWhenPossible),
    );
  };

  const scheduleReload = (): void => {
    // If this page load was already a reload, wait longer, to avoid a tight reload loop.
    const [navigation] = performance.getEntriesByType(
      "navigation",
    ) as PerformanceNavigationTiming[];
    if (navigation?.type === "reload") retryDelayMs = 15_000;
    scheduleRetry(reloadWhenPossible);
  };

  const restart = (): void => {
    if (isRestarting) return;
    isRestarting = true;
    const texts = textsIn[navigator.language.slice(0, 2) as Language] ?? textsIn.en;
    const notice = document.createElement("p");
    notice.setAttribute("role", "alert");
    notice.textContent = texts.notLoaded;
    const button = document.createElement("button");
    button.textContent = texts.reload;
    button.onclick = () => location.reload();
    document.querySelector(".splash")?.append(notice, button);
    scheduleReload();
  };

  const check = ({ target, type }: Event): void => {
    if (!(target instanceof HTMLScriptElement || target instanceof HTMLLinkElement)) return;
    if (!isOurs(urlOf(target))) return;
    if (target instanceof HTMLScriptElement && type === "error") restart();
    if (!(target instanceof HTMLLinkElement && target.relList.contains("stylesheet"))) return;
    if (type === "error" || target.sheet?.cssRules.length === 0)
      scheduleRetry(() => replaceStyles(target));
  };
  document.addEventListener("DOMContentLoaded", () => {
    hasStarted = true;
  });
  setTimeout(() => {
    if (hasStarted || isRestarting) return;
    isOnlySlow = true;
    restart();
  }, timeoutMs);
  addEventListener("nara-app-failed", () => {
    isOnlySlow = false;
    scheduleReload();
  });
  document.addEventListener("error", check, true);
  document.addEventListener("load", check, true);
  // A truncated script fires no `error` event on its element, but throws a `SyntaxError`.
  addEventListener("error", ({ error, filename }) => {
    if (error instanceof SyntaxError && isOurs(filename) && document.readyState !== "complete")
      restart();
  });
}
