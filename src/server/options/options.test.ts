import { join } from "node:path";
import { expect, test } from "vitest";
import { memoryProfile } from "../../nara/identity/host.ts";
import { defaultPreferences } from "../../nara/identity/preferences.ts";
import { parseIpRanges } from "../../relay/base/network-address.ts";
import { type Options, parseOptions } from "./options.ts";

const optionsOf = (line: string, environment: Record<string, string> = {}): Options => {
  const parsed = parseOptions(line === "" ? [] : line.split(" "), environment);
  if (!parsed.ok) throw new Error(parsed.error);
  if (parsed.value.type !== "run") throw new Error(parsed.value.type);
  return parsed.value.options;
};
const printedFor = (option: string): string => {
  const parsed = parseOptions([option], {});
  return parsed.ok && parsed.value.type === "print" ? parsed.value.text : "";
};
const errorOf = (line: string, environment: Record<string, string> = {}): string => {
  const parsed = parseOptions(line.split(" "), environment);
  return parsed.ok ? "accepted" : parsed.error;
};

test("by default, the server binds to loopback, and has a built-in broker and seven residents", () => {
  expect(optionsOf("")).toMatchObject({
    host: "127.0.0.1",
    port: 8080,
    certificateFiles: undefined,
    isAddressUnknown: false,
    publicUrl: [],
    origin: [],
    embedOn: [],
    trustProxy: [],
    plaza: [],
    plazaInsecure: false,
    plazaTcp: 1883,
    nats: [],
    residents: 7,
    memoryMode: memoryProfile("short"),
    transport: "auto",
    preferences: defaultPreferences,
    passiveResidents: false,
    metrics: false,
    verbose: false,
    logFormat: "text",
    endpoint: undefined,
    allowEgress: { authorities: [], ranges: [] },
  });
});

test("every option can be given on the command line, with or without an equals sign", () => {
  const options = optionsOf(
    "--port 0 --host=:: --plaza wss://plaza.example/mqtt --plaza-user me --plaza-pass=a=b " +
      "--plaza-insecure --plaza-tcp off --residents=0 --souls my.txt --verbose",
  );
  expect(options).toMatchObject({
    port: 0,
    host: "::",
    plaza: [{ scheme: "wss", host: "plaza.example", port: 443, user: "me", password: "a=b" }],
    plazaInsecure: true,
    plazaTcp: undefined,
    residents: 0,
    souls: "my.txt",
    verbose: true,
  });
});

test("every option can be set in the environment, and the command line overrides it", () => {
  const environment = {
    NARA_TAB_PORT: "9000",
    NARA_TAB_PLAZA: "mqtts://plaza.example",
    NARA_TAB_PLAZA_USER: "me",
    NARA_TAB_PLAZA_PASS: "secret",
    NARA_TAB_PLAZA_INSECURE: "false",
    NARA_TAB_RESIDENTS: "2",
    NARA_TAB_VERBOSE: "1",
    NARA_TAB_SOULS: "",
  };
  const options = optionsOf("--port 9001", environment);
  expect(options).toMatchObject({
    port: 9001,
    plaza: [{ address: "mqtts://plaza.example", user: "me", password: "secret" }],
    plazaInsecure: false,
    residents: 2,
    verbose: true,
  });
  expect(options.souls).toBeUndefined();
});

test("user and password can be given in the plaza's URL, and are removed from it", () => {
  const options = optionsOf("--plaza mqtt://me:p%40ss@plaza.example:1884");
  expect(options.plaza).toMatchObject([
    { user: "me", password: "p@ss", address: "mqtt://plaza.example:1884" },
  ]);
});

test("a souls file decides how many residents there are, unless their number is given", () => {
  expect(optionsOf("--souls my.txt").residents).toBe(undefined);
  expect(optionsOf("--souls my.txt --residents 3").residents).toBe(3);
});

test("residents have the same settings as a nara in a page", () => {
  const line = "--memory-mode 5000 --transport gossip --read-only --quiet-hours 22:30-07:00";
  expect(optionsOf(line)).toMatchObject({
    memoryMode: { ...memoryProfile("custom"), maxEvents: 5000 },
    transport: "gossip",
    preferences: {
      ...defaultPreferences,
      readOnly: true,
      quietHours: { fromMinute: 1350, toMinute: 420 },
    },
  });
});

const addressOn = (name: string, address: string) =>
  ({ name, address, family: address.includes(":") ? "IPv6" : "IPv4", internal: false }) as const;
const behindCgnat = addressOn("eth0", "100.70.0.2");

test.for([
  [addressOn("tailscale0", "100.64.0.8")],
  [addressOn("utun4", "fd7a:115c:a1e0::8"), addressOn("utun4", "100.64.0.8")],
])("--tailnet finds the tailnet address, and binds only the mesh to it (%#)", (tailnet) => {
  const endpoint = { host: "100.64.0.8", port: 7433 };
  expect(parseOptions(["--tailnet"], {}, [behindCgnat, ...tailnet])).toMatchObject({
    value: { options: { host: "127.0.0.1", endpoint, meshBindHost: endpoint.host } },
  });
});

test("without a tailnet interface, --tailnet fails with the remedy", () => {
  expect(parseOptions(["--tailnet"], {}, [behindCgnat])).toMatchObject({
    error: expect.stringMatching(/no tailnet interface.*tailscale up.*Userspace.*Docker/),
  });
});

test.for([
  ["127.0.0.9", "127.0.0.9"],
  ["localhost", "127.0.0.1"],
  ["100.70.0.2", "100.70.0.2"],
  ["203.0.113.7", "0.0.0.0"],
  ["Relay.example", "0.0.0.0"],
] as const)("--mesh-host %s listens on %s", ([host, meshBindHost]) => {
  expect(parseOptions(["--mesh-host", host], {}, [behindCgnat])).toMatchObject({
    value: { options: { endpoint: { host: host.toLowerCase(), port: 7433 }, meshBindHost } },
  });
});

test("--plaza accepts Go's spellings of a broker", () => {
  expect(optionsOf("--plaza tcp://one,tls://me:pw@two,ssl://three:9").plaza).toMatchObject([
    { address: "mqtt://one", port: 1883 },
    { address: "mqtts://two", port: 8883, password: "pw" },
    { address: "mqtts://three:9", port: 9 },
  ]);
});

test("the egress allowlist can be given in one option or in several", () => {
  const list = {
    authorities: ["nara.example:7433"],
    ranges: parseIpRanges("127.0.0.0/8", "100.64.0.0/10"),
  };
  const three = ["127.0.0.0/8", "nara.example:7433", "100.64.0.0/10"];
  expect(optionsOf(`--allow-egress ${three.join(",")}`).allowEgress).toEqual(list);
  expect(optionsOf(three.map((entry) => `--allow-egress ${entry}`).join(" ")).allowEgress).toEqual(
    list,
  );
});

test("the server's names, other websites and proxies can be given in one option or in several", () => {
  const options = optionsOf(
    "--public-url https://Nara.example/,http://nara.example:8080 --public-url https://b.example " +
      "--origin https://pages.example --trust-proxy loopback --trust-proxy 10.0.0.0/8",
  );
  expect(options).toMatchObject({
    publicUrl: ["https://nara.example", "http://nara.example:8080", "https://b.example"],
    origin: ["https://pages.example"],
    trustProxy: parseIpRanges("127.0.0.0/8", "::1", "10.0.0.0/8"),
  });
});

test("neither a public URL nor an external broker makes the mesh public", () => {
  const line = "--public-url https://nara.example --host 0.0.0.0 --plaza mqtt://a.example";
  expect(optionsOf(line).endpoint).toBeUndefined();
});

test("an invalid option is rejected in one line that names it", () => {
  const cases: readonly (readonly [string, RegExp])[] = [
    ["--prot 80", /^unknown option "--prot"/],
    ["8080", /^unexpected argument before the options/],
    ["--port", /^--port requires a value/],
    ["--port --verbose", /^--port requires a value/],
    ["--port 65536", /^--port must be an integer from 0 to 65535, not "65536"/],
    ["--contact javascript:alert(1)", /^--contact: must be an email address, or a URL/],
    [`--contact ${"a".repeat(70)}@nara.example`, /^--contact: must be at most 80 characters/],
    ["--terms-url nara.example/terms", /^--terms-url must start with https:/],
    ["--port 80a", /^--port must be .* not "80a"/],
    ["--port -1", /^--port must be .* not "-1"/],
    ["--plaza-tcp never", /^--plaza-tcp must be an integer from 0 to 65535, or off, not "never"/],
    ["--residents 1000", /^--residents must be an integer from 0 to 200, not "1000"/],
    ["--residents 1.5", /^--residents must be/],
    [
      "--memory-mode 10",
      /^--memory-mode must be short, medium, hog or a number of events from 1000 to 1000000, not/,
    ],
    ["--transport pigeon", /^--transport must be one of auto, hybrid, mqtt, gossip, not "pigeon"/],
    ["--api 0 --residents 0", /^--api requires at least one resident/],
    ["--quiet-hours 22-7", /^--quiet-hours must be a time range such as 22:00-07:00, not "22-7"/],
    ["--quiet-hours 22:00-24:00", /^--quiet-hours must be a time range/],
    ["--plaza http://plaza.example", /^--plaza: the address must begin with mqtt:/],
    ["--plaza plaza", /^--plaza: the address must begin with mqtt:/],
    ["--plaza wss://me:a/b@plaza.example", /^--plaza: the address is ambiguous.* %2F/],
    ["--host a/b", /^--host must be an IP address or a host name, not "a\/b"/],
    [
      "--public-url nara.example",
      /^--public-url must be a URL without a path, such as https:\/\/nara.example, not "nara/,
    ],
    [
      "--public-url https://a.example/x",
      /^--public-url must be a URL without a path, such as https:\/\/nara.example/,
    ],
    [
      "--origin null",
      /^--origin must be a URL without a path, such as https:\/\/nara.example, not "null"/,
    ],
    [
      "--trust-proxy nara.example",
      /^--trust-proxy: "nara.example" is not an IP address, a CIDR range/,
    ],
    ...["a/b", "a:7433", "::1", "127.1"].map(
      (host) =>
        [`--mesh-host ${host}`, /^--mesh-host must be an IPv4 address or a host name/] as const,
    ),
    ["--mesh-host 0.0.0.0", /^--mesh-host must be the address at which/],
    ["--mesh-host a --mesh-port 0", /^--mesh-port must be an integer from 1 to 65535/],
    ["--mesh-port 9000", /^--mesh-port requires --mesh-host/],
    ["--tailnet --mesh-host a", /^--tailnet and --mesh-host cannot be used together/],
    ["--nats redis://a", /^--nats: each address must have the form nats:/],
    ["--nats nats://a --nats-password b", /^--nats-password requires --nats-user/],
    ["--nats nats://a --nats-token b --nats-creds c", /^--nats-token and --nats-creds cannot/],
    ["--tls-cert cert.pem", /^--tls-cert requires --tls-key/],
    ["--tls-key key.pem", /^--tls-key requires --tls-cert/],
    ["--log-format xml", /^--log-format must be text or json/],
    ["--lan --host 10.0.0.1", /^--lan and --host cannot be used together/],
    [
      "--allow-egress localhost",
      /^--allow-egress: "localhost" is neither HOST:PORT nor a CIDR range/,
    ],
    ["--data-dir=", /^--data-dir must be the path of a folder, or off/],
    ["--verbose=loud", /^--verbose must be true or false/],
    ["--plaza-user me", /^--plaza-user requires --plaza/],
    [
      "--plaza mqtt://plaza.example --plaza-tcp 1884",
      /^--plaza-tcp applies only to the built-in broker/,
    ],
  ];
  for (const [line, error] of cases) expect(errorOf(line), line).toMatch(error);
  expect(errorOf("--verbose", { NARA_TAB_PORT: "http" })).toMatch(/^NARA_TAB_PORT must be/);
});

test.for([
  "--plaza-password=XX",
  "--plaza-password XX",
  "-pXX",
  "--plaza-pass XX XX",
  "--plaza http://me:XX@plaza.example",
  "--plaza me:XX@plaza.example",
  "--plaza mqtt://me:XX",
  "--plaza wss://me:1/XX@plaza.example",
  "--nats nats://me:XX,x://XX@a",
  "--nats nats://me:XX@XX,XX/XX@a:port",
  "--nats nats://me:XX/XX",
  "--port nats://me:XX",
  "--allow-egress nats://me:XX,XX@a",
  "--trust-proxy nats://me:XX,XX@a",
  "--public-url https://a.example/?token=XX",
  "--config nats://me:XX@a",
  '--config {"nats-token":"XX"}',
  "--tls-cert a --tls-key=-----BEGIN\nXX",
  "mqtt://me:XX@plaza.example",
])("the error for %j contains no part of the secret", (line) => {
  expect(errorOf(line)).not.toMatch(/XX|^accepted$/);
});

test.for(["p@ss,w/rd", "a#b?c", "100%", "a:b", "123/x", "é\\"])(
  "the password %s works in a URL, with or without percent-encoding",
  (password) => {
    for (const written of [password, encodeURIComponent(password)]) {
      expect(optionsOf(`--plaza mqtt://me:${written}@one,mqtt://two`).plaza).toMatchObject([
        { address: "mqtt://one", user: "me", password },
        { address: "mqtt://two" },
      ]);
    }
  },
);

test("the query of a plaza's URL is not part of the address that is shown", () => {
  expect(optionsOf("--plaza wss://one/mqtt?token=a").plaza).toMatchObject([
    { address: "wss://one/mqtt", query: "?token=a" },
  ]);
});

test("--version prints the version, and NARA_TAB_VERSION is ignored", () => {
  expect(printedFor("--version")).toMatch(/^\d+\.\d+\.\d+$/);
  expect(optionsOf("", { NARA_TAB_VERSION: "0.2.0" }).port).toBe(8080);
});

test("with PORT, the server opens only that port, on all interfaces", () => {
  expect(optionsOf("", { PORT: "3000" })).toMatchObject({
    host: "0.0.0.0",
    port: 3000,
    plazaTcp: undefined,
    endpoint: undefined,
    isAddressUnknown: true,
    trustProxy: expect.arrayContaining([...parseIpRanges("10.0.0.0/8")]),
  });
  expect(errorOf("--verbose", { PORT: "http" })).toMatch(/^PORT must be/);
});

test.each([
  ["", {}, "127.0.0.1"],
  ["--host ::1", {}, "::1"],
  ["--host 0.0.0.0", {}, "127.0.0.1"],
  ["--host ::", {}, "127.0.0.1"],
  ["--host 192.0.2.7 --public-url https://a.example", {}, "127.0.0.1"],
  ["--host 0.0.0.0 --plaza-tcp 1883", {}, "0.0.0.0"],
  ["--host 0.0.0.0", { NARA_TAB_PLAZA_TCP: "1884" }, "0.0.0.0"],
])("with '%s' and %o, the MQTT port listens on %s", (line, environment, host) => {
  expect(optionsOf(line, environment).plazaTcpHost).toBe(host);
});

test("explicit options override the defaults that PORT implies", () => {
  const line = "--port 9000 --plaza-tcp 1883 --mesh-host a.example --public-url https://a.example";
  expect(optionsOf(line, { PORT: "3000" })).toMatchObject({
    port: 9000,
    plazaTcp: 1883,
    endpoint: { host: "a.example", port: 7433 },
    isAddressUnknown: false,
  });
});

test("--lan prefers a home network address, and fails on a machine without a network", () => {
  const loopback = { name: "lo", address: "127.0.0.1", family: "IPv4", internal: true } as const;
  const others = ["172.17.0.1", "100.64.0.3", "192.168.1.20"].map((address) => ({
    ...loopback,
    name: "eth0",
    address,
    internal: false,
  }));
  expect(parseOptions(["--lan"], {}, [loopback, ...others])).toMatchObject({
    value: {
      options: {
        host: "0.0.0.0",
        lanAddresses: ["192.168.1.20", "172.17.0.1", "100.64.0.3"],
        endpoint: undefined,
      },
    },
  });
  expect(parseOptions(["--lan"], {}, [loopback])).toMatchObject({
    error: expect.stringMatching(/^--lan requires a network/),
  });
});

test.for([
  ["", ".nara"],
  ["--data-dir /data", "/data"],
  ["--data-dir off", undefined],
  ["--souls my.txt", ".nara"],
  ["--souls my.txt --data-dir off", undefined],
  ["--souls my.txt --data-dir /data", "/data"],
] as const)("with '%s', the data folder is %s, and has the blocklist", ([line, dataDir]) => {
  expect(optionsOf(line)).toMatchObject({
    dataDir,
    blocklist: dataDir && join(dataDir, "blocklist"),
  });
});

test("--plaza and --nats take several addresses, and a password may contain a comma", () => {
  const { plaza, nats } = optionsOf(
    "--plaza mqtt://me:a,b@one,mqtt://two --plaza wss://three --nats nats://one,tls://two --nats nats://three",
  );
  expect(plaza).toMatchObject([
    { host: "one", password: "a,b" },
    { host: "two" },
    { host: "three" },
  ]);
  expect(nats).toEqual(["nats://one", "tls://two", "nats://three"]);
});

test("with --nats, a server stores nothing on its disk, and opens only the HTTP port", () => {
  expect(optionsOf("--nats nats://one")).toMatchObject({
    dataDir: undefined,
    soulsFile: undefined,
    persistResidents: true,
    plazaTcp: undefined,
    endpoint: undefined,
  });
});

test("a repeated option causes a warning, unless it is a list", () => {
  const line = "--port 1 --port 2 --nats nats://one --nats nats://two";
  expect(parseOptions(line.split(" "), {})).toMatchObject({
    value: {
      options: { port: 2 },
      warnings: [expect.stringMatching(/^--port is given several times/)],
    },
  });
});

test("the service link variables of Kubernetes are ignored", () => {
  const service = "tcp://10.43.0.7:8080";
  const environment = {
    NARA_TAB_PORT: service,
    NARA_TAB_MESH_PORT: service,
    NARA_TAB_SERVICE_HOST: "10.43.0.7",
  };
  expect(optionsOf("", environment)).toEqual(optionsOf(""));
  expect(optionsOf("", { ...environment, PORT: "3000" }).port).toBe(3000);
});
