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
import { openingTopic } from "../../nara/services/one-device.ts";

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

/** `nara/ledger/…/response` with the longest name fits. */
const maxFilterLength = 300;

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

/** The part of a filter that lies inside `nara/#`. So a wildcard in the first level reveals no other topics. */
export const narrowFilter = (filter: string): string =>
  filter === "#" ? "nara/#" : filter.replace(/^\+\//, "nara/");

/** Allows filters that can match a topic inside `nara/#`. */
export function maySubscribe(filter: string): boolean {
  const levels = narrowFilter(filter).split("/");
  if (filter.length > maxFilterLength) return false;
  if (levels[0] !== "nara" || levels.length < 2 || levels.length > maxLevels) return false;
  return levels.every((level, index) => {
    if (level === "#") return index === levels.length - 1;
    return level === "+" || !/[+#\p{Cc}]/u.test(level);
  });
}

/** All narrowed filters that match a topic. `#` also matches the level above it (MQTT 3.1.1 §4.7.1). */
export function filtersMatching(topic: string): readonly string[] {
  const [root = "", ...levels] = topic.split("/", maxLevels + 1);
  const filters: string[] = [];
  let starts = [root];
  for (const level of levels) {
    filters.push(...starts.map((start) => `${start}/#`));
    starts = starts.flatMap((start) => [`${start}/${level}`, `${start}/+`]);
  }
  return [...filters, ...starts, ...starts.map((start) => `${start}/#`)];
}
