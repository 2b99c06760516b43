/**
 * The rule for keys (promises 1, 9 and 11): in any order of true and false greetings, the server's
 * answers, feeds, evictions of keys, restarts and downtimes, a reader ends up with every honest event that
 * it wants and with no forged one, and calls its history complete only then.
 */
import fc from "fast-check";
import { expect, test } from "vitest";
import type { MeshTransport } from "../../../src/nara/base/ports.ts";
import { sleep } from "../../../src/nara/base/retry.ts";
import { struct, text } from "../../../src/nara/codec/go-types.ts";
import { fromUtf8 } from "../../../src/nara/codec/utf8.ts";
import {
  decodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../../../src/nara/events/sync-event.ts";
import type { Nara } from "../../../src/nara/nara.ts";
import { service } from "../../../src/nara/runtime/service.ts";
import { storedEvent } from "../../../src/nara/runtime/stored-event.ts";
import { historyService } from "../../../src/nara/services/history/history.ts";
import { testIdentityNamed } from "../../../src/nara/testing/mesh-nara.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { createStoredNames } from "../../../src/server/store/stored-names.ts";
import { universalReason } from "../../sim/fuzz/socialise.ts";
import { createServer } from "../../support/restartable-server.ts";
import { createScriptedNara } from "../../support/scripted-nara.ts";

const entry = storedEvent("guestbook:entry", struct({ message: text }));
const services = [service({ name: "guestbook", events: [entry], setup: () => ({}) })];
const authors = ["erin", "fred", "gina"] as const;
const holders = ["rita", "rosa"] as const;

/** Among peers, the holders are ordinary naras. Only a relay's own broker comes with a registry. */
type Setup = "village" | "peers behind a relay" | "peers on a broker";

const anyAuthor = fc.constantFrom(...authors);
const anyNara = fc.constantFrom("reader", "reader", ...holders);
const step = <Type extends string, Fields>(
  type: Type,
  fields: { [Key in keyof Fields]: fc.Arbitrary<Fields[Key]> },
) => fc.record(fields).map((values) => ({ type, ...(values as Fields) }));

const anyStep = fc.oneof(
  step("write", { author: anyAuthor }),
  step("true greeting", { author: anyAuthor, to: anyNara }),
  step("false greetings", { names: fc.subarray([...authors], { minLength: 1 }), to: anyNara }),
  step("evict", { author: anyAuthor, at: anyNara }),
  step("claim", { author: anyAuthor }),
  step("false entry", { to: anyNara }),
  step("twin greetings", {}),
  step("slow answers", { ms: fc.constantFrom(0, 700, 8000) }),
  step("restart reader", { falseNames: fc.subarray([...authors]) }),
  step("restart server", { outage: fc.constantFrom("short", "8 days", "8 days without plugin") }),
  step("wait", { seconds: fc.constantFrom(1, 10, 90) }),
);
type Step = typeof anyStep extends fc.Arbitrary<infer Value> ? Value : never;

async function createScene(setup: Setup) {
  const hasRegistry = setup !== "peers on a broker";
  let answerDelayMs = 0;
  const findOwners = async (asked: readonly string[]) => {
    await sleep(clock, answerDelayMs);
    const keys = await Promise.all(asked.map(names.ownerOf));
    return asked.flatMap((name, at) => (keys[at] ? { name, publicKey: keys[at], meshIp: "" } : []));
  };
  const wrapMesh = (mesh: MeshTransport) => (hasRegistry ? { ...mesh, findOwners } : mesh);
  const server = createServer({ names: holders, hasBootstrapPeers: setup === "village", wrapMesh });
  const { clock, crypto, store } = server;
  const names = createStoredNames({ store, clock });
  await server.start({ services });
  await clock.pass({ seconds: 30 });

  const written = new Set<string>();
  let honest: SyncEvent[] = [];
  const forged: SyncEvent[] = [];
  const violations: string[] = [];
  let reader = server.openPage("reader", services);

  const naraNamed = (name: string): Nara =>
    server.residents().find((resident) => resident.name === name) ?? reader;
  const ownerOf = (author: string) => createScriptedNara(author, crypto, `${author} of the seed`);
  const impostorOf = (author: string) => createScriptedNara(author, crypto, "impostor");
  const greetingOf = (nara: ReturnType<typeof ownerOf>) =>
    unwrap(decodeSyncEvent(fromUtf8(nara.heyThere(clock.nowNs()))));
  const teaseBy = (nara: ReturnType<typeof ownerOf>) =>
    nara.social({ type: "tease", target: "rita", reason: universalReason }, clock.nowNs());
  const sendZine = (to: Nara, events: readonly SyncEvent[]) =>
    Promise.all([
      to.runtime.ingestion.ingest(events, { path: "zine", from: "stranger" }),
      clock.pass({ ms: 1 }),
    ]);

  /** An impostor that comes before the author is the name's owner, as far as anybody can tell. */
  const greetFalsely = async (to: Nara, targets: readonly string[]): Promise<void> => {
    const impostors = targets.filter((name) => written.has(name)).map(impostorOf);
    const teases = impostors.map(teaseBy);
    forged.push(...teases);
    await sendZine(to, [...(await Promise.all(impostors.map(greetingOf))), ...teases]);
  };

  /** Signs an entry in a name that only the server knows. */
  const forgeEntry = async (to: Nara): Promise<void> => {
    await names.claim({ name: "hugo", ...ownerOf("hugo") }, "server");
    const { publicKey: public_key, keyPair } = testIdentityNamed("mallory", crypto);
    const data = entry.encode({ message: "Forged" });
    const payload = { kind: entry.kind, version: 1, author: "hugo", public_key, data };
    const event = signSyncEvent<SyncEvent>(
      newSyncEvent("service", clock.nowNs(), payload),
      "hugo",
      keyPair,
    );
    forged.push(event);
    await Promise.all([
      to.runtime.ingestion.ingest([event], { path: "direct" }),
      clock.pass({ ms: 1 }),
    ]);
    void askForHistory();
  };

  const write = async (author: string): Promise<void> => {
    const owner = ownerOf(author);
    if ((await names.claim({ name: author, ...owner }, "server")) !== "granted")
      return void violations.push(`${author} has lost its name`);
    const page = server.openPage(author, services);
    await clock.pass({ seconds: 20 });
    const { id } = await unwrap(page.runtime.emit(entry, { message: "Hello" }));
    const tease = teaseBy(owner);
    for (const holder of server.residents()) await sendZine(holder, [tease]);
    await clock.pass({ seconds: 10 });
    honest.push(tease, page.runtime.ledger.get(id)!);
    written.add(author);
    await server.closePage(page);
  };

  const restartServer = async (outage: string): Promise<void> => {
    await server.closePage(reader);
    await server.stop();
    if (outage.endsWith("without plugin")) await server.start();
    if (outage !== "short") {
      await clock.sleep({ hours: 8 * 24 });
      // Teases expire with their absent authors.
      honest = honest.filter(({ kind }) => kind === "service");
    }
    if (outage.endsWith("without plugin")) {
      await clock.pass({ minutes: 11 });
      await server.stop();
    }
    await server.start({ services });
    reader = server.openPage("reader", services);
  };

  /** Asks for the history, and judges the answer whenever it comes. */
  const askForHistory = async () => {
    const [{ runtime }, wanted, planted] = [reader, [...honest], [...forged]];
    const result = await runtime.apiOf(historyService).waitUntilComplete();
    // Without a registry, a nara believes the key that it is told first, and must say where it may be wrong.
    const error = result?.ok === false ? result.error : undefined;
    const excused = error?.code === "key-conflict" && !hasRegistry ? error.names : [];
    if (error && !excused.some((name) => forged.some(({ emitter }) => emitter === name)))
      violations.push(error.code);
    const count = (events: readonly SyncEvent[], isHeld: boolean): number =>
      events.filter(
        ({ id, emitter }) => runtime.ledger.has(id) === isHeld && !excused.includes(emitter),
      ).length;
    const [lacked, believed] = [count(wanted, false), count(planted, true)];
    if (lacked + believed > 0)
      violations.push(`complete, with ${lacked} missing and ${believed} forged`);
    return result;
  };

  const take = async (next: Step): Promise<unknown> => {
    switch (next.type) {
      case "write":
        return write(next.author);
      case "true greeting":
        return sendZine(naraNamed(next.to), [await greetingOf(ownerOf(next.author))]);
      case "false greetings":
        return greetFalsely(naraNamed(next.to), next.names);
      case "evict":
        return naraNamed(next.at).runtime.keyring.forget(next.author);
      case "claim":
        if (!written.has(next.author)) return;
        return names.claim({ name: next.author, ...impostorOf(next.author) }, "server");
      case "false entry":
        return hasRegistry && forgeEntry(naraNamed(next.to));
      case "twin greetings":
        for (const holder of server.residents())
          await sendZine(holder, [
            await greetingOf(createScriptedNara("twin", crypto, holder.name)),
          ]);
        return;
      case "slow answers":
        answerDelayMs = next.ms;
        return;
      case "restart reader":
        await server.closePage(reader);
        reader = server.openPage("reader", services);
        await greetFalsely(reader, next.falseNames);
        return void askForHistory();
      case "restart server":
        return restartServer(next.outage);
      case "wait":
        return clock.pass({ seconds: next.seconds });
    }
  };

  const finish = async (): Promise<readonly string[]> => {
    let hasAnswer = false;
    void askForHistory().then(() => (hasAnswer = true));
    for (let minute = 0; minute < 30 && !hasAnswer; minute++) await clock.pass({ minutes: 1 });
    if (!hasAnswer) violations.push("never complete");
    for (const name of written)
      if ((await names.ownerOf(name)) !== ownerOf(name).publicKey)
        violations.push(`the name ${name} is not reserved for its author`);
    return [...violations, ...server.network.errors.map(String)];
  };
  return { take, finish };
}

test.each<Setup>(["village", "peers behind a relay", "peers on a broker"])(
  "%s: a reader gets every honest event and no forged one, and says so only then",
  async (setup) => {
    await fc.assert(
      fc.asyncProperty(fc.array(anyStep, { maxLength: 12, size: "max" }), async (steps) => {
        const scene = await createScene(setup);
        for (const next of [{ type: "write", author: "erin" } as const, ...steps])
          await scene.take(next);
        expect(await scene.finish()).toEqual([]);
      }),
      { numRuns: 40 },
    );
  },
);
