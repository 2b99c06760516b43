/** Gives naras something to remember: teases, postcards and notes. */
import type { Random } from "../../../src/nara/base/ports.ts";
import type { TeaseDelivery } from "../../../src/nara/services/gossip/direct-delivery.ts";
import type { SimulatedNara } from "../../../src/simulation/simulated-nara.ts";
import type { World } from "../world.ts";

/** Every personality stores a tease with this reason. */
export const universalReason = "comeback";
const reasons = [universalReason, "nice-number", "random"];
/** The chances are for the whole network, so that a large one costs little more than a small one. */
const chancePerMinute = { tease: 0.6, postcard: 0.1, note: 0.2 };

const pick = <Item>(items: readonly Item[], random: Random): Item | undefined =>
  items[Math.floor(random.fraction() * items.length)];

/** Makes a nara tease a random other one. Resolves with the tease if it was sent. */
export async function teaseSomebody(
  world: World,
  nara: SimulatedNara,
  random: Random,
  reason?: string,
): Promise<TeaseDelivery | undefined> {
  const author = nara.instance();
  const target = pick(
    world.naras.filter((other) => other !== nara),
    random,
  );
  const sent = target && (await author.tease(target.name, reason ?? pick(reasons, random)));
  if (!sent?.ok) return undefined;
  world.judge.checkOwnTease(author, sent.value);
  return sent.value;
}

/** Does what the running naras do in a minute. Faults may make any of it fail. */
export function socialise(world: World, random: Random): void {
  const running = world.naras.filter((nara) => nara.state() === "up");
  const actorOf = (action: keyof typeof chancePerMinute) =>
    random.fraction() < chancePerMinute[action] ? pick(running, random) : undefined;
  const [teaser, sender, writer] = [actorOf("tease"), actorOf("postcard"), actorOf("note")];
  if (teaser) void teaseSomebody(world, teaser, random);
  void sender?.instance().sendPostcard("Greetings from the storm");
  void writer?.instance().writeNote(`The note of ${writer.name}`);
}
