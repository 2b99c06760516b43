/** Helpers for tests of a bus over any broker. */
import { createSystemClock } from "../../adapters/clock.ts";
import { createSystemRandom } from "../../adapters/random.ts";
import type { RequestHead } from "../../tunnel/frames.ts";
import { sendWholeRequest } from "../../tunnel/whole-bodies.ts";
import type { MessageBroker } from "./broker.ts";
import { createBrokerBus } from "./broker-bus.ts";
import type { Bus } from "./bus.ts";

export const over = (broker: MessageBroker): Bus =>
  createBrokerBus({ broker, clock: createSystemClock(), random: createSystemRandom() });

const question: RequestHead = { method: "GET", authority: "", target: "/", fields: [] };
const bounds = { timeoutMs: 20_000, maxBytes: 1_000_000 };
export const ask = (bus: Bus, whom: string) =>
  sendWholeRequest(bus.openerFor(whom), question, new Uint8Array(), bounds);
