/** Parses the messages of pages. */
import * as v from "valibot";
import { type Language, textsByLanguage } from "../locales/languages.ts";
import { maxStringBytes } from "../nara/base/limits.ts";
import { type Texts, withDetail } from "../nara/base/texts.ts";
import { wholeNumber } from "./base/whole-number.ts";
import { commands, type HostCommandName, memoryDump } from "./commands.ts";
import type { ToHost } from "./protocol.ts";

export type ParsedMessage =
  | Exclude<ToHost, { type: "command" }>
  | v.InferOutput<typeof envelope>
  /** A command with invalid input. The page gets a refusal. */
  | { readonly type: "bad-command"; readonly id: number; readonly why: string };

const text = v.pipe(v.string(), v.maxLength(maxStringBytes));

const webOrigin = v.pipe(
  text,
  v.check((origin) => /^https?:\/\//.test(origin) && URL.canParse(origin)),
);

const earlierLife = v.object({
  startTimeS: wholeNumber(0),
  restarts: wholeNumber(0),
  lastRestartS: wholeNumber(0),
  totalUptimeS: wholeNumber(0),
});

const hello = v.object({
  type: v.literal("hello"),
  protocol: wholeNumber(),
  loadedAtMs: wholeNumber(),
  pageLock: text,
  outlivesPages: v.boolean(),
  origin: webOrigin,
  bringsNara: v.boolean(),
  // It comes from the address, so it may be too long.
  invitation: v.optional(v.fallback(text, "")),
  language: v.picklist(Object.keys(textsByLanguage) as Language[]),
  copy: v.optional(v.object({ naraId: text, life: earlierLife, memories: memoryDump })),
});

/** The hello of another protocol version may look different, but it always has the number. */
const otherProtocolHello = v.object({
  type: v.literal("hello"),
  protocol: wholeNumber(),
  // Legacy pages do not send it, and are always outdated.
  loadedAtMs: v.optional(wholeNumber(), 0),
});

const leaving = v.object({ type: v.literal("leaving") });

const envelope = v.object({
  type: v.literal("command"),
  id: wholeNumber(),
  name: text,
  input: v.unknown(),
});

/**
 * Undefined for anything that is not a message of the page protocol.
 *
 * @param protocol the host's own version. A hello of another version needs only its number.
 */
export function parseToHost(
  message: unknown,
  protocol: number,
  texts: Texts,
): ParsedMessage | undefined {
  const asHello = v.safeParse(hello, message);
  if (asHello.success) return asHello.output;
  const asForeign = v.safeParse(otherProtocolHello, message);
  if (asForeign.success) {
    if (asForeign.output.protocol === protocol) return undefined;
    return {
      ...asForeign.output,
      pageLock: "",
      outlivesPages: false,
      origin: "",
      bringsNara: false,
      language: "en",
    };
  }
  if (v.is(leaving, message)) return { type: "leaving" };
  const asCommand = v.safeParse(envelope, message);
  if (!asCommand.success) return undefined;
  const { id, name, input } = asCommand.output;
  // A service parses the input of its commands itself.
  if (!isHostCommand(name)) return asCommand.output;
  const parsed = v.safeParse(commands[name].schema, input);
  if (!parsed.success) {
    return {
      type: "bad-command",
      id,
      why: withDetail(texts, texts.host.invalidInput, parsed.issues[0].message),
    };
  }
  return { type: "command", id, name, input: parsed.output };
}

export const isHostCommand = (name: string): name is HostCommandName =>
  Object.hasOwn(commands, name);
