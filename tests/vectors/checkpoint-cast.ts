/** Derives the naras and the time of the recording in checkpoints.json from its messages. */
import type { Signer } from "./signers.ts";
import { vectors } from "./support.ts";

interface CheckpointFile {
  readonly people?: readonly Signer[];
  readonly events?: readonly CheckpointEventCase[];
  readonly sequences?: readonly {
    readonly published: readonly { readonly wire: string }[] | null;
  }[];
}

interface CheckpointEventCase {
  readonly name: string;
  readonly wire: string;
  /** The number of voters whose keys the recorded nara knew. */
  readonly known?: number;
}

const { people = [], events = [], sequences = [] } = vectors<CheckpointFile>("checkpoints.json");

export { people };

export const signerOf = (id: string): Signer | undefined =>
  people.find((signer) => signer.id === id);

export function testIdentityNamed(name: string): Signer {
  const signer = people.find((signer) => signer.name === name);
  if (signer === undefined) throw new Error(`checkpoints.json has no nara ${name}`);
  return signer;
}

/** Returns the nara that all others vote about, which is also the author of all proposals. */
export const subject = (): Signer => testIdentityNamed(firstProposal().subject);

/**
 * Returns the frozen time of the recording in Unix seconds, which is the time of its first
 * proposal.
 */
export const nowS = (): bigint => BigInt(firstProposal().as_of_time);

function firstProposal(): { readonly subject: string; readonly as_of_time: number } {
  const [first] = sequences.flatMap(({ published }) => published ?? []);
  if (first === undefined) throw new Error("checkpoints.json has no sequence with a proposal");
  return JSON.parse(first.wire);
}

/** Returns the naras whose ids the recorded nara knew: the subject and some of the voters. */
export function knownSigners(): readonly Signer[] {
  const voters = knownVoters();
  return people.filter((candidate) => candidate === subject() || voters.has(candidate.id));
}

/**
 * Infers which voters the recorded nara knew, because the file has only their number for each
 * checkpoint. The voter lists are processed from the shortest to the longest. Each list adds so few
 * new voters that the number shows whether they were known.
 */
function knownVoters(): ReadonlySet<string> {
  const isKnown = new Map<string, boolean>();
  const lists = events
    .map(({ wire, known = 0 }) => ({ voters: votersIn(wire), known }))
    .sort((a, b) => a.voters.length - b.voters.length);
  for (const { voters, known } of lists) {
    const undecided = voters.filter((id) => !isKnown.has(id));
    const left = known - voters.filter((id) => isKnown.get(id) === true).length;
    if (left === 0 || left === undecided.length)
      for (const id of undecided) isKnown.set(id, left > 0);
  }
  return new Set([...isKnown].flatMap(([id, known]) => (known ? [id] : [])));
}

/**
 * Returns a checkpoint's voters, or none if the numbers of voters and signatures differ, because
 * the reference then ignores them.
 */
function votersIn(wire: string): readonly string[] {
  const { checkpoint } = JSON.parse(wire);
  const voters: readonly string[] = checkpoint?.voter_ids ?? [];
  return voters.length === checkpoint?.signatures?.length ? voters : [];
}

/**
 * Returns the nara that received the checkpoints. No message is signed with its key, so any unknown
 * signer's key will do. Its name comes from the case in which the subject is the receiver.
 */
export function receivingNara(): Signer {
  const known = knownSigners();
  const outsider = people.find((candidate) => !known.includes(candidate));
  if (outsider === undefined) throw new Error("checkpoints.json has no unknown nara");
  const aboutItself = events.find(({ name }) => name === "subject is the receiver");
  const name = aboutItself && JSON.parse(aboutItself.wire).checkpoint.subject;
  return { ...outsider, name: name ?? outsider.name, id: name ?? outsider.id };
}
