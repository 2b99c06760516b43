/**
 * Checkpoint messages that wait for ids. A nara learns an id from a newspaper, and checks a message
 * when it knows all ids in it (docs/reference/differences.md, Checkpoints).
 */

interface WaitingMessages<Message> {
  readonly message: Message;
  readonly ids: readonly string[];
}

/** By then every nara has published a newspaper (docs/reference/protocol/presence-and-life.md §2). */
const longestWaitMs = 310_000;

export function createWaitingMessages<Message extends { readonly ms: number }>() {
  const knownIds = new Set<string>();
  let waiting: readonly WaitingMessages<Message>[] = [];

  return {
    /** Adds an id from a newspaper. */
    learn: (id: string) => void knownIds.add(id),
    add(message: Message, ids: readonly string[]): void {
      waiting = [...waiting, { message, ids }];
    },
    /**
     * Removes the messages whose ids are known now, and returns the drop reasons of those that
     * waited too long.
     */
    release(atMs: number): {
      readonly ready: readonly Message[];
      readonly givenUp: readonly string[];
    } {
      const isExpired = ({ message }: WaitingMessages<Message>) =>
        atMs - message.ms > longestWaitMs;
      const isReady = ({ ids }: WaitingMessages<Message>) => ids.every((id) => knownIds.has(id));
      const [expired, inTime] = [
        waiting.filter(isExpired),
        waiting.filter((one) => !isExpired(one)),
      ];
      waiting = inTime.filter((one) => !isReady(one));
      return {
        ready: inTime.filter(isReady).map(({ message }) => message),
        givenUp: expired.map(({ ids }) => whyGivenUp(ids, knownIds)),
      };
    },
  };
}

/**
 * A proposal has only the id of its author. A checkpoint has those of its subject and its voters.
 */
function whyGivenUp(
  [first = "", ...voters]: readonly string[],
  knownIds: ReadonlySet<string>,
): string {
  if (voters.length === 0) return "unknown_sender";
  return knownIds.has(first) ? "unknown_voter" : "unknown_subject";
}
