/**
 * Finds naras elsewhere that have the same name as a nara that opens a tunnel, but another key.
 * Anybody can announce any name on the plaza, so an announcement counts only if that nara answers
 * `/ping` at its address. (docs/explanation/open-internet.md, 10)
 */
import type { MeshHint } from "../../nara/base/mesh-transport.ts";
import type { ClientCounter } from "../entry/client-counter.ts";
import type { NetworkSource } from "../entry/sources.ts";
import type { AnnouncedNara, AnnouncedNaras } from "./announced-naras.ts";
import type { EgressRules } from "./egress-rules.ts";
import type { NaraKey } from "./nara-checks.ts";

export interface NameConflicts {
  /** Whether one of them has answered within the last day. */
  hasRecentAnswer(nara: NaraKey): boolean;
  /**
   * Asks them now. Resolves with whether one of them answers.
   *
   * @param source the network from which the new tunnel comes.
   */
  hasAnswerNow(nara: NaraKey, source: NetworkSource): Promise<boolean>;
}

export interface NameConflictsParts {
  readonly announced: Pick<AnnouncedNaras, "named">;
  readonly egressRules: Pick<EgressRules, "answers">;
  /**
   * Counts all connections to other servers. When there is no room for another one, nobody is
   * asked.
   */
  readonly connections: ClientCounter;
}

export function createNameConflicts({
  announced,
  egressRules,
  connections,
}: NameConflictsParts): NameConflicts {
  const othersWithName = ({ name, publicKey }: NaraKey): readonly AnnouncedNara[] =>
    announced.named(name).filter(({ hint }) => hint.publicKey !== publicKey);
  const answers = async (nara: MeshHint, source: NetworkSource): Promise<boolean> => {
    const stopCounting = connections.add(source);
    if (stopCounting === undefined) return false;
    const isThere = await egressRules.answers(nara, source);
    stopCounting();
    return isThere;
  };
  return {
    hasRecentAnswer: (nara) => othersWithName(nara).some(({ hasAnswered }) => hasAnswered),
    hasAnswerNow: async (nara, source) => {
      const all = await Promise.all(othersWithName(nara).map(({ hint }) => answers(hint, source)));
      return all.includes(true);
    },
  };
}
