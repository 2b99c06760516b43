/** Generates the user data of somebody who has written and collected for years. */
import { handIcons, hands } from "../../src/app/base/hands.ts";
import { dayMs } from "../../src/app/gate/days.ts";
import { dreams } from "../../src/app/services/dreams/dreams.ts";
import { places } from "../../src/app/services/dreams/places.ts";
import { friendships } from "../../src/app/services/friends/contacts.ts";
import {
  messageRecordId,
  messageStates,
  messages,
} from "../../src/app/services/friends/conversations.ts";
import { type NaraCard, newToken } from "../../src/app/services/friends/mail.ts";
import { albumItems } from "../../src/app/services/user-data/album.ts";
import {
  type Collection,
  createRecord,
  type DataRecord,
  recordKey,
} from "../../src/app/user-data/records.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { auraOf } from "../../src/nara/identity/aura.ts";
import { type Identity, mintIdentity } from "../../src/nara/identity/identity.ts";
import { createSeededRandom } from "../../src/simulation/seeded-random.ts";
import { realCrypto } from "./network.ts";

export interface UserDataSize {
  readonly friends: number;
  /** Half of them are with the first friend, and the rest is spread over all. */
  readonly letters: number;
  /** Postcards and games. There are also a tenth as many dreams. */
  readonly albumItems: number;
}

export interface GeneratedUserData {
  /** The owner's public key, in base64. With `records`, it is the input of `importUserData`. */
  readonly owner: string;
  readonly records: readonly DataRecord[];
  readonly friends: readonly NaraCard[];
}

const spanMs = 730 * dayMs;

export function generateUserData(user: Identity, size: UserDataSize): GeneratedUserData {
  const random = createSeededRandom("user data");
  const startMs = Date.now() - spanMs;
  const timeOf = (index: number, count: number) => Math.floor(startMs + (spanMs * index) / count);
  const records: DataRecord[] = [];
  const add = <Value>(collection: Collection<Value>, id: string, value: NoInfer<Value>) =>
    records.push(createRecord(recordKey(collection, id), value, startMs));
  const me = cardOf(user);
  const friends = Array.from({ length: size.friends }, () =>
    cardOf(mintIdentity(random.bytes(32))),
  );
  const friendAt = (index: number): NaraCard => friends[index % friends.length] ?? me;

  for (const card of friends) add(friendships, card.key, { card, sinceMs: startMs });
  for (let sequence = 1; sequence <= size.letters; sequence++) {
    const { key } = friendAt(sequence % 2 === 0 ? 0 : sequence >> 1);
    const [id, isMine] = [messageRecordId(key, newToken(random)), random.fraction() < 0.5];
    const text = `Letter ${sequence}. ${"The hill is quiet today. ".repeat(1 + (sequence % 8))}`;
    const atMs = timeOf(sequence, size.letters);
    add(messages, id, { sequence, atMs, isMine, content: { type: "letter", text } });
    add(messageStates, id, isMine ? "delivered" : "read");
  }
  for (let index = 0; index < size.albumItems; index++) {
    const atMs = timeOf(index, size.albumItems);
    const kind = index % 2 === 0 ? "postcard" : "game";
    const signers = kind === "game" ? [] : [1, 2, 3, 4].map((step) => friendAt(index + step));
    const marks = [me, friendAt(index), ...signers].map(({ name, aura }, hop) => ({
      nara: name,
      aura,
      stamp: kind === "game" ? handIcons[hands[(index * hop) % hands.length] ?? "rock"] : "🌻",
      atMs,
      signature: kind === "game" ? "" : encodeBase64(random.bytes(64)),
    }));
    const id = `${kind} ${newToken(random)}`;
    const [sentAtMs, text] = kind === "game" ? [0, ""] : [atMs - 5000, `Postcard ${index}`];
    add(albumItems, id, { id, kind, nara: portraitOf(me), atMs, sentAtMs, text, marks });
  }
  const placeNames = Object.keys(places);
  for (let index = 0; index < size.albumItems / 10; index++)
    add(dreams, newToken(random), {
      day: Math.floor(startMs / dayMs) + index,
      place: placeNames[index % placeNames.length] ?? "",
      dreamer: portraitOf(me),
      caption: 0,
      isNap: false,
      companions: [portraitOf(friendAt(index))],
    });
  return { owner: me.key, records, friends };
}

function cardOf(identity: Identity): NaraCard {
  const { name, id, personality, soul } = identity;
  const key = encodeBase64(realCrypto.keyPair(soul.seed).publicKey);
  return { key, name, nickname: "", id, personality, aura: auraOf({ ...identity, uptimeS: 0 }) };
}

const portraitOf = ({ name, id, aura, personality }: NaraCard) => ({ name, id, aura, personality });
