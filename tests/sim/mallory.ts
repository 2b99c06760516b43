/**
 * Mallory is an attacker on the plaza, who records the messages of others and replays them:
 * unchanged, altered, or under another nara's name. No nara may accept an altered message.
 */
import type { PlazaTraffic } from "../../src/simulation/in-memory-plaza.ts";
import type { SeededRandom } from "../../src/simulation/seeded-random.ts";

export interface Mallory {
  overhear(sent: PlazaTraffic): void;
  /**
   * Publishes a forgery at random intervals.
   *
   * @param ms the time since the last call.
   */
  act(ms: number): void;
}

/** The trend that Mallory writes into altered newspapers, by which the judge recognises them. */
export const forgedTrend = "forged";

/** Average time between two forgeries. */
const forgeryIntervalMs = 30_000;
/** The number of recent messages that Mallory keeps for replay. */
const maxOverheard = 100;

export function createMallory(
  random: SeededRandom,
  publish: (topic: string, payload: Uint8Array) => void,
): Mallory {
  const overheard: PlazaTraffic[] = [];
  const names = new Set<string>();

  const randomItem = <Item>(items: readonly Item[]): Item | undefined =>
    items[Math.floor(random.fraction() * items.length)];

  const forgeries: readonly ((sent: PlazaTraffic, text: string) => void)[] = [
    ({ topic, payload }) => publish(topic, payload),
    function inAnothersName({ from, topic }, text) {
      const victim = randomItem([...names].filter((name) => name !== from));
      if (victim === undefined) return;
      const altered = text.replaceAll(`"${from}"`, JSON.stringify(victim));
      publish(topic.replace(from, victim), encodeUtf8(altered));
    },
    function withAnotherDigit({ topic }, text) {
      const digits = [...text.matchAll(/\d/g)].map(({ index }) => index);
      const position = randomItem(digits);
      if (position === undefined) return;
      const digit = (Number(text[position]) + 1 + Math.floor(9 * random.fraction())) % 10;
      publish(topic, encodeUtf8(text.slice(0, position) + digit + text.slice(position + 1)));
    },
    function withOtherNews({ topic }, text) {
      publish(topic, encodeUtf8(text.replace(/"Trend":"[^"]*"/, `"Trend":"${forgedTrend}"`)));
    },
  ];

  return {
    overhear(sent) {
      if (sent.from !== "") names.add(sent.from);
      overheard.push(sent);
      if (overheard.length > maxOverheard) overheard.shift();
    },
    act(ms) {
      if (random.fraction() >= ms / forgeryIntervalMs) return;
      const sent = randomItem(overheard);
      if (sent !== undefined) randomItem(forgeries)?.(sent, new TextDecoder().decode(sent.payload));
    },
  };
}

const encodeUtf8 = (text: string): Uint8Array => new TextEncoder().encode(text);
