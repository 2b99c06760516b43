/** Describes events for dashboards, with the words of Go's web API. */

import { goFixed } from "../codec/go-format.ts";
import { factsOf } from "../events/event-facts.ts";
import { chosenQuip, hasQuips, withTarget } from "../events/quips.ts";
import { actorOf, type SyncEvent, targetOf } from "../events/sync-event.ts";
import { quips } from "./quips.ts";

/**
 * Returns the quip for a reason and a target, or "" if the reason has no quips.
 *
 * @param teaser varies the quip. If omitted, the quip is the one that a Go nara would pick
 */
export const quip = (reason: string, target: string, teaser = ""): string =>
  hasQuips(reason) ? withTarget(quips[reason][chosenQuip(reason, target, teaser)], target) : "";

export function describeEvent(event: SyncEvent) {
  const facts = factsOf(event);
  const { actor, target = "" } = facts;
  const line = (icon: string, text: string, detail = "") => ({ icon, text, detail });
  const witness = actorOf(event) === targetOf(event) ? "" : `spotted by ${actorOf(event)}`;
  const sighting = (icon: string, text: string) =>
    line(event.kind === "social" ? "💬" : icon, text, witness);
  const jokeFor = (reason: string): string => quip(reason, target, actor) || reason;
  switch (facts.type) {
    case "arrival":
      return line("👋", `${actor} says hey there`, "one more chair");
    case "goodbye":
      return line("👋", `${actor} says chau`, "see you later");
    case "heartbeat":
      return line("💬", `${actor} is still here`);
    case "online":
      return sighting("🟢", `${actor} is here`);
    case "offline":
      return sighting("🔴", `${actor} has left`);
    case "missing":
      return sighting("❓", `${actor} has gone quiet`);
    case "first-seen":
      return sighting("✨", `${actor} is new around here`);
    case "backfill":
      return sighting("📜", `someone remembers ${actor}`);
    case "restart":
      return line("🔄", `${actor} woke up again`, `restart number ${facts.restarts}`);
    case "checkpoint": {
      const figures = `restarts: ${facts.restarts}, ${Math.floor(facts.uptimeS / 3600)} h awake`;
      return line("📸", `${facts.signers} naras agreed on ${actor}'s uptime`, figures);
    }
    case "tease":
      return line("😈", `${actor} teases ${target}`, jokeFor(facts.reason));
    case "gossip": {
      const icon = event.kind === "social" && gossipIcons.get(event.payload.type);
      return line(icon || "💬", `${actor} talks about ${target}`, jokeFor(facts.reason));
    }
    case "wave":
      return line("👋", `${actor} waves at ${target}`);
    case "stamp":
      return line(facts.stamp, `${actor} answers ${target}'s postcard`);
    case "note-kept":
      return line("💬", `${actor} is looking after ${target}'s note`);
    case "postcard-hop":
      return line("💬", `${actor} passed on a postcard for ${target}`);
    case "postcard-return":
      return sighting("💬", `A postcard came home to ${target}`);
    case "postcard-lost":
      return sighting("💬", `A postcard for ${target} got lost`);
    case "ping":
      return line("🏓", `${actor} pinged ${target}`, `${goFixed(facts.rttMs, 1)} ms`);
    case "seen":
      return line("👀", `${actor} came across ${target}`, `via ${facts.via}`);
    case "service":
      return line("📝", `${actor} records ${facts.serviceKind}`);
  }
}

const gossipIcons = new Map([
  ["observed", "👀"],
  ["gossip", "🗣️"],
]);
