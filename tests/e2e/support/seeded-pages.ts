/**
 * Gives the naras of pages the souls of tests/support/seeds. A test cannot reach into a worker, so
 * the page sends it a fingerprint before each message that can cause a birth.
 *
 * All tabs of a profile send the same fingerprint until one of them has seen its nara. It therefore
 * does not matter which tab is first.
 */
import type { Browser, BrowserContext, BrowserType } from "@playwright/test";
import { mintIdentity } from "../../../src/nara/identity/identity.ts";
import { noticesClout } from "../../../src/nara/trust/personality-filter.ts";
import { nextFingerprint } from "../../support/seeds/seeded-process.ts";

interface UnbornSoul {
  readonly name: string;
  readonly fingerprint: readonly number[];
}

/** Draws a soul that a page could have minted itself. */
function nextSoul(): UnbornSoul {
  const fingerprint = nextFingerprint();
  const { name, personality } = mintIdentity(fingerprint);
  return noticesClout(personality) ? { name, fingerprint: [...fingerprint] } : nextSoul();
}

/**
 * Runs in the page. Later messages wait for the fingerprint too, so that they keep their order.
 *
 * @param unbornSoul returns the profile's next soul, after noting the name of a nara that was born
 */
function sendFingerprints(unbornSoul: (bornName?: string) => Promise<UnbornSoul> | UnbornSoul) {
  const reportBirth = ({ data }: MessageEvent): void => {
    const me = data?.state?.me ?? data?.state?.view?.me;
    if (me) void unbornSoul(me.name);
  };
  for (const { prototype } of [MessagePort, Worker]) {
    const post = prototype.postMessage;
    const queues = new WeakMap<object, Promise<void>>();
    prototype.postMessage = function (this: MessagePort, ...args: unknown[]) {
      const { type, name } = Object(args[0]);
      const mayMint = type === "hello" || name === "startAnew";
      const earlier = queues.get(this);
      if (!mayMint && !earlier) return Reflect.apply(post, this, args);
      this.addEventListener("message", reportBirth);
      const sent = Promise.all([mayMint && unbornSoul(), earlier]).then(([soul]) => {
        const bytes = soul && new Uint8Array(soul.fingerprint);
        if (bytes) Reflect.apply(post, this, [{ type: "fingerprint", bytes }]);
        Reflect.apply(post, this, args);
        if (queues.get(this) === sent) queues.delete(this);
      });
      queues.set(this, sent);
    };
  }
}

/** Returns a script that gives one tab its soul, for the drivers of Firefox and WebKit. */
export const nextSoulScript = (): string =>
  `(${sendFingerprints})(() => (${JSON.stringify(nextSoul())}))`;

/** Seeds all pages of the browsers that are launched from now on. */
export function seedPagesOf(browserType: BrowserType): void {
  const launch = browserType.launch.bind(browserType);
  const launchPersistentContext = browserType.launchPersistentContext.bind(browserType);
  browserType.launch = (...args) => launch(...args).then(seedBrowser);
  browserType.launchPersistentContext = (...args) => seedContext(launchPersistentContext(...args));
}

function seedBrowser(browser: Browser): Browser {
  const newContext = browser.newContext.bind(browser);
  browser.newContext = (...args) => seedContext(newContext(...args));
  return browser;
}

async function seedContext(opening: Promise<BrowserContext>): Promise<BrowserContext> {
  // Drawn at once, because profiles that open together finish in any order.
  let soul = nextSoul();
  const context = await opening;
  await context.exposeFunction("unbornSoul", (bornName?: string) => {
    if (bornName === soul.name) soul = nextSoul();
    return soul;
  });
  await context.addInitScript(`(${sendFingerprints})((name) => unbornSoul(name))`);
  return context;
}
