/**
 * Plants markers in every text field that a nara can write, and finds them again in any data. The
 * fields come from the zero values of the codecs, so a new field gets a marker by itself.
 */

import type { AppNara } from "../../src/app/app-nara.ts";
import { directMail } from "../../src/app/base/direct-mail.ts";
import { fullCodeOf, parseFullCode } from "../../src/app/services/friends/invitation.ts";
import { type Mail, newToken, parseMail } from "../../src/app/services/friends/mail.ts";
import { msOf, nsPerS } from "../../src/nara/base/nanoseconds.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import {
  type EventKindName,
  eventKinds,
  newSyncEvent,
  type Payloads,
  type SyncEvent,
  signSyncEvent,
} from "../../src/nara/events/sync-event.ts";
import { noLife } from "../../src/nara/neighbours/life-record.ts";
import { zeroStatus } from "../../src/nara/neighbours/status.ts";
import { howdyTopic, newspaperTopic } from "../../src/nara/runtime/greeting-topics.ts";
import { journeyPayload } from "../../src/nara/services/postcards/journeys.ts";
import { newPostcard, withHop } from "../../src/nara/services/postcards/signature-chain.ts";
import { encodeHowdy, howdyText } from "../../src/nara/services/presence/howdy.ts";
import {
  encodeNewspaper,
  newspaperStatusText,
} from "../../src/nara/services/presence/newspaper.ts";
import { toPrintedEvent } from "../../src/nara/testing/event-lists.ts";
import type { InMemoryPlaza } from "../../src/simulation/in-memory-plaza.ts";
import { mailTools } from "./post-network.ts";

/** Many fields reject some texts, so each field gets each form in turn. Only `name` is a valid name. */
export const forms = ["text", "hostile", "name"] as const;
export type Form = (typeof forms)[number];

/** A direction override and a control character. */
export const hostileCharacters = ["\u202e", "\u0007"];

export interface Marker {
  readonly author: string;
  /** For example `status.flair`. */
  readonly field: string;
  readonly form: Form;
}

export interface Finding {
  readonly path: readonly string[];
  readonly text: string;
}

/** Returns every string in `value`, also the keys of maps and records. List items keep their list's path. */
export function* textsIn(value: unknown, path: readonly string[] = []): Iterable<Finding> {
  if (typeof value === "string") yield { path, text: value };
  else if (Array.isArray(value) || value instanceof Set || value instanceof Map)
    for (const item of value) yield* textsIn(item, path);
  else if (typeof value === "object" && value !== null)
    for (const [key, member] of Object.entries(value)) {
      if (key.includes("zqx")) yield { path, text: key };
      if (member) yield* textsIn(member, [...path, key]);
    }
}

export function createMarkers() {
  const markers: Marker[] = [];
  return {
    create(marker: Marker): string {
      const token = `zqx${markers.push(marker) - 1}xqz`;
      const endings = { text: " !", hostile: `${hostileCharacters.join("")} !`, name: "" };
      return token + endings[marker.form];
    },
    findIn: (text: string): Marker[] =>
      [...text.matchAll(/zqx(\d+)xqz/g)].flatMap(([, index]) => markers[Number(index)] ?? []),
  };
}

/** Returns a marker for a field. */
export type Mark = (field: string) => string;

/** Returns the paths of the strings in plain data. */
const textPathsOf = (value: unknown): string[][] =>
  typeof value === "string"
    ? [[]]
    : Object.entries(value ?? {}).flatMap(([key, member]) =>
        textPathsOf(member).map((path) => [key, ...path]),
      );

const withText = <Value>(value: Value, [key, ...rest]: readonly string[], text: string): Value =>
  key === undefined
    ? (text as Value)
    : Object.assign(Array.isArray(value) ? [] : {}, value, {
        [key]: withText(Reflect.get(value as object, key), rest, text),
      });

/** Returns one copy of `value` for each of its strings, with a marker in its place. */
const markEach = <Value>(label: string, value: Value, mark: Mark): Value[] =>
  textPathsOf(value).map((path) => withText(value, path, mark([label, ...path].join("."))));

/** Replaces every string of `value` with a marker, as long as the result is accepted. */
const markAll = <Value>(
  label: string,
  value: Value,
  mark: Mark,
  accepts: (marked: Value) => boolean,
): Value =>
  textPathsOf(value).reduce((before, path) => {
    const marked = withText(before, path, mark([label, ...path].join(".")));
    return accepts(marked) ? marked : before;
  }, value);

/** Valid payloads of every kind of event, by a label. */
function templatesOf(
  { name, publicKey, id }: AppNara["runtime"]["me"],
  target: string,
  nowS: bigint,
): { readonly [Kind in EventKindName]: Record<string, Partial<Payloads[Kind]>> } {
  const social = (type: string, reason = "comeback") => ({ type, actor: name, target, reason });
  const report = { observer: name, subject: name, importance: 3n, start_time: nowS - 60n };
  const voters = { voter_ids: [id], signatures: ["A".repeat(86).concat("==")] };
  return {
    social: Object.fromEntries(
      ["tease", "observed", "gossip", "observation", "service"].map((type) => [type, social(type)]),
    ),
    ping: { ping: { observer: name, target, rtt: 5 } },
    observation: {
      restart: { ...report, type: "restart" },
      status: { ...report, type: "status-change", online_state: "ONLINE" },
    },
    chau: { chau: { From: name, PublicKey: publicKey } },
    "hey-there": { greeting: { From: name, PublicKey: publicKey } },
    seen: { seen: { observer: name, subject: target, via: "zine" } },
    checkpoint: {
      checkpoint: { ...voters, version: 2n, subject: name, subject_id: id, as_of_time: nowS },
    },
    service: {
      custom: { kind: "marked", version: 1, author: name, public_key: publicKey, data: '""' },
    },
  };
}

/** Everything that a modified client can send. The author must run `mailTools`. */
export function createPlanter(author: AppNara, plaza: InMemoryPlaza, mark: Mark) {
  const tools = author.runtime.apiOf(mailTools);
  const { me, keyPair, clock, random, personality } = tools;
  const { client } = author.runtime.mesh;
  const sign = (text: string): string => encodeBase64(keyPair.sign(utf8(text)));
  const publish = (topic: string, text: string) =>
    plaza.inject(topic, utf8(text), { from: me.name });
  const card = () => {
    const aura = { primary: "#112233", secondary: "#445566" };
    return { key: me.publicKey, name: me.name, nickname: "", id: me.id, aura, personality };
  };
  const isOwnCard = (from: { key: string; name: string } | undefined): boolean =>
    from?.key === me.publicKey && from.name === me.name;

  const status = () => {
    const own = { ...zeroStatus, ...author.status(), observations: null };
    const marked = markAll(
      "status",
      { ...own, extensions: ["", ...(own.extensions ?? [])] },
      mark,
      ({ publicKey }) => publicKey === me.publicKey,
    );
    return {
      ...marked,
      // The real ones let it receive mail.
      extensions: [...marked.extensions, ...(own.extensions ?? [])],
      trend: `${marked.trend}-style`,
      eventStoreByKind: new Map([[mark("status.eventStoreByKind"), 1]]),
    };
  };

  const eventsAbout = (target: string): SyncEvent[] => {
    let tsNs = clock.nowNs() - nsPerS;
    const signed = (event: SyncEvent) => signSyncEvent(event, me.name, keyPair);
    const templates = templatesOf(me, target, tsNs / nsPerS);
    return (Object.keys(templates) as EventKindName[]).flatMap((kind) =>
      Object.entries(templates[kind]).flatMap(([name, template], index) => {
        const label = `${kind}.${name}`;
        const create = (payload: object) => newSyncEvent(kind, ++tsNs, payload);
        const payload = { ...eventKinds[kind].payload.zero(), ...template };
        const drafts = markEach(label, payload, mark).map(create);
        // A gesture's reason starts with a keyword.
        if (label === "social.observation")
          for (const keyword of ["joke", "stamp"])
            drafts.push(create({ ...payload, reason: `${keyword} ${mark(`social.${keyword}`)}` }));
        const { id, emitter, emitterId, sig, ...rest } = signed(create(payload));
        const envelopes = markEach(`${kind}.envelope`, { id, emitter, emitterId, sig }, mark);
        return [
          ...drafts.map(signed),
          // Hearsay, for which the zine's signature vouches.
          ...(kind === "observation"
            ? markEach(`unsigned.${name}`, payload, mark).map(create)
            : []),
          ...(index === 0 ? envelopes.map((envelope) => ({ ...rest, ...envelope })) : []),
        ];
      }),
    );
  };

  return {
    newspaper(): void {
      const statusText = newspaperStatusText(status());
      const text = encodeNewspaper({ from: me.name, statusText, signature: sign(statusText) });
      publish(newspaperTopic(me.name), text);
    },
    howdy(to: string): void {
      const header = { from: me.name, to, seq: 1 };
      const neighbour = { name: "", publicKey: "", meshIp: "", id: "", life: noLife };
      const rest = markAll("howdy", { you: noLife, neighbours: [neighbour] }, mark, () => true);
      const signature = sign(howdyText(header));
      publish(howdyTopic, encodeHowdy({ ...header, ...rest, me: status(), signature }));
    },
    /** Sends events about `target` in a zine to each receiver. */
    events(target: string, receivers: readonly string[]) {
      const events = eventsAbout(target).map(toPrintedEvent);
      return Promise.all(receivers.map((name) => client.exchangeZine(name, events)));
    },
    tease(target: string) {
      const payload = { type: "tease", actor: me.name, target, witness: me.name };
      const draft = newSyncEvent("social", clock.nowNs(), { ...payload, reason: mark("tease") });
      return client.sendEvent(target, signSyncEvent(draft, me.name, keyPair));
    },
    /** Its text begins like a resident's welcome, but names nobody. */
    postcard: () => author.sendPostcard(`spring is here. ${mark("postcard")}`),
    /** Tells `to` that it has carried a postcard that `to` has not seen. */
    carry(writer: string, to: string) {
      const draft = newSyncEvent(
        "social",
        clock.nowNs(),
        journeyPayload(me.name, writer, "journey-pass"),
      );
      return client.sendEvent(to, signSyncEvent(draft, me.name, keyPair));
    },
    /** Sends a postcard that it claims to have carried. */
    forward(to: string) {
      const own = newPostcard(me.name, "", clock.nowNs());
      const foreign = markAll("forwarded", own, mark, ({ originator }) => !/ /.test(originator));
      const carried = withHop(foreign, me.name, keyPair, clock.nowNs() / nsPerS);
      const hops = carried.hops!.map((hop) =>
        markAll("hop", hop, mark, (it) => it.nara === hop.nara && it.signature === hop.signature),
      );
      return client.relayPostcard(to, { ...carried, hops });
    },
    async mail(to: { readonly name: string; readonly key: string }, type: "letter" | "ask") {
      const [id, atMs] = [newToken(random), msOf(clock.nowNs())];
      const content: Mail["content"] =
        type === "ask" ? { type, secret: id, expiresAtMs: atMs + 86_400_000 } : { type, text: "" };
      const draft: Mail = { id, atMs, sequence: atMs, from: card(), content };
      const mail = markAll(type, draft, mark, (it) =>
        isOwnCard(parseMail(JSON.stringify(it))?.from),
      );
      const sealed = (await tools.sealedBox.seal(to.key, JSON.stringify(mail))) ?? "";
      return tools.request(
        directMail,
        { sealed },
        { to: tools.contact(to.name)!, timeoutMs: 1000 },
      );
    },
    invitationCode(): string {
      const expiresAtMs = msOf(clock.nowNs()) + 86_400_000;
      const draft = { from: card(), secret: newToken(random), expiresAtMs };
      const accepts = (it: typeof draft) => isOwnCard(parseFullCode(fullCodeOf(it))?.from);
      return fullCodeOf(markAll("invitation", draft, mark, accepts));
    },
  };
}
