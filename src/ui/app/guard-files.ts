import type { Catalogue } from "../../locales/catalogue.ts";
import type { Language } from "../../locales/languages.ts";

/**
 * Loads the styles and the first scripts of a document again if they fail or hang (docs/explanation/loading.md).
 * The build writes this function into the HTML, so it can use nothing outside itself.
 */
export function guardFiles(textsIn: Readonly<Record<Language, Catalogue["broken"]>>): void {
  /** A download that takes longer probably hangs. */
  const patienceMs = 20_000;
  let hasStarted = false;
  let waitMs = 1000;
  let isRestarting = false;
  let isOnlySlow = false;
  const later = (run: () => void): void => {
    setTimeout(run, waitMs);
    waitMs = Math.min(1.5 * waitMs, 60_000);
  };

  const replaceStyles = (link: HTMLLinkElement): void => {
    const next = link.cloneNode() as HTMLLinkElement;
    next.href = `${link.href.split("?")[0]}?try=${Date.now()}`;
    link.replaceWith(next);
  };

  /** It also replaces a wrong answer in the browser's cache. */
  const download = async (file: HTMLScriptElement | HTMLLinkElement): Promise<void> => {
    const signal = AbortSignal.timeout(3 * patienceMs);
    const answer = await fetch("src" in file ? file.src : file.href, { cache: "reload", signal });
    await answer.blob();
    if (!answer.headers.get("content-type")?.includes("javascript")) throw new Error(answer.url);
  };

  /** A reload without a connection would end on the browser's error page. */
  const reloadWhenPossible = (): void => {
    const files = document.querySelectorAll<HTMLScriptElement | HTMLLinkElement>(
      "script[src], link[rel=modulepreload]",
    );
    Promise.all([...files].map(download)).then(
      () => (isOnlySlow && hasStarted) || location.reload(),
      () => later(reloadWhenPossible),
    );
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
    document.querySelector(".waking")?.append(notice, button);
    // If a reload has not helped, the next one must not follow immediately.
    const [visit] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
    if (visit?.type === "reload") waitMs = 15_000;
    later(reloadWhenPossible);
  };

  const check = ({ target, type }: Event): void => {
    if (target instanceof HTMLScriptElement && target.type === "module" && type === "error")
      restart();
    if (!(target instanceof HTMLLinkElement && target.relList.contains("stylesheet"))) return;
    if (type === "error" || target.sheet?.cssRules.length === 0) later(() => replaceStyles(target));
  };
  document.addEventListener("DOMContentLoaded", () => {
    hasStarted = true;
  });
  setTimeout(() => {
    if (hasStarted || isRestarting) return;
    isOnlySlow = true;
    restart();
  }, patienceMs);
  document.addEventListener("error", check, true);
  document.addEventListener("load", check, true);
  // A script that was cut off cannot be parsed.
  addEventListener("error", ({ error, filename }) => {
    const isOurs = filename.startsWith(`${location.origin}/`);
    if (error instanceof SyntaxError && isOurs && document.readyState !== "complete") restart();
  });
}
