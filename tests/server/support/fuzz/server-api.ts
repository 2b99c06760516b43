/** Requests to the server API, which are mutated first and encrypted afterwards. */
import { createECDH } from "node:crypto";
import { deriveClientCipher } from "../../../../src/adapters/mesh/tunnel-api.ts";
import type { ApiMethod, ApiParams } from "../../../../src/app/base/server-api.ts";
import { encodeBase64 } from "../../../../src/nara/codec/base64.ts";
import { utf8 } from "../../../../src/nara/codec/utf8.ts";
import {
  newPostcard,
  signAsAuthor,
} from "../../../../src/nara/services/postcards/signature-chain.ts";
import { encodeFrame } from "../../../../src/tunnel/frames.ts";
import { apiRequestHead } from "../../../../src/tunnel/relay-requests.ts";
import { keyOf, requestFrame, seedOf } from "../relay.ts";
import { type Mutator, mutate } from "./mutator.ts";
import {
  type Attacker,
  attackerNamed,
  nowNs,
  responseTimeoutMs,
  type SendInput,
  within,
} from "./target.ts";
import { outcomeOfFrame, withTunnel } from "./tunnel.ts";

const ticket = "ab".repeat(32);
const friend = keyOf("mallory-0");
const p256dh = createECDH("prime256v1").generateKeys("base64url");

/** The type makes a new method fail to compile until it has an example here. */
function examplesOf(m: Mutator, me: Attacker): { [Method in ApiMethod]: () => ApiParams<Method> } {
  const newId = () => m.pick([..."0123456789abcdef"]).repeat(32);
  const to = m.pick([me.publicKey, friend]);
  const slots = () => [m.text(`${friend}/${newId()}`)];
  const names = () => ({ names: [m.text(me.name), "alice"] });
  const endpoint = "https://push.invalid/1";
  const sign = (text: string) => ({ text, signature: encodeBase64(me.keyPair.sign(utf8(text))) });
  const code = () => ({ code: m.text(`v${"0".repeat(42)}`) });
  return {
    "village.read": () => ({ former: m.pick([1, 2, 1e9]) }),
    // A name that is refused, because a move would close the fuzzer's tunnel.
    "village.found": () => ({ name: m.pick(["", " ", "\u202e"]) }),
    "village.inspect": code,
    "village.join": code,
    "village.move": () => ({ near: me.name }),
    "village.manage": () =>
      m.pick([
        { type: "pin", signedEvent: m.text("{}") },
        { type: "remove", key: to },
        { type: "close" },
      ] as const),
    "mailbox.update": () => ({
      mode: m.pick(["replace", "merge"]),
      senders: [to],
      muted: [],
      tickets: [
        { ticket, expiresAtMs: Date.now() + 60_000, revoked: [friend], encrypted: m.text("AAAA") },
      ],
    }),
    "mail.send": () => ({
      mails: [{ to, id: newId(), ticket, notice: "letter", sealed: m.text("AAAA") }],
    }),
    "mail.sendFriendRequest": () => ({ to, id: newId(), sealed: m.text("AAAA") }),
    "invitation.read": () => ({ name: m.text(me.name), ticket }),
    "mail.fetch": () => ({ skip: slots() }),
    "mail.acknowledge": () => ({ slots: slots() }),
    "pats.sync": () => ({
      sites: [{ id: newId(), site: m.text("blog.example") }],
      removed: [newId()],
      tallies: [{ id: newId(), count: 1, atMs: 1 }],
    }),
    "sync.list": () => ({}),
    "sync.read": () => ({ id: newId() }),
    "sync.append": () => ({ id: newId(), data: m.text("AAAA"), replaces: [newId()] }),
    "recovery.set": () => ({ id: newId().repeat(2), wrappedSoul: m.pick([m.text("AAAA"), null]) }),
    "nara.erase": () => ({}),
    "push.update": () => ({
      unsubscribe: [m.text(endpoint)],
      subscribe: {
        subscription: {
          endpoint: m.text(endpoint),
          keys: { p256dh: m.text(p256dh), auth: m.text("A".repeat(22)) },
        },
        timeZone: m.text("Europe/Madrid"),
        language: m.text("en"),
      },
      quietHours: { fromMinute: 0, toMinute: 1 },
    }),
    "report.send": () => ({
      reported: { name: m.text(me.name), key: me.publicKey },
      item: m.pick([
        { type: "letter", text: "hi", signed: sign(m.json('{"type":"letter","text":"hi"}')) },
        {
          type: "postcard",
          signedCard: m.json(
            JSON.stringify(signAsAuthor(newPostcard(me.name, "hi", nowNs()), me.keyPair)),
          ),
        },
        { type: "profile", nickname: m.text("Mallory") },
      ]),
      comment: m.text("spam"),
    }),
    "directory.owners": names,
    "directory.presence": names,
    "directory.removals": () => ({ fingerprints: [m.text("ab".repeat(8))] }),
  };
}

export const sendToServerApi: SendInput = (attempt) => {
  const { input } = attempt;
  const { method, text } = mutate(input, (m) => {
    const [method, params] = m.pick(Object.entries(examplesOf(m, attempt.me)));
    return { method, text: m.json(JSON.stringify({ method, params: params() })) };
  });
  // An erased nara cannot come back, so a new one takes that request.
  const me = method === "nara.erase" ? attackerNamed(`gone-${input.choices[0]}`) : attempt.me;
  return withTunnel({ ...attempt, me }, async (tunnel) => {
    const cipher = deriveClientCipher(seedOf(me.name), tunnel.sessionKey!)!;
    const request = cipher.encryptRequest(1, parseOrKeep(text));
    // A few requests are damaged after their encryption too.
    const body =
      input.choices.at(-1)! % 16 === 0 ? mutate(input, (m) => m.bytes(request)) : request;
    tunnel.send([encodeFrame(requestFrame(1, apiRequestHead(1), body))]);
    const frame = await within(
      responseTimeoutMs(true),
      tunnel.nextFrame(({ id }) => id === 1),
    );
    if (frame?.type !== "response" || frame.chunkedBytes > 0) return outcomeOfFrame(frame);
    const { error } = JSON.parse(cipher.decryptResponse(request, frame.body)!) as {
      error?: string;
    };
    if (error === undefined) return "accepted";
    return error === "unavailable" || error === "quota" ? "limited" : "rejected";
  });
};

function parseOrKeep(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}
