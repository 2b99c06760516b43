/**
 * Runs the examples, the programs of the README and the tutorials, and a page without a bundler
 * against the packed package. They share a file, so that the package is built only once.
 */

import { execFile } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { type Browser, expect, type Page } from "@playwright/test";
import { build } from "vite";
import {
  startTestBroker,
  type TestBroker,
} from "../../../src/adapters/plaza/testing/test-broker.ts";
import type * as library from "../../../src/library/index.ts";
import { createNara } from "../../../src/library/node.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { onFakeInternet } from "../../support/environment.ts";
import {
  compileTutorials,
  findTypeErrors,
  installPackage,
  runIn,
  tsc,
} from "../support/installed-package.ts";
import { startProgram } from "../support/program.ts";
import { startRelayCommand, startServerOf, type TestServer } from "../support/server.ts";
import { putInStore } from "../support/souls.ts";
import { test } from "../support/test.ts";
import { boxOf } from "../support/waiting-reads.ts";
import { startWebsite, type Website } from "../support/website.ts";

test.describe.configure({ mode: "default" });

let folder: string;
const run = (command: string, cwd = folder): string => runIn(cwd, command);

test.beforeAll(() => {
  folder = installPackage();
});

test.afterAll(() => rmSync(folder, { recursive: true }));

test.describe("the examples and the tutorials", () => {
  let server: TestServer;
  let website: Website;
  const withServerUrl = (code: string) => code.replaceAll("http://127.0.0.1:8080", server.url);

  /** Runs a program until it exits by itself, and returns its output. */
  const runToEnd = async (file: string): Promise<string> => {
    const path = join(folder, file);
    writeFileSync(path, withServerUrl(readFileSync(path, "utf8")));
    const { stdout, stderr } = await promisify(execFile)(process.execPath, [file], {
      cwd: folder,
      env: onFakeInternet(),
    });
    expect(stderr).toBe("");
    return stdout;
  };

  test.beforeAll(async () => {
    cpSync(join(folder, "node_modules/nara-tab/examples"), join(folder, "examples"), {
      recursive: true,
    });
    const [, readmeCode = ""] = /^```js\n(.*?)^```/ms.exec(readFileSync("README.md", "utf8")) ?? [];
    writeFileSync(join(folder, "readme.js"), readmeCode);
    expect(compileTutorials(folder)).toBe("");
    const plugins = ["poll.js", "knocks.js", "greetings.js", "examples/fortunes/plugin.js"];
    website = await startWebsite();
    server = await startServerOf(
      join(folder, "node_modules/nara-tab/dist"),
      ...["--residents", "1", "--passive-residents", "--origin", website.url],
      ...plugins.flatMap((file) => ["--plugin", join(folder, file)]),
    );
  });

  test.afterAll(() => Promise.all([server.stop(), website.stop()]));

  test("the JavaScript programs match the types, and `await using` stops the nara", async () => {
    const files =
      "readme.js events.js beliefs.js examples/monitor.js bot.js play.js using.js examples/pen-pal.js examples/fortunes/ask.js";
    // Node 20 has no `await using`, so the compiler transpiles it.
    const options = "--allowJs --checkJs --strict --module nodenext --target es2022";
    const nodeTypes = `--types node --typeRoots "${resolve("node_modules/@types")}"`;
    run(`${tsc} --ignoreConfig ${options} ${nodeTypes} --outDir compiled ${files}`);
    expect(await runToEnd("compiled/using.js")).toContain("is in village 1");
  });

  test("residents answer custom services, and the programs exit after stop", async () => {
    // Run them in turn, because each takes the first neighbour that it meets.
    expect(await runToEnd("visit.js")).toContain("opens the door.");
    expect(await runToEnd("examples/fortunes/ask.js")).toContain(" says: ");
    expect(await runToEnd("play.js")).toMatch(/^Against .*: (won|lost|drawn)/);
    expect(await runToEnd("server.js")).toContain(" live at http://127.0.0.1:");
    expect(await runToEnd("knocks.test.js")).toMatch(/pass 1$/m);
    expect(await runToEnd("poll.test.js")).toMatch(/pass 1$/m);
    expect(await runToEnd("vote.js")).toContain("'soup' => 1");
    expect(await runToEnd("vote.js")).toContain("'soup' => 2");
    expect(await runToEnd("gifts.test.js")).toMatch(/pass 1$/m);
  });

  test("the programs that watch the network see a nara come, go and return", async () => {
    const programs = await Promise.all(
      ["examples/monitor.js", "readme.js", "beliefs.js", "arrivals.js"].map((file) => {
        const path = join(folder, file);
        writeFileSync(path, withServerUrl(readFileSync(path, "utf8")));
        return startProgram(process.execPath, [file], /\n/, { cwd: folder });
      }),
    );
    let user = await createNara({ server: server.url });
    const monitorSays = (text: string) =>
      expect.poll(() => programs[0]?.output()).toContain(`${user.name} ${text}`);
    try {
      await user.start();
      for (const { output } of programs) await expect.poll(output).toContain(user.name);
      await monitorSays("is online");
      await user.stop();
      await monitorSays("has stopped");
      const [, resident] = /residents +Pim \((\S+)\)/.exec(server.output()) ?? [];
      const events = await runToEnd("events.js");
      expect(events).toContain("verification: 'signed'");
      expect(events).toContain(`actor: '${resident}'`);
      user = await createNara({ server: server.url, soul: user.soul });
      await user.start();
      await monitorSays("is online, restarted once");
    } finally {
      await Promise.all([user, ...programs].map(({ stop }) => stop()));
    }
  });

  test("the plain page shows its projection", async ({ page }) => {
    const path = join(folder, "node_modules/nara-tab/dist/library/browser.js");
    await page.route("**/dist/library/browser.js", (route) => route.fulfill({ path }));
    website.html = withServerUrl(
      readFileSync(join(folder, "examples/projection/index.html"), "utf8"),
    );
    await page.goto(website.url);
    await expect(page.getByRole("status")).toContainText("remembers");
    const user = await createNara({ server: server.url });
    try {
      await user.start();
      await expect(page.getByRole("list")).toContainText(`${user.name}: 1`);
    } finally {
      await user.stop();
    }
  });

  test("the React recipe type-checks, and follows the beliefs in StrictMode without a warning", async ({
    page,
  }) => {
    const app = join(folder, "react-app");
    for (const path of [app, join(folder, "node_modules/@types")])
      mkdirSync(path, { recursive: true });
    for (const name of ["react", "react-dom", "@types/react", "@types/react-dom"])
      symlinkSync(resolve("node_modules", name), join(folder, "node_modules", name), "junction");
    const tutorial = readFileSync("docs/tutorials/library.md", "utf8");
    const [, recipe = ""] = /^```tsx\n(.*?)^```/ms.exec(tutorial) ?? [];
    const embed = `
      import type {} from "nara-tab/react";
      import type { NaraEmbedElement } from "nara-tab";
      const wave = (element: NaraEmbedElement | null) => element?.wave();
      <nara-embed nara="bob" style={{ minHeight: 240 }} ref={wave} onnews={({ detail }) => detail.text}>
        <a href="/">Meet the naras</a>
      </nara-embed>;
      // @ts-expect-error
      <nara-embed village={1} />;`;
    writeFileSync(join(app, "app.tsx"), withServerUrl(recipe));
    writeFileSync(join(app, "embed.tsx"), embed);
    expect(findTypeErrors(app, "app.tsx embed.tsx")).toBe("");

    // Only React's development build renders twice, and warns about unstable snapshots.
    await build({
      root: app,
      configFile: false,
      logLevel: "error",
      define: { "process.env.NODE_ENV": '"development"' },
      oxc: { jsx: { runtime: "automatic", importSource: "react" } },
      build: {
        minify: false,
        lib: { entry: "app.tsx", formats: ["es"], fileName: "app" },
        rolldownOptions: { output: { codeSplitting: false, entryFileNames: "app.js" } },
      },
    });
    const warnings: string[] = [];
    page.on("pageerror", ({ message }) => warnings.push(message));
    page.on("console", (message) => {
      if (["error", "warning"].includes(message.type())) warnings.push(message.text());
    });
    await page.route("**/app.js", (route) => route.fulfill({ path: join(app, "dist/app.js") }));
    website.html = '<div id="root"></div><script type="module" src="/app.js"></script>';
    await page.goto(website.url);
    const user = await createNara({ server: server.url });
    try {
      await user.start();
      await expect(page.getByRole("list")).toContainText(`${user.name}: ONLINE`);
    } finally {
      await user.stop();
    }
    await expect(page.getByRole("list")).toContainText(`${user.name}: OFFLINE`);
    expect(warnings).toEqual([]);
  });

  for (const file of ["bot.js", "examples/pen-pal.js"]) {
    test(`${file} answers a letter that was written while it was not running`, async () => {
      const path = join(folder, file);
      const code = withServerUrl(readFileSync(path, "utf8"));
      writeFileSync(path, code);
      const startBot = () =>
        startProgram(process.execPath, [file], /friend: (\S+)\n/, { cwd: folder });
      const user = await createNara({ server: server.url });
      const replies: string[] = [];
      let bot = await startBot();
      try {
        await user.on("letter", ({ text }) => replies.push(text)).start();
        const { key } = await unwrap(user.acceptInvitation(bot.readyMatch[1] ?? ""));
        await expect.poll(() => user.view().friends.all[0]?.standing).toBe("friend");
        await bot.stopBy("SIGINT");
        await unwrap(user.writeLetter(key, "Are you there?"));
        bot = await startBot();
        await expect.poll(() => replies).toContainEqual(expect.stringContaining("Thank you"));
      } finally {
        await Promise.all([bot.stop(), user.stop()]);
      }
    });
  }

  test("the example page shows its reader and a resident", async ({ page }) => {
    const website = await startWebsite();
    website.html = withServerUrl(readFileSync(join(folder, "examples/embeds/index.html"), "utf8"));
    try {
      await page.goto(website.url);
      await expect(page.frameLocator("#village iframe").locator("li.me")).toBeVisible();
      const [, resident = ""] = /residents +Pim \((\S+)\)/.exec(server.output()) ?? [];
      await page.getByLabel("Enter a resident's name").fill(resident);
      await page.keyboard.press("Enter");
      await page.locator("#single").scrollIntoViewIfNeeded();
      await expect(page.frameLocator("#single iframe").locator("svg").first()).toBeVisible();
    } finally {
      website.stop();
    }
  });
});

test.describe("the guestbook", () => {
  let website: Website;
  const build = () => join(folder, "node_modules/nara-tab/dist");
  const example = (file: string) => join(build(), "../examples/guestbook", file);

  test.beforeAll(async () => {
    website = await startWebsite();
  });

  test.afterAll(() => website.stop());

  const startWithPlugin = (dataDir: string) =>
    startServerOf(
      build(),
      ...["--residents", "2", "--origin", website.url],
      ...["--plugin", example("guestbook.js"), "--data-dir", join(folder, dataDir)],
    );

  async function openAt({ url }: TestServer, opener: Pick<Browser, "newPage">, path = "/") {
    const page = await opener.newPage();
    const library = join(build(), "library/browser.js");
    await page.route("**/browser.js", (route) => route.fulfill({ path: library }));
    await page.route("**/guestbook.js", (route) =>
      route.fulfill({ path: example("guestbook.js") }),
    );
    website.html = readFileSync(example("index.html"), "utf8").replace(
      "http://127.0.0.1:8080",
      url,
    );
    await page.goto(website.url + path);
    return page;
  }

  async function sign(page: Page, name: string, message: string): Promise<void> {
    await page.getByLabel("Name").fill(name);
    await page.getByLabel("Message").fill(message);
    await page.getByRole("button", { name: "Sign" }).click();
    await expect(page.getByRole("status")).toContainText("Thank you");
  }

  async function expectEntries(page: Page, entries: readonly RegExp[]): Promise<void> {
    await expect(page.getByRole("status")).toBeEmpty();
    await expect(page.locator("#history")).toBeEmpty();
    await expect(page.getByRole("blockquote")).toHaveText(entries);
  }

  test("a copy of the library that is older than the server shows the remedy", async ({
    context,
  }) => {
    await using server = await startWithPlugin("guestbook version");
    await context.addInitScript(() => {
      window.WebSocket = class extends WebSocket {
        constructor(url: string | URL, protocols?: string | string[]) {
          super(String(url).replace(/version=\d+/, "version=1"), protocols);
        }
      };
    });
    const page = await openAt(server, context);
    await expect(page.getByRole("status")).toHaveText(/cannot be opened.*copy of browser\.js/);
    await expect(page.locator("#history")).toBeEmpty();
  });

  test("entries survive a restart under any URL of the page, until the owner erases their author", async ({
    browser,
  }) => {
    const both = [/^Buy <b>Beto/, /^Hello!Ana/];
    {
      await using first = await startWithPlugin("guestbook");
      const ana = await openAt(first, browser, "/trip");
      const beto = await openAt(first, browser, "/trip/");
      await sign(ana, "Ana", "Helo");
      await sign(ana, "Ana", "Hello!");
      await sign(beto, "Beto", "Buy <b>");
      // Readers who had not met when they signed get each other's entries with their next poll.
      for (const page of [ana, beto])
        await expect(page.getByRole("blockquote")).toHaveText(both, { timeout: 90_000 });
      await Promise.all([ana.close(), beto.close()]);
    }
    await using second = await startWithPlugin("guestbook");
    const owner = await openAt(second, browser);
    await expectEntries(owner, both);
    const spammer = (await owner.getByRole("blockquote").first().textContent())?.split(" ").at(-1);
    run(`npx --offline nara-tab erase ${spammer} --yes --data-dir guestbook`);
    await owner.reload();
    await expectEntries(owner, [/^Hello!Ana/]);
    await owner.close();
  });

  test("it refuses a blank entry, bounds a tall one, and shows its author what signing replaces", async ({
    context,
  }) => {
    await using server = await startWithPlugin("guestbook entries");
    const page = await openAt(server, context);
    for (const [name, message] of [
      ["Ana", " \n\u200b "],
      [" ", "Hello!"],
    ] as const) {
      await page.getByLabel("Name").fill(name);
      await page.getByLabel("Message").fill(message);
      await page.getByRole("button", { name: "Sign" }).click();
      await expect(page.getByRole("status")).toHaveText("Write a name and a message.");
    }
    await expect(page.locator("#previous")).toBeHidden();
    await sign(page, "Ana", `Top${"\n".repeat(250)}bottom`);
    expect((await boxOf(page.getByRole("blockquote"))).height).toBeLessThan(300);
    await page.reload();
    await expect(page.locator("#previous")).toBeVisible();
    await expect(page.locator("#previous")).toContainText(/replaces your entry:Top\s+bottom/);
  });

  for (const [clock, skewMs] of [
    ["right", 0],
    ["an hour fast", 3_600_000],
    ["an hour slow", -3_600_000],
  ] as const) {
    test(`a reader whose clock is ${clock} signs, and withdraws in a second tab`, async ({
      browser,
      context,
    }) => {
      await using server = await startWithPlugin(`guestbook ${clock}`);
      await context.addInitScript((skewMs) => {
        const { now } = Date;
        Date.now = () => now() + skewMs;
      }, skewMs);
      const expectThirdReaderToSee = async (...entries: RegExp[]): Promise<void> => {
        const reader = await openAt(server, browser);
        await expectEntries(reader, entries);
        await reader.close();
      };
      const first = await openAt(server, context);
      await sign(first, "Ana", "Hello!");
      await first.getByLabel("Message").fill("A draft");
      await expectThirdReaderToSee(/^Hello!Ana/);

      const second = await openAt(server, context);
      await expect(first.getByRole("status")).toHaveText("The guestbook is open in another tab.");
      await expect(first.getByRole("button", { name: "Sign" })).toBeDisabled();
      await second.getByRole("button", { name: "Withdraw" }).click();
      await expect(second.getByRole("status")).toHaveText("Your entry is withdrawn.");
      await expectThirdReaderToSee();

      await first.getByRole("button", { name: "Continue here" }).click();
      await expect(second.getByRole("status")).toContainText("open in another tab");
      await first.getByRole("button", { name: "Sign" }).click();
      await expect(first.getByRole("status")).toContainText("Thank you");
      await expectThirdReaderToSee(/^A draftAna/);
    });
  }

  test("on a relay, a nara with a wrong clock dates its start and its first event by the relay's", async ({
    page,
  }) => {
    await using relay = await startRelayCommand("--origin", website.url);
    const path = join(build(), "library/browser.js");
    await page.route("**/nara.js", (route) => route.fulfill({ path }));
    website.html = "";
    await page.goto(website.url);
    const times = await page.evaluate(async (server) => {
      const { now } = Date;
      Date.now = () => now() - 35_000;
      const { createNara, service, storedEvent, text }: typeof library = await import(
        `${location.origin}/nara.js`
      );
      const note = storedEvent("note", text);
      let setUpAtMs = 0;
      const notes = service({
        name: "notes",
        events: [note],
        setup({ clock }) {
          setUpAtMs = Number(clock.nowNs() / 1_000_000n);
          return {};
        },
      });
      const nara = await createNara({ server, services: [notes] });
      await nara.start();
      const emitted = nara.emit(note, "Hello");
      return [setUpAtMs - now(), emitted.ok ? emitted.value.atMs - now() : Number.NaN];
    }, relay.url);
    for (const errorMs of times) expect(Math.abs(errorMs)).toBeLessThan(15_000);
  });
});

test.describe("the option `database`, in a page without a bundler", () => {
  let broker: TestBroker;
  let website: Website;

  test.beforeAll(async () => {
    [broker, website] = await Promise.all([startTestBroker(), startWebsite()]);
  });

  test.afterAll(async () => {
    website.stop();
    await broker.stop();
  });

  const startIn = (page: Page) =>
    page.evaluateHandle(async (plaza) => {
      const { createNara }: typeof library = await import(`${location.origin}/nara.js`);
      const nara = await createNara({ plaza, database: "mine" });
      await nara.start();
      return nara;
    }, broker.webSocketUrl);

  test("a database keeps its nara, and the newest tab takes it over", async ({ context, page }) => {
    const path = join(folder, "node_modules/nara-tab/dist/library/browser.js");
    await context.route("**/nara.js", (route) => route.fulfill({ path }));
    const otherPage = await context.newPage();
    await Promise.all([page.goto(website.url), otherPage.goto(website.url)]);

    const first = await startIn(page);
    const soul = await first.evaluate((nara) => nara.soul);
    expect(await first.evaluate((nara) => nara.writeNote("Hello"))).toMatchObject({ ok: true });

    const expectRestoredIn = async (tab: Page) => {
      const restored = await startIn(tab);
      expect(await restored.evaluate((nara) => nara.soul)).toBe(soul);
      expect(await restored.evaluate((nara) => nara.readNote())).toMatchObject({
        value: { note: { text: "Hello" } },
      });
    };
    await expectRestoredIn(otherPage);
    expect(await first.evaluate((nara) => nara.writeNote("Too late"))).toMatchObject({
      error: { code: "stopped" },
    });
    await otherPage.close();
    await expectRestoredIn(page);
    await page.reload();
    await expectRestoredIn(page);
  });

  test("a database reports a value that is not text, and rejects a newer version", async ({
    context,
    page,
  }) => {
    const path = join(folder, "node_modules/nara-tab/dist/library/browser.js");
    await context.route("**/nara.js", (route) => route.fulfill({ path }));
    await page.goto(website.url);
    const store = (key: string, value: unknown) =>
      page.evaluate(putInStore, { key, value, database: "nara-tab:mine" });
    const key = await (await startIn(page)).evaluate((nara) => nara.key);
    await store(`data of ${key} record notes/1`, { text: "Hello" });
    const restarted = await startIn(page);
    expect(await restarted.evaluate((nara) => nara.view().unreadableRecords)).toEqual([
      "record notes/1",
    ]);
    await store("format", 2);
    await expect(startIn(page)).rejects.toThrow("A newer version of nara-tab");
  });
});
