/**
 * Gives the naras of pages the souls of tests/support/seeds. A test cannot reach into a worker, so
 * the page sends it a fingerprint before each message that can cause a birth.
 */
import type { Browser, BrowserContext, BrowserType } from "@playwright/test";
import { mintIdentity } from "../../../src/nara/identity/identity.ts";
import { noticesClout } from "../../../src/nara/trust/personality-filter.ts";
import { nextFingerprint } from "../../support/seeds/seeded-process.ts";

/** Draws a soul that a page could have minted itself. */
function nextPageFingerprint(): number[] {
  const fingerprint = nextFingerprint();
  const suits = noticesClout(mintIdentity(fingerprint).personality);
  return suits ? [...fingerprint] : nextPageFingerprint();
}

/** Runs in the page. Later messages wait for the fingerprint too, so that they keep their order. */
function sendFingerprints(next: () => Promise<number[]> | number[]): void {
  for (const { prototype } of [MessagePort, Worker]) {
    const post = prototype.postMessage;
    const queues = new WeakMap<object, Promise<void>>();
    prototype.postMessage = function (this: object, ...args: unknown[]) {
      const { type, name } = Object(args[0]);
      const mayMint = type === "hello" || name === "startAnew";
      const earlier = queues.get(this);
      if (!mayMint && !earlier) return Reflect.apply(post, this, args);
      const sent = Promise.all([mayMint && next(), earlier]).then(([bytes]) => {
        if (bytes)
          Reflect.apply(post, this, [{ type: "fingerprint", bytes: new Uint8Array(bytes) }]);
        Reflect.apply(post, this, args);
        if (queues.get(this) === sent) queues.delete(this);
      });
      queues.set(this, sent);
    };
  }
}

/** Returns a script that gives one tab its soul, for the drivers of Firefox and WebKit. */
export const nextSoulScript = (): string =>
  `(${sendFingerprints})(() => [${nextPageFingerprint()}])`;

/** Seeds all pages of the browsers that are launched from now on. */
export function seedPagesOf(browserType: BrowserType): void {
  const launch = browserType.launch.bind(browserType);
  const launchPersistentContext = browserType.launchPersistentContext.bind(browserType);
  browserType.launch = (...args) => launch(...args).then(seedBrowser);
  browserType.launchPersistentContext = (...args) =>
    launchPersistentContext(...args).then(seedContext);
}

function seedBrowser(browser: Browser): Browser {
  const newContext = browser.newContext.bind(browser);
  browser.newContext = (...args) => newContext(...args).then(seedContext);
  return browser;
}

async function seedContext(context: BrowserContext): Promise<BrowserContext> {
  await context.exposeFunction("nextFingerprint", nextPageFingerprint);
  await context.addInitScript(`(${sendFingerprints})(() => nextFingerprint())`);
  return context;
}
