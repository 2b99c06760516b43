/**
 * The namespace of plaza topics for custom services. The server's broker disconnects a client that
 * publishes to a topic that is neither in this namespace nor part of the protocol.
 */
import { err, ok, type Result } from "../base/result.ts";
import type { Service } from "./service.ts";

export const isCustomTopic = (topic: string): boolean => /^nara\/custom\/[\w-]{1,64}$/.test(topic);

const topicsOf = ({ messages = [], needs = {} }: Service): readonly string[] => [
  ...messages.flatMap(({ plaza }) => plaza?.filter ?? []),
  ...Object.values(needs).flatMap(topicsOf),
];

/** Checks that custom services and their dependencies broadcast only inside the namespace. */
export function validateCustomTopics(services: readonly Service[]): Result<void> {
  const invalid = services.flatMap(topicsOf).find((topic) => !isCustomTopic(topic));
  if (invalid === undefined) return ok(undefined);
  return err(
    `the topic "${invalid}" must have the form nara/custom/NAME, where NAME is up to 64 letters, digits, - and _`,
  );
}
