/**
 * Runs the examples, the programs of the README and the tutorials, and a page without a bundler
 * against the packed package. They share a file, so that the package is built only once.
 */
import { execFile } from "node:child_process";
import {
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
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
import { findTypeErrors, installPackage, runIn } from "../support/installed-package.ts";
import { startProgram } from "../support/program.ts";
import { startServerOf, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";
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
  const tsc = `"${resolve("node_modules/.bin/tsc")}"`;

  /** Runs a program until it exits by itself, and returns its output. */
  const runToEnd = async (file: string): Promise<string> => {
    const path = join(folder, file);
    writeFileSync(path, withServerUrl(readFileSync(path, "utf8")));
    const { stdout, stderr } = await promisify(execFile)(process.execPath, [file], {
      cwd: folder,
      env: {},
    });
    expect(stderr).toBe("");
    return stdout;
  };

  test.beforeAll(async () => {
    cpSync(join(folder, "node_modules/nara-tab/examples"), join(folder, "examples"), {
      recursive: true,
    });
    for (const name of readdirSync("docs/tutorials")) {
      const tutorial = readFileSync(join("docs/tutorials", name), "utf8");
      for (const [, code = ""] of tutorial.matchAll(/^```[jt]s\n(.*?)^```/gms)) {
        const [, file = ""] = /^\/\/ (\S+)\n/.exec(code) ?? [];
        expect(file, `the file name of ${code}`).not.toBe("");
        writeFileSync(join(folder, file), code);
      }
    }
    const [, readmeCode = ""] = /^```js\n(.*?)^```/ms.exec(readFileSync("README.md", "utf8")) ?? [];
    writeFileSync(join(folder, "readme.js"), readmeCode);
    run(`${tsc} --init && ${tsc}`);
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

  test("two readers sign the guestbook, and a third sees both entries after a restart", async ({
    browser,
  }) => {
    const installed = join(folder, "node_modules/nara-tab");
    const example = join(folder, "examples/guestbook");
    const startWithPlugin = () =>
      startServerOf(
        join(installed, "dist"),
        ...["--residents", "2", "--origin", website.url],
        ...["--plugin", join(example, "guestbook.js"), "--data-dir", join(folder, "guestbook")],
      );
    const openAt = async ({ url }: TestServer, opener: Pick<Browser, "newPage"> = browser) => {
      const page = await opener.newPage();
      const library = join(installed, "dist/library/browser.js");
      await page.route("**/browser.js", (route) => route.fulfill({ path: library }));
      await page.route("**/guestbook.js", (route) =>
        route.fulfill({ path: join(example, "guestbook.js") }),
      );
      website.html = readFileSync(join(example, "index.html"), "utf8").replace(
        "http://127.0.0.1:8080",
        url,
      );
      await page.goto(website.url);
      return page;
    };
    const sign = async (page: Page, name: string, message: string): Promise<void> => {
      await page.getByLabel("Name").fill(name);
      await page.getByLabel("Message").fill(message);
      await page.getByRole("button", { name: "Sign" }).click();
      await expect(page.getByRole("status")).toContainText("Thank you");
    };
    const both = [/^Hola <b>Beto, /, /^Hello!Ana, /];

    {
      await using first = await startWithPlugin();
      const [ana, beto] = [await openAt(first), await openAt(first)];
      await sign(ana, "Ana", "Helo");
      await sign(ana, "Ana", "Hello!");
      await sign(beto, "Beto", "Hola <b>");
      for (const page of [ana, beto]) await expect(page.getByRole("blockquote")).toHaveText(both);
      await Promise.all([ana.close(), beto.close()]);
    }
    await using second = await startWithPlugin();
    const context = await browser.newContext();
    for (const _tab of ["first", "second"])
      await expect((await openAt(second, context)).getByRole("blockquote")).toHaveText(both);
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

  /** Starts the stored nara. Adds an error's code to its message, which Playwright passes on. */
  const startIn = (page: Page) =>
    page.evaluateHandle(async (plaza) => {
      const { createNara }: typeof library = await import(`${location.origin}/nara.js`);
      const nara = await createNara({ plaza, database: "mine" }).catch(({ code, message }) => {
        throw new Error(`${code}: ${message}`);
      });
      await nara.start();
      return nara;
    }, broker.webSocketUrl);

  test("a database keeps its nara, and serves one tab at a time", async ({ context, page }) => {
    const path = join(folder, "node_modules/nara-tab/dist/library/browser.js");
    await context.route("**/nara.js", (route) => route.fulfill({ path }));
    const otherPage = await context.newPage();
    await Promise.all([page.goto(website.url), otherPage.goto(website.url)]);

    const first = await startIn(page);
    const soul = await first.evaluate((nara) => nara.soul);
    await expect(startIn(otherPage)).rejects.toThrow(/storage-in-use: .*another tab/);
    expect(await first.evaluate((nara) => nara.writeNote("Hello"))).toMatchObject({ ok: true });

    const expectRestoredIn = async (tab: Page) => {
      const restored = await startIn(tab);
      expect(await restored.evaluate((nara) => nara.soul)).toBe(soul);
      expect(await restored.evaluate((nara) => nara.readNote())).toMatchObject({
        value: { note: { text: "Hello" } },
      });
    };
    await first.evaluate((nara) => nara.stop());
    await expectRestoredIn(otherPage);
    await otherPage.close();
    await expectRestoredIn(page);
    await page.reload();
    await expectRestoredIn(page);
  });
});
