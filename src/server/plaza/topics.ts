/**
 * The topics on which naras publish. The services of a nara declare them. This file creates a nara,
 * never starts it, and reads its topics, so the list is always complete.
 */
import { createSystemClock } from "../../adapters/clock.ts";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { createSystemRandom } from "../../adapters/random.ts";
import { refuse } from "../../nara/base/outcome.ts";
import { createIdentity } from "../../nara/identity/identity.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { bindSoul } from "../../nara/identity/soul.ts";
import { createNara } from "../../nara/nara.ts";
import { openingTopic } from "../../nara/services/one-device/messages.ts";

/** A placeholder for any name in a topic. */
const anyName = "any-name";

function declaredTopics(): readonly (readonly string[])[] {
  const nara = createNara({
    identity: createIdentity(bindSoul(new Uint8Array(32), anyName), anyName),
    ports: {
      clock: createSystemClock(),
      random: createSystemRandom(),
      crypto: createNobleCrypto(),
      log: () => {},
      plaza: {
        address: "",
        connect: () => {
          throw new Error("this nara is never started");
        },
      },
      mesh: {
        send: async () => refuse({ type: "unreachable", why: "this nara is never started" }),
        serve: () => () => {},
        address: () => "",
        trouble: () => "",
        onChange: () => () => {},
      },
    },
  });
  const ownTopic = openingTopic(nara.runtime.me.publicKey);
  return nara.runtime.plazaFilters.map((filter) =>
    (filter === ownTopic ? `nara/opening/${anyName}` : filter.replace("#", anyName)).split("/"),
  );
}

const topics = declaredTopics();

/** The largest number of levels in a topic of naras. */
const maxLevels = Math.max(...topics.map(({ length }) => length));

export function mayPublish(topic: string): boolean {
  const levels = topic.split("/");
  return topics.some(
    (declared) =>
      declared.length === levels.length &&
      declared.every((level, index) => {
        const given = levels[index] ?? "";
        return level === anyName ? isValidPeerName(given) : level === given;
      }),
  );
}

/** Allows filters inside `nara/#`, with or without wildcards. */
export function maySubscribe(filter: string): boolean {
  const levels = filter.split("/");
  if (levels[0] !== "nara" || levels.length < 2 || levels.length > maxLevels) return false;
  return levels.every((level, index) => {
    if (level === "#") return index === levels.length - 1;
    return level === "+" || !/[+#\p{Cc}]/u.test(level);
  });
}

/** Whether there is a topic that both filters match. */
export function overlap(filter: string, other: string): boolean {
  const levels = filter.split("/");
  const otherLevels = other.split("/");
  for (let index = 0; ; index += 1) {
    const level = levels[index];
    const otherLevel = otherLevels[index];
    // `#` also matches the level above it (MQTT 3.1.1 §4.7.1.2).
    if (level === "#" || otherLevel === "#") return true;
    if (level === undefined || otherLevel === undefined) return level === otherLevel;
    if (level !== otherLevel && level !== "+" && otherLevel !== "+") return false;
  }
}
