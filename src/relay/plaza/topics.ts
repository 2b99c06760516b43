/** The MQTT topics to which a client may publish and subscribe, and the matching of filters. */

import { isValidPeerName } from "../../nara/identity/names.ts";
import { isCustomTopic } from "../../nara/runtime/custom-topics.ts";

/** The topics that naras use. `+` stands for the name of a nara, or for the hash of its key. */
export const topicPatterns = {
  heyThere: "nara/plaza/hey_there",
  howdy: "nara/plaza/howdy",
  chau: "nara/plaza/chau",
  social: "nara/plaza/social",
  heartbeat: "nara/plaza/heartbeat",
  postcardNotice: "nara/plaza/journey_complete",
  stashRefresh: "nara/plaza/stash_refresh",
  newspaper: "nara/newspaper/+",
  ledgerRequest: "nara/ledger/+/request",
  ledgerResponse: "nara/ledger/+/response",
  checkpointProposal: "nara/checkpoint/propose",
  checkpointVote: "nara/checkpoint/vote",
  checkpoint: "nara/checkpoint/final",
  peer: "nara/peer/+",
  opening: "nara/opening/+",
} as const;

/** Returns the entry of `topicPatterns` that matches a topic. Names are not validated. */
export function patternOf(topic: string): string | undefined {
  const withoutName = topic.replace(/^(nara\/[^/]+\/)[^/]+/, "$1+");
  return Object.values(topicPatterns).find(
    (pattern) => pattern === topic || pattern === withoutName,
  );
}

const topics = Object.values(topicPatterns).map((pattern) => pattern.split("/"));

/** The maximum number of levels in a topic that naras use. */
const maxLevels = Math.max(...topics.map(({ length }) => length));

/** Long enough for `nara/ledger/<name>/response` with the longest valid name. */
const maxFilterLength = 300;

/**
 * Returns whether clients may publish to a topic. Only the topics of the built-in services, and the
 * namespace for custom services, are allowed.
 */
export function mayPublish(topic: string): boolean {
  if (isCustomTopic(topic)) return true;
  const levels = topic.split("/");
  return topics.some(
    (declared) =>
      declared.length === levels.length &&
      declared.every((level, index) => {
        const actual = levels[index] ?? "";
        return level === "+" ? isValidPeerName(actual) : level === actual;
      }),
  );
}

/**
 * Restricts a filter to `nara/#`, so that a wildcard in the first level cannot match other topics.
 */
export const narrowFilter = (filter: string): string =>
  filter === "#" ? "nara/#" : filter.replace(/^\+\//, "nara/");

/** Returns whether a filter is valid and can match a topic inside `nara/#`. */
export function maySubscribe(filter: string): boolean {
  const levels = narrowFilter(filter).split("/");
  if (filter.length > maxFilterLength) return false;
  if (levels[0] !== "nara" || levels.length < 2 || levels.length > maxLevels) return false;
  return levels.every((level, index) => {
    if (level === "#") return index === levels.length - 1;
    return level === "+" || !/[+#\p{Cc}]/u.test(level);
  });
}

/**
 * Returns every filter that matches a topic, restricted to `nara/#` as by `narrowFilter`. `#` also
 * matches its parent level (MQTT 3.1.1 §4.7.1).
 */
export function filtersMatching(topic: string): readonly string[] {
  const [root = "", ...levels] = topic.split("/", maxLevels + 1);
  const filters: string[] = [];
  let prefixes = [root];
  for (const level of levels) {
    filters.push(...prefixes.map((prefix) => `${prefix}/#`));
    prefixes = prefixes.flatMap((prefix) => [`${prefix}/${level}`, `${prefix}/+`]);
  }
  return [...filters, ...prefixes, ...prefixes.map((prefix) => `${prefix}/#`)];
}
