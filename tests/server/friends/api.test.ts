import { expect, onTestFinished, test, vi } from "vitest";
import { deriveClientCipher } from "../../../src/adapters/mesh/tunnel-api.ts";
import { apiLimits } from "../../../src/app/base/server-api.ts";
import { err, ok } from "../../../src/nara/base/result.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { apiRequestHead, mailNotificationHead } from "../../../src/tunnel/relay-requests.ts";
import {
  allowSenders,
  append,
  mailTo,
  newId,
  readSegments,
  segmentIds,
  send,
  takeMail,
} from "../support/api.ts";
import { attacker, expectBoundedMemory, expectPage } from "../support/bystander.ts";
import { foldersForFile } from "../support/fixtures.ts";
import { inProcess } from "../support/in-process.ts";
import {
  httpRequest,
  keyOf,
  nonCanonicalHeyThereOf,
  requestFrame,
  seedOf,
  startRelay,
  until,
} from "../support/relay.ts";
import { publicMesh } from "../support/server.ts";

const newFolder = foldersForFile();

async function start(...settings: Parameters<typeof startRelay>) {
  const relay = await startRelay(...settings);
  onTestFinished(relay.stop);
  return relay;
}

test("the recipient is notified of new mail, and nobody else can forge the notification", async () => {
  const relay = await start(await publicMesh(), inProcess);
  const [alice, bob, onMail] = [await relay.join("alice"), await relay.join("bob"), vi.fn()];
  bob.server.onMail(onMail);
  const { method, target, fields } = mailNotificationHead;
  await alice.fetchText(bob.address, { method, target, headers: new Map(fields) });
  await httpRequest(bob.address, { method, path: target, headers: Object.fromEntries(fields) });
  expect(onMail).not.toHaveBeenCalled();

  await allowSenders(bob.server, "alice");
  const sealed = "A".repeat(apiLimits.mailBytes);
  await send(alice.server, ...Array.from({ length: 10 }, () => mailTo("bob", { sealed })));
  await until(() => onMail.mock.calls.length > 0);
  expect(await takeMail(bob.server)).toHaveLength(10);
  expect(await append(bob.server, "no base64")).toEqual(err("invalid"));
});

test("the directory reports every name that another key could not claim", async () => {
  const relay = await start([], inProcess);
  const { server } = await relay.join("alice");
  await relay.announce({ gopher: "127.0.0.1:1" });
  expect(await server.request("directory.owners", { names: ["alice", "gopher", "free"] })).toEqual(
    ok(["alice", "gopher"].map((name) => ({ name, publicKey: keyOf(name) }))),
  );
});

test("synced data survives a restart, but not --sync off", async () => {
  const options = ["--data-dir", newFolder()];
  const data = "A".repeat(apiLimits.segmentBytes);
  const first = await start(options, inProcess);
  await unwrap(append((await first.join("alice")).server, data));
  await first.stop();
  const second = await start(options, inProcess);
  expect(await readSegments((await second.join("alice")).server)).toEqual([data]);
  await second.stop();
  const { server } = await (await start([...options, "--sync", "off"], inProcess)).join("alice");
  expect(await server.request("sync.list", {})).toEqual(err("unsupported"));
  await unwrap(allowSenders(server));
});

test("a man in the middle who has relayed the challenge can neither forge nor replay requests", async () => {
  const relay = await start([], inProcess);
  const { server } = await relay.join("alice");
  await unwrap(append(server, "mine"));
  const params = { id: newId(), data: "gone", replaces: await segmentIds(server) };

  // The intermediary has alice's response to the challenge, and therefore a tunnel in her name.
  const openTunnel = async () => {
    const { sendFrames, frames, session } = await relay.openRawTunnel("alice");
    const encryptAs = (owner: string, message: unknown) =>
      deriveClientCipher(seedOf(owner), Buffer.from(session, "base64"))?.encryptRequest(
        1,
        message,
      ) ?? new Uint8Array();
    const submit = async (id: number, bytes: Uint8Array) => {
      sendFrames(requestFrame(id, apiRequestHead(1), bytes));
      return (await until(() => frames.find((frame) => frame.id === id))).type;
    };
    return { encryptAs, submit };
  };
  const { encryptAs, submit } = await openTunnel();
  expect(await submit(1, encryptAs("mallory", { method: "sync.append", params }))).toBe("cancel");
  const genuine = encryptAs("alice", { method: "sync.list", params: {} });
  expect(await submit(3, genuine)).toBe("response");
  expect(await submit(5, genuine)).toBe("cancel");
  expect(await (await openTunnel()).submit(1, genuine)).toBe("cancel");
  expect(await readSegments((await relay.join("alice")).server)).toEqual(["mine"]);
});

test("a flood of 160 KB mail requests fits into a small heap, and newcomers are served", async () => {
  const relay = await start(["--data-dir", newFolder()], {
    nodeOptions: ["--max-old-space-size=96"],
  });
  const sealed = "A".repeat(apiLimits.mailBytes);
  const names = Array.from({ length: 12 }, (_, index) => `eve-${index}`);
  const eves = await Promise.all(names.map((name) => relay.join(name, { from: attacker })));
  for (const { server } of eves) await unwrap(allowSenders(server, ...names));
  // The flood totals 115 MB, which is more than the heap.
  const flood = names.flatMap((name) => {
    const mail = mailTo(name, { sealed });
    const newMails = () => Array.from({ length: 10 }, () => ({ ...mail, id: newId() }));
    return eves.flatMap(({ server }) =>
      Array.from({ length: 5 }, () => server.request("mail.send", { mails: newMails() })),
    );
  });

  const { server } = await relay.join("alice");
  await unwrap(allowSenders(server, "alice"));
  await unwrap(append(server, "data"));
  await expectPage(relay.server, {});
  await Promise.all(flood);
  expect(await send(server, mailTo("alice"))).toEqual(["sent"]);
  expectBoundedMemory(relay.server);
  for (const { client } of eves) client.stop();
  await until(async () => (await relay.metric("buffered_bytes")) < 64 * 1024);
});

test("a hey_there with a non-canonical key is ignored, and does not spoil look-ups", async () => {
  const relay = await start([], inProcess);
  const { server } = await relay.join("alice");
  await relay.announce({ before: "127.0.0.1:1" });
  await relay.publishHeyThere(nonCanonicalHeyThereOf("mallory"));
  await relay.announce({ after: "127.0.0.1:1" });
  expect(await server.request("directory.owners", { names: ["mallory", "alice"] })).toEqual(
    ok([{ name: "alice", publicKey: keyOf("alice") }]),
  );
});
