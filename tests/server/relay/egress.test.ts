/**
 * Tests the SSRF protection (promise 3 of docs/explanation/threat-model.md): the server connects to
 * no address outside its egress rules, and treats responses from other hosts as untrusted.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { startHttpPeer, startRawPeer } from "../support/peers.ts";
import {
  clientIpOf,
  heyThereOf,
  type JoinedNara,
  pingResponseOf,
  type RunningRelay,
  requestFrame,
  startRelay,
  until,
} from "../support/relay.ts";
import { publicMesh } from "../support/server.ts";

const forbidden = "unreachable: the relay does not allow this address";
const words = (list: string): string[] => list.trim().split(/\s+/);
const atMeshPort = (host: string): string =>
  host.includes(":") ? `[${host}]:7433` : `${host}:7433`;

async function forThisTest<Started extends { stop(): unknown }>(starting: Promise<Started>) {
  const started = await starting;
  onTestFinished(async () => void (await started.stop()));
  return started;
}

let relay: RunningRelay;
let mallory: JoinedNara;
const joinAsNewNara = async ({ task }: { task: { id: string } }) => {
  mallory = await relay.join(`mallory${task.id}`.replaceAll("_", "-"));
};

describe("with public addresses", () => {
  const folder = mkdtempSync(join(tmpdir(), "nara-egress-"));
  const log = join(folder, "log");
  const logged = (kind: "connect" | "listen" | "lookup"): string[] =>
    readFileSync(log, "utf8").match(new RegExp(`(?<=^${kind} ).*`, "gm")) ?? [];
  const names = {
    "relay.example": ["9.9.9.9", "2600:9999::1"],
    "alias.example": ["9.9.9.9"],
    "mesh.example": ["9.9.8.8"],
    "public.example": ["8.8.4.4"],
    "mail.example": ["8.8.4.4"],
    "changing.example": ["8.8.4.5"],
    "listed.example": ["10.1.1.1"],
    "one.example": ["127.0.0.1"],
    "two.example": ["8.8.4.4", "127.0.0.1"],
    "both.example": ["8.8.4.4", "fd00::1"],
    "six.example": ["::ffff:127.0.0.1"],
    "nat.example": ["64:ff9b::7f00:1"],
    "zone.example": ["fe80::1%lo"],
    "public-zone.example": ["2606:4700::1111%eth0"],
  };
  /**
   * One HTTP server stands in for all other hosts. Its `/ping` response depends on the `Host`
   * header.
   */
  let internet: Awaited<ReturnType<typeof startHttpPeer>>;
  const pingResponses = new Map<string, string>();
  const startOnFakeInternet = (
    options: readonly string[],
    networks: string[] | null = ["8.8.8.8/24", "2600:1f18::7/64"],
  ) => {
    const laterNames = { "changing.example": ["10.0.0.1"] };
    return startRelay(options, {
      env: {
        FAKE_INTERNET: JSON.stringify({ port: internet.port, networks, names, laterNames, log }),
      },
    });
  };
  const nameAt = (address: string): string => `nara-${clientIpOf(address).replaceAll(".", "-")}`;
  const announce = (addresses: readonly string[], at = relay) =>
    at.announce(Object.fromEntries(addresses.map((address) => [nameAt(address), address])));
  const expectForbidden = async (addresses: readonly string[], caller = mallory): Promise<void> => {
    for (const address of addresses)
      expect(await caller.fetchText(address), address).toBe(forbidden);
    expect(logged("connect")).toEqual([]);
  };

  beforeAll(async () => {
    internet = await startHttpPeer(undefined, (host) => {
      return (
        pingResponses.get(host) ?? pingResponseOf(nameAt(/:\d+$/.test(host) ? host : `${host}:80`))
      );
    });
    relay = await startOnFakeInternet([
      ...["--public-url", "https://relay.example,https://1.0.0.1,https://[2600::2]:8443"],
      "--allow-egress",
      "listed.example:7433,10.2.0.0/16,192.168.1.9",
      "--allow-egress",
      "fd12::/16",
    ]);
  });
  beforeEach(async (context) => {
    await joinAsNewNara(context);
    writeFileSync(log, "");
    internet.requests.length = 0;
  });
  afterAll(async () => {
    await relay.stop();
    internet.stop();
    rmSync(folder, { recursive: true });
  });

  test("announced public addresses are reachable", async () => {
    const hosts = words(`1.1.1.1 100.63.255.255 100.128.0.0 172.32.0.1 223.255.255.255 9.9.9.10
      2606:4700::1111 2600:9999::2 2600:1f18:0:1::1 ::ffff:808:404 64:ff9b::808:404 8.8.4.4 public.example`);
    const addresses = [...hosts.map(atMeshPort), "1.1.1.1:80", "1.1.1.1:443"];
    await announce(addresses);
    for (const address of addresses)
      expect(await mallory.fetchText(address), address).toBe("200 hello");
    expect(logged("connect")).toContain("8.8.4.4 7433");
    expect(await relay.metric("egress_requests_total")).toBeGreaterThan(0);
    expect(await relay.metric("egress_bytes_total")).toBeGreaterThan(0);
  });

  test("if the interfaces cannot be listed, only listed addresses are reachable", async () => {
    const [own, listed] = ["8.8.8.8:7433", "1.1.1.1:7433"];
    const confined = await forThisTest(startOnFakeInternet(["--allow-egress", listed], null));
    const caller = await confined.join("caller");
    await announce([own, listed], confined);
    await expectForbidden([own], caller);
    expect(await caller.fetchText(listed)).toBe("200 hello");
    await expect.poll(confined.server.stderr).toMatch(/network interfaces.*--allow-egress/);
  });

  test.each([
    ["100.64.0.8", "100.64.0.8"],
    ["9.9.8.8", "0.0.0.0"],
  ])("if the interfaces cannot be listed, the mesh at %s binds to %s", async (host, bound) => {
    await forThisTest(startOnFakeInternet(["--mesh-host", host], null));
    expect(logged("listen")).toEqual([`${bound} 7433`]);
  });

  test("addresses that no nara has announced are blocked, and their names are not resolved", async () => {
    await announce(["4.4.4.4:7433"]);
    await expectForbidden([
      internet.address,
      `localhost:${internet.port}`,
      "4.4.4.5:7433",
      "4.4.4.4:80",
      "internal.example:7433",
    ]);
    expect(logged("lookup").filter((host) => host !== "relay.example")).toEqual([]);
  });

  test("a forged or altered hey_there announces no address", async () => {
    await relay.publishHeyThere(heyThereOf("forged", "4.4.5.1:7433", "forged", "mallory"));
    await relay.publishHeyThere(
      heyThereOf("altered", "4.4.5.9:7433").replace("4.4.5.9", "4.4.5.2"),
    );
    await announce(["4.4.5.3:7433"]);
    await expectForbidden(["4.4.5.1:7433", "4.4.5.2:7433"]);
  });

  test.each([
    [
      "ports of other services, such as mail and SSH",
      ["8.8.4.4:25", "8.8.4.4:22", "8.8.4.4:1023", "mail.example:465"],
    ],
    [
      "private and special IPv4 addresses",
      words(`0.0.0.0 10.1.2.3 100.64.0.1 100.127.255.255 127.255.255.254 169.254.169.254 172.16.0.1
      172.31.255.255 192.168.1.1 192.0.0.170 198.19.0.1 224.0.0.1 240.0.0.1 255.255.255.255`).map(
        atMeshPort,
      ),
    ],
    [
      "private and special IPv6 addresses",
      words(":: ::1 2001:db8::1 3fff::1 5f00::1 fc00::1 fd00:ec2::254 fe80::1 ff02::1").map(
        atMeshPort,
      ),
    ],
    [
      "IPv6 addresses that embed private IPv4 addresses",
      words("::7f00:1 ::ffff:a00:1 64:ff9b::a9fe:a9fe 64:ff9b:1::1 2001::1 2002:7f00:1::").map(
        atMeshPort,
      ),
    ],
    [
      "host names with any private address",
      words("one two both six nat zone public-zone").map((name) => `${name}.example:7433`),
    ],
    [
      "networks of the server's interfaces",
      words("8.8.8.8 8.8.8.200 ::ffff:808:809 2600:1f18::99").map(atMeshPort),
    ],
    [
      "addresses of --public-url",
      words("9.9.9.9 2600:9999::1 alias.example 1.0.0.1 2600::2").map(atMeshPort),
    ],
  ])("%s are blocked, even if they are announced", async (_, addresses) => {
    await announce(addresses);
    await expectForbidden(addresses);
  });

  test("an announced loopback or metadata address is blocked in every notation", async () => {
    const withPort = (hosts: string) => words(hosts).map((host) => `${host}:${internet.port}`);
    const announced = [
      ...withPort("127.0.0.1 [::ffff:7f00:1] [64:ff9b::7f00:1]"),
      "169.254.169.254:80",
    ];
    await announce(announced);
    const others = withPort(
      "2130706433 0x7f000001 017700000001 127.1 0x7f.1 0177.0.0.1 [::FFFF:127.0.0.1] [64:ff9b::127.0.0.1]",
    );
    await expectForbidden([...announced, ...others, "169.254.169.254"]);
  });

  test("invalid addresses and unknown hosts are unreachable", async () => {
    await announce(["nowhere.example:7433"]);
    for (const address of words("nowhere.example:7433 a:0 a:70000 [::1 ::1 1.2.3.4.5:1")) {
      expect(await mallory.fetchText(address), address).toMatch(/^unreachable/);
    }
    expect(logged("connect")).toEqual([]);
  });

  test("the public address of --mesh-host is blocked", async () => {
    const own = "9.9.8.8";
    const other = await forThisTest(startOnFakeInternet(["--mesh-host", "mesh.example"]));
    await announce([`${own}:9000`, "11.0.1.1:9000"], other);
    const caller = await other.join("mallory");
    await expectForbidden([`${own}:9000`], caller);
    expect(await caller.fetchText("11.0.1.1:9000")).toBe("200 hello");
  });

  test("an allowed host in the label does not unlock a forbidden host", async () => {
    await announce(["listed@10.3.0.1:7433"]);
    await expectForbidden(["listed@10.3.0.1:7433", "listed@169.254.169.254:80"]);
    const eve = await relay.openRawTunnel("eve");
    const authorities =
      words(`listed.example@10.3.0.1 listed.example:7433@10.3.0.1 192.168.1.9@${internet.address}
      a@192.168.1.9@10.3.0.1 @10.3.0.1`);
    eve.sendFrames(
      ...authorities.map((authority, index) =>
        requestFrame(2 * index + 1, { method: "GET", authority, target: "/ping", fields: [] }),
      ),
    );
    await until(
      () => eve.frames.filter(({ type }) => type === "cancel").length === authorities.length,
    );
    expect(logged("connect")).toEqual([]);
  });

  test("--tailnet binds only the mesh to the tailnet, and allows only port 7433 there", async () => {
    const other = await forThisTest(
      startOnFakeInternet(["--tailnet"], ["100.64.0.8/32", "fd7a:115c:a1e0::8/128"]),
    );
    const caller = await other.join("mallory");
    expect([caller.address, logged("listen")]).toEqual(["mallory@100.64.0.8", ["100.64.0.8 7433"]]);
    const others = words("100.64.0.9:80 100.64.0.9:7434 100.64.0.8:8080 10.0.0.9:7433");
    await announce(others, other);
    await expectForbidden(others, caller);
    for (const address of ["100.64.0.9:7433", "lisa@100.127.0.1:7433"])
      expect(await caller.fetchText(address), address).toBe("200 hello");
  });

  test("the relay connects to the address that it validated, which prevents DNS rebinding", async () => {
    await announce(["changing.example:7433"]);
    expect(await mallory.fetchText("changing.example:7433")).toBe("200 hello");
    await mallory.fetchText("changing.example:7433");
    expect(new Set(logged("connect"))).toEqual(new Set(["8.8.4.5 7433"]));
  });

  test.each([
    ["is not a nara", "5.5.5.1:7433", "<html>no nara</html>"],
    ["has another key", "5.5.5.2:7433", pingResponseOf(nameAt("5.5.5.2:7433"), "other")],
    ["has another name", "5.5.5.3:7433", pingResponseOf("other", nameAt("5.5.5.3:7433"))],
  ])(
    "an announced server that %s receives one /ping and nothing else",
    async (_, address, ping) => {
      pingResponses.set(address, ping);
      await announce([address]);
      for (const request of [
        {},
        { method: "POST", target: "/dm", body: Buffer.from("x") },
        { target: "/ping" },
      ]) {
        expect(await mallory.fetchText(address, request)).toMatch(/^unreachable/);
      }
      expect(internet.requests).toEqual([`${address} /ping`]);
    },
  );

  test("--allow-egress allows the listed hosts and ranges without a hey_there, and no others", async () => {
    await expectForbidden(
      words("listed.example:7434 10.1.1.1:7433 10.3.0.1:7433 192.168.1.10:7433 [fd13::1]:7433"),
    );
    for (const address of words(
      "listed.example:7433 10.2.9.9:22 [::ffff:a02:1]:7433 192.168.1.9:9000 [fd12::1]:7433",
    )) {
      expect(await mallory.fetchText(address), address).toBe("200 hello");
    }
  });

  test("a new nara cannot claim the name of one that responds at its announced address", async () => {
    await announce(["6.6.6.6:7433"]);
    const name = nameAt("6.6.6.6:7433");
    const { outcome } = await relay.handshake(name, { keyOwner: "mallory" });
    expect(outcome).toBe(`1008 the name ${name} belongs to another key here`);
    expect((await relay.handshake(name)).outcome).toContain('"address"');
  });

  test.each([
    ["127.0.0.1:9001", "--allow-egress 127.0.0.0/8"],
    ["192.168.1.7:7433", "--allow-egress 192.168.1.7:7433"],
  ])(
    "the first blocked request to %s logs the hint %s, and later ones log nothing",
    async (address, hint) => {
      const own = await forThisTest(startOnFakeInternet(await publicMesh()));
      const alice = await own.join("alice");
      // The first two get no hint, because the option would not help with a metadata address or with a
      // nara of this server that has left.
      for (const to of [
        "169.254.169.254:80",
        alice.address.replace("alice@", "bob@"),
        address,
        "10.0.0.7:7433",
      ]) {
        expect(await alice.fetchText(to)).not.toMatch(/^200/);
      }
      await own.stop();
      expect(logged("connect")).toEqual([]);
      expect(own.server.stderr().match(/--allow-egress \S*\d/g)).toEqual([hint]);
    },
  );
});

describe("with --allow-egress 127.0.0.1", () => {
  const ok = "HTTP/1.1 200 OK\r\n";
  const chunked = `${ok}Transfer-Encoding: chunked\r\n\r\n`;
  const startPeerRespondingWith = (response: string) =>
    forThisTest(startRawPeer((socket) => socket.end(response, "latin1")));
  beforeAll(async () => {
    relay = await startRelay(["--allow-egress", "127.0.0.1"]);
  });
  beforeEach(joinAsNewNara);
  afterAll(() => relay.stop());

  test("method, path, query, bodies and the headers of the protocol are forwarded unchanged", async () => {
    const received: unknown[] = [];
    const peer = await forThisTest(
      startHttpPeer(async (request, response) => {
        const { host, connection, ...headers } = request.headers;
        received.push(request.method, request.url, headers, await text(request));
        response.writeHead(403, { "X-Nara-Signature": "abc=" }).end("no\0\n");
      }),
    );
    const dropped = words("user-agent accept cookie location cache-control x-secret");
    const headers = new Map(dropped.map((name) => [name, "x"]))
      .set("x-nara-name", "zoë")
      .set("content-type", "a/b");
    const target = "/dm?target=x%20y&z";
    const result = await mallory.send(peer.address, {
      method: "POST",
      target,
      headers,
      body: Buffer.from("{\0}\r\n"),
    });
    const sent = {
      "content-length": "5",
      "content-type": "a/b",
      "x-nara-name": Buffer.from("zoë").toString("latin1"),
    };
    expect(received).toEqual(["POST", target, sent, "{\0}\r\n"]);
    expect(result).toMatchObject({
      value: { status: 403, body: new TextEncoder().encode("no\0\n") },
    });
    expect(result.ok && result.value.headers.get("x-nara-signature")).toBe("abc=");
  });

  test("a nara's first /ping is sent once, and later requests need no further check", async () => {
    const { address, requests } = await forThisTest(startHttpPeer());
    expect(await mallory.fetchText(address, { target: "/ping" })).toBe(
      `200 ${pingResponseOf("peer")}`,
    );
    expect(await mallory.fetchText(address)).toBe("200 hello");
    expect(requests).toEqual([`${address} /ping`, `${address} /coordinates`]);
  });

  test("concurrent requests to the same target share one /ping", async () => {
    const { address, requests } = await forThisTest(startHttpPeer());
    expect(await Promise.all([1, 2, 3].map(() => mallory.fetchText(address)))).toEqual(
      Array(3).fill("200 hello"),
    );
    expect(requests.filter((line) => line.endsWith("/ping"))).toHaveLength(1);
  });

  test.each([
    ["GET", "/"],
    ["GET", "/admin/delete?all=1"],
    ["DELETE", "/dm"],
    ["POST", "/world/start"],
    ["POST", "/api/events/import"],
    ["GET", `/ping?${"x".repeat(10_000)}`],
  ])("a request that is not part of the protocol is not sent (%s, %#)", async (method, target) => {
    const peer = await forThisTest(startHttpPeer());
    expect(await mallory.fetchText(peer.address, { method, target })).toBe(forbidden);
    expect(peer.requests).toEqual([]);
  });

  test("the relay does not follow redirects", async () => {
    const inside = await forThisTest(startHttpPeer());
    const redirect = `HTTP/1.1 307 There\r\nLocation: http://${inside.address}/ping\r\n\r\nthere`;
    expect(await mallory.fetchText((await startPeerRespondingWith(redirect)).address)).toBe(
      "307 there",
    );
    const redirectsPing = await forThisTest(startRawPeer(() => {}, redirect));
    expect(await mallory.fetchText(redirectsPing.address)).toMatch(/^unreachable/);
    expect(inside.requests).toEqual([]);
  });

  test.each([
    ["two lengths", `${ok}Content-Length: 1\r\nContent-Length: 2\r\n\r\nab`],
    [
      "a length and chunks",
      `${ok}Content-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n`,
    ],
    ["a short body", `${ok}Content-Length: 9\r\n\r\nab`],
    ["a short chunk", `${chunked}5\r\nab\r\n0\r\n\r\n`],
    ["a huge chunk", `${chunked}ffffffffffffffffff\r\nab`],
    ["one-byte chunks and no end", `${chunked}${"1\r\nx\r\n".repeat(20_000)}`],
    ["a repeated header", `${ok}X-Nara-Name: a\r\nX-Nara-Name: b\r\nContent-Length: 0\r\n\r\n`],
    ["a control character", `${ok}X-Nara-Name: a\0b\r\nContent-Length: 0\r\n\r\n`],
    ["a huge head", `${ok}X-Nara-Name: ${"x".repeat(70_000)}\r\n\r\n`],
    ["an upgrade", "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: x\r\n\r\n"],
    ["an interim response", `HTTP/1.1 100 Continue\r\n\r\n${ok}Content-Length: 0\r\n\r\n`],
    ["an invalid status", "HTTP/1.1 999999 What\r\n\r\n"],
    ["another protocol", "SSH-2.0-OpenSSH_9.2\r\n"],
    ["no bytes", ""],
  ])("a response with %s is rejected", async (_, response) => {
    expect(await mallory.fetchText((await startPeerRespondingWith(response)).address)).toMatch(
      /^unreachable/,
    );
  });

  test.each([
    ["a page", `${ok}\r\n<html>no nara</html>`],
    ["an interim response", `HTTP/1.1 100 Continue\r\n\r\n${ok}\r\n${pingResponseOf("peer")}`],
    ["status 101", "HTTP/1.1 101 Switching Protocols\r\n\r\n"],
    ["a megabyte", `${ok}\r\n${" ".repeat(1_000_000)}${pingResponseOf("peer")}`],
  ])("an allowed server that responds to /ping with %s receives nothing else", async (_, ping) => {
    const peer = await forThisTest(startRawPeer((socket) => socket.end(`${ok}\r\n`), ping));
    expect(await mallory.fetchText(peer.address)).toMatch(/^unreachable/);
    expect(peer.received.join("")).not.toContain("/coordinates");
  });

  test("a chunked response like that of a Go nara is forwarded", async () => {
    const peer = await startPeerRespondingWith(
      `${chunked}${`800\r\n${"x".repeat(2_048)}\r\n`.repeat(200)}0\r\n\r\n`,
    );
    expect(await mallory.fetchText(peer.address)).toBe(`200 ${"x".repeat(200 * 2_048)}`);
  });

  test("a second response after the first is ignored", async () => {
    const peer = await startPeerRespondingWith(
      `${ok}Content-Length: 3\r\n\r\none${ok}Content-Length: 3\r\n\r\ntwo`,
    );
    expect([await mallory.fetchText(peer.address), await mallory.fetchText(peer.address)]).toEqual([
      "200 one",
      "200 one",
    ]);
  });

  test.each([
    ["POST", "/dm", "3"],
    ["POST", "/dm", "99"],
    ["POST", "/dm", "1, 3"],
    ["POST", "/dm", "0".repeat(16)],
    ["GET", "/coordinates", undefined],
    ["GET", "/coordinates", "0"],
    ["GET", "/coordinates", "0".repeat(16)],
    ["GET", "/coordinates", "33"],
  ])(
    "a nara cannot smuggle a second request in %s %s with the content length %s",
    async (method, target, length) => {
      const peer = await forThisTest(startRawPeer(() => {}));
      const eve = await relay.openRawTunnel(`eve-${peer.port}`);
      const fields = length === undefined ? [] : [["content-length", length] as const];
      const hidden = "GET /secret HTTP/1.1\r\nHost: a\r\n\r\n";
      eve.sendFrames(
        requestFrame(1, { method, authority: peer.address, target, fields }, Buffer.from(hidden)),
      );
      const received = () => peer.received.join("");
      if (method === "GET") {
        await until(() => eve.frames.some(({ type }) => type === "cancel"));
        expect(received()).not.toContain("/secret");
      } else {
        await until(() => received().endsWith(hidden));
        expect(received().match(/content-length.*/gi)).toEqual([
          `content-length: ${hidden.length}`,
        ]);
      }
    },
  );

  test("an unresponsive server delays only the requests that are sent to it", async () => {
    const [silent, other] = [
      await forThisTest(startRawPeer(() => {})),
      await forThisTest(startHttpPeer()),
    ];
    const pending = mallory.fetchText(silent.address);
    await until(() => silent.received.join("").includes("/coordinates"));
    expect(await mallory.fetchText(other.address)).toBe("200 hello");
    silent.stop();
    expect(await pending).toMatch(/^unreachable/);
  });
});
