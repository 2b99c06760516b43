/** Tests NATS as operators deploy it: with credentials, TLS and account limits. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect, nkeys } from "@nats-io/transport-node";
import { expect, onTestFinished, test } from "vitest";
import { createContext } from "../../src/server/base/context.ts";
import { openCluster } from "../../src/server/cluster/cluster.ts";
import { parseOptions } from "../../src/server/options/options.ts";
import { tables } from "../../src/server/store/tables.ts";
import { writeTestCertificate } from "../server/support/certificate.ts";
import { foldersForFile, serverForTest, startupErrorOf } from "../server/support/fixtures.ts";
import { startNatsCluster, startNatsServer } from "./nats-server.ts";

const newFolder = foldersForFile();
const password = "p@ss,w/rd#100%";
const hello = Uint8Array.of(1);

function writeFile(content: string | Uint8Array): string {
  const path = join(newFolder(), "file");
  writeFileSync(path, content);
  return path;
}

async function startNats(config: string): Promise<string> {
  const node = await startNatsServer(["--config", writeFile(config)]);
  onTestFinished(node.stop);
  return node.url;
}

/** Opens the cluster in the same way as the server and the administration commands. */
async function open(line: string) {
  const parsed = parseOptions(`--nats ${line}`.split(" "), {});
  if (!parsed.ok || parsed.value.type !== "run") throw new Error(JSON.stringify(parsed));
  const logged: string[] = [];
  const context = createContext(({ text }) => logged.push(text));
  const cluster = await openCluster(context, parsed.value.options);
  if (!cluster.ok) throw new Error(cluster.error);
  onTestFinished(cluster.value.close);
  const loggedAtStart = logged.splice(0);
  return { ...cluster.value, logged, loggedAtStart };
}

async function expectToWork(line: string): Promise<void> {
  const { store } = await open(line);
  expect(await store.table(tables.naras).put("alice", hello)).toBe("stored");
}

/** Returns a NATS configuration with a single account, which all connections use. */
const account = (settings: string, permissions = "{}"): string => `
  accounts { A { users [{ user: al, password: x, permissions: ${permissions} }], ${settings} } }
  no_auth_user: al`;

/** Returns a NATS configuration with an operator and one account, and a user's credentials file. */
function createOperator(limits: object) {
  const [operator, system, owner] = [
    nkeys.createOperator(),
    nkeys.createAccount(),
    nkeys.createAccount(),
  ];
  const user = nkeys.createUser();
  const encode = (bytes: string | Uint8Array) => Buffer.from(bytes).toString("base64url");
  const sign = (issuer: typeof user, subject: typeof user, nats: object): string => {
    const claims = {
      iss: issuer.getPublicKey(),
      sub: subject.getPublicKey(),
      nats: { ...nats, version: 2 },
    };
    const text = [{ typ: "JWT", alg: "ed25519-nkey" }, claims]
      .map((part) => encode(JSON.stringify(part)))
      .join(".");
    return `${text}.${encode(issuer.sign(Buffer.from(text)))}`;
  };
  const unlimited = { subs: -1, data: -1, payload: -1 };
  const accountJwt = (key: typeof user, more: object) =>
    `${key.getPublicKey()}: "${sign(operator, key, { type: "account", limits: { ...unlimited, conn: -1, ...more } })}"`;
  const block = (name: string, text: string) =>
    `-----BEGIN ${name}-----\r\n${text}\r\n------END ${name}------`;
  return {
    config: `
      operator: "${sign(operator, operator, { type: "operator" })}"
      system_account: ${system.getPublicKey()}
      resolver: MEMORY
      resolver_preload { ${accountJwt(system, {})}, ${accountJwt(owner, limits)} }`,
    creds: writeFile(
      [
        block("NATS USER JWT", sign(owner, user, { type: "user", ...unlimited })),
        block("USER NKEY SEED", Buffer.from(user.getSeed()).toString()),
      ].join("\r\n\r\n"),
    ),
  };
}

test("a start warns of NATS 2.9, which cannot flush each write, and of no later version", async () => {
  const node = await startNatsServer();
  onTestFinished(node.stop);
  const nats = await connect({ servers: node.url });
  onTestFinished(() => nats.close());
  const warnings = nats.info?.version.startsWith("2.9.")
    ? [expect.stringContaining("power cut")]
    : [];
  expect((await open(node.url)).loggedAtStart).toEqual(warnings);
});

test("a password with special characters works in the URL and as an option, and is never logged", async () => {
  const url = await startNats(`authorization { user: al, password: "${password}" }`);
  await expectToWork(url.replace("//", `//al:${encodeURIComponent(password)}@`));
  await expectToWork(`${url} --nats-user al --nats-password ${password}`);
  const server = await serverForTest(`--verbose --nats ${url.replace("//", `//al:${password}@`)}`);
  const error = await startupErrorOf(`--nats ${url.replace("//", `//al:${password}!@`)}`);
  expect(error).toContain(`NATS at ${url} cannot be used: Authorization Violation`);
  expect(server.stdout() + server.stderr() + error).not.toMatch(/p@ss|ss,w|\/rd|100%/);
});

test("a token works in the URL and as an option", async () => {
  const url = await startNats(`authorization { token: "${password}" }`);
  await expectToWork(url.replace("//", `//${password}@`));
  await expectToWork(`${url} --nats-token ${password}`);
});

test("an NKey seed is read from a file, and is not logged if it is passed instead of the file name", async () => {
  const user = nkeys.createUser();
  const seed = Buffer.from(user.getSeed()).toString();
  const url = await startNats(`authorization { users [{ nkey: ${user.getPublicKey()} }] }`);
  await expectToWork(`${url} --nats-nkey ${writeFile(`${seed}\n`)}`);
  await expect(open(`${url} --nats-nkey ${seed}`)).rejects.toThrow(
    /^the file of --nats-nkey cannot be read \(no such file or directory\)$/,
  );
  for (const option of ["--nats-nkey", "--nats-creds", "--nats-tlsca"]) {
    await expect(open(`${url} ${option} ${writeFile(seed.slice(1))}`)).rejects.toThrow(
      `the file of ${option} does not contain`,
    );
  }
});

test("a credentials file works, also with Windows line endings", async () => {
  const { config, creds } = createOperator({ disk_storage: -1 });
  await expectToWork(`${await startNats(config)} --nats-creds ${creds}`);
});

test("a private CA and a client certificate work, and an error names the missing option", async () => {
  const [node, client] = [writeTestCertificate(newFolder()), writeTestCertificate(newFolder())];
  const url = await startNats(
    `tls { cert_file: "${node.certFile}", key_file: "${node.keyFile}", ca_file: "${client.certFile}", verify: true }`,
  );
  const trusting = `${url} --nats-tlsca ${node.certFile}`;
  await expect(open(url.replace("nats:", "tls:"))).rejects.toThrow("--nats-tlsca");
  await expect(open(trusting)).rejects.toThrow("--nats-tlscert");
  await expect(open(`${trusting} --nats-tlsfirst`)).rejects.toThrow("not expect --nats-tlsfirst");
  await expectToWork(
    `${trusting} --nats-tlscert ${client.certFile} --nats-tlskey ${client.keyFile}`,
  );
});

const allowing = (publish: string, subscribe = "nara.>"): string =>
  account("jetstream: enabled", JSON.stringify({ publish: publish.split(" "), subscribe }));

test("the documented permissions are sufficient", async () => {
  await expectToWork(await startNats(allowing("nara.> $KV.> $JS.API.INFO $JS.API.STREAM.>")));
});

test.for([
  ["no JetStream", account(""), "JetStream is not enabled for the NATS account"],
  [
    "few streams",
    account("jetstream { max_streams: 10 }"),
    /max_streams .* is 10, but .* needs \d+/,
  ],
  ["no file storage", account("jetstream { max_file: 0, max_mem: 1M }"), "no file storage"],
  [
    "little storage to reserve",
    account("jetstream { max_file: 5M, max_bytes_required: true }"),
    /needs a max_file of \d+ MB/,
  ],
  [
    "small messages",
    account("jetstream: enabled, limits { max_payload: 65536 }"),
    "max_payload of NATS is 65536 bytes, but the server needs 1048576",
  ],
  ["no permission for the bus", allowing("$KV.> $JS.>"), "may not publish to nara.2.to."],
  ["no permission to write", allowing("nara.> $JS.>"), "may not publish to $KV.nara-"],
  [
    "no permission for streams",
    allowing("nara.> $KV.> $JS.API.INFO"),
    "may not publish to $JS.API.STREAM.",
  ],
  ["no permission to subscribe", allowing(">", "_INBOX.>"), "may not subscribe to nara.2."],
] as const)("with %s, the error names the limit", async ([, config, error]) => {
  await expect(open(await startNats(config))).rejects.toThrow(error);
});

test.for([
  "max_file: 1M, max_consumers: 1",
  "max_file: 1G, max_bytes_required: true, disk_max_stream_bytes: 1MB",
])(
  "with %s, a full account rejects writes, loses no data, and still grants leases",
  async (limits) => {
    const url = await startNats(account(`jetstream { ${limits} }`));
    const { store, logged } = await open(url);
    const table = store.table(tables.mail);
    const keys: string[] = [];
    for (const bytes of [50_000, 1000, 1]) {
      let result = "stored";
      while (result === "stored") {
        result = await table.create(`${keys.length}`, new Uint8Array(bytes));
        if (result === "stored") keys.push(`${keys.length}`);
      }
      expect(result).toBe("full");
    }
    expect(await table.put("0", new Uint8Array(200_000))).toBe("full");
    expect(await table.get("0")).toHaveLength(50_000);
    expect(await table.create("0", hello)).toBe("exists");
    expect(await table.put("0", new Uint8Array(50_000))).toBe("stored");
    expect(new Set(await table.list(""))).toEqual(new Set(keys));
    expect(logged).toEqual([expect.stringContaining("the table mail rejects writes")]);

    const restarted = await open(url);
    expect(await restarted.leases.take("village")).toBeDefined();
    await table.delete("0");
    expect([await table.create("new", hello), store.outage()]).toEqual(["stored", undefined]);
  },
);

const tier = { disk_storage: 400 * 1024 ** 2, streams: -1, max_bytes_required: true };

test.for([
  ["the tier R1", { tiered_limits: { R1: tier } }],
  ["the tier R3", { tiered_limits: { R3: tier } }],
  ["one limit for all replicas", { ...tier, disk_storage: 3 * tier.disk_storage }],
] as const)("a cluster works with an account that has only %s", async ([, limits]) => {
  const { config, creds } = createOperator(limits);
  const { urls, stop } = await startNatsCluster(["--config", writeFile(config)]);
  onTestFinished(stop);
  await expectToWork(`${urls.join(",")} --nats-creds ${creds}`);
});
